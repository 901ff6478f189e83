package connector

import (
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/secretstore"
)

// SecretRules holds the rules for secrets with their parsed hosts. The zero value has no rules.
type SecretRules struct {
	secretstore.Rules
	hosts map[string]Hosts // by the first name of a rule
}

// ParseSecretRules parses the hosts of rules. Every rule must have a name, and no two rules the same.
func ParseSecretRules(rules secretstore.Rules) (SecretRules, error) {
	parsed := SecretRules{rules, map[string]Hosts{}}
	for _, r := range rules {
		hosts, err := ParseHosts(r.Hosts)
		if err != nil {
			return SecretRules{}, err
		}
		if hosts.public {
			return SecretRules{}, fmt.Errorf("expected names, addresses or networks as the hosts of %s, found public",
				r.Names[0])
		}
		parsed.hosts[r.Names[0]] = hosts
	}
	return parsed, nil
}

// noteUse records that a job uses a secret, for checkDestination. It returns an error if the secret is restricted to
// hosts and a webhook uses it, whose expressions could reveal it to any caller.
func (sr *secretResolver) noteUse(name string) error {
	switch {
	case len(sr.rules.Of(name).Hosts) == 0 || slices.Contains(sr.restricted, name):
	case sr.isForWebhook:
		return fmt.Errorf("the secret %s has hosts in tutti.secrets.rules, so only the REST connector may use it", name)
	default:
		sr.restricted = append(sr.restricted, name)
	}
	return nil
}

// checkDestination returns an error unless all secrets of the job may be sent to the host of r. The Host header counts
// too, because it selects the recipient behind a shared address. The error omits the host, which may be part of a
// secret.
func (sr *secretResolver) checkDestination(r *http.Request) error {
	for _, name := range sr.restricted {
		rule := sr.rules.Of(name)
		allowed := sr.rules.hosts[rule.Names[0]]
		for _, host := range []string{r.URL.Hostname(), (&url.URL{Host: r.Host}).Hostname()} {
			if address, err := netip.ParseAddr(host); err == nil && allowed.hasAddress(address.Unmap()) ||
				err != nil && allowed.hasName(host) {
				continue
			}
			return modelErrorf("the secret %s may be sent only to %s (tutti.secrets.rules), but the request is for "+
				"another host", name, strings.Join(rule.Hosts, ", "))
		}
	}
	return nil
}
