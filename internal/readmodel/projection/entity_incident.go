package projection

import (
	"unicode/utf16"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Incidents is the table of incidents.
var Incidents = defineTable(record.KindIncident, "incident", func(r *record.Incident, c *columns) {
	c.Key("key", "incidentKey", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Key("job", "jobKey", &r.JobKey)
	c.Interned("error_type", "errorType", &r.ErrorType)
	c.Time("created_at", "creationTime", &r.CreatedAt)
	c.BeginMutable()
	c.String("message", "errorMessage", &r.Message)
	c.Computed("hash", "", KindNumber, func() int64 { return int64(MessageHash(r.Message)) })
	c.Interned("state", "state", &r.State)
	c.OptionalTime("resolved_at", "", &r.ResolvedAt)
},
	fullIndex("instance", "process_instance", 10_000, 2),
	partialIndex("state = ACTIVE", "active", "created_at", 1_000, 2),
	partialIndex("state = ACTIVE", "hash", "hash, process_instance", 1_000, 20, 1),
)

// MessageHash returns the hash by which the API groups error messages. It equals Java's String.hashCode.
func MessageHash(message string) (hash int32) {
	for _, unit := range utf16.Encode([]rune(message)) {
		hash = hash*31 + int32(unit)
	}
	return hash
}
