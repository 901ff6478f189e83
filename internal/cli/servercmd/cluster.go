package servercmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cluster"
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
		b := management.Broker{
			ID:         n.Number,
			State:      "ACTIVE",
			Address:    n.Address,
			API:        n.API,
			Version:    n.Version,
			Partitions: n.Partitions,
			Behind:     n.Lag,
		}
		if n.Unreachable {
			b.State = "SILENT"
		}
		all = append(all, b)
	}
	if all == nil {
		all = []management.Broker{{State: "ACTIVE", API: s.apiListener.Addr().String(), Version: s.build.Version}}
		for n := range int32(s.cfg.Partitions) {
			all[0].Partitions = append(all[0].Partitions, n+1)
		}
	}
	return all, c.Health().Components["nodes"], nil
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

// Dismiss removes a node from the cluster. It implements management.Cluster.
func (s *server) Dismiss(ctx context.Context, node int32) error {
	state, c := s.lifecycle.get()
	if state != serving {
		return errNotServing
	}
	return c.RemoveNode(ctx, node)
}

func clusterCommand() *cobra.Command {
	var url string
	c := &cobra.Command{
		Use:   "cluster",
		Short: "Show and manage cluster nodes",
		Long: `List the nodes of a cluster, remove a node, or transfer a partition's leadership. Use "recover"
after permanently losing a majority of the nodes.`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return requestAndPrintNodes(c, http.MethodGet, url, "") },
	}
	c.PersistentFlags().StringVar(&url, "management-url", "http://"+config.Default().Management,
		"management URL of any node")
	c.AddCommand(&cobra.Command{
		Use: "remove NODE", Short: "Remove a node permanently", Example: "  tutti cluster remove 2", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return requestAndPrintNodes(c, http.MethodDelete, url, "/brokers/"+args[0])
		},
	}, &cobra.Command{
		Use:     "transfer-leader PARTITION NODE",
		Short:   "Transfer a partition's leadership to a node",
		Example: "  tutti cluster transfer-leader 1 2",
		Args:    cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			return requestAndPrintNodes(c, http.MethodPost, url, "/partitions/"+args[0]+"/leader/"+args[1])
		},
	}, recoverCommand())
	return c
}

// requestAndPrintNodes sends a request to /actuator/cluster and prints the resulting node list.
func requestAndPrintNodes(c *cobra.Command, method, url, path string) error {
	ctx, cancel := context.WithTimeoutCause(c.Context(), 30*time.Second,
		errors.New("no response within 30 s: try another node"))
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(url, "/")+"/actuator/cluster"+path, nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if ctx.Err() != nil {
		return fmt.Errorf("the server at %s: %w", url, context.Cause(ctx))
	}
	if err != nil {
		return fmt.Errorf("cannot connect to the server; check --management-url: %w", err)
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
	fmt.Fprintln(w, "NODE\tSTATE\tADDRESS\tAPI\tLEADER OF\tLAG\tVERSION")
	for _, b := range body.Brokers {
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\t%d\t%s\n",
			b.ID, b.State, b.Address, b.API, strings.Trim(fmt.Sprint(b.Partitions), "[]"), b.Behind, b.Version)
	}
	if err := w.Flush(); err != nil || body.Problem == "" {
		return err
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "\nThe queried node is unhealthy: %s.\n", body.Problem)
	return err
}

// recoverCommand returns the command that recovers a cluster from one node after a loss of quorum.
func recoverCommand() *cobra.Command {
	var data string
	var alone, force bool
	c := &cobra.Command{
		Use:   "recover",
		Short: "Recover from one node after losing the quorum",
		Long: `Print the Raft term and last log entry of a stopped node. Run this on every surviving node and
pick the one with the highest term, then the highest entry. On that node, --alone converts the
data directory to a single-node cluster. Other nodes can then join with empty directories.

Data that no surviving node has is lost. Never do this if a majority of the old nodes could
return: that would create two clusters.`,
		Example: `  tutti cluster recover --data /var/lib/tutti
  tutti cluster recover --data /var/lib/tutti --alone`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := cluster.InspectNode(data)
			if err != nil {
				return err
			}
			if !alone {
				_, err := fmt.Fprintf(c.OutOrStdout(), "term %d, entry %d\n", s.Term, s.Index)
				return err
			}
			if len(s.Reachable) > 0 && !force {
				return fmt.Errorf("other nodes are still running (%s): stop them first, or restart this node",
					strings.Join(s.Reachable, ", "))
			}
			if err := cluster.RecoverAsSingleNode(data, slog.New(slog.NewTextHandler(os.Stderr, nil))); err != nil {
				return err
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "%s is now a single-node cluster. Start it without --peers, or with "+
				"--peers to let nodes with empty data directories join.\n", data)
			return err
		},
	}
	c.Flags().StringVar(&data, "data", config.Default().Data, "data directory of the node")
	c.Flags().BoolVar(&alone, "alone", false, "convert the data directory to a single-node cluster")
	c.Flags().BoolVar(&force, "force", false, "proceed even if other nodes are running")
	return c
}
