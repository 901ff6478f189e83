package bpmn

// AgentType is the agentType of a zeebe:agentDefinition, which marks an element as an AI agent.
type AgentType string

// The types of agents.
const (
	AgentSubProcess AgentType = "aiAgentSubProcess"
	AgentTask       AgentType = "aiAgentTask"
	AgentExternal   AgentType = "external"
)

// agentType reads the agent definition of an element. It returns "" if there is none.
func (b *builder) agentType(e *Element, n *node) AgentType {
	def := extension(n, "agentDefinition")
	if def == nil {
		return ""
	}
	if e.Type != ServiceTask && e.Type != AdHocSubProcess {
		b.addf(def, "zeebe:agentDefinition is allowed only on a service task or an ad-hoc sub-process")
	}
	t := AgentType(def.attr("agentType"))
	if t != AgentSubProcess && t != AgentTask && t != AgentExternal {
		b.addf(def, "agentType must be %s, %s or %s, found %q", AgentSubProcess, AgentTask, AgentExternal, t)
	}
	return t
}
