package clientcmd

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/profile"
)

func (w system) openProfiles() (*profile.Store, error) {
	return profile.Open(w.getenv("TUTTI_PROFILES"))
}

// getenv returns the value of an environment variable, or "" if it is not set.
func (w system) getenv(name string) string {
	if value, ok := w.lookupEnv(name); ok {
		return value
	}
	return ""
}

// resolveProfile returns an environment lookup with the selected profile applied. The precedence is: name or address,
// TUTTI_PROFILE, an address in the environment, the current profile.
func (w system) resolveProfile(ctx context.Context, name, address string) (func(string) (string, bool), error) {
	switch {
	case name != "" && address != "": // the profile's credentials must not go to another address
		return nil, usageErrorf("--profile and --address cannot be combined: a profile includes an address")
	case address != "":
		return w.lookupEnv, nil
	case name == "":
		name = w.getenv("TUTTI_PROFILE")
	}
	if name == "" && (w.getenv("CAMUNDA_REST_ADDRESS") != "" || w.getenv("ZEEBE_REST_ADDRESS") != "") {
		return w.lookupEnv, nil
	}
	store, err := w.openProfiles()
	if err != nil {
		return nil, err
	}
	if name == "" {
		name = store.Current
	}
	if name == "" {
		return w.lookupEnv, nil
	}
	p, err := store.Get(name)
	if err != nil {
		return nil, &usageError{err}
	}
	return p.Environment(ctx, w.lookupEnv)
}

func profileCommand() commandSpec {
	return commandSpec{
		use: "profile", short: "Manage connection profiles",
		long: `A profile stores a cluster's address and credentials under a name. Commands use the current
profile unless --profile, --address or the environment selects another cluster.

Profiles are saved in a file that only you can read, in the user configuration directory or at
TUTTI_PROFILES.`,
		subcommands: []commandSpec{listProfilesCommand(), addProfileCommand(), useProfileCommand(), removeProfileCommand()},
	}
}

// profileAliasCommands returns the profile commands in verb-first order, such as "add profile" for "profile add".
func profileAliasCommands() (list []nestedCommand) {
	for _, v := range profileCommand().subcommands {
		name := v.name()
		v.use = "profile" + strings.TrimPrefix(v.use, name)
		v.aliases = []string{"profiles"}
		list = append(list, nestedCommand{name, v})
	}
	return list
}

func listProfilesCommand() commandSpec {
	return commandSpec{
		use: "list", short: "List profiles", args: cobra.NoArgs, offline: true,
		run: func(_ context.Context, s *session, _ []string) error {
			store, err := s.openProfiles()
			if err != nil {
				return err
			}
			type row struct {
				Name      string `json:"name"`
				Address   string `json:"address"`
				Principal string `json:"principal,omitempty"`
				Tenant    string `json:"tenant,omitempty"`
				IsCurrent bool   `json:"current"`
			}
			list := []row{}
			for _, name := range store.Names() {
				p := store.Profiles[name]
				list = append(list, row{name, p.Address, p.Principal(), p.Tenant, name == store.Current})
			}
			if s.json {
				return s.printJSON(list)
			}
			if len(list) == 0 {
				s.logf(`No profiles. Create one with "tutti profile add".`)
				return nil
			}
			return printTable(s, list, "PROFILE ADDRESS USER/CLIENT TENANT CURRENT", func(p row) []any {
				mark := ""
				if p.IsCurrent {
					mark = "yes"
				}
				return []any{p.Name, p.Address, p.Principal, p.Tenant, mark}
			})
		},
	}
}

func addProfileCommand() commandSpec {
	var p profile.Profile
	return commandSpec{
		use: "add NAME ADDRESS", short: "Add or replace a profile", args: cobra.ExactArgs(2), offline: true,
		long: `Add or replace a profile. With --username or --client-id, the command prompts for the password
or client secret and stores it. With --secret-command, no secret is stored: that command runs on
each use, and its first line of output is the secret.`,
		example: "  tutti profile add local http://127.0.0.1:8080\n  tutti profile add live https://cluster.example.com " +
			"--username ada --secret-command 'pass show cluster'",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&p.Username, "username", "", "username for basic authentication")
			f.StringVar(&p.ClientID, "client-id", "", "OAuth client ID; requires --token-url")
			f.StringVar(&p.TokenURL, "token-url", "", "OAuth token endpoint")
			f.StringVar(&p.Audience, "audience", "", "OAuth token audience")
			f.StringVar(&p.Scope, "scope", "", "OAuth scope")
			f.StringVar(&p.Tenant, "tenant", "", "default tenant ID")
			f.StringVar(&p.SecretCommand, "secret-command", "", "command that prints the password or client secret")
		},
		run: func(_ context.Context, s *session, args []string) error {
			checked, err := client.New(client.WithoutEnvironment(), client.WithAddress(args[1]))
			if err != nil {
				return usageErrorf("%s", strings.TrimPrefix(err.Error(), "WithAddress: "))
			}
			p.Address = checked.Address()
			_ = checked.Close()
			switch {
			case p.Username != "" && p.ClientID != "":
				return usageErrorf("--username and --client-id cannot be combined")
			case p.ClientID != "" && p.TokenURL == "":
				return usageErrorf("--client-id requires --token-url")
			}
			store, err := s.openProfiles()
			if err != nil {
				return err
			}
			if p.Principal() != "" && p.SecretCommand == "" {
				secret, err := s.promptSecret("password for " + p.Principal())
				if err != nil {
					return err
				}
				p.Secret = profile.Secret(secret)
			}
			if err := store.Put(args[0], p); err != nil {
				return err
			}
			if store.Current != args[0] {
				return s.printOutcome(map[string]string{"name": args[0]}, `Added %s. Switch to it with "tutti profile use %s".`,
					args[0], args[0])
			}
			return s.printOutcome(map[string]string{"name": args[0]}, "Added %s as the current profile.", args[0])
		},
	}
}

func useProfileCommand() commandSpec {
	var none bool
	return commandSpec{
		use:     "use NAME",
		short:   "Set the current profile",
		args:    cobra.MaximumNArgs(1),
		offline: true,
		suggest: suggestProfileNames,
		flags:   func(f *pflag.FlagSet) { f.BoolVar(&none, "none", false, "unset the current profile") },
		run: func(_ context.Context, s *session, args []string) error {
			if none == (len(args) == 1) {
				return usageErrorf("expected the name of a profile, or --none")
			}
			store, err := s.openProfiles()
			if err != nil {
				return err
			}
			name := strings.Join(args, "")
			if err := store.Use(name); err != nil {
				return &usageError{err}
			}
			if none {
				return s.printOutcome(struct{}{}, "No profile is in use.")
			}
			return s.printOutcome(map[string]string{"name": name}, "Using profile %s: %s", name, store.Profiles[name].Address)
		},
	}
}

func removeProfileCommand() commandSpec {
	return commandSpec{
		use: "remove NAME", short: "Remove a profile", args: cobra.ExactArgs(1), offline: true, suggest: suggestProfileNames,
		run: func(_ context.Context, s *session, args []string) error {
			store, err := s.openProfiles()
			if err != nil {
				return err
			}
			if err := store.Remove(args[0]); err != nil {
				return &usageError{err}
			}
			return s.printOutcome(map[string]string{"name": args[0]}, "Removed %s.", args[0])
		},
	}
}

func suggestProfileNames(_ context.Context, s *session, args []string) []string {
	store, err := s.openProfiles()
	if err != nil || len(args) > 0 {
		return nil
	}
	return store.Names()
}
