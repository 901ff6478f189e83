package config

import "strings"

// Connectors configures the built-in connectors. Package connector parses the host lists.
type Connectors struct {
	Enabled      bool
	SecretPrefix string   // prefix of environment variables that hold secrets; empty disables them
	SecretsFile  string   // optional
	Allow, Deny  []string // names, addresses and networks

	Listen          string   // host:port of the webhooks; empty to serve them with the API
	ResponseHeaders []string // that webhook responses may have in addition to the default ones
}

var connectorSettings = []setting{
	{
		name: "connectors.enabled", flag: "connectors", defaultValue: "false",
		usage: "enable the REST connector and inbound webhooks at /inbound/",
		set:   boolSetter(func(c *Config) *bool { return &c.Connectors.Enabled }),
	},
	{
		name: "connectors.listen", flag: "connectors-listen",
		usage: "separate address for webhooks; by default they share the address of the API",
		set:   optionalAddressSetter(func(c *Config) *string { return &c.Connectors.Listen }),
	},
	{
		name:  "connectors.response-headers",
		usage: "comma-separated additional headers that webhook responses may have",
		set:   listSetter(func(c *Config) *[]string { return &c.Connectors.ResponseHeaders }),
	},
	{
		name: "connectors.secrets", flag: "connectors-secrets",
		usage: "file of NAME=value lines that models reference as {{secrets.NAME}}",
		set:   optionalStringSetter(func(c *Config) *string { return &c.Connectors.SecretsFile }),
	},
	{
		name: "connectors.secret-prefix", defaultValue: "SECRET_",
		aliases: []string{"camunda.connector.secret-provider.environment.prefix"},
		usage:   "prefix of environment variables that hold connector secrets",
		set:     optionalStringSetter(func(c *Config) *string { return &c.Connectors.SecretPrefix }),
	},
	{
		name: "connectors.allow", flag: "connectors-allow",
		usage: "comma-separated allowlist of hosts (*.example.com), addresses and networks; " +
			"empty allows all, or with authentication all public addresses",
		set: listSetter(func(c *Config) *[]string { return &c.Connectors.Allow }),
	},
	{
		name: "connectors.deny", flag: "connectors-deny",
		usage: "denylist in the same format; cloud metadata endpoints are denied unless explicitly allowed",
		set:   listSetter(func(c *Config) *[]string { return &c.Connectors.Deny }),
	},
}

// listSetter returns a setter for a comma-separated list.
func listSetter(field func(*Config) *[]string) func(*Config, string) error {
	return func(c *Config, value string) error {
		*field(c) = nil
		for text := range strings.SplitSeq(value, ",") {
			if text = strings.TrimSpace(text); text != "" {
				*field(c) = append(*field(c), text)
			}
		}
		return nil
	}
}
