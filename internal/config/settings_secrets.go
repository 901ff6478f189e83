package config

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Secrets configures the store behind camunda.secrets.NAME.
type Secrets struct {
	Directory              string // optional
	ExposeConnectorSecrets bool
	Rules                  []SecretRule
}

// SecretRule restricts secrets to tenants and hosts. It has the fields of secretstore.Rule.
type SecretRule struct{ Names, Tenants, Hosts []string }

var secretSettings = []setting{
	{
		name: "secrets.directory", flag: "secrets-directory",
		aliases: []string{"camunda.secrets.stores.file.default.path"},
		usage:   "directory with one file per secret, which models reference as camunda.secrets.NAME",
		set:     optionalStringSetter(func(c *Config) *string { return &c.Secrets.Directory }),
	},
	{
		name: "secrets.expose-connector-secrets", defaultValue: "false",
		usage: "let the API list and reveal connector secrets too",
		set:   boolSetter(func(c *Config) *bool { return &c.Secrets.ExposeConnectorSecrets }),
	},
}

const (
	secretRulesPrefix = "tutti.secrets.rules"
	maxSecretRules    = 1000
)

// secretHostsPattern matches the keys for which an empty YAML value must not select the default of all hosts.
var secretHostsPattern = regexp.MustCompile(`^tutti\.secrets\.rules\.\d+\.hosts$`)

// applySecretRuleKey applies k if it configures a rule for secrets, and reports whether it does. An unknown field is an
// error, because a misspelled one would restrict nothing.
func (c *Config) applySecretRuleKey(k key) (handled bool, err error) {
	if !hasKeyPrefix(k.normalized, secretRulesPrefix) {
		return false, nil
	}
	number, field, _ := strings.Cut(strings.TrimPrefix(k.normalized, secretRulesPrefix+"."), ".")
	at, err := strconv.Atoi(number)
	if err != nil || at < 0 || at >= maxSecretRules {
		return true, fmt.Errorf("expected a list of at most %d rules, indexed from 0", maxSecretRules)
	}
	for len(c.Secrets.Rules) <= at {
		c.Secrets.Rules = append(c.Secrets.Rules, SecretRule{})
	}
	r := &c.Secrets.Rules[at]
	list := map[string]*[]string{"names": &r.Names, "tenants": &r.Tenants, "hosts": &r.Hosts}[field]
	if list == nil {
		return true, fmt.Errorf("expected names, tenants or hosts, found %q", shorten(field))
	}
	if err := requiredListSetter(list)(c, k.value); err != nil {
		return true, err
	}
	if slices.Equal(r.Hosts, []string{"*"}) {
		r.Hosts = nil
	}
	return true, nil
}

// validateSecretRules checks that every rule has valid names, and that no name has two rules.
func (c *Config) validateSecretRules() error {
	ruleByName := map[string]int{}
	for i, r := range c.Secrets.Rules {
		if len(r.Names) == 0 {
			return fmt.Errorf("%s.%d: expected names, such as [SHOP_TOKEN, CRM_*]", secretRulesPrefix, i)
		}
		for _, name := range r.Names {
			if strings.Contains(strings.TrimSuffix(name, "*"), "*") || strings.Contains(name, "secrets.") {
				return fmt.Errorf("%s.%d: expected a name such as SHOP_TOKEN or a prefix such as CRM_*, found %q",
					secretRulesPrefix, i, shorten(name))
			}
			if other, ok := ruleByName[strings.ToLower(name)]; ok && other != i {
				return fmt.Errorf("%s: the rules %d and %d both have the name %q: merge them", secretRulesPrefix, other, i,
					shorten(name))
			}
			ruleByName[strings.ToLower(name)] = i
		}
	}
	return nil
}
