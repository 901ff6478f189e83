package servercmd

import (
	"context"
	"fmt"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// secretStores holds the server's secrets, separated by whether the API can list and reveal them.
type secretStores struct {
	revealable, jobOnly secretstore.Chain
	rules               connector.SecretRules
}

// openSecretStores returns the configured stores after checking that they are readable.
func openSecretStores(ctx context.Context, cfg config.Config, environ []string) (s secretStores, err error) {
	if cfg.Secrets.Directory != "" {
		s.revealable = secretstore.Chain{secretstore.Directory(cfg.Secrets.Directory)}
		if _, err := s.revealable.Names(ctx); err != nil {
			return s, fmt.Errorf("tutti.secrets.directory: expected a readable directory: %w", err)
		}
	}
	if cfg.Connectors.SecretsFile != "" {
		s.jobOnly = secretstore.Chain{secretstore.File(cfg.Connectors.SecretsFile)}
		if _, err := s.jobOnly.Names(ctx); err != nil {
			return s, err
		}
	}
	// The environment needs an opt-in, because a variable such as SECRET_KEY may be meant for another program.
	if cfg.Connectors.Enabled || cfg.Secrets.ExposeConnectorSecrets {
		s.jobOnly = append(s.jobOnly, secretstore.FromEnvironment(environ, cfg.Connectors.SecretPrefix))
	}
	if cfg.Secrets.ExposeConnectorSecrets {
		s = secretStores{revealable: s.all()}
	}
	var rules secretstore.Rules
	for _, r := range cfg.Secrets.Rules {
		rules = append(rules, secretstore.Rule(r))
	}
	if s.rules, err = connector.ParseSecretRules(rules); err != nil {
		return s, fmt.Errorf("tutti.secrets.rules: %w", err)
	}
	return s, nil
}

func (s secretStores) all() secretstore.Chain { return secretstore.Chain{s.revealable, s.jobOnly} }
