package rest

import (
	"encoding/json"
	"net"
	"net/http"
	"slices"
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
	Here       bool    `json:"here"`
	Silent     bool    `json:"silent"`
	Behind     uint64  `json:"behind"` // replication lag in log entries
	Partitions []int32 `json:"partitions"`
}

// Nodes serves the console's node list at path. POST path/{node}/partitions/{partition} transfers partition leadership.
// Both require permission to update the system.
func (a *API) Nodes(path string, next http.Handler) http.Handler {
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem {
		if access := a.cluster.Access(principal); access != nil &&
			!access.Permits(identity.RuleOf("pinClock"), identity.Subject{}) {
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
				Here:       n.IsLocal,
				Silent:     n.Unreachable,
				Behind:     n.Lag,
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

// clusterTopology returns the topology of a multi-node cluster, in which every node replicates all partitions.
func (a *API) clusterTopology(nodes []cluster.NodeStatus) *contract.TopologyResponse {
	t := &contract.TopologyResponse{
		ClusterSize:           int32(len(nodes)),
		ReplicationFactor:     int32(len(nodes)),
		GatewayVersion:        Version(a.options.Version),
		LastCompletedChangeID: "-1",
		ClusterID:             contract.Some(a.cluster.ID()),
	}
	partitions := a.cluster.Partitions()
	t.PartitionsCount = int32(len(partitions))
	for _, node := range nodes {
		broker := contract.BrokerInfo{
			BrokerID: strconv.Itoa(int(node.Number)),
			NodeID:   node.Number,
			Version:  Version(node.Version),
		}
		broker.Host, broker.Port = apiAddress(node)
		for _, p := range partitions {
			role, health := contract.PartitionRoleFollower, contract.PartitionHealthHealthy
			switch {
			case node.Unreachable:
				role, health = contract.PartitionRoleInactive, contract.PartitionHealthDead
			case slices.Contains(node.Partitions, p.Number):
				role = contract.PartitionRoleLeader
			}
			if node.IsLocal && p.Err != nil {
				health = contract.PartitionHealthUnhealthy
			}
			broker.Partitions = append(broker.Partitions, contract.Partition{
				PartitionID: p.Number,
				Role:        role,
				Health:      health,
				State:       contract.PartitionStateActive,
			})
		}
		t.Brokers = append(t.Brokers, broker)
	}
	return t
}

// apiAddress returns the host of a node's cluster address and the port of its API.
func apiAddress(node cluster.NodeStatus) (string, int32) {
	host, _, _ := net.SplitHostPort(node.Address)
	_, text, _ := net.SplitHostPort(node.API)
	port, _ := strconv.ParseUint(text, 10, 16)
	return host, int32(port)
}
