package clientcmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cli/browser"
)

func clusterCommands() []commandSpec {
	return []commandSpec{{
		use:     "get KEY",
		short:   "Show a process instance, a user task, a job or an incident by its key",
		args:    cobra.ExactArgs(1),
		suggest: suggestInstanceKeys,
		long: `Show the resource with the given key. For a process instance, this includes its active elements,
incidents and variables.`,
		run: func(ctx context.Context, s *session, args []string) error { return getByKey(ctx, s, args[0]) },
	}, {
		use: "status", short: "Show cluster status", args: cobra.NoArgs,
		run: func(ctx context.Context, s *session, _ []string) error {
			t, err := s.client.GetTopology(ctx)
			if err != nil {
				return err
			}
			return s.printOutcome(t, "Connected to %s: version %s, %s on %s.",
				s.clusterAddress(), t.GatewayVersion, countOf(t.PartitionsCount, "partition"), countOf(len(t.Brokers), "node"))
		},
	}, {
		use: "open [PAGE]", short: "Open the console in a browser", args: cobra.MaximumNArgs(1),
		long: `Open the console in a browser. PAGE is a path such as tasks. Camunda 8's paths operate and
tasklist also work.`,
		run: func(_ context.Context, s *session, args []string) error {
			page := s.clusterAddress() + "/" + strings.Join(args, "")
			if err := browser.Open(page); err != nil {
				return err
			}
			return s.printOutcome(map[string]string{"url": page}, "Opening %s", page)
		},
	}}
}

// helpTopics returns the help pages that do not belong to a command.
func helpTopics() []*cobra.Command {
	return []*cobra.Command{{
		Use: "exit-status", Short: "Exit status codes",
		Long: `Exit status codes:

  0    success
  1    the request was rejected, or another error occurred
  2    invalid command line; no request was sent
  3    the key or ID was not found
  4    the cluster is unreachable or overloaded; retry later
  130  interrupted`,
	}, {
		Use: "environment", Short: "Environment variables for connection and authentication",
		Long: `Client commands read the same environment variables as the Camunda 8 clients:

  CAMUNDA_REST_ADDRESS          cluster address (default http://127.0.0.1:8080)
  CAMUNDA_DEFAULT_TENANT_ID     default tenant
  CAMUNDA_BASIC_AUTH_USERNAME, CAMUNDA_BASIC_AUTH_PASSWORD
                                basic authentication; the password can be an API token
  CAMUNDA_CLIENT_ID, CAMUNDA_CLIENT_SECRET, CAMUNDA_OAUTH_URL, CAMUNDA_TOKEN_AUDIENCE
                                OAuth client credentials; CAMUNDA_OAUTH_CACHE_DIR caches tokens
  CAMUNDA_MTLS_CERT_PATH, CAMUNDA_MTLS_KEY_PATH, CAMUNDA_MTLS_CA_PATH
                                client certificate, its key, and trusted CAs

  TUTTI_PROFILE                 connection profile to use instead (see "tutti profile")
  TUTTI_PROFILES                profiles file (default: in the user configuration directory)

The documentation of package client lists the others.`,
	}}
}

// countOf formats a count with its noun, such as "1 job" or "2 jobs".
func countOf(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
