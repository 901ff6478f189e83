package management

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

// Broker describes a cluster node. The name follows Camunda 8's management API.
type Broker struct {
	ID         int32   `json:"id"`
	State      string  `json:"state"`   // ACTIVE, DRAINING or UNREACHABLE
	Address    string  `json:"address"` // for other nodes; empty on a single node
	API        string  `json:"api"`
	Version    string  `json:"version"`
	Partitions []int32 `json:"leads"`
}

// Change is a completed change of the cluster.
type Change struct {
	ID          int64     `json:"id"`
	Status      string    `json:"status"`
	StartedAt   time.Time `json:"startedAt"`
	CompletedAt time.Time `json:"completedAt"`
}

// Cluster provides the cluster operations of the management API.
type Cluster interface {
	// Brokers returns the nodes. If this node cannot work with the cluster, problem gives the reason.
	Brokers(context.Context) (all []Broker, problem string, err error)
	// LastChange returns the last purge, restore or mode change. Its id is 0 if there was none.
	LastChange() Change
	Move(ctx context.Context, partition, node int32) error
	// AddPartitions grows the cluster to total partitions.
	AddPartitions(ctx context.Context, total int32) error
}

// registerClusterRoutes registers the endpoints that list nodes, transfer leadership and add partitions.
func registerClusterRoutes(mux *http.ServeMux, c Cluster) {
	show := func(w http.ResponseWriter, r *http.Request) {
		brokers, problem, err := c.Brokers(r.Context())
		if err != nil {
			writeJSON(w, http.StatusServiceUnavailable, map[string]string{"error": err.Error()})
			return
		}
		response := map[string]any{"brokers": brokers}
		if change := c.LastChange(); change.ID != 0 {
			response["lastChange"] = change
		}
		if problem != "" {
			response["problem"] = problem
		}
		writeJSON(w, http.StatusOK, response)
	}
	mux.HandleFunc("GET /actuator/cluster", show)
	change := func(pattern string, do func(r *http.Request) error) {
		mux.Handle(pattern,
			http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if err := do(r); err != nil {
					writeJSON(w, http.StatusConflict, map[string]string{"error": err.Error()})
					return
				}
				show(w, r)
			})))
	}
	change("POST /actuator/cluster/partition-count/{total}", func(r *http.Request) error {
		total, err := pathNumber(r, "total")
		if err != nil {
			return err
		}
		return c.AddPartitions(r.Context(), total)
	})
	change("POST /actuator/cluster/partitions/{partition}/leader/{node}", func(r *http.Request) error {
		partition, err := pathNumber(r, "partition")
		if err != nil {
			return err
		}
		node, err := pathNumber(r, "node")
		if err != nil {
			return err
		}
		return c.Move(r.Context(), partition, node)
	})
}

func pathNumber(r *http.Request, name string) (int32, error) {
	n, err := strconv.ParseInt(r.PathValue(name), 10, 32)
	if err != nil {
		return 0, fmt.Errorf("expected a number as the %s, found %q", name, r.PathValue(name))
	}
	return int32(n), nil
}
