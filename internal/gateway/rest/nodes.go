package rest

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// nodeResponse describes a node for the console.
type nodeResponse struct {
	Number     int32   `json:"nodeId"`
	Address    string  `json:"address"`
	Version    string  `json:"version"`
	IsLocal    bool    `json:"isLocal"`
	State      string  `json:"state"` // see cluster.NodeStatus.State
	Partitions []int32 `json:"partitions"`
}

// Nodes serves the console's node list at path. POST path/{node}/partitions/{partition} transfers partition leadership.
// Both require permission to update the system.
func (a *API) Nodes(path string, next http.Handler) http.Handler {
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem {
		if access := a.cluster.Access(principal); access != nil &&
			!mayAttempt(access, "pinClock", identity.RuleOf("pinClock")) {
			return problemf(http.StatusForbidden, TitleForbidden, "managing nodes requires permission to update the system")
		}
		if subpath != "" {
			if problem := a.transferLeadership(r, subpath); problem != nil {
				return problem
			}
		}
		shown := []nodeResponse{}
		for _, n := range a.cluster.Nodes(r.Context()) {
			shown = append(shown, nodeResponse{
				Number:     n.Number,
				Address:    n.Address,
				Version:    n.Version,
				IsLocal:    n.IsLocal,
				State:      n.State(),
				Partitions: append([]int32{}, n.Partitions...),
			})
		}
		body, _ := json.Marshal(shown) // never fails
		_ = writeBody(w, http.StatusOK, jsonContentType, body)
		return nil
	})
}

func (a *API) transferLeadership(r *http.Request, subpath string) *Problem {
	parts := strings.Split(subpath, "/") // "", node, "partitions", partition
	if len(parts) != 4 || parts[2] != "partitions" || r.Method != http.MethodPost {
		return problemf(http.StatusNotFound, TitleNotFound, "expected POST …/{node}/partitions/{partition}")
	}
	node, wrongNode := strconv.ParseInt(parts[1], 10, 32)
	partition, wrongPartition := strconv.ParseInt(parts[3], 10, 32)
	if wrongNode != nil || wrongPartition != nil {
		return problemf(http.StatusBadRequest, TitleBadRequest, "the node and partition IDs must be numbers")
	}
	if err := a.cluster.MovePartition(r.Context(), int32(partition), int32(node)); err != nil {
		return problemf(http.StatusConflict, TitleInvalidState, "%v", err)
	}
	return nil
}

// topology lists each node with the partitions that it leads. The replication factor is 1, because a database does the
// replication.
func (a *API) topology(ctx context.Context, _ *contract.GetTopologyInput) (*contract.TopologyResponse, error) {
	nodes, partitions := a.cluster.Nodes(ctx), a.cluster.Partitions()
	if nodes == nil {
		self := cluster.NodeStatus{IsLocal: true}
		self.API = net.JoinHostPort(a.options.Host, strconv.Itoa(int(a.options.Port)))
		self.Address, self.Version = self.API, a.options.Version
		for _, p := range partitions {
			self.Partitions = append(self.Partitions, p.Number)
		}
		nodes = append(nodes, self)
	}
	control, state := a.options.Maintenance.State(), contract.PartitionStateActive
	if control.Recovering {
		state = contract.PartitionStateRecovering
	}
	t := &contract.TopologyResponse{
		ClusterSize:           int32(len(nodes)),
		ReplicationFactor:     1,
		PartitionsCount:       int32(len(partitions)),
		GatewayVersion:        Version(a.options.Version),
		LastCompletedChangeID: formatChangeID(control.LastChange.ID),
		ClusterID:             contract.Some(a.cluster.ID()),
	}
	for _, node := range nodes {
		broker := contract.BrokerInfo{
			BrokerID: strconv.Itoa(int(node.Number)),
			NodeID:   node.Number,
			Version:  Version(node.Version),
		}
		broker.Host, broker.Port = apiAddress(node)
		for _, number := range node.Partitions {
			p := contract.Partition{
				PartitionID: number, Role: contract.PartitionRoleLeader, Health: contract.PartitionHealthHealthy, State: state,
			}
			if node.Unreachable {
				p.Role, p.Health = contract.PartitionRoleInactive, contract.PartitionHealthDead
			} else if node.IsLocal && partitions[number-1].Err != nil {
				p.Health = contract.PartitionHealthUnhealthy
			}
			broker.Partitions = append(broker.Partitions, p)
		}
		t.Brokers = append(t.Brokers, broker)
	}
	return t, nil
}

// apiAddress returns the host of a node's cluster address and the port of its API.
func apiAddress(node cluster.NodeStatus) (string, int32) {
	host, _, _ := net.SplitHostPort(node.Address)
	_, text, _ := net.SplitHostPort(node.API)
	port, _ := strconv.ParseUint(text, 10, 16)
	return host, int32(port)
}
