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

// shownNode is a node as a page shows it.
type shownNode struct {
	Number     int32   `json:"nodeId"`
	Address    string  `json:"address"`
	Here       bool    `json:"here"`
	Silent     bool    `json:"silent"`
	Behind     uint64  `json:"behind"` // entries of the log
	Partitions []int32 `json:"partitions"`
}

// Nodes tells a page how far the nodes of a cluster of several are, and lets another one decide for a partition: POST …/{node}/partitions/{partition}.
// It is for those who may change the cluster itself.
func (a *API) Nodes(path string, next http.Handler) http.Handler {
	return a.below(path, next, func(w http.ResponseWriter, r *http.Request, who identity.Principal, rest string) *Problem {
		if access := a.cluster.Access(who); access != nil && !access.Permits(identity.RuleOf("pinClock"), identity.Subject{}) {
			return problemf(http.StatusForbidden, TitleForbidden, "the nodes are for those who may change the system")
		}
		if rest != "" {
			if problem := a.moveTo(r, rest); problem != nil {
				return problem
			}
		}
		shown := []shownNode{}
		for _, n := range a.cluster.Nodes(r.Context()) {
			shown = append(shown, shownNode{Number: n.Number, Address: n.Address, Here: n.Here, Silent: n.Silent, Behind: n.Behind, Partitions: append([]int32{}, n.Partitions...)})
		}
		body, _ := json.Marshal(shown) // never fails
		_ = writeBody(w, http.StatusOK, jsonType, body)
		return nil
	})
}

func (a *API) moveTo(r *http.Request, rest string) *Problem {
	parts := strings.Split(rest, "/") // "", node, "partitions", partition
	if len(parts) != 4 || parts[2] != "partitions" || r.Method != http.MethodPost {
		return problemf(http.StatusNotFound, TitleNotFound, "expected POST …/{node}/partitions/{partition}")
	}
	node, wrongNode := strconv.ParseInt(parts[1], 10, 32)
	partition, wrongPartition := strconv.ParseInt(parts[3], 10, 32)
	if wrongNode != nil || wrongPartition != nil {
		return problemf(http.StatusBadRequest, TitleBadRequest, "expected numbers of a node and a partition")
	}
	if err := a.cluster.Move(r.Context(), int32(partition), int32(node)); err != nil {
		return problemf(http.StatusConflict, TitleInvalidState, "%v", err)
	}
	return nil
}

// topologyOf shows several nodes: each has all partitions, and leads those that it decides for.
func (a *API) topologyOf(nodes []cluster.Seen) *contract.TopologyResponse {
	t := &contract.TopologyResponse{ClusterSize: int32(len(nodes)), ReplicationFactor: int32(len(nodes)), GatewayVersion: Version(a.o.Version), LastCompletedChangeID: "-1",
		ClusterID: contract.Some(a.cluster.ID())}
	partitions := a.cluster.Partitions()
	t.PartitionsCount = int32(len(partitions))
	for _, node := range nodes {
		broker := contract.BrokerInfo{NodeID: node.Number, Version: Version(node.Version)}
		broker.Host, broker.Port = place(node)
		for _, p := range partitions {
			role, health := contract.PartitionRoleFollower, contract.PartitionHealthHealthy
			switch {
			case node.Silent:
				role, health = contract.PartitionRoleInactive, contract.PartitionHealthDead
			case slices.Contains(node.Partitions, p.Number):
				role = contract.PartitionRoleLeader
			}
			if node.Here && p.Err != nil {
				health = contract.PartitionHealthUnhealthy
			}
			broker.Partitions = append(broker.Partitions, contract.Partition{PartitionID: p.Number, Role: role, Health: health})
		}
		t.Brokers = append(t.Brokers, broker)
	}
	return t
}

// place is where programs reach a node: the host by which the others know it, and the port of its API.
func place(node cluster.Seen) (string, int32) {
	host, _, _ := net.SplitHostPort(node.Address)
	_, text, _ := net.SplitHostPort(node.API)
	port, _ := strconv.ParseUint(text, 10, 16)
	return host, int32(port)
}
