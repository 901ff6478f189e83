package projection

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// MessageSubscriptions is the table of message subscriptions.
var MessageSubscriptions = defineTable(record.KindMessageSubscription, "message_subscription",
	func(r *record.MessageSubscription, c *columns) {
		c.Key("key", "messageSubscriptionKey", &r.Key)
		c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
		c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
		c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
		c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
		c.ElementInstance(&r.ElementInstance)
		c.String("message_name", "messageName", &r.MessageName)
		c.String("correlation_key", "correlationKey", &r.CorrelationKey)
		c.String("business_id", "businessId", &r.BusinessID)
		c.String("tool", "toolName", &r.ToolName)
		c.String("connector", "inboundConnectorType", &r.ConnectorType)
		c.Extra((*subscriptionExtra)(r))
		c.BeginMutable()
		c.Interned("state", "messageSubscriptionState", &r.State)
		c.Time("updated_at", "lastUpdatedDate", &r.UpdatedAt)
		c.Bool("correlated_open", "", &r.IsCorrelatedAndOpen)
	},
	fullIndex("instance", "process_instance", 100_000, 2),
	partialIndex("business_id IS NOT NULL", "business", "business_id", 100_000, 2),
	partialIndex("tool IS NOT NULL", "tool", "tool", 200, 5),
	partialIndex("connector IS NOT NULL", "connector", "connector", 10_000, 2_000),
	partialIndex("state = CREATED", "open", "message_name", 10_000, 200),
	partialIndex("correlated_open = 1", "correlated_open", "correlated_open", 1_000, 1_000),
)

// subscriptionExtra encodes the fields of a message subscription that are not searchable.
type subscriptionExtra record.MessageSubscription

func (r *subscriptionExtra) Fields(c *codec.Codec) { visitHeaders(c, &r.ToolProperties) }

// Correlations is the table of correlated message subscriptions.
var Correlations = defineTable(record.KindCorrelation, "correlation", func(r *record.Correlation, c *columns) {
	c.Key("key", "", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Key("subscription", "subscriptionKey", &r.SubscriptionKey)
	c.Key("message", "messageKey", &r.MessageKey)
	c.String("message_name", "messageName", &r.MessageName)
	c.String("correlation_key", "correlationKey", &r.CorrelationKey)
	c.String("business_id", "businessId", &r.BusinessID)
	c.Time("correlated_at", "correlationTime", &r.CorrelatedAt)
	c.Number("partition", "partitionId", &r.Partition)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, nil)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.ElementInstance(&r.ElementInstance)
},
	fullIndex("instance", "process_instance", 100_000, 2),
	partialIndex("business_id IS NOT NULL", "business", "business_id", 100_000, 2),
	fullIndex("message", "message", 100_000, 2),
)
