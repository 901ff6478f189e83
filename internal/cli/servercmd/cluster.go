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

// Brokers implements management.Cluster.
func (s *server) Brokers(ctx context.Context) (all []management.Broker, problem string, err error) {
	now, c := s.phase.get()
	if now != serving {
		return nil, "", errNotServing
	}
	for _, n := range c.Nodes(ctx) {
		b := management.Broker{ID: n.Number, State: "ACTIVE", Address: n.Address, API: n.API, Version: n.Version, Partitions: n.Partitions, Behind: n.Behind}
		if n.Silent {
			b.State = "SILENT"
		}
		all = append(all, b)
	}
	return all, c.Health().Components["nodes"], nil
}

var errNotServing = errors.New("the server is starting or stopping: try again when it is ready; its log tells what it waits for")

// Move implements management.Cluster.
func (s *server) Move(ctx context.Context, partition, node int32) error {
	now, c := s.phase.get()
	if now != serving {
		return errNotServing
	}
	return c.Move(ctx, partition, node)
}

// Dismiss implements management.Cluster.
func (s *server) Dismiss(ctx context.Context, node int32) error {
	now, c := s.phase.get()
	if now != serving {
		return errNotServing
	}
	return c.Dismiss(ctx, node)
}

func clusterCommand() *cobra.Command {
	var url string
	c := &cobra.Command{
		Use:   "cluster",
		Short: "Show and change the nodes of a cluster of several",
		Long: `Show the nodes of a cluster of several, remove one for good, or let another decide for a partition.
"recover" is for the day on which most of them are gone.`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return nodesBy(c, http.MethodGet, url, "") },
	}
	c.PersistentFlags().StringVar(&url, "management-url", "http://"+config.Default().Management, "the management address of any node")
	c.AddCommand(&cobra.Command{
		Use: "remove NODE", Short: "Remove a node for good", Example: "  tutti cluster remove 2", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			return nodesBy(c, http.MethodDelete, url, "/brokers/"+args[0])
		},
	}, &cobra.Command{
		Use: "transfer-leader PARTITION NODE", Short: "Let another node decide for a partition", Example: "  tutti cluster transfer-leader 1 2", Args: cobra.ExactArgs(2),
		RunE: func(c *cobra.Command, args []string) error {
			return nodesBy(c, http.MethodPost, url, "/partitions/"+args[0]+"/leader/"+args[1])
		},
	}, recoverCommand())
	return c
}

// nodesBy sends a request about the nodes, and shows how they are then.
func nodesBy(c *cobra.Command, method, url, path string) error {
	ctx, cancel := context.WithTimeoutCause(c.Context(), 30*time.Second, errors.New("it did not answer within 30 s: ask another node"))
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(url, "/")+"/actuator/cluster"+path, nil)
	if err != nil {
		return err
	}
	answer, err := http.DefaultClient.Do(request)
	if ctx.Err() != nil {
		return fmt.Errorf("the server at %s: %w", url, context.Cause(ctx))
	}
	if err != nil {
		return fmt.Errorf("no server was reached, --management-url names its management address: %w", err)
	}
	defer answer.Body.Close()
	var said struct {
		Error   string
		Problem string
		Brokers []management.Broker
	}
	if err := json.NewDecoder(answer.Body).Decode(&said); err != nil {
		return fmt.Errorf("it answered %s; is that the management address of this version?", answer.Status)
	}
	if said.Error != "" {
		return errors.New(said.Error)
	}
	if len(said.Brokers) == 0 {
		_, err := fmt.Fprintln(c.OutOrStdout(), "This server is a cluster by itself.")
		return err
	}
	w := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 3, ' ', 0)
	fmt.Fprintln(w, "NODE\tSTATE\tADDRESS\tAPI\tDECIDES FOR\tBEHIND\tVERSION")
	for _, b := range said.Brokers {
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\t%d\t%s\n", b.ID, b.State, b.Address, b.API, strings.Trim(fmt.Sprint(b.Partitions), "[]"), b.Behind, b.Version)
	}
	if err := w.Flush(); err != nil || said.Problem == "" {
		return err
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "\nAt present the node that was asked does not work with the others: %s.\n", said.Problem)
	return err
}

func recoverCommand() *cobra.Command {
	var data string
	var alone, force bool
	c := &cobra.Command{
		Use:   "recover",
		Short: "Go on from one node, when most of the others are gone for good",
		Long: `Look at the data folder of a node that does not run, and say how much it has. Do so on all nodes
that are left; on the one with the highest term, and with the highest entry among those, "--alone" makes
the folder a cluster of one node. Others join it with empty folders.

What no node that is left had is lost. Never do it while most of the others could come back: there would
be two clusters.`,
		Example: `  tutti cluster recover --data /var/lib/tutti
  tutti cluster recover --data /var/lib/tutti --alone`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := cluster.Survey(data)
			if err != nil {
				return err
			}
			if !alone {
				_, err := fmt.Fprintf(c.OutOrStdout(), "term %d, entry %d\n", s.Term, s.Index)
				return err
			}
			if len(s.Answering) > 0 && !force {
				return fmt.Errorf("other nodes still answer (%s): stop them first, or start this one again", strings.Join(s.Answering, ", "))
			}
			if err := cluster.Alone(data, slog.New(slog.NewTextHandler(os.Stderr, nil))); err != nil {
				return err
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "%s is a cluster of one node now. Start it without --peers, or with them: then it founds a new cluster, which others join with empty folders.\n", data)
			return err
		},
	}
	c.Flags().StringVar(&data, "data", config.Default().Data, "the node's data folder")
	c.Flags().BoolVar(&alone, "alone", false, "make the folder a cluster of one node")
	c.Flags().BoolVar(&force, "force", false, "also while others answer")
	return c
}
