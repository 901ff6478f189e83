package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// EventWaits is the table of the events that receive tasks and intermediate catch events currently wait for.
var EventWaits = defineTable(record.KindWaitState, "event_wait", func(r *record.WaitState, c *columns) {
	visitWaitingElement(r, c)
	c.Interned("element_type", "elementType", &r.ElementType)
	c.BeginMutable()
	c.Interned("type", "waitStateType", &r.Type)
	c.String("subject", "", &r.Subject)
	c.String("correlation_key", "", &r.CorrelationKey)
	c.OptionalTime("due_at", "", &r.DueAt)
	c.Bool("on_create", "", &r.OnCreate)
	c.Bool("on_update", "", &r.OnUpdate)
}, fullIndex("instance", "process_instance", 20_000, 2))

// JobWaits reads rows of Jobs as wait states.
var JobWaits = defineTable(record.KindWaitState, Jobs.Table, func(r *record.WaitState, c *columns) {
	visitWaitingElement(r, c)
	c.Expression("ifnull((SELECT w.value FROM element_instance x CROSS JOIN text w ON w.id = x.type "+
		"WHERE x.key = t.element_instance),'PROCESS')", "elementType", &r.ElementType)
	c.Expression("'"+record.WaitJob+"'", "waitStateType", &r.Type)
	c.String("job_type", "", &r.Subject)
	c.Interned("job_kind", "", &r.JobKind)
	c.Interned("listener_event", "", &r.ListenerEvent)
	c.Number("retries", "", &r.Retries)
})

// UserTaskWaits reads rows of UserTasks as wait states.
var UserTaskWaits = defineTable(record.KindWaitState, UserTasks.Table, func(r *record.WaitState, c *columns) {
	visitWaitingElement(r, c)
	c.Expression("'USER_TASK'", "elementType", &r.ElementType)
	c.Expression("'"+record.WaitUserTask+"'", "waitStateType", &r.Type)
	c.OptionalTime("due_at", "", &r.DueAt)
})

// visitWaitingElement lists the columns that all tables of wait states have.
func visitWaitingElement(r *record.WaitState, c *columns) {
	c.Key("key", "", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
}
