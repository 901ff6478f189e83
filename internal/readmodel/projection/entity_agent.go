package projection

import (
	"strconv"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// AgentDefinitions is the table of agent definitions.
var AgentDefinitions = defineTable(record.KindAgentDefinition, "agent_definition",
	func(r *record.AgentDefinition, c *columns) {
		c.Key("key", "agentDefinitionKey", &r.Key)
		c.BeginMutable()
		visitAgentElement(c, &r.TenantID, &r.Definition, &r.ElementID)
		c.String("type", "agentType", &r.Type)
		c.String("name", "name", &r.Name)
	})

// AgentInstances is the table of agent instances.
var AgentInstances = defineTable(record.KindAgentInstance, "agent_instance", func(r *record.AgentInstance, c *columns) {
	c.Key("key", "agentInstanceKey", &r.Key)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.Key("root", "rootProcessInstanceKey", &r.RootInstance)
	c.Time("created_at", "creationDate", &r.CreatedAt)
	elements := make([]string, len(r.ElementInstances))
	for i, key := range r.ElementInstances {
		elements[i] = strconv.FormatInt(key, 10)
	}
	c.Labels("elementInstanceKeys", LabelAgentElement, elements) // the list only grows
	c.BeginMutable()
	visitAgentElement(c, &r.TenantID, &r.Definition, &r.ElementID)
	c.Key("agent_definition", "agentDefinitionKey", &r.AgentDefinition)
	c.String("status", "status", &r.Status)
	c.Time("updated_at", "lastUpdatedDate", &r.UpdatedAt)
	c.OptionalTime("completed_at", "completionDate", &r.CompletedAt)
	c.Extra((*agentExtra)(r))
},
	fullIndex("instance", "process_instance", 100_000, 2),
)

// visitAgentElement declares the columns that identify an agent's element and process version.
func visitAgentElement(c *columns, tenant *string, d *record.Definition, elementID *string) {
	c.OwnedBy("process", "processDefinitionId", tenant, &d.ID)
	c.Key("definition_key", "processDefinitionKey", &d.Key)
	c.Number("version", "processDefinitionVersion", &d.Version)
	c.String("version_tag", "processDefinitionVersionTag", &d.VersionTag)
	c.String("element_id", "elementId", elementID)
}

// agentExtra encodes the fields of an agent instance that have no column of their own.
type agentExtra record.AgentInstance

func (r *agentExtra) Fields(c *codec.Codec) {
	c.Int64s(&r.ElementInstances)
	c.Nested(r.Configuration.Fields)
	c.Nested(r.Usage.Fields)
}

// AgentHistory is the table of agents' history items.
var AgentHistory = defineTable(record.KindAgentHistoryItem, "agent_history",
	func(r *record.AgentHistoryItem, c *columns) {
		c.Key("key", "historyItemKey", &r.Key)
		c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
		c.Key("agent", "", &r.AgentInstance)
		c.Key("process_instance", "", &r.ProcessInstance)
		c.Key("element_instance", "elementInstanceKey", &r.ElementInstance)
		c.Key("job", "jobKey", &r.Job)
		c.String("id", "", &r.ID)
		c.String("lease_token", "", &r.LeaseToken)
		c.Number("loop_iteration", "loopIteration", &r.LoopIteration)
		c.String("role", "role", &r.Role)
		c.Time("produced_at", "producedAt", &r.ProducedAt)
		c.BeginMutable()
		c.String("commit_status", "commitStatus", &r.CommitStatus)
		c.Extra(&r.Body)
	},
	fullIndex("instance", "process_instance, agent", 1_000_000, 20, 10),
)
