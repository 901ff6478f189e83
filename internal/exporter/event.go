package exporter

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/stream"
)

// An event type is typePrefix + entity + "." + action + typeSuffix. docs/exporters.md defines the schema.
const (
	typePrefix = "io.tutti."
	typeSuffix = ".v1"
)

// Media types of CloudEvents.
const (
	eventMediaType = "application/cloudevents+json"
	batchMediaType = "application/cloudevents-batch+json"
)

// entities lists the exported entities by record kind.
var entities = [...]struct {
	name    string
	actions []string
}{
	record.KindProcessInstance: {"process-instance",
		strings.Fields("created updated suspended resumed migrated completed terminated")},
	record.KindElementInstance: {"element-instance", strings.Fields("created updated migrated completed terminated")},
	record.KindUserTask: {"user-task", strings.Fields("created assigned unassigned updated migrated completed canceled " +
		"creating assigning updating completing canceling denied")},
	record.KindIncident: {"incident", strings.Fields("created migrated resolved")},
	record.KindVariable: {"variable", strings.Fields("created updated")},
	record.KindAudit:    {"audit-log", strings.Fields("created")},
}

// origin holds the attributes by which events are filtered and routed.
type origin struct {
	processID, tenantID string
	rootInstance        int64
}

// originOf returns the origin of an entity. It is zero for a gap, which has no entity.
func originOf(entity record.Record) origin {
	switch r := entity.(type) {
	case *record.ProcessInstance:
		return origin{r.Definition.ID, r.TenantID, r.RootKey}
	case *record.ElementInstance:
		return origin{r.DefinitionID, r.TenantID, r.RootInstance}
	case *record.UserTask:
		return origin{r.DefinitionID, r.TenantID, r.RootInstance}
	case *record.Incident:
		return origin{r.DefinitionID, r.TenantID, r.RootInstance}
	case *record.Variable:
		return origin{r.DefinitionID, r.TenantID, r.RootInstance}
	case *record.Audit:
		return origin{r.DefinitionID, r.TenantID, r.RootInstance}
	}
	return origin{}
}

// encoder writes events in the JSON format of CloudEvents 1.0. Each goroutine needs its own copy.
type encoder struct {
	prefix   string // the constant attributes
	maxBytes int

	time          int64 // of the previous event; all events of a batch have the same
	formattedTime string
}

func newEncoder(c config.Exporter) encoder {
	source := contract.AppendString(nil, c.Source)
	return encoder{prefix: `{"specversion":"1.0","source":` + string(source), maxBytes: int(c.MaxEventSize)}
}

// append appends an event. It omits data that would exceed the size limit, because the destination would reject the
// event forever and so block all later ones.
func (enc *encoder) append(b []byte, e *stream.Event) []byte {
	if e.Time != enc.time || enc.formattedTime == "" {
		enc.time, enc.formattedTime = e.Time, time.UnixMilli(e.Time).UTC().Format("2006-01-02T15:04:05.000Z")
	}
	start := len(b)
	b = append(b, enc.prefix...)
	b = appendID(append(b, `,"id":"`...), e)
	b = append(append(b, `","time":"`...), enc.formattedTime...)
	b = append(b, `","type":"`+typePrefix...)
	if e.Gap != nil {
		return fmt.Appendf(b, `stream.gap%s","data":{"partitionId":%d,"firstPosition":%d,"lastPosition":%d}}`,
			typeSuffix, e.Partition, e.Gap.First, e.Gap.Last)
	}
	b = append(b, entities[e.Entity.Kind()].name...)
	b = append(append(b, '.'), e.Action...)
	b = strconv.AppendInt(append(b, typeSuffix+`","subject":"`...), e.Entity.RecordKey(), 10)
	dataStart := len(b)
	b = append(rest.AppendEntity(append(b, `","data":`...), e.Entity), '}')
	if len(b)-start > enc.maxBytes {
		return append(b[:dataStart], `","dataomitted":true}`...)
	}
	return b
}

func appendID(b []byte, e *stream.Event) []byte {
	b = strconv.AppendInt(b, int64(e.Partition), 10)
	b = strconv.AppendInt(append(b, '-'), e.Position, 10)
	b = strconv.AppendUint(append(b, '-'), e.Writer, 16)
	return strconv.AppendInt(append(b, '-'), int64(e.Index), 10)
}
