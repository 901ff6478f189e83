// Package record defines the records that the engine emits for the read model: one struct per searchable entity.
//
// A record is the complete new value of an entity, not a delta, so the read model only has to store the last record of
// each kind and key. Records are passed to the projection as Go values. They are also written to the journal (Append,
// DecodeAll), from which the projection catches up after a restart.
//
// Times are Unix milliseconds. Absent times and keys are 0. States and types use the names of the API. Data that only
// the engine needs is in package state.
package record

import (
	"encoding/binary"
	"fmt"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Kind identifies the type of a record. The numbers are stored; never reuse one.
type Kind byte

// The kinds of records.
const (
	KindProcessDefinition    Kind = 1
	KindResource             Kind = 2
	KindForm                 Kind = 3
	KindDecisionDefinition   Kind = 4
	KindDecisionRequirements Kind = 5
	KindDecisionInstance     Kind = 6
	KindProcessInstance      Kind = 10
	KindElementInstance      Kind = 11
	KindVariable             Kind = 12
	KindJob                  Kind = 13
	KindUserTask             Kind = 14
	KindIncident             Kind = 15
	KindMessageSubscription  Kind = 16
	KindCorrelation          Kind = 17
	KindDeletion             Kind = 18
	KindAudit                Kind = 19
	KindClusterVariable      Kind = 20
	KindMetrics              Kind = 21
	KindEvents               Kind = 29
	KindBatchOperation       Kind = 40
	KindBatchItem            Kind = 41
	KindAgentDefinition      Kind = 50
	KindAgentInstance        Kind = 51
	KindAgentHistoryItem     Kind = 52
	KindWaitState            Kind = 60
)

// Record is one entity's new value.
type Record interface {
	codec.Fields
	Kind() Kind
	// RecordKey returns the entity's key, which is unique within its kind.
	RecordKey() int64
}

// New returns an empty record of a kind, or nil when the kind is unknown.
func New(k Kind) Record {
	switch k {
	case KindAgentDefinition:
		return new(AgentDefinition)
	case KindAgentInstance:
		return new(AgentInstance)
	case KindAgentHistoryItem:
		return new(AgentHistoryItem)
	case KindBatchOperation:
		return new(BatchOperation)
	case KindBatchItem:
		return new(BatchItem)
	case KindProcessDefinition:
		return new(ProcessDefinition)
	case KindResource:
		return new(Resource)
	case KindForm:
		return new(Form)
	case KindDecisionDefinition:
		return new(DecisionDefinition)
	case KindDecisionRequirements:
		return new(DecisionRequirements)
	case KindDecisionInstance:
		return new(DecisionInstance)
	case KindProcessInstance:
		return new(ProcessInstance)
	case KindElementInstance:
		return new(ElementInstance)
	case KindVariable:
		return new(Variable)
	case KindJob:
		return new(Job)
	case KindUserTask:
		return new(UserTask)
	case KindIncident:
		return new(Incident)
	case KindMessageSubscription:
		return new(MessageSubscription)
	case KindCorrelation:
		return new(Correlation)
	case KindDeletion:
		return new(Deletion)
	case KindWaitState:
		return new(WaitState)
	case KindAudit:
		return new(Audit)
	case KindClusterVariable:
		return new(ClusterVariable)
	case KindMetrics:
		return new(Metrics)
	case KindEvents:
		return new(Events)
	}
	return nil
}

// Append appends the kind, length and fields of each record to dst.
func Append(dst []byte, records ...Record) []byte {
	var encoder codec.Reusable
	for _, r := range records {
		dst = append(dst, byte(r.Kind()))
		start := len(dst)
		dst = append(dst, 0, 0, 0, 0)
		dst = encoder.Append(dst, r)
		binary.BigEndian.PutUint32(dst[start:], uint32(len(dst)-start-4))
	}
	return dst
}

// DecodeAll decodes a sequence of records written by Append. An unknown kind is an error.
func DecodeAll(data []byte) ([]Record, error) {
	var out []Record
	for len(data) > 0 {
		if len(data) < 5 {
			return nil, fmt.Errorf("%w: record header is cut off", codec.ErrCorrupt)
		}
		r := New(Kind(data[0]))
		n := binary.BigEndian.Uint32(data[1:5])
		if r == nil {
			return nil, fmt.Errorf("%w: record kind %d is unknown to this version", codec.ErrCorrupt, data[0])
		}
		if uint64(n) > uint64(len(data)-5) {
			return nil, fmt.Errorf("%w: record of %d bytes has only %d", codec.ErrCorrupt, n, len(data)-5)
		}
		if err := codec.Decode(data[5:5+n], r); err != nil {
			return nil, err
		}
		out = append(out, r)
		data = data[5+n:]
	}
	return out, nil
}
