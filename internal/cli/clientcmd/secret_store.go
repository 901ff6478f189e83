package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/secret"
)

func secretsCommand() commandSpec {
	return commandSpec{use: "secrets", short: "List and reveal the server's secrets", subcommands: []commandSpec{
		{use: "list", short: "List the secrets that you may read", args: cobra.NoArgs, run: listSecrets},
		{use: "reveal NAME", short: "Print the value of a secret", args: cobra.ExactArgs(1), run: revealSecret},
	}}
}

func listSecrets(ctx context.Context, s *session, _ []string) error {
	result, err := s.client.ListSecrets(ctx, client.SecretListRequest{})
	if err != nil {
		return err
	}
	if len(result.References) == 0 {
		return s.printOutcome(result, "There are no secrets that you may read.")
	}
	return s.printOutcome(result, "%s", strings.Join(result.References, "\n"))
}

func revealSecret(ctx context.Context, s *session, args []string) error {
	reference := secret.Prefix + strings.TrimPrefix(args[0], secret.Prefix)
	result, err := s.client.ResolveSecrets(ctx, client.SecretResolveRequest{References: []string{reference}})
	switch {
	case err != nil:
		return err
	case len(result.Errors) > 0:
		return errors.New(result.Errors[0].Message)
	case len(result.Resolved) == 0:
		return fmt.Errorf("the server returned neither a value nor an error for %s", reference)
	}
	return s.printOutcome(result.Resolved[0], "%s", result.Resolved[0].Value)
}
