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

// healthCommand returns "tutti health", which serves as the probe in containers without curl.
func healthCommand() *cobra.Command {
	var url string
	c := &cobra.Command{
		Use:   "health",
		Short: "Check a server's health",
		Long: `Query a server's health endpoint. The exit status is 0 if the server is healthy and ready.
Otherwise the command prints the reason and fails. Use it in probes and scripts.`,
		Example: `  tutti health
  until tutti health --management-url http://10.0.0.7:9600; do sleep 1; done`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			client := http.Client{Timeout: 5 * time.Second}
			request, err := http.NewRequestWithContext(c.Context(), http.MethodGet,
				strings.TrimSuffix(url, "/")+"/actuator/health", nil)
			if err != nil {
				return err
			}
			response, err := client.Do(request)
			if err != nil {
				return fmt.Errorf("cannot connect to the server; check --management-url: %w", err)
			}
			defer response.Body.Close()
			var body struct {
				Status     management.Status
				Components map[string]management.Component
			}
			if err := json.NewDecoder(response.Body).Decode(&body); err != nil || body.Status == "" {
				return fmt.Errorf("response %s has no health status; check that --management-url is the management address",
					response.Status)
			}
			if body.Status == management.Up {
				_, err := fmt.Fprintln(c.OutOrStdout(), "The server is healthy.")
				return err
			}
			return unhealthyError(body.Status, body.Components)
		},
	}
	c.Flags().StringVar(&url, "management-url", "http://"+config.Default().Management, "management URL of the server")
	return c
}

func unhealthyError(status management.Status, components map[string]management.Component) error {
	var problems []string
	for name, part := range components {
		if part.Status != management.Up {
			problems = append(problems, fmt.Sprintf("%s: %v", name, part.Details["problem"]))
		}
	}
	slices.Sort(problems)
	switch {
	case len(problems) > 0:
		return errors.New("the server is unhealthy: " + strings.Join(problems, "; "))
	case status == management.OutOfService:
		return errors.New("the server is not ready: it is starting, stopping or waiting for other nodes; check its log")
	}
	return fmt.Errorf("the server is unhealthy: %s", status)
}
