package servercmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// healthCommand asks a server how it is. Containers without a shell or curl are probed with it.
func healthCommand() *cobra.Command {
	var url string
	c := &cobra.Command{
		Use:   "health",
		Short: "Ask a server whether it is well and takes requests",
		Long: `Ask the management address of a server how it is. The exit status is 0 when it is well and takes requests,
and another one when it does not, with the reason: it is for probes, and for scripts that wait for a server.`,
		Example: `  tutti health
  until tutti health --management-url http://10.0.0.7:9600; do sleep 1; done`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			client := http.Client{Timeout: 5 * time.Second}
			request, err := http.NewRequestWithContext(c.Context(), http.MethodGet, strings.TrimSuffix(url, "/")+"/actuator/health", nil)
			if err != nil {
				return err
			}
			answer, err := client.Do(request)
			if err != nil {
				return fmt.Errorf("no server was reached, --management-url names its management address: %w", err)
			}
			defer answer.Body.Close()
			var said struct {
				Status     management.Status
				Components map[string]management.Component
			}
			if err := json.NewDecoder(answer.Body).Decode(&said); err != nil || said.Status == "" {
				return fmt.Errorf("it answered %s and no health; is that a management address?", answer.Status)
			}
			if said.Status == management.Up {
				_, err := fmt.Fprintln(c.OutOrStdout(), "The server is well and takes requests.")
				return err
			}
			return unwell(said.Status, said.Components)
		},
	}
	c.Flags().StringVar(&url, "management-url", "http://"+config.Default().Management, "the management address of the server")
	return c
}

func unwell(status management.Status, components map[string]management.Component) error {
	var problems []string
	for name, part := range components {
		if part.Status != management.Up {
			problems = append(problems, fmt.Sprintf("%s: %v", name, part.Details["problem"]))
		}
	}
	slices.Sort(problems)
	switch {
	case len(problems) > 0:
		return errors.New("the server is not well: " + strings.Join(problems, "; "))
	case status == management.OutOfService:
		return errors.New("the server takes no requests now: it is starting or stopping, or waits for other nodes; its log tells")
	}
	return fmt.Errorf("the server is not well: %s", status)
}
