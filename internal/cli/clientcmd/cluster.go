package clientcmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cli/browser"
)

func clusterVerbs() []verb {
	return []verb{{
		use: "get KEY", short: "Show a process instance, a user task, a job or an incident by its key", args: cobra.ExactArgs(1), complete: running,
		long: `Show what has the key. Of a process instance that is where it waits and for what, its incidents and its variables.`,
		do:   func(ctx context.Context, s *session, args []string) error { return get(ctx, s, args[0]) },
	}, {
		use: "status", short: "Tell which cluster answers", args: cobra.NoArgs,
		do: func(ctx context.Context, s *session, _ []string) error {
			t, err := s.client.GetTopology(ctx)
			if err != nil {
				return err
			}
			return s.done(t, "%s answers: version %s, %s on %s.", s.cluster(), t.GatewayVersion, count(t.PartitionsCount, "partition"), count(len(t.Brokers), "node"))
		},
	}, {
		use: "open [PAGE]", short: "Show the cluster's console in the browser", args: cobra.MaximumNArgs(1),
		long: `Show the console in the browser. PAGE is a part of it, such as tasks, or operate and tasklist as other clusters have them.`,
		do: func(_ context.Context, s *session, args []string) error {
			page := s.cluster() + "/" + strings.Join(args, "")
			if err := browser.Open(page); err != nil {
				return err
			}
			return s.done(map[string]string{"url": page}, "Showing %s", page)
		},
	}}
}

// topics are pages of help that belong to no command.
func topics() []*cobra.Command {
	return []*cobra.Command{{
		Use: "exit-status", Short: "What the exit status tells",
		Long: `The commands that work with a cluster end with a status that tells what happened:

  0    it was done
  1    the cluster refused it, or something went wrong
  2    the command line is not right; nothing was asked
  3    there is nothing by that key or id
  4    the cluster was not reached, or has too much to do: try again later
  130  it was interrupted`,
	}, {
		Use: "environment", Short: "Which variables say where the cluster is and who asks",
		Long: `The commands that work with a cluster read the variables that the public clients read:

  CAMUNDA_REST_ADDRESS          the cluster; http://127.0.0.1:8080 without it
  CAMUNDA_DEFAULT_TENANT_ID     the tenant, where a command can name one and does not
  CAMUNDA_BASIC_AUTH_USERNAME, CAMUNDA_BASIC_AUTH_PASSWORD
                                a user
  CAMUNDA_CLIENT_ID, CAMUNDA_CLIENT_SECRET, CAMUNDA_OAUTH_URL, CAMUNDA_TOKEN_AUDIENCE
                                a client that gets its tokens there; CAMUNDA_OAUTH_CACHE_DIR names a folder to keep them in
  CAMUNDA_MTLS_CERT_PATH, CAMUNDA_MTLS_KEY_PATH, CAMUNDA_MTLS_CA_PATH
                                a certificate to show, and whom to trust

  TUTTI_PROFILE                 a cluster that "tutti profile" knows, in the place of all of these
  TUTTI_PROFILES                the file with the profiles; one in your own configuration folder without it

The documentation of package client lists the others.`,
	}}
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
