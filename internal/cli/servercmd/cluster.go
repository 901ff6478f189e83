package servercmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// Brokers lists the nodes of the cluster. It implements management.Cluster.
func (s *server) Brokers(ctx context.Context) (all []management.Broker, problem string, err error) {
	state, c := s.lifecycle.get()
	if state != serving {
		return nil, "", errNotServing
	}
	for _, n := range c.Nodes(ctx) {
		all = append(all, management.Broker{
			ID:         n.Number,
			State:      n.State(),
			Address:    n.Address,
			API:        n.API,
			Version:    n.Version,
			Partitions: n.Partitions,
		})
	}
	if all == nil {
		all = []management.Broker{{State: "ACTIVE", API: s.apiListener.Addr().String(), Version: s.build.Version}}
		for n := range int32(c.PartitionCount()) {
			all[0].Partitions = append(all[0].Partitions, n+1)
		}
	}
	return all, c.Health().Components["database"], nil
}

var errNotServing = errors.New("the server is starting or stopping: retry when it is ready, or check its log")

// Move transfers the leadership of a partition to a node. It implements management.Cluster.
func (s *server) Move(ctx context.Context, partition, node int32) error {
	state, c := s.lifecycle.get()
	if state != serving {
		return errNotServing
	}
	return c.MovePartition(ctx, partition, node)
}

// AddPartitions implements management.Cluster.
func (s *server) AddPartitions(ctx context.Context, total int32) error {
	state, c := s.lifecycle.get()
	if state != serving {
		return errNotServing
	}
	return c.AddPartitions(ctx, total)
}

func clusterCommand() *cobra.Command {
	var url string
	c := &cobra.Command{
		Use:   "cluster",
		Short: "Show and manage cluster nodes",
		Long: "List the nodes of a cluster, transfer leadership or add partitions. To remove a node, stop it.\n\n" +
			managementCredentialsHelp,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return requestAndPrintNodes(c, http.MethodGet, url, "") },
	}
	c.PersistentFlags().StringVar(&url, "management-url", "http://"+config.Default().Management,
		"management URL of any node")
	c.AddCommand(&cobra.Command{
		Use:     "transfer-leader PARTITION NODE",
		Short:   "Transfer a partition's leadership to a node",
		Example: "  tutti cluster transfer-leader 1 2",
		Args:    cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			return requestAndPrintNodes(c, http.MethodPost, url, "/partitions/"+args[0]+"/leader/"+args[1])
		},
	}, &cobra.Command{
		Use:   "add-partitions TOTAL",
		Short: "Grow a running cluster to TOTAL partitions",
		Long: `Add partitions for new process instances to a cluster on PostgreSQL. Partitions cannot be removed.
If the command is interrupted, run it again.`,
		Example: "  tutti cluster add-partitions 25",
		Args:    cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return requestAndPrintNodes(c, http.MethodPost, url, "/partition-count/"+args[0])
		},
	})
	return c
}

// requestAndPrintNodes sends a request to /actuator/cluster and prints the resulting node list.
func requestAndPrintNodes(c *cobra.Command, method, url, path string) error {
	timeout := 30 * time.Second
	if method == http.MethodPost {
		timeout = 10 * time.Minute
	}
	ctx, cancel := context.WithTimeoutCause(c.Context(), timeout,
		fmt.Errorf("no response within %s: try another node", timeout))
	defer cancel()
	response, err := callManagement(ctx, method, url, "/actuator/cluster"+path)
	if ctx.Err() != nil {
		return fmt.Errorf("the server at %s: %w", url, context.Cause(ctx))
	}
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var body struct {
		Error   string
		Problem string
		Brokers []management.Broker
	}
	if err := json.NewDecoder(response.Body).Decode(&body); err != nil {
		return fmt.Errorf("unexpected response %s; check that --management-url is the management address", response.Status)
	}
	if body.Error != "" {
		return errors.New(body.Error)
	}
	if len(body.Brokers) == 1 && body.Brokers[0].Address == "" {
		_, err := fmt.Fprintln(c.OutOrStdout(), "This server is a single-node cluster.")
		return err
	}
	w := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 3, ' ', 0)
	fmt.Fprintln(w, "NODE\tSTATE\tADDRESS\tAPI\tLEADER OF\tVERSION")
	for _, b := range body.Brokers {
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\t%s\n",
			b.ID, b.State, b.Address, b.API, strings.Trim(fmt.Sprint(b.Partitions), "[]"), b.Version)
	}
	if err := w.Flush(); err != nil || body.Problem == "" {
		return err
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "\nThe queried node is unhealthy: %s.\n", body.Problem)
	return err
}
