package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// MessageSubscriptions is the table of message subscriptions.
var MessageSubscriptions = entity(record.KindMessageSubscription, "message_subscription", func(r *record.MessageSubscription, c *columns) {
	c.Key("key", "messageSubscriptionKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
	c.Text("message_name", "messageName", &r.MessageName)
	c.Text("correlation_key", "correlationKey", &r.CorrelationKey)
	c.Changing()
	c.Word("state", "messageSubscriptionState", &r.State)
	c.Time("updated_at", "lastUpdatedDate", &r.UpdatedAt)
},
	on("instance", "process_instance", 100_000, 2),
	only("state = CREATED", "open", "message_name", 10_000, 200),
)

// Correlations is the table of correlated message subscriptions.
var Correlations = entity(record.KindCorrelation, "correlation", func(r *record.Correlation, c *columns) {
	c.Key("key", "", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Key("subscription", "subscriptionKey", &r.SubscriptionKey)
	c.Key("message", "messageKey", &r.MessageKey)
	c.Text("message_name", "messageName", &r.MessageName)
	c.Text("correlation_key", "correlationKey", &r.CorrelationKey)
	c.Time("correlated_at", "correlationTime", &r.CorrelatedAt)
	c.Number("partition", "partitionId", &r.Partition)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
},
	on("instance", "process_instance", 100_000, 2),
	on("message", "message", 100_000, 2),
)
