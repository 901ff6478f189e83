package config

// Secrets configures the store behind camunda.secrets.NAME.
type Secrets struct {
	Directory              string // optional
	ExposeConnectorSecrets bool
}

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
