package clientcmd

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/profile"
)

// profiles opens the file with the clusters that have names.
func (w world) profiles() (*profile.Store, error) {
	return profile.Open(w.variable("TUTTI_PROFILES"))
}

// variable is what a variable of the environment says, or nothing.
func (w world) variable(name string) string {
	if value, ok := w.environment(name); ok {
		return value
	}
	return ""
}

// chosen is the environment with the profile that counts: the one that is named, or the one in use where nothing else names a cluster.
func (w world) chosen(ctx context.Context, name, address string) (func(string) (string, bool), error) {
	switch {
	case name != "" && address != "": // the password of one would go to the other
		return nil, misused("expected --profile or --address, found both: a profile has an address of its own")
	case address != "":
		return w.environment, nil
	case name == "":
		name = w.variable("TUTTI_PROFILE")
	}
	if name == "" && (w.variable("CAMUNDA_REST_ADDRESS") != "" || w.variable("ZEEBE_REST_ADDRESS") != "") {
		return w.environment, nil
	}
	store, err := w.profiles()
	if err != nil {
		return nil, err
	}
	if name == "" {
		name = store.Current
	}
	if name == "" {
		return w.environment, nil
	}
	p, err := store.Get(name)
	if err != nil {
		return nil, &usageError{err}
	}
	return p.Environment(ctx, w.environment)
}

func profileVerb() verb {
	return verb{
		use: "profile", short: "Keep clusters under names, with who you are there",
		long: `Keep clusters under names. The one in use is asked where neither --profile, --address nor the environment names another.
They are in a file that only you can read, in your own configuration folder or where TUTTI_PROFILES says.`,
		below: []verb{listProfiles(), addProfile(), useProfile(), removeProfile()},
	}
}

// profilesAsResource are the same commands in the order of words that others have: "add profile" for "profile add".
func profilesAsResource() (list []membership) {
	for _, v := range profileVerb().below {
		name := v.name()
		v.use = "profile" + strings.TrimPrefix(v.use, name)
		v.aliases = []string{"profiles"}
		list = append(list, membership{name, v})
	}
	return list
}

func listProfiles() verb {
	return verb{
		use: "list", short: "List the profiles", args: cobra.NoArgs, local: true,
		do: func(_ context.Context, s *session, _ []string) error {
			store, err := s.profiles()
			if err != nil {
				return err
			}
			type shown struct {
				Name    string `json:"name"`
				Address string `json:"address"`
				Who     string `json:"who,omitempty"`
				Tenant  string `json:"tenant,omitempty"`
				InUse   bool   `json:"inUse"`
			}
			list := []shown{}
			for _, name := range store.Names() {
				p := store.Profiles[name]
				list = append(list, shown{name, p.Address, p.Who(), p.Tenant, name == store.Current})
			}
			if s.json {
				return s.print(list)
			}
			if len(list) == 0 {
				s.say(`No profiles: "tutti profile add" makes one.`)
				return nil
			}
			return table(s, list, "PROFILE ADDRESS WHO TENANT USED", func(p shown) []any {
				mark := ""
				if p.InUse {
					mark = "yes"
				}
				return []any{p.Name, p.Address, p.Who, p.Tenant, mark}
			})
		},
	}
}

func addProfile() verb {
	var p profile.Profile
	return verb{
		use: "add NAME ADDRESS", short: "Add a profile, or change it", args: cobra.ExactArgs(2), local: true,
		long: `Add a cluster under a name. The password of --username, or the secret of --client-id, is asked for and kept in the file; with
--secret-command nothing is kept, and the first line that the command prints is it, each time.`,
		example: "  tutti profile add local http://127.0.0.1:8080\n  tutti profile add live https://cluster.example.com --username ada --secret-command 'pass show cluster'",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&p.Username, "username", "", "the user who asks")
			f.StringVar(&p.ClientID, "client-id", "", "the client that asks, with tokens of --token-url")
			f.StringVar(&p.TokenURL, "token-url", "", "where the client gets its tokens")
			f.StringVar(&p.Audience, "audience", "", "for whom the tokens are")
			f.StringVar(&p.Scope, "scope", "", "the scope of the tokens")
			f.StringVar(&p.Tenant, "tenant", "", "the tenant, where a command can name one and does not")
			f.StringVar(&p.SecretCommand, "secret-command", "", "a command that prints the password, or the client's secret")
		},
		do: func(_ context.Context, s *session, args []string) error {
			checked, err := client.New(client.WithoutEnvironment(), client.WithAddress(args[1]))
			if err != nil {
				return misused("%s", strings.TrimPrefix(err.Error(), "WithAddress: "))
			}
			p.Address = checked.Address()
			_ = checked.Close()
			switch {
			case p.Username != "" && p.ClientID != "":
				return misused("expected --username or --client-id, found both: a profile is one or the other")
			case p.ClientID != "" && p.TokenURL == "":
				return misused("expected --token-url beside --client-id, found none: tokens come from there")
			}
			store, err := s.profiles()
			if err != nil {
				return err
			}
			if p.Who() != "" && p.SecretCommand == "" {
				secret, err := s.ask("password of " + p.Who())
				if err != nil {
					return err
				}
				p.Secret = profile.Secret(secret)
			}
			if err := store.Put(args[0], p); err != nil {
				return err
			}
			if store.Current != args[0] {
				return s.done(map[string]string{"name": args[0]}, "Added %s: \"tutti profile use %s\" makes it the one that is asked.", args[0], args[0])
			}
			return s.done(map[string]string{"name": args[0]}, "Added %s, which is the one that is asked.", args[0])
		},
	}
}

func useProfile() verb {
	var none bool
	return verb{
		use: "use NAME", short: "Choose the profile that is asked", args: cobra.MaximumNArgs(1), local: true, complete: profileNames,
		flags: func(f *pflag.FlagSet) { f.BoolVar(&none, "none", false, "use none, as at the beginning") },
		do: func(_ context.Context, s *session, args []string) error {
			if none == (len(args) == 1) {
				return misused("expected the name of a profile, or --none")
			}
			store, err := s.profiles()
			if err != nil {
				return err
			}
			name := strings.Join(args, "")
			if err := store.Use(name); err != nil {
				return &usageError{err}
			}
			if none {
				return s.done(struct{}{}, "No profile is in use.")
			}
			return s.done(map[string]string{"name": name}, "%s is the one that is asked: %s", name, store.Profiles[name].Address)
		},
	}
}

func removeProfile() verb {
	return verb{
		use: "remove NAME", short: "Forget a profile", args: cobra.ExactArgs(1), local: true, complete: profileNames,
		do: func(_ context.Context, s *session, args []string) error {
			store, err := s.profiles()
			if err != nil {
				return err
			}
			if err := store.Remove(args[0]); err != nil {
				return &usageError{err}
			}
			return s.done(map[string]string{"name": args[0]}, "Removed %s.", args[0])
		},
	}
}

func profileNames(_ context.Context, s *session, args []string) []string {
	store, err := s.profiles()
	if err != nil || len(args) > 0 {
		return nil
	}
	return store.Names()
}
