// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

// AgentDefinitionKey identifies the agent of one element in one version of a process.
type AgentDefinitionKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AgentDefinitionKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// AgentHistoryItemKey identifies an item of an agent's history.
type AgentHistoryItemKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AgentHistoryItemKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// AgentInstanceKey identifies an agent instance.
type AgentInstanceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AgentInstanceKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// AuditLogKey identifies an entry of the audit log.
type AuditLogKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AuditLogKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// AuthorizationKey identifies an authorization.
type AuthorizationKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AuthorizationKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ConditionalEvaluationKey identifies an evaluation of conditions.
type ConditionalEvaluationKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ConditionalEvaluationKey) UnmarshalJSON(data []byte) error {
	return readKey(data, (*string)(k))
}

// DecisionDefinitionKey identifies a version of a decision.
type DecisionDefinitionKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DecisionDefinitionKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// DecisionEvaluationKey identifies an evaluation of decisions.
type DecisionEvaluationKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DecisionEvaluationKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// DecisionInstanceKey identifies an evaluation of decisions.
type DecisionInstanceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DecisionInstanceKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// DecisionRequirementsKey identifies a version of a decision requirements graph.
type DecisionRequirementsKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DecisionRequirementsKey) UnmarshalJSON(data []byte) error {
	return readKey(data, (*string)(k))
}

// DeploymentKey identifies a deployment.
type DeploymentKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DeploymentKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ElementInstanceKey identifies an element instance.
type ElementInstanceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ElementInstanceKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// FormKey identifies a version of a form.
type FormKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *FormKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// IncidentKey identifies an incident.
type IncidentKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *IncidentKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// JobKey identifies a job.
type JobKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *JobKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// MessageKey identifies a message.
type MessageKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *MessageKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// MessageSubscriptionKey identifies a message subscription.
type MessageSubscriptionKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *MessageSubscriptionKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ProcessDefinitionKey identifies a version of a process.
type ProcessDefinitionKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ProcessDefinitionKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ProcessInstanceKey identifies a process instance.
type ProcessInstanceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ProcessInstanceKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ResourceKey identifies a deployed process, decision requirements graph, form or file.
type ResourceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ResourceKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// ScopeKey identifies a scope of variables: a process instance or an element instance.
type ScopeKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *ScopeKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// SignalKey identifies a broadcast of a signal.
type SignalKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *SignalKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// UserTaskKey identifies a user task.
type UserTaskKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *UserTaskKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// VariableKey identifies a variable.
type VariableKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *VariableKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// BatchOperationKey identifies a batch operation.
type BatchOperationKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *BatchOperationKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }

// DecisionEvaluationInstanceKey identifies a decision evaluation instance.
type DecisionEvaluationInstanceKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *DecisionEvaluationInstanceKey) UnmarshalJSON(data []byte) error {
	return readKey(data, (*string)(k))
}

// AuditLogEntityKey identifies an audit log entity.
type AuditLogEntityKey string

// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.
func (k *AuditLogEntityKey) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }
