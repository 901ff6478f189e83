package clientcmd

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// createTokenCommand returns the subcommand "create api-token". It replaces the generated one, which would take the
// permissions as JSON and print the token in a table.
func createTokenCommand() commandSpec {
	var request client.APITokenRequest
	var permissions []string
	var days uint16
	return commandSpec{
		use: "api-token NAME", short: "Create an API token", aliases: resourceNamed("api-token").commandAliases(),
		long: `Create an API token and print it. It cannot be shown again. A program sends it as a bearer token,
or as the password of basic authentication.`,
		example: "  tutti create api-token ci --days 30\n" +
			"  tutti create api-token worker --username robot --permission PROCESS_DEFINITION:order:UPDATE_PROCESS_INSTANCE",
		args: cobra.ExactArgs(1),
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&request.Username, "username", "", "owner of the token (default: yourself)")
			f.Uint16Var(&days, "days", 90, "days until the token expires")
			f.StringArrayVar(&permissions, "permission", nil,
				"restrict the token to RESOURCE-TYPE:RESOURCE-ID:PERMISSION[,PERMISSION…]; repeatable")
			f.StringArrayVar(&request.TenantIDs, "tenant", nil, "restrict the token to a tenant; repeatable")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			request.Name, request.ExpirationDate = args[0], s.now().UTC().AddDate(0, 0, int(days)).Truncate(time.Second)
			for _, text := range permissions {
				p, err := parseTokenPermission(text)
				if err != nil {
					return err
				}
				request.Permissions = append(request.Permissions, p)
			}
			created, err := s.client.CreateAPIToken(ctx, request)
			if err != nil || s.json {
				return s.printJSONUnlessError(created, err)
			}
			s.logf("Created the API token %s of %s. It expires on %s. Copy it now: it cannot be shown again.",
				created.TokenID, created.Username, created.ExpirationDate.Format(time.DateOnly))
			_, err = fmt.Fprintln(s.out, created.Token)
			return err
		},
	}
}

// parseTokenPermission parses the value of --permission. The resource id may contain colons.
func parseTokenPermission(text string) (p client.APITokenPermission, _ error) {
	first, last := strings.Index(text, ":"), strings.LastIndex(text, ":")
	if first == last {
		return p, usageErrorf("--permission: expected a value such as %s, found %q",
			"PROCESS_DEFINITION:order:CREATE_PROCESS_INSTANCE", text)
	}
	p.ResourceType, p.ResourceID = client.ResourceType(text[:first]), text[first+1:last]
	for name := range strings.SplitSeq(text[last+1:], ",") {
		p.PermissionTypes = append(p.PermissionTypes, client.PermissionType(name))
	}
	return p, nil
}
