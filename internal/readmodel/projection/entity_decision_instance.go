package projection

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// DecisionInstances is the table of evaluated decisions.
var DecisionInstances = defineTable(record.KindDecisionInstance, "decision_instance",
	func(r *record.DecisionInstance, c *columns) {
		c.Key("key", "", &r.Key)
		c.Key("evaluation", "decisionEvaluationKey", &r.EvaluationKey)
		c.String("evaluation_instance", "decisionEvaluationInstanceKey", &r.EvaluationInstanceKey)
		c.Time("evaluated_at", "evaluationDate", &r.EvaluatedAt)
		c.String("failure", "evaluationFailure", &r.Failure)
		c.Interned("state", "state", &r.State)
		c.Key("definition", "decisionDefinitionKey", &r.DefinitionKey)
		c.OwnedBy("decision", "decisionDefinitionId", &r.TenantID, &r.DefinitionID)
		c.String("name", "decisionDefinitionName", &r.DefinitionName)
		c.Number("version", "decisionDefinitionVersion", &r.DefinitionVersion)
		c.Interned("type", "decisionDefinitionType", &r.DefinitionType)
		c.Key("root_definition", "rootDecisionDefinitionKey", &r.RootDefinitionKey)
		c.Key("requirements", "decisionRequirementsKey", &r.RequirementsKey)
		c.String("requirements_id", "", &r.RequirementsID)
		c.Key("process_definition", "processDefinitionKey", &r.ProcessDefinitionKey)
		c.Key("process_instance", "processInstanceKey", &r.ProcessInstanceKey)
		c.KeyWithFallback("root", "", &r.RootProcessInstance, &r.ProcessInstanceKey)
		c.ElementInstance(&r.ElementInstanceKey)
		c.String("business_id", "businessId", &r.BusinessID)
		c.String("result", "", &r.Result)
		c.Extra((*decisionExtra)(r))
	},
	partialIndex("process_instance IS NOT NULL", "instance", "process_instance", 100_000, 2),
	partialIndex("process_instance IS NULL", "standalone", "evaluated_at", 100_000, 2),
	partialIndex("business_id IS NOT NULL", "business", "business_id", 100_000, 2),
	fullIndex("definition", "definition", 100_000, 5_000),
	fullIndex("evaluation", "evaluation", 100_000, 2),
	fullIndex("name", "evaluation_instance", 100_000, 1),
)

// decisionExtra encodes the fields of a decision instance that are not searchable.
type decisionExtra record.DecisionInstance

func (r *decisionExtra) Fields(c *codec.Codec) {
	c.String(&r.FailedDecisionID)
	visitDecisionInputs(c, &r.Inputs)
	codec.Slice(c, &r.Rules, func(c *codec.Codec, u *record.DecisionRule) {
		c.String(&u.ID)
		c.Int32(&u.Index)
		visitDecisionInputs(c, &u.Outputs)
	})
}

func visitDecisionInputs(c *codec.Codec, inputs *[]record.DecisionInput) {
	codec.Slice(c, inputs, func(c *codec.Codec, i *record.DecisionInput) {
		c.String(&i.ID)
		c.String(&i.Name)
		c.String(&i.Value)
	})
}
