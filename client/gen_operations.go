// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

import (
	"context"
	"net/http"
	"strconv"
	"time"
)

var opGetAgentDefinition = operation{
	id: "getAgentDefinition", phrase: "get agent definition", method: http.MethodGet, path: "/agent-definitions/{agentDefinitionKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetAgentDefinitionError{f} },
}

// GetAgentDefinition returns the agent that one element of a process version declares.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/agent-definitions/{agentDefinitionKey}
//
// Documented errors have the type [*GetAgentDefinitionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetAgentDefinition(ctx context.Context, agentDefinitionKey AgentDefinitionKey, opts ...CallOption) (*AgentDefinitionResult, error) {
	r := c.request(&opGetAgentDefinition, opts)
	r.segment("agentDefinitionKey", string(agentDefinitionKey))
	return sendFor[AgentDefinitionResult](ctx, r)
}

var opSearchAgentDefinitions = operation{
	id: "searchAgentDefinitions", phrase: "search agent definitions", method: http.MethodPost, path: "/agent-definitions/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchAgentDefinitionsError{f} },
}

// SearchAgentDefinitions finds the agents that deployed processes declare.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/agent-definitions/search
//
// Documented errors have the type [*SearchAgentDefinitionsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchAgentDefinitions(ctx context.Context, body AgentDefinitionSearchQuery, opts ...CallOption) (*AgentDefinitionSearchQueryResult, error) {
	r := c.request(&opSearchAgentDefinitions, opts)
	r.json(body)
	return sendFor[AgentDefinitionSearchQueryResult](ctx, r)
}

var opCreateAgentInstance = operation{
	id: "createAgentInstance", phrase: "create agent instance", method: http.MethodPost, path: "/agent-instances",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateAgentInstanceError{f} },
}

// CreateAgentInstance records the start of an agent on an active element instance. It needs that element instance's job
// with its current lease, and a CONFIGURATION history item with model, provider and system prompt.
//
//	POST /v2/agent-instances
//
// Documented errors have the type [*CreateAgentInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateAgentInstance(ctx context.Context, body AgentInstanceCreationRequest, opts ...CallOption) (*AgentInstanceCreationResult, error) {
	r := c.request(&opCreateAgentInstance, opts)
	r.json(body)
	return sendFor[AgentInstanceCreationResult](ctx, r)
}

var opGetAgentInstance = operation{
	id: "getAgentInstance", phrase: "get agent instance", method: http.MethodGet, path: "/agent-instances/{agentInstanceKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetAgentInstanceError{f} },
}

// GetAgentInstance returns the status, configuration and usage of an agent.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/agent-instances/{agentInstanceKey}
//
// Documented errors have the type [*GetAgentInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetAgentInstance(ctx context.Context, agentInstanceKey AgentInstanceKey, opts ...CallOption) (*AgentInstanceResult, error) {
	r := c.request(&opGetAgentInstance, opts)
	r.segment("agentInstanceKey", string(agentInstanceKey))
	return sendFor[AgentInstanceResult](ctx, r)
}

var opUpdateAgentInstance = operation{
	id: "updateAgentInstance", phrase: "update agent instance", method: http.MethodPatch, path: "/agent-instances/{agentInstanceKey}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &UpdateAgentInstanceError{f} },
}

// UpdateAgentInstance sets an agent's status and appends history items. The items are pending until the job completes
// under the same lease.
//
//	PATCH /v2/agent-instances/{agentInstanceKey}
//
// Documented errors have the type [*UpdateAgentInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal.
func (c *Client) UpdateAgentInstance(ctx context.Context, agentInstanceKey AgentInstanceKey, body AgentInstanceUpdateRequest, opts ...CallOption) (*AgentInstanceUpdateResult, error) {
	r := c.request(&opUpdateAgentInstance, opts)
	r.segment("agentInstanceKey", string(agentInstanceKey))
	r.json(body)
	return sendFor[AgentInstanceUpdateResult](ctx, r)
}

var opSearchAgentInstances = operation{
	id: "searchAgentInstances", phrase: "search agent instances", method: http.MethodPost, path: "/agent-instances/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchAgentInstancesError{f} },
}

// SearchAgentInstances finds running and completed agents.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/agent-instances/search
//
// Documented errors have the type [*SearchAgentInstancesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchAgentInstances(ctx context.Context, body AgentInstanceSearchQuery, opts ...CallOption) (*AgentInstanceSearchQueryResult, error) {
	r := c.request(&opSearchAgentInstances, opts)
	r.json(body)
	return sendFor[AgentInstanceSearchQueryResult](ctx, r)
}

var opSearchAgentInstanceHistory = operation{
	id: "searchAgentInstanceHistory", phrase: "search agent instance history", method: http.MethodPost, path: "/agent-instances/{agentInstanceKey}/history/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchAgentInstanceHistoryError{f} },
}

// SearchAgentInstanceHistory finds the items of an agent's conversation. Without a commitStatus filter it returns only
// committed items.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/agent-instances/{agentInstanceKey}/history/search
//
// Documented errors have the type [*SearchAgentInstanceHistoryError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchAgentInstanceHistory(ctx context.Context, agentInstanceKey AgentInstanceKey, body AgentInstanceHistorySearchQuery, opts ...CallOption) (*AgentInstanceHistorySearchQueryResult, error) {
	r := c.request(&opSearchAgentInstanceHistory, opts)
	r.segment("agentInstanceKey", string(agentInstanceKey))
	r.json(body)
	return sendFor[AgentInstanceHistorySearchQueryResult](ctx, r)
}

var opSearchAuditLogs = operation{
	id: "searchAuditLogs", phrase: "search audit logs", method: http.MethodPost, path: "/audit-logs/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchAuditLogsError{f} },
}

// SearchAuditLogs finds audit log entries. Each records an actor, an operation, an entity, a time and a result.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/audit-logs/search
//
// Documented errors have the type [*SearchAuditLogsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchAuditLogs(ctx context.Context, body AuditLogSearchQueryRequest, opts ...CallOption) (*AuditLogSearchQueryResult, error) {
	r := c.request(&opSearchAuditLogs, opts)
	r.json(body)
	return sendFor[AuditLogSearchQueryResult](ctx, r)
}

var opGetAuditLog = operation{
	id: "getAuditLog", phrase: "get audit log", method: http.MethodGet, path: "/audit-logs/{auditLogKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetAuditLogError{f} },
}

// GetAuditLog returns one entry of the audit log.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/audit-logs/{auditLogKey}
//
// Documented errors have the type [*GetAuditLogError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetAuditLog(ctx context.Context, auditLogKey AuditLogKey, opts ...CallOption) (*AuditLogResult, error) {
	r := c.request(&opGetAuditLog, opts)
	r.segment("auditLogKey", string(auditLogKey))
	return sendFor[AuditLogResult](ctx, r)
}

var opGetAuthentication = operation{
	id: "getAuthentication", phrase: "get authentication", method: http.MethodGet, path: "/authentication/me",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500},
	failure:  func(f APIError) error { return &GetAuthenticationError{f} },
}

// GetAuthentication returns the authenticated user with their groups, roles, tenants and authorized components.
//
//	GET /v2/authentication/me
//
// Documented errors have the type [*GetAuthenticationError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal.
func (c *Client) GetAuthentication(ctx context.Context, opts ...CallOption) (*CamundaUserResult, error) {
	r := c.request(&opGetAuthentication, opts)
	return sendFor[CamundaUserResult](ctx, r)
}

var opSearchOwnAuthorizations = operation{
	id: "searchOwnAuthorizations", phrase: "search own authorizations", method: http.MethodPost, path: "/authentication/me/authorizations/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchOwnAuthorizationsError{f} },
}

// SearchOwnAuthorizations finds the authorizations that the caller holds directly or through a group, role or mapping
// rule. It needs no permission.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/authentication/me/authorizations/search
//
// Documented errors have the type [*SearchOwnAuthorizationsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchOwnAuthorizations(ctx context.Context, body AuthorizationSearchQuery, opts ...CallOption) (*OwnAuthorizationSearchResult, error) {
	r := c.request(&opSearchOwnAuthorizations, opts)
	r.json(body)
	return sendFor[OwnAuthorizationSearchResult](ctx, r)
}

var opCreateAuthorization = operation{
	id: "createAuthorization", phrase: "create authorization", method: http.MethodPost, path: "/authorizations",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateAuthorizationError{f} },
}

// CreateAuthorization grants an owner permissions on a resource, or on all resources that share a property.
//
//	POST /v2/authorizations
//
// Documented errors have the type [*CreateAuthorizationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateAuthorization(ctx context.Context, body AuthorizationRequest, opts ...CallOption) (*AuthorizationCreateResult, error) {
	r := c.request(&opCreateAuthorization, opts)
	r.json(body)
	return sendFor[AuthorizationCreateResult](ctx, r)
}

var opSearchAuthorizations = operation{
	id: "searchAuthorizations", phrase: "search authorizations", method: http.MethodPost, path: "/authorizations/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchAuthorizationsError{f} },
}

// SearchAuthorizations finds authorizations by owner and by resource.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/authorizations/search
//
// Documented errors have the type [*SearchAuthorizationsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchAuthorizations(ctx context.Context, body AuthorizationSearchQuery, opts ...CallOption) (*AuthorizationSearchResult, error) {
	r := c.request(&opSearchAuthorizations, opts)
	r.json(body)
	return sendFor[AuthorizationSearchResult](ctx, r)
}

var opUpdateAuthorization = operation{
	id: "updateAuthorization", phrase: "update authorization", method: http.MethodPut, path: "/authorizations/{authorizationKey}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateAuthorizationError{f} },
}

// UpdateAuthorization replaces all fields of an authorization except its key.
//
//	PUT /v2/authorizations/{authorizationKey}
//
// Documented errors have the type [*UpdateAuthorizationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateAuthorization(ctx context.Context, authorizationKey AuthorizationKey, body AuthorizationRequest, opts ...CallOption) error {
	r := c.request(&opUpdateAuthorization, opts)
	r.segment("authorizationKey", string(authorizationKey))
	r.json(body)
	return r.send(ctx)
}

var opGetAuthorization = operation{
	id: "getAuthorization", phrase: "get authorization", method: http.MethodGet, path: "/authorizations/{authorizationKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetAuthorizationError{f} },
}

// GetAuthorization returns one authorization.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/authorizations/{authorizationKey}
//
// Documented errors have the type [*GetAuthorizationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetAuthorization(ctx context.Context, authorizationKey AuthorizationKey, opts ...CallOption) (*AuthorizationResult, error) {
	r := c.request(&opGetAuthorization, opts)
	r.segment("authorizationKey", string(authorizationKey))
	return sendFor[AuthorizationResult](ctx, r)
}

var opDeleteAuthorization = operation{
	id: "deleteAuthorization", phrase: "delete authorization", method: http.MethodDelete, path: "/authorizations/{authorizationKey}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteAuthorizationError{f} },
}

// DeleteAuthorization deletes an authorization. It no longer applies from the next request on.
//
//	DELETE /v2/authorizations/{authorizationKey}
//
// Documented errors have the type [*DeleteAuthorizationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteAuthorization(ctx context.Context, authorizationKey AuthorizationKey, opts ...CallOption) error {
	r := c.request(&opDeleteAuthorization, opts)
	r.segment("authorizationKey", string(authorizationKey))
	return r.send(ctx)
}

var opTakeRuntimeBackup = operation{
	id: "takeRuntimeBackup", phrase: "take runtime backup", method: http.MethodPost, path: "/backups/runtime",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &TakeRuntimeBackupError{f} },
}

// TakeRuntimeBackup starts a backup. Its id must be higher than that of every runtime backup. Tutti's backups always
// contain both state and history.
//
//	POST /v2/backups/runtime
//
// Documented errors have the type [*TakeRuntimeBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) TakeRuntimeBackup(ctx context.Context, body TakeRuntimeBackupRequest, opts ...CallOption) (*TakeRuntimeBackupResponse, error) {
	r := c.request(&opTakeRuntimeBackup, opts)
	r.json(body)
	return sendFor[TakeRuntimeBackupResponse](ctx, r)
}

// ListRuntimeBackupsParams holds the query parameters of [Client.ListRuntimeBackups].
type ListRuntimeBackupsParams struct {
	// Only backups whose id starts with these digits, followed by *: 17*.
	Prefix string
}

var opListRuntimeBackups = operation{
	id: "listRuntimeBackups", phrase: "list runtime backups", method: http.MethodGet, path: "/backups/runtime",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &ListRuntimeBackupsError{f} },
}

// ListRuntimeBackups returns the runtime backups, newest first.
//
//	GET /v2/backups/runtime
//
// Documented errors have the type [*ListRuntimeBackupsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) ListRuntimeBackups(ctx context.Context, params ListRuntimeBackupsParams, opts ...CallOption) ([]BackupInfo, error) {
	r := c.request(&opListRuntimeBackups, opts)
	if params.Prefix != "" {
		r.query("prefix", string(params.Prefix))
	}
	return sendForList[BackupInfo](ctx, r)
}

var opGetRuntimeBackupState = operation{
	id: "getRuntimeBackupState", phrase: "get runtime backup state", method: http.MethodGet, path: "/backups/runtime/state",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &GetRuntimeBackupStateError{f} },
}

// GetRuntimeBackupState returns the position of each partition in the newest backup.
//
//	GET /v2/backups/runtime/state
//
// Documented errors have the type [*GetRuntimeBackupStateError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal,
// 503 IsUnavailable.
func (c *Client) GetRuntimeBackupState(ctx context.Context, opts ...CallOption) (*RuntimeBackupState, error) {
	r := c.request(&opGetRuntimeBackupState, opts)
	return sendFor[RuntimeBackupState](ctx, r)
}

var opDeleteRuntimeBackupState = operation{
	id: "deleteRuntimeBackupState", phrase: "delete runtime backup state", method: http.MethodDelete, path: "/backups/runtime/state",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &DeleteRuntimeBackupStateError{f} },
}

// DeleteRuntimeBackupState resets the backup state. It deletes no backup.
//
//	DELETE /v2/backups/runtime/state
//
// Documented errors have the type [*DeleteRuntimeBackupStateError]: 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) DeleteRuntimeBackupState(ctx context.Context, opts ...CallOption) error {
	r := c.request(&opDeleteRuntimeBackupState, opts)
	return r.send(ctx)
}

var opSyncRuntimeBackupState = operation{
	id: "syncRuntimeBackupState", phrase: "sync runtime backup state", method: http.MethodPost, path: "/backups/runtime/state/sync",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 503, 504},
	failure:  func(f APIError) error { return &SyncRuntimeBackupStateError{f} },
}

// SyncRuntimeBackupState reads the backup state again from the stored backups and returns it.
//
//	POST /v2/backups/runtime/state/sync
//
// Documented errors have the type [*SyncRuntimeBackupStateError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal,
// 503 IsUnavailable, 504 IsTimeout.
func (c *Client) SyncRuntimeBackupState(ctx context.Context, opts ...CallOption) (*RuntimeBackupState, error) {
	r := c.request(&opSyncRuntimeBackupState, opts)
	return sendFor[RuntimeBackupState](ctx, r)
}

var opGetRuntimeBackup = operation{
	id: "getRuntimeBackup", phrase: "get runtime backup", method: http.MethodGet, path: "/backups/runtime/{backupId}",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetRuntimeBackupError{f} },
}

// GetRuntimeBackup returns the status of a runtime backup.
//
//	GET /v2/backups/runtime/{backupId}
//
// Documented errors have the type [*GetRuntimeBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetRuntimeBackup(ctx context.Context, backupID int64, opts ...CallOption) (*BackupInfo, error) {
	r := c.request(&opGetRuntimeBackup, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	return sendFor[BackupInfo](ctx, r)
}

var opDeleteRuntimeBackup = operation{
	id: "deleteRuntimeBackup", phrase: "delete runtime backup", method: http.MethodDelete, path: "/backups/runtime/{backupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &DeleteRuntimeBackupError{f} },
}

// DeleteRuntimeBackup deletes a runtime backup. A history backup with the same id is kept.
//
//	DELETE /v2/backups/runtime/{backupId}
//
// Documented errors have the type [*DeleteRuntimeBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) DeleteRuntimeBackup(ctx context.Context, backupID int64, opts ...CallOption) error {
	r := c.request(&opDeleteRuntimeBackup, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	return r.send(ctx)
}

var opTakeHistoryBackup = operation{
	id: "takeHistoryBackup", phrase: "take history backup", method: http.MethodPost, path: "/backups/history",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &TakeHistoryBackupError{f} },
}

// TakeHistoryBackup starts a backup under an id that no history backup has. Tutti's backups always contain both state
// and history.
//
//	POST /v2/backups/history
//
// Documented errors have the type [*TakeHistoryBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) TakeHistoryBackup(ctx context.Context, body TakeHistoryBackupRequest, opts ...CallOption) (*TakeHistoryBackupResponse, error) {
	r := c.request(&opTakeHistoryBackup, opts)
	r.json(body)
	return sendFor[TakeHistoryBackupResponse](ctx, r)
}

// ListHistoryBackupsParams holds the query parameters of [Client.ListHistoryBackups].
type ListHistoryBackupsParams struct {
	// Only backups whose id starts with these digits, followed by *: 17*.
	Prefix string
	// Whether to include details. The default is true.
	Verbose Opt[bool]
}

var opListHistoryBackups = operation{
	id: "listHistoryBackups", phrase: "list history backups", method: http.MethodGet, path: "/backups/history",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &ListHistoryBackupsError{f} },
}

// ListHistoryBackups returns the history backups, newest first.
//
//	GET /v2/backups/history
//
// Documented errors have the type [*ListHistoryBackupsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) ListHistoryBackups(ctx context.Context, params ListHistoryBackupsParams, opts ...CallOption) ([]HistoryBackupInfo, error) {
	r := c.request(&opListHistoryBackups, opts)
	if params.Prefix != "" {
		r.query("prefix", string(params.Prefix))
	}
	if value, ok := params.Verbose.Get(); ok {
		r.queryBool("verbose", value)
	}
	return sendForList[HistoryBackupInfo](ctx, r)
}

var opGetHistoryBackup = operation{
	id: "getHistoryBackup", phrase: "get history backup", method: http.MethodGet, path: "/backups/history/{backupId}",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetHistoryBackupError{f} },
}

// GetHistoryBackup returns the status of a history backup.
//
//	GET /v2/backups/history/{backupId}
//
// Documented errors have the type [*GetHistoryBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetHistoryBackup(ctx context.Context, backupID int64, opts ...CallOption) (*HistoryBackupInfo, error) {
	r := c.request(&opGetHistoryBackup, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	return sendFor[HistoryBackupInfo](ctx, r)
}

var opDeleteHistoryBackup = operation{
	id: "deleteHistoryBackup", phrase: "delete history backup", method: http.MethodDelete, path: "/backups/history/{backupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteHistoryBackupError{f} },
}

// DeleteHistoryBackup deletes a history backup. A runtime backup with the same id is kept.
//
//	DELETE /v2/backups/history/{backupId}
//
// Documented errors have the type [*DeleteHistoryBackupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteHistoryBackup(ctx context.Context, backupID int64, opts ...CallOption) error {
	r := c.request(&opDeleteHistoryBackup, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	return r.send(ctx)
}

var opSearchBatchOperationItems = operation{
	id: "searchBatchOperationItems", phrase: "search batch operation items", method: http.MethodPost, path: "/batch-operation-items/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchBatchOperationItemsError{f} },
}

// SearchBatchOperationItems finds the items of batch operations, with the outcome of each.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/batch-operation-items/search
//
// Documented errors have the type [*SearchBatchOperationItemsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchBatchOperationItems(ctx context.Context, body BatchOperationItemSearchQuery, opts ...CallOption) (*BatchOperationItemSearchQueryResult, error) {
	r := c.request(&opSearchBatchOperationItems, opts)
	r.json(body)
	return sendFor[BatchOperationItemSearchQueryResult](ctx, r)
}

var opSearchBatchOperations = operation{
	id: "searchBatchOperations", phrase: "search batch operations", method: http.MethodPost, path: "/batch-operations/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchBatchOperationsError{f} },
}

// SearchBatchOperations finds batch operations, with their progress.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/batch-operations/search
//
// Documented errors have the type [*SearchBatchOperationsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchBatchOperations(ctx context.Context, body BatchOperationSearchQuery, opts ...CallOption) (*BatchOperationSearchQueryResult, error) {
	r := c.request(&opSearchBatchOperations, opts)
	r.json(body)
	return sendFor[BatchOperationSearchQueryResult](ctx, r)
}

var opGetBatchOperation = operation{
	id: "getBatchOperation", phrase: "get batch operation", method: http.MethodGet, path: "/batch-operations/{batchOperationKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetBatchOperationError{f} },
}

// GetBatchOperation returns one batch operation with its counts and errors.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/batch-operations/{batchOperationKey}
//
// Documented errors have the type [*GetBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetBatchOperation(ctx context.Context, batchOperationKey BatchOperationKey, opts ...CallOption) (*BatchOperationResponse, error) {
	r := c.request(&opGetBatchOperation, opts)
	r.segment("batchOperationKey", string(batchOperationKey))
	return sendFor[BatchOperationResponse](ctx, r)
}

var opCancelBatchOperation = operation{
	id: "cancelBatchOperation", phrase: "cancel batch operation", method: http.MethodPost, path: "/batch-operations/{batchOperationKey}/cancellation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &CancelBatchOperationError{f} },
}

// CancelBatchOperation stops a batch operation permanently. Completed items are not rolled back.
//
//	POST /v2/batch-operations/{batchOperationKey}/cancellation
//
// Documented errors have the type [*CancelBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) CancelBatchOperation(ctx context.Context, batchOperationKey BatchOperationKey, opts ...CallOption) error {
	r := c.request(&opCancelBatchOperation, opts)
	r.segment("batchOperationKey", string(batchOperationKey))
	return r.send(ctx)
}

var opResumeBatchOperation = operation{
	id: "resumeBatchOperation", phrase: "resume batch operation", method: http.MethodPost, path: "/batch-operations/{batchOperationKey}/resumption",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ResumeBatchOperationError{f} },
}

// ResumeBatchOperation resumes a suspended batch operation.
//
//	POST /v2/batch-operations/{batchOperationKey}/resumption
//
// Documented errors have the type [*ResumeBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ResumeBatchOperation(ctx context.Context, batchOperationKey BatchOperationKey, opts ...CallOption) error {
	r := c.request(&opResumeBatchOperation, opts)
	r.segment("batchOperationKey", string(batchOperationKey))
	return r.send(ctx)
}

var opSuspendBatchOperation = operation{
	id: "suspendBatchOperation", phrase: "suspend batch operation", method: http.MethodPost, path: "/batch-operations/{batchOperationKey}/suspension",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &SuspendBatchOperationError{f} },
}

// SuspendBatchOperation pauses a batch operation until it is resumed or canceled.
//
//	POST /v2/batch-operations/{batchOperationKey}/suspension
//
// Documented errors have the type [*SuspendBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) SuspendBatchOperation(ctx context.Context, batchOperationKey BatchOperationKey, opts ...CallOption) error {
	r := c.request(&opSuspendBatchOperation, opts)
	r.segment("batchOperationKey", string(batchOperationKey))
	return r.send(ctx)
}

var opPinClock = operation{
	id: "pinClock", phrase: "pin clock", method: http.MethodPut, path: "/clock",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &PinClockError{f} },
}

// PinClock fixes the cluster's clock at a given time. Timers due by then fire; later ones wait until the clock changes.
//
//	PUT /v2/clock
//
// Documented errors have the type [*PinClockError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal,
// 503 IsUnavailable.
func (c *Client) PinClock(ctx context.Context, body ClockPinRequest, opts ...CallOption) error {
	r := c.request(&opPinClock, opts)
	r.json(body)
	return r.send(ctx)
}

var opResetClock = operation{
	id: "resetClock", phrase: "reset clock", method: http.MethodPost, path: "/clock/reset",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &ResetClockError{f} },
}

// ResetClock returns the cluster's clock to system time.
//
//	POST /v2/clock/reset
//
// Documented errors have the type [*ResetClockError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal, 503
// IsUnavailable.
func (c *Client) ResetClock(ctx context.Context, opts ...CallOption) error {
	r := c.request(&opResetClock, opts)
	return r.send(ctx)
}

var opCreateGlobalClusterVariable = operation{
	id: "createGlobalClusterVariable", phrase: "create global cluster variable", method: http.MethodPost, path: "/cluster-variables/global",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500},
	failure:  func(f APIError) error { return &CreateGlobalClusterVariableError{f} },
}

// CreateGlobalClusterVariable creates a variable that every process of the cluster can read.
//
//	POST /v2/cluster-variables/global
//
// Documented errors have the type [*CreateGlobalClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 409 IsConflict, 500 IsInternal.
func (c *Client) CreateGlobalClusterVariable(ctx context.Context, body CreateClusterVariableRequest, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opCreateGlobalClusterVariable, opts)
	r.json(body)
	return sendFor[ClusterVariableResult](ctx, r)
}

var opGetGlobalClusterVariable = operation{
	id: "getGlobalClusterVariable", phrase: "get global cluster variable", method: http.MethodGet, path: "/cluster-variables/global/{name}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetGlobalClusterVariableError{f} },
}

// GetGlobalClusterVariable returns a global variable with its full value.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/cluster-variables/global/{name}
//
// Documented errors have the type [*GetGlobalClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetGlobalClusterVariable(ctx context.Context, name string, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opGetGlobalClusterVariable, opts)
	r.segment("name", string(name))
	return sendFor[ClusterVariableResult](ctx, r)
}

var opUpdateGlobalClusterVariable = operation{
	id: "updateGlobalClusterVariable", phrase: "update global cluster variable", method: http.MethodPut, path: "/cluster-variables/global/{name}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &UpdateGlobalClusterVariableError{f} },
}

// UpdateGlobalClusterVariable replaces the value of a global variable. Expressions evaluated from now on see it.
//
//	PUT /v2/cluster-variables/global/{name}
//
// Documented errors have the type [*UpdateGlobalClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) UpdateGlobalClusterVariable(ctx context.Context, name string, body UpdateClusterVariableRequest, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opUpdateGlobalClusterVariable, opts)
	r.segment("name", string(name))
	r.json(body)
	return sendFor[ClusterVariableResult](ctx, r)
}

var opDeleteGlobalClusterVariable = operation{
	id: "deleteGlobalClusterVariable", phrase: "delete global cluster variable", method: http.MethodDelete, path: "/cluster-variables/global/{name}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &DeleteGlobalClusterVariableError{f} },
}

// DeleteGlobalClusterVariable removes a global variable.
//
//	DELETE /v2/cluster-variables/global/{name}
//
// Documented errors have the type [*DeleteGlobalClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) DeleteGlobalClusterVariable(ctx context.Context, name string, opts ...CallOption) error {
	r := c.request(&opDeleteGlobalClusterVariable, opts)
	r.segment("name", string(name))
	return r.send(ctx)
}

var opSearchClusterVariables = operation{
	id: "searchClusterVariables", phrase: "search cluster variables", method: http.MethodPost, path: "/cluster-variables/search",
	safe: true, free: false, eventual: true,
	query:    []string{"truncateValues"},
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchClusterVariablesError{f} },
}

// SearchClusterVariables finds cluster variables, global and of tenants. Long values are truncated by default.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/cluster-variables/search
//
// Documented errors have the type [*SearchClusterVariablesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchClusterVariables(ctx context.Context, body ClusterVariableSearchQueryRequest, opts ...CallOption) (*ClusterVariableSearchQueryResult, error) {
	r := c.request(&opSearchClusterVariables, opts)
	r.json(body)
	return sendFor[ClusterVariableSearchQueryResult](ctx, r)
}

var opCreateTenantClusterVariable = operation{
	id: "createTenantClusterVariable", phrase: "create tenant cluster variable", method: http.MethodPost, path: "/cluster-variables/tenants/{tenantId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &CreateTenantClusterVariableError{f} },
}

// CreateTenantClusterVariable creates a variable that every process of one tenant can read. The tenant must exist.
//
//	POST /v2/cluster-variables/tenants/{tenantId}
//
// Documented errors have the type [*CreateTenantClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal.
func (c *Client) CreateTenantClusterVariable(ctx context.Context, tenantID string, body CreateClusterVariableRequest, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opCreateTenantClusterVariable, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[ClusterVariableResult](ctx, r)
}

var opGetTenantClusterVariable = operation{
	id: "getTenantClusterVariable", phrase: "get tenant cluster variable", method: http.MethodGet, path: "/cluster-variables/tenants/{tenantId}/{name}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetTenantClusterVariableError{f} },
}

// GetTenantClusterVariable returns a tenant's variable with its full value.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/cluster-variables/tenants/{tenantId}/{name}
//
// Documented errors have the type [*GetTenantClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetTenantClusterVariable(ctx context.Context, tenantID string, name string, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opGetTenantClusterVariable, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("name", string(name))
	return sendFor[ClusterVariableResult](ctx, r)
}

var opUpdateTenantClusterVariable = operation{
	id: "updateTenantClusterVariable", phrase: "update tenant cluster variable", method: http.MethodPut, path: "/cluster-variables/tenants/{tenantId}/{name}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &UpdateTenantClusterVariableError{f} },
}

// UpdateTenantClusterVariable replaces the value of a tenant's variable.
//
//	PUT /v2/cluster-variables/tenants/{tenantId}/{name}
//
// Documented errors have the type [*UpdateTenantClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) UpdateTenantClusterVariable(ctx context.Context, tenantID string, name string, body UpdateClusterVariableRequest, opts ...CallOption) (*ClusterVariableResult, error) {
	r := c.request(&opUpdateTenantClusterVariable, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("name", string(name))
	r.json(body)
	return sendFor[ClusterVariableResult](ctx, r)
}

var opDeleteTenantClusterVariable = operation{
	id: "deleteTenantClusterVariable", phrase: "delete tenant cluster variable", method: http.MethodDelete, path: "/cluster-variables/tenants/{tenantId}/{name}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &DeleteTenantClusterVariableError{f} },
}

// DeleteTenantClusterVariable removes a tenant's variable.
//
//	DELETE /v2/cluster-variables/tenants/{tenantId}/{name}
//
// Documented errors have the type [*DeleteTenantClusterVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) DeleteTenantClusterVariable(ctx context.Context, tenantID string, name string, opts ...CallOption) error {
	r := c.request(&opDeleteTenantClusterVariable, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("name", string(name))
	return r.send(ctx)
}

var opEvaluateConditionals = operation{
	id: "evaluateConditionals", phrase: "evaluate conditionals", method: http.MethodPost, path: "/conditionals/evaluation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &EvaluateConditionalsError{f} },
}

// EvaluateConditionals evaluates the conditions of start events with the given variables and starts an instance for
// each that is true.
//
//	POST /v2/conditionals/evaluation
//
// Documented errors have the type [*EvaluateConditionalsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) EvaluateConditionals(ctx context.Context, body ConditionalEvaluationInstruction, opts ...CallOption) (*EvaluateConditionalResult, error) {
	r := c.request(&opEvaluateConditionals, opts)
	body.TenantID = c.tenant(body.TenantID)
	r.json(body)
	return sendFor[EvaluateConditionalResult](ctx, r)
}

var opSearchCorrelatedMessageSubscriptions = operation{
	id: "searchCorrelatedMessageSubscriptions", phrase: "search correlated message subscriptions", method: http.MethodPost, path: "/correlated-message-subscriptions/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchCorrelatedMessageSubscriptionsError{f} },
}

// SearchCorrelatedMessageSubscriptions finds correlated message subscriptions, with one entry per message.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/correlated-message-subscriptions/search
//
// Documented errors have the type [*SearchCorrelatedMessageSubscriptionsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchCorrelatedMessageSubscriptions(ctx context.Context, body CorrelatedMessageSubscriptionSearchQuery, opts ...CallOption) (*CorrelatedMessageSubscriptionSearchQueryResult, error) {
	r := c.request(&opSearchCorrelatedMessageSubscriptions, opts)
	r.json(body)
	return sendFor[CorrelatedMessageSubscriptionSearchQueryResult](ctx, r)
}

var opEvaluateDecision = operation{
	id: "evaluateDecision", phrase: "evaluate decision", method: http.MethodPost, path: "/decision-definitions/evaluation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &EvaluateDecisionError{f} },
}

// EvaluateDecision evaluates a deployed decision and its required decisions. A failed evaluation is a successful
// response that names the failed decision.
//
//	POST /v2/decision-definitions/evaluation
//
// Documented errors have the type [*EvaluateDecisionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) EvaluateDecision(ctx context.Context, body DecisionEvaluationInstruction, opts ...CallOption) (*EvaluateDecisionResult, error) {
	r := c.request(&opEvaluateDecision, opts)
	if body != nil {
		body = body.inTenant(c)
	}
	r.json(body)
	return sendFor[EvaluateDecisionResult](ctx, r)
}

var opSearchDecisionDefinitions = operation{
	id: "searchDecisionDefinitions", phrase: "search decision definitions", method: http.MethodPost, path: "/decision-definitions/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchDecisionDefinitionsError{f} },
}

// SearchDecisionDefinitions finds deployed decisions in all their versions.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/decision-definitions/search
//
// Documented errors have the type [*SearchDecisionDefinitionsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchDecisionDefinitions(ctx context.Context, body DecisionDefinitionSearchQuery, opts ...CallOption) (*DecisionDefinitionSearchQueryResult, error) {
	r := c.request(&opSearchDecisionDefinitions, opts)
	r.json(body)
	return sendFor[DecisionDefinitionSearchQueryResult](ctx, r)
}

var opGetDecisionDefinition = operation{
	id: "getDecisionDefinition", phrase: "get decision definition", method: http.MethodGet, path: "/decision-definitions/{decisionDefinitionKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDecisionDefinitionError{f} },
}

// GetDecisionDefinition returns one version of a decision.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/decision-definitions/{decisionDefinitionKey}
//
// Documented errors have the type [*GetDecisionDefinitionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetDecisionDefinition(ctx context.Context, decisionDefinitionKey DecisionDefinitionKey, opts ...CallOption) (*DecisionDefinitionResult, error) {
	r := c.request(&opGetDecisionDefinition, opts)
	r.segment("decisionDefinitionKey", string(decisionDefinitionKey))
	return sendFor[DecisionDefinitionResult](ctx, r)
}

var opGetDecisionDefinitionXML = operation{
	id: "getDecisionDefinitionXML", phrase: "get decision definition xml", method: http.MethodGet, path: "/decision-definitions/{decisionDefinitionKey}/xml",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDecisionDefinitionXMLError{f} },
}

// GetDecisionDefinitionXML returns the DMN file that the decision was deployed with.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/decision-definitions/{decisionDefinitionKey}/xml
//
// Documented errors have the type [*GetDecisionDefinitionXMLError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetDecisionDefinitionXML(ctx context.Context, decisionDefinitionKey DecisionDefinitionKey, opts ...CallOption) ([]byte, error) {
	r := c.request(&opGetDecisionDefinitionXML, opts)
	r.segment("decisionDefinitionKey", string(decisionDefinitionKey))
	return r.bytes(ctx)
}

var opSearchDecisionInstances = operation{
	id: "searchDecisionInstances", phrase: "search decision instances", method: http.MethodPost, path: "/decision-instances/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchDecisionInstancesError{f} },
}

// SearchDecisionInstances finds decision evaluations, whether started by a process or by the API.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/decision-instances/search
//
// Documented errors have the type [*SearchDecisionInstancesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchDecisionInstances(ctx context.Context, body DecisionInstanceSearchQuery, opts ...CallOption) (*DecisionInstanceSearchQueryResult, error) {
	r := c.request(&opSearchDecisionInstances, opts)
	r.json(body)
	return sendFor[DecisionInstanceSearchQueryResult](ctx, r)
}

var opGetDecisionInstance = operation{
	id: "getDecisionInstance", phrase: "get decision instance", method: http.MethodGet, path: "/decision-instances/{decisionEvaluationInstanceKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDecisionInstanceError{f} },
}

// GetDecisionInstance returns one evaluation with its inputs and the rules that matched.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/decision-instances/{decisionEvaluationInstanceKey}
//
// Documented errors have the type [*GetDecisionInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetDecisionInstance(ctx context.Context, decisionEvaluationInstanceKey DecisionEvaluationInstanceKey, opts ...CallOption) (*DecisionInstanceGetQueryResult, error) {
	r := c.request(&opGetDecisionInstance, opts)
	r.segment("decisionEvaluationInstanceKey", string(decisionEvaluationInstanceKey))
	return sendFor[DecisionInstanceGetQueryResult](ctx, r)
}

var opDeleteDecisionInstance = operation{
	id: "deleteDecisionInstance", phrase: "delete decision instance", method: http.MethodPost, path: "/decision-instances/{decisionEvaluationKey}/deletion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteDecisionInstanceError{f} },
}

// DeleteDecisionInstance removes the history of one evaluation.
//
//	POST /v2/decision-instances/{decisionEvaluationKey}/deletion
//
// Documented errors have the type [*DeleteDecisionInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteDecisionInstance(ctx context.Context, decisionEvaluationKey DecisionEvaluationKey, body CancelProcessInstanceRequest, opts ...CallOption) error {
	r := c.request(&opDeleteDecisionInstance, opts)
	r.segment("decisionEvaluationKey", string(decisionEvaluationKey))
	r.json(body)
	return r.send(ctx)
}

var opDeleteDecisionInstancesBatchOperation = operation{
	id: "deleteDecisionInstancesBatchOperation", phrase: "delete decision instances batch operation", method: http.MethodPost, path: "/decision-instances/deletion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &DeleteDecisionInstancesBatchOperationError{f} },
}

// DeleteDecisionInstancesBatchOperation starts a batch operation that removes the history of all evaluations that match
// the filter.
//
//	POST /v2/decision-instances/deletion
//
// Documented errors have the type [*DeleteDecisionInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) DeleteDecisionInstancesBatchOperation(ctx context.Context, body DecisionInstanceDeletionBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opDeleteDecisionInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opSearchDecisionRequirements = operation{
	id: "searchDecisionRequirements", phrase: "search decision requirements", method: http.MethodPost, path: "/decision-requirements/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchDecisionRequirementsError{f} },
}

// SearchDecisionRequirements finds deployed DMN files, each a decision requirements graph.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/decision-requirements/search
//
// Documented errors have the type [*SearchDecisionRequirementsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchDecisionRequirements(ctx context.Context, body DecisionRequirementsSearchQuery, opts ...CallOption) (*DecisionRequirementsSearchQueryResult, error) {
	r := c.request(&opSearchDecisionRequirements, opts)
	r.json(body)
	return sendFor[DecisionRequirementsSearchQueryResult](ctx, r)
}

var opGetDecisionRequirements = operation{
	id: "getDecisionRequirements", phrase: "get decision requirements", method: http.MethodGet, path: "/decision-requirements/{decisionRequirementsKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDecisionRequirementsError{f} },
}

// GetDecisionRequirements returns one version of a decision requirements graph.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/decision-requirements/{decisionRequirementsKey}
//
// Documented errors have the type [*GetDecisionRequirementsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetDecisionRequirements(ctx context.Context, decisionRequirementsKey DecisionRequirementsKey, opts ...CallOption) (*DecisionRequirementsResult, error) {
	r := c.request(&opGetDecisionRequirements, opts)
	r.segment("decisionRequirementsKey", string(decisionRequirementsKey))
	return sendFor[DecisionRequirementsResult](ctx, r)
}

var opGetDecisionRequirementsXML = operation{
	id: "getDecisionRequirementsXML", phrase: "get decision requirements xml", method: http.MethodGet, path: "/decision-requirements/{decisionRequirementsKey}/xml",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDecisionRequirementsXMLError{f} },
}

// GetDecisionRequirementsXML returns the DMN file as it was deployed.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/decision-requirements/{decisionRequirementsKey}/xml
//
// Documented errors have the type [*GetDecisionRequirementsXMLError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) GetDecisionRequirementsXML(ctx context.Context, decisionRequirementsKey DecisionRequirementsKey, opts ...CallOption) ([]byte, error) {
	r := c.request(&opGetDecisionRequirementsXML, opts)
	r.segment("decisionRequirementsKey", string(decisionRequirementsKey))
	return r.bytes(ctx)
}

var opCreateDeployment = operation{
	id: "createDeployment", phrase: "create deployment", method: http.MethodPost, path: "/deployments",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 415, 503},
	failure:  func(f APIError) error { return &CreateDeploymentError{f} },
}

// CreateDeployment deploys processes, decisions, forms and other resources atomically. Redeploying unchanged files
// creates no new versions. A rejection lists all errors in all files.
//
//	POST /v2/deployments
//
// Documented errors have the type [*CreateDeploymentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 415
// IsUnsupportedMediaType, 503 IsUnavailable.
func (c *Client) CreateDeployment(ctx context.Context, form CreateDeploymentRequest, opts ...CallOption) (*DeploymentResult, error) {
	r := c.request(&opCreateDeployment, opts)
	form.TenantID = c.tenant(form.TenantID)
	r.form(form)
	return sendFor[DeploymentResult](ctx, r)
}

var opCreateDocument = operation{
	id: "createDocument", phrase: "create document", method: http.MethodPost, path: "/documents",
	safe: false, free: false, eventual: false,
	query:    []string{"storeId", "documentId"},
	failures: []int{400, 401, 403, 409, 415},
	failure:  func(f APIError) error { return &CreateDocumentError{f} },
}

// CreateDocument stores a file and returns a reference to it, to be kept in a variable.
//
//	POST /v2/documents
//
// Documented errors have the type [*CreateDocumentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 415 IsUnsupportedMediaType.
func (c *Client) CreateDocument(ctx context.Context, form CreateDocumentRequest, opts ...CallOption) (*DocumentReference, error) {
	r := c.request(&opCreateDocument, opts)
	r.form(form)
	return sendFor[DocumentReference](ctx, r)
}

var opCreateDocuments = operation{
	id: "createDocuments", phrase: "create documents", method: http.MethodPost, path: "/documents/batch",
	safe: false, free: false, eventual: false,
	query:    []string{"storeId"},
	failures: []int{400, 401, 403, 415},
	failure:  func(f APIError) error { return &CreateDocumentsError{f} },
}

// CreateDocuments stores several files. The response lists the successes and the failures.
//
//	POST /v2/documents/batch
//
// Documented errors have the type [*CreateDocumentsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 415
// IsUnsupportedMediaType.
func (c *Client) CreateDocuments(ctx context.Context, form CreateDocumentsRequest, opts ...CallOption) (*DocumentCreationBatchResponse, error) {
	r := c.request(&opCreateDocuments, opts)
	r.form(form)
	return sendFor[DocumentCreationBatchResponse](ctx, r)
}

var opGetDocument = operation{
	id: "getDocument", phrase: "get document", method: http.MethodGet, path: "/documents/{documentId}",
	safe: true, free: false, eventual: false,
	query:    []string{"storeId", "contentHash"},
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetDocumentError{f} },
}

// GetDocument returns the content of a stored file.
//
//	GET /v2/documents/{documentId}
//
// Documented errors have the type [*GetDocumentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetDocument(ctx context.Context, documentID string, opts ...CallOption) (*Download, error) {
	r := c.request(&opGetDocument, opts)
	r.segment("documentId", string(documentID))
	return r.download(ctx)
}

var opDeleteDocument = operation{
	id: "deleteDocument", phrase: "delete document", method: http.MethodDelete, path: "/documents/{documentId}",
	safe: false, free: false, eventual: false,
	query:    []string{"storeId"},
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &DeleteDocumentError{f} },
}

// DeleteDocument deletes a stored file. References to it become invalid.
//
//	DELETE /v2/documents/{documentId}
//
// Documented errors have the type [*DeleteDocumentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) DeleteDocument(ctx context.Context, documentID string, opts ...CallOption) error {
	r := c.request(&opDeleteDocument, opts)
	r.segment("documentId", string(documentID))
	return r.send(ctx)
}

var opCreateDocumentLink = operation{
	id: "createDocumentLink", phrase: "create document link", method: http.MethodPost, path: "/documents/{documentId}/links",
	safe: false, free: false, eventual: false,
	query:    []string{"storeId", "contentHash"},
	failures: []int{400, 401, 403, 404},
	failure:  func(f APIError) error { return &CreateDocumentLinkError{f} },
}

// CreateDocumentLink makes a link that lets anyone who has it download the file until it expires.
//
//	POST /v2/documents/{documentId}/links
//
// Documented errors have the type [*CreateDocumentLinkError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound.
func (c *Client) CreateDocumentLink(ctx context.Context, documentID string, body DocumentLinkRequest, opts ...CallOption) (*DocumentLink, error) {
	r := c.request(&opCreateDocumentLink, opts)
	r.segment("documentId", string(documentID))
	r.json(body)
	return sendFor[DocumentLink](ctx, r)
}

var opActivateAdHocSubProcessActivities = operation{
	id: "activateAdHocSubProcessActivities", phrase: "activate ad hoc sub process activities", method: http.MethodPost, path: "/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ActivateAdHocSubProcessActivitiesError{f} },
}

// ActivateAdHocSubProcessActivities starts elements inside a running ad-hoc sub-process, each with its own variables.
//
//	POST /v2/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation
//
// Documented errors have the type [*ActivateAdHocSubProcessActivitiesError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ActivateAdHocSubProcessActivities(ctx context.Context, adHocSubProcessInstanceKey ElementInstanceKey, body AdHocSubProcessActivateActivitiesInstruction, opts ...CallOption) error {
	r := c.request(&opActivateAdHocSubProcessActivities, opts)
	r.segment("adHocSubProcessInstanceKey", string(adHocSubProcessInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opSearchElementInstanceWaitStates = operation{
	id: "searchElementInstanceWaitStates", phrase: "search element instance wait states", method: http.MethodPost, path: "/element-instances/wait-states/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchElementInstanceWaitStatesError{f} },
}

// SearchElementInstanceWaitStates finds the jobs, user tasks, messages, timers, signals and conditions that active
// element instances wait for. Boundary events and gateways are not included.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/element-instances/wait-states/search
//
// Documented errors have the type [*SearchElementInstanceWaitStatesError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchElementInstanceWaitStates(ctx context.Context, body ElementInstanceWaitStateQuery, opts ...CallOption) (*ElementInstanceWaitStateQueryResult, error) {
	r := c.request(&opSearchElementInstanceWaitStates, opts)
	r.json(body)
	return sendFor[ElementInstanceWaitStateQueryResult](ctx, r)
}

var opSearchElementInstances = operation{
	id: "searchElementInstances", phrase: "search element instances", method: http.MethodPost, path: "/element-instances/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchElementInstancesError{f} },
}

// SearchElementInstances finds active and finished instances of activities, events and gateways.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/element-instances/search
//
// Documented errors have the type [*SearchElementInstancesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchElementInstances(ctx context.Context, body ElementInstanceSearchQuery, opts ...CallOption) (*ElementInstanceSearchQueryResult, error) {
	r := c.request(&opSearchElementInstances, opts)
	r.json(body)
	return sendFor[ElementInstanceSearchQueryResult](ctx, r)
}

var opGetElementInstance = operation{
	id: "getElementInstance", phrase: "get element instance", method: http.MethodGet, path: "/element-instances/{elementInstanceKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetElementInstanceError{f} },
}

// GetElementInstance returns one element instance.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/element-instances/{elementInstanceKey}
//
// Documented errors have the type [*GetElementInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetElementInstance(ctx context.Context, elementInstanceKey ElementInstanceKey, opts ...CallOption) (*ElementInstanceResult, error) {
	r := c.request(&opGetElementInstance, opts)
	r.segment("elementInstanceKey", string(elementInstanceKey))
	return sendFor[ElementInstanceResult](ctx, r)
}

var opSearchElementInstanceIncidents = operation{
	id: "searchElementInstanceIncidents", phrase: "search element instance incidents", method: http.MethodPost, path: "/element-instances/{elementInstanceKey}/incidents/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchElementInstanceIncidentsError{f} },
}

// SearchElementInstanceIncidents finds incidents of an element instance and of everything that runs inside it, called
// processes included.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/element-instances/{elementInstanceKey}/incidents/search
//
// Documented errors have the type [*SearchElementInstanceIncidentsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchElementInstanceIncidents(ctx context.Context, elementInstanceKey ElementInstanceKey, body IncidentSearchQuery, opts ...CallOption) (*IncidentSearchQueryResult, error) {
	r := c.request(&opSearchElementInstanceIncidents, opts)
	r.segment("elementInstanceKey", string(elementInstanceKey))
	r.json(body)
	return sendFor[IncidentSearchQueryResult](ctx, r)
}

var opCreateElementInstanceVariables = operation{
	id: "createElementInstanceVariables", phrase: "create element instance variables", method: http.MethodPut, path: "/element-instances/{elementInstanceKey}/variables",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &CreateElementInstanceVariablesError{f} },
}

// CreateElementInstanceVariables creates or updates variables. Each is written to the nearest scope that defines it, or
// else to the process instance. With local set, all are written to the given scope.
//
//	PUT /v2/element-instances/{elementInstanceKey}/variables
//
// Documented errors have the type [*CreateElementInstanceVariablesError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) CreateElementInstanceVariables(ctx context.Context, elementInstanceKey ElementInstanceKey, body SetVariableRequest, opts ...CallOption) error {
	r := c.request(&opCreateElementInstanceVariables, opts)
	r.segment("elementInstanceKey", string(elementInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opGetExportingStatus = operation{
	id: "getExportingStatus", phrase: "get exporting status", method: http.MethodGet, path: "/exporting",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &GetExportingStatusError{f} },
}

// GetExportingStatus returns whether exporting is paused.
//
//	GET /v2/exporting
//
// Documented errors have the type [*GetExportingStatusError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal, 503
// IsUnavailable.
func (c *Client) GetExportingStatus(ctx context.Context, opts ...CallOption) (*ExportingStatusResponse, error) {
	r := c.request(&opGetExportingStatus, opts)
	return sendFor[ExportingStatusResponse](ctx, r)
}

// PauseExportingParams holds the query parameters of [Client.PauseExporting].
type PauseExportingParams struct {
	// Whether the status becomes SOFT_PAUSED instead of PAUSED.
	Soft bool
}

var opPauseExporting = operation{
	id: "pauseExporting", phrase: "pause exporting", method: http.MethodPost, path: "/exporting/pause",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &PauseExportingError{f} },
}

// PauseExporting pauses exporting until it is resumed. On Tutti, searches stay current.
//
//	POST /v2/exporting/pause
//
// Documented errors have the type [*PauseExportingError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) PauseExporting(ctx context.Context, params PauseExportingParams, opts ...CallOption) error {
	r := c.request(&opPauseExporting, opts)
	if params.Soft {
		r.queryBool("soft", params.Soft)
	}
	return r.send(ctx)
}

var opResumeExporting = operation{
	id: "resumeExporting", phrase: "resume exporting", method: http.MethodPost, path: "/exporting/resume",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &ResumeExportingError{f} },
}

// ResumeExporting resumes exporting after a pause.
//
//	POST /v2/exporting/resume
//
// Documented errors have the type [*ResumeExportingError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal, 503
// IsUnavailable.
func (c *Client) ResumeExporting(ctx context.Context, opts ...CallOption) error {
	r := c.request(&opResumeExporting, opts)
	return r.send(ctx)
}

var opEvaluateExpression = operation{
	id: "evaluateExpression", phrase: "evaluate expression", method: http.MethodPost, path: "/expression/evaluation",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &EvaluateExpressionError{f} },
}

// EvaluateExpression evaluates a FEEL expression with the given variables and the cluster variables of the tenant.
// Nothing is changed.
//
//	POST /v2/expression/evaluation
//
// Documented errors have the type [*EvaluateExpressionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) EvaluateExpression(ctx context.Context, body ExpressionEvaluationRequest, opts ...CallOption) (*ExpressionEvaluationResult, error) {
	r := c.request(&opEvaluateExpression, opts)
	body.TenantID = c.tenant(body.TenantID)
	r.json(body)
	return sendFor[ExpressionEvaluationResult](ctx, r)
}

var opGetFormByKey = operation{
	id: "getFormByKey", phrase: "get form by key", method: http.MethodGet, path: "/forms/{formKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetFormByKeyError{f} },
}

// GetFormByKey returns a version of a form with its schema.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/forms/{formKey}
//
// Documented errors have the type [*GetFormByKeyError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetFormByKey(ctx context.Context, formKey FormKey, opts ...CallOption) (*FormResult, error) {
	r := c.request(&opGetFormByKey, opts)
	r.segment("formKey", string(formKey))
	return sendFor[FormResult](ctx, r)
}

var opCreateGlobalTaskListener = operation{
	id: "createGlobalTaskListener", phrase: "create global task listener", method: http.MethodPost, path: "/global-task-listeners",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateGlobalTaskListenerError{f} },
}

// CreateGlobalTaskListener adds a listener whose jobs are created on events of every user task.
//
//	POST /v2/global-task-listeners
//
// Documented errors have the type [*CreateGlobalTaskListenerError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateGlobalTaskListener(ctx context.Context, body CreateGlobalTaskListenerRequest, opts ...CallOption) (*GlobalTaskListenerResult, error) {
	r := c.request(&opCreateGlobalTaskListener, opts)
	r.json(body)
	return sendFor[GlobalTaskListenerResult](ctx, r)
}

var opGetGlobalTaskListener = operation{
	id: "getGlobalTaskListener", phrase: "get global task listener", method: http.MethodGet, path: "/global-task-listeners/{id}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetGlobalTaskListenerError{f} },
}

// GetGlobalTaskListener returns one global task listener.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/global-task-listeners/{id}
//
// Documented errors have the type [*GetGlobalTaskListenerError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetGlobalTaskListener(ctx context.Context, id string, opts ...CallOption) (*GlobalTaskListenerResult, error) {
	r := c.request(&opGetGlobalTaskListener, opts)
	r.segment("id", string(id))
	return sendFor[GlobalTaskListenerResult](ctx, r)
}

var opUpdateGlobalTaskListener = operation{
	id: "updateGlobalTaskListener", phrase: "update global task listener", method: http.MethodPut, path: "/global-task-listeners/{id}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateGlobalTaskListenerError{f} },
}

// UpdateGlobalTaskListener replaces a global task listener; omitted fields get their defaults. A restart resets a
// listener that the configuration defines.
//
//	PUT /v2/global-task-listeners/{id}
//
// Documented errors have the type [*UpdateGlobalTaskListenerError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateGlobalTaskListener(ctx context.Context, id string, body UpdateGlobalTaskListenerRequest, opts ...CallOption) (*GlobalTaskListenerResult, error) {
	r := c.request(&opUpdateGlobalTaskListener, opts)
	r.segment("id", string(id))
	r.json(body)
	return sendFor[GlobalTaskListenerResult](ctx, r)
}

var opDeleteGlobalTaskListener = operation{
	id: "deleteGlobalTaskListener", phrase: "delete global task listener", method: http.MethodDelete, path: "/global-task-listeners/{id}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteGlobalTaskListenerError{f} },
}

// DeleteGlobalTaskListener deletes a global task listener. Its existing jobs remain.
//
//	DELETE /v2/global-task-listeners/{id}
//
// Documented errors have the type [*DeleteGlobalTaskListenerError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteGlobalTaskListener(ctx context.Context, id string, opts ...CallOption) error {
	r := c.request(&opDeleteGlobalTaskListener, opts)
	r.segment("id", string(id))
	return r.send(ctx)
}

var opSearchGlobalTaskListeners = operation{
	id: "searchGlobalTaskListeners", phrase: "search global task listeners", method: http.MethodPost, path: "/global-task-listeners/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchGlobalTaskListenersError{f} },
}

// SearchGlobalTaskListeners finds the listeners of all user tasks.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/global-task-listeners/search
//
// Documented errors have the type [*SearchGlobalTaskListenersError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchGlobalTaskListeners(ctx context.Context, body GlobalTaskListenerSearchQueryRequest, opts ...CallOption) (*GlobalTaskListenerSearchQueryResult, error) {
	r := c.request(&opSearchGlobalTaskListeners, opts)
	r.json(body)
	return sendFor[GlobalTaskListenerSearchQueryResult](ctx, r)
}

var opCreateGroup = operation{
	id: "createGroup", phrase: "create group", method: http.MethodPost, path: "/groups",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateGroupError{f} },
}

// CreateGroup creates a group without members.
//
//	POST /v2/groups
//
// Documented errors have the type [*CreateGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateGroup(ctx context.Context, body GroupCreateRequest, opts ...CallOption) (*GroupCreateResult, error) {
	r := c.request(&opCreateGroup, opts)
	r.json(body)
	return sendFor[GroupCreateResult](ctx, r)
}

var opSearchGroups = operation{
	id: "searchGroups", phrase: "search groups", method: http.MethodPost, path: "/groups/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchGroupsError{f} },
}

// SearchGroups finds groups by id and by name.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/groups/search
//
// Documented errors have the type [*SearchGroupsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchGroups(ctx context.Context, body GroupSearchQueryRequest, opts ...CallOption) (*GroupSearchQueryResult, error) {
	r := c.request(&opSearchGroups, opts)
	r.json(body)
	return sendFor[GroupSearchQueryResult](ctx, r)
}

var opGetGroup = operation{
	id: "getGroup", phrase: "get group", method: http.MethodGet, path: "/groups/{groupId}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetGroupError{f} },
}

// GetGroup returns one group.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/groups/{groupId}
//
// Documented errors have the type [*GetGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound,
// 500 IsInternal.
func (c *Client) GetGroup(ctx context.Context, groupID string, opts ...CallOption) (*GroupResult, error) {
	r := c.request(&opGetGroup, opts)
	r.segment("groupId", string(groupID))
	return sendFor[GroupResult](ctx, r)
}

var opUpdateGroup = operation{
	id: "updateGroup", phrase: "update group", method: http.MethodPut, path: "/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateGroupError{f} },
}

// UpdateGroup updates a group's name and, if one is given, its description.
//
//	PUT /v2/groups/{groupId}
//
// Documented errors have the type [*UpdateGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateGroup(ctx context.Context, groupID string, body GroupUpdateRequest, opts ...CallOption) (*GroupUpdateResult, error) {
	r := c.request(&opUpdateGroup, opts)
	r.segment("groupId", string(groupID))
	r.json(body)
	return sendFor[GroupUpdateResult](ctx, r)
}

var opDeleteGroup = operation{
	id: "deleteGroup", phrase: "delete group", method: http.MethodDelete, path: "/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DeleteGroupError{f} },
}

// DeleteGroup removes a group, its memberships and its authorizations.
//
//	DELETE /v2/groups/{groupId}
//
// Documented errors have the type [*DeleteGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteGroup(ctx context.Context, groupID string, opts ...CallOption) error {
	r := c.request(&opDeleteGroup, opts)
	r.segment("groupId", string(groupID))
	return r.send(ctx)
}

var opSearchClientsForGroup = operation{
	id: "searchClientsForGroup", phrase: "search clients for group", method: http.MethodPost, path: "/groups/{groupId}/clients/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchClientsForGroupError{f} },
}

// SearchClientsForGroup finds the clients that belong to a group.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/groups/{groupId}/clients/search
//
// Documented errors have the type [*SearchClientsForGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchClientsForGroup(ctx context.Context, groupID string, body RoleClientSearchQueryRequest, opts ...CallOption) (*RoleClientSearchResult, error) {
	r := c.request(&opSearchClientsForGroup, opts)
	r.segment("groupId", string(groupID))
	r.json(body)
	return sendFor[RoleClientSearchResult](ctx, r)
}

var opAssignClientToGroup = operation{
	id: "assignClientToGroup", phrase: "assign client to group", method: http.MethodPut, path: "/groups/{groupId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignClientToGroupError{f} },
}

// AssignClientToGroup makes a client a member of a group.
//
//	PUT /v2/groups/{groupId}/clients/{clientId}
//
// Documented errors have the type [*AssignClientToGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignClientToGroup(ctx context.Context, groupID string, clientID string, opts ...CallOption) error {
	r := c.request(&opAssignClientToGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opUnassignClientFromGroup = operation{
	id: "unassignClientFromGroup", phrase: "unassign client from group", method: http.MethodDelete, path: "/groups/{groupId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignClientFromGroupError{f} },
}

// UnassignClientFromGroup ends a client's membership in a group.
//
//	DELETE /v2/groups/{groupId}/clients/{clientId}
//
// Documented errors have the type [*UnassignClientFromGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignClientFromGroup(ctx context.Context, groupID string, clientID string, opts ...CallOption) error {
	r := c.request(&opUnassignClientFromGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opSearchMappingRulesForGroup = operation{
	id: "searchMappingRulesForGroup", phrase: "search mapping rules for group", method: http.MethodPost, path: "/groups/{groupId}/mapping-rules/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchMappingRulesForGroupError{f} },
}

// SearchMappingRulesForGroup finds the mapping rules that belong to a group.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/groups/{groupId}/mapping-rules/search
//
// Documented errors have the type [*SearchMappingRulesForGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchMappingRulesForGroup(ctx context.Context, groupID string, body MappingRuleSearchQueryRequest, opts ...CallOption) (*RoleMappingRuleSearchResult, error) {
	r := c.request(&opSearchMappingRulesForGroup, opts)
	r.segment("groupId", string(groupID))
	r.json(body)
	return sendFor[RoleMappingRuleSearchResult](ctx, r)
}

var opAssignMappingRuleToGroup = operation{
	id: "assignMappingRuleToGroup", phrase: "assign mapping rule to group", method: http.MethodPut, path: "/groups/{groupId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignMappingRuleToGroupError{f} },
}

// AssignMappingRuleToGroup makes callers whose claims match the rule members of a group.
//
//	PUT /v2/groups/{groupId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*AssignMappingRuleToGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignMappingRuleToGroup(ctx context.Context, groupID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opAssignMappingRuleToGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opUnassignMappingRuleFromGroup = operation{
	id: "unassignMappingRuleFromGroup", phrase: "unassign mapping rule from group", method: http.MethodDelete, path: "/groups/{groupId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignMappingRuleFromGroupError{f} },
}

// UnassignMappingRuleFromGroup ends a mapping rule's membership in a group.
//
//	DELETE /v2/groups/{groupId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*UnassignMappingRuleFromGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignMappingRuleFromGroup(ctx context.Context, groupID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opUnassignMappingRuleFromGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opSearchRolesForGroup = operation{
	id: "searchRolesForGroup", phrase: "search roles for group", method: http.MethodPost, path: "/groups/{groupId}/roles/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchRolesForGroupError{f} },
}

// SearchRolesForGroup finds the roles that a group has.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/groups/{groupId}/roles/search
//
// Documented errors have the type [*SearchRolesForGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchRolesForGroup(ctx context.Context, groupID string, body RoleSearchQueryRequest, opts ...CallOption) (*GroupRoleSearchResult, error) {
	r := c.request(&opSearchRolesForGroup, opts)
	r.segment("groupId", string(groupID))
	r.json(body)
	return sendFor[GroupRoleSearchResult](ctx, r)
}

var opSearchUsersForGroup = operation{
	id: "searchUsersForGroup", phrase: "search users for group", method: http.MethodPost, path: "/groups/{groupId}/users/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchUsersForGroupError{f} },
}

// SearchUsersForGroup finds the users that belong to a group.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/groups/{groupId}/users/search
//
// Documented errors have the type [*SearchUsersForGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchUsersForGroup(ctx context.Context, groupID string, body RoleUserSearchQueryRequest, opts ...CallOption) (*RoleUserSearchResult, error) {
	r := c.request(&opSearchUsersForGroup, opts)
	r.segment("groupId", string(groupID))
	r.json(body)
	return sendFor[RoleUserSearchResult](ctx, r)
}

var opAssignUserToGroup = operation{
	id: "assignUserToGroup", phrase: "assign user to group", method: http.MethodPut, path: "/groups/{groupId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignUserToGroupError{f} },
}

// AssignUserToGroup makes a user a member of a group.
//
//	PUT /v2/groups/{groupId}/users/{username}
//
// Documented errors have the type [*AssignUserToGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignUserToGroup(ctx context.Context, groupID string, username string, opts ...CallOption) error {
	r := c.request(&opAssignUserToGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opUnassignUserFromGroup = operation{
	id: "unassignUserFromGroup", phrase: "unassign user from group", method: http.MethodDelete, path: "/groups/{groupId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignUserFromGroupError{f} },
}

// UnassignUserFromGroup ends a user's membership in a group.
//
//	DELETE /v2/groups/{groupId}/users/{username}
//
// Documented errors have the type [*UnassignUserFromGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignUserFromGroup(ctx context.Context, groupID string, username string, opts ...CallOption) error {
	r := c.request(&opUnassignUserFromGroup, opts)
	r.segment("groupId", string(groupID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opSearchIncidents = operation{
	id: "searchIncidents", phrase: "search incidents", method: http.MethodPost, path: "/incidents/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchIncidentsError{f} },
}

// SearchIncidents finds active and resolved incidents.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/incidents/search
//
// Documented errors have the type [*SearchIncidentsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchIncidents(ctx context.Context, body IncidentSearchQuery, opts ...CallOption) (*IncidentSearchQueryResult, error) {
	r := c.request(&opSearchIncidents, opts)
	r.json(body)
	return sendFor[IncidentSearchQueryResult](ctx, r)
}

var opGetIncident = operation{
	id: "getIncident", phrase: "get incident", method: http.MethodGet, path: "/incidents/{incidentKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetIncidentError{f} },
}

// GetIncident returns one incident.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/incidents/{incidentKey}
//
// Documented errors have the type [*GetIncidentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetIncident(ctx context.Context, incidentKey IncidentKey, opts ...CallOption) (*IncidentResult, error) {
	r := c.request(&opGetIncident, opts)
	r.segment("incidentKey", string(incidentKey))
	return sendFor[IncidentResult](ctx, r)
}

var opResolveIncident = operation{
	id: "resolveIncident", phrase: "resolve incident", method: http.MethodPost, path: "/incidents/{incidentKey}/resolution",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ResolveIncidentError{f} },
}

// ResolveIncident retries the failed step, which raises a new incident if it fails again. For a job without retries,
// update its retries first.
//
//	POST /v2/incidents/{incidentKey}/resolution
//
// Documented errors have the type [*ResolveIncidentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ResolveIncident(ctx context.Context, incidentKey IncidentKey, body IncidentResolutionRequest, opts ...CallOption) error {
	r := c.request(&opResolveIncident, opts)
	r.segment("incidentKey", string(incidentKey))
	r.json(body)
	return r.send(ctx)
}

var opGetProcessInstanceStatisticsByDefinition = operation{
	id: "getProcessInstanceStatisticsByDefinition", phrase: "get process instance statistics by definition", method: http.MethodPost, path: "/incidents/statistics/process-instances-by-definition",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceStatisticsByDefinitionError{f} },
}

// GetProcessInstanceStatisticsByDefinition counts the active instances that have a given error, by process definition.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/incidents/statistics/process-instances-by-definition
//
// Documented errors have the type [*GetProcessInstanceStatisticsByDefinitionError]: 400 IsInvalid, 401 IsUnauthorized,
// 403 IsForbidden, 500 IsInternal.
func (c *Client) GetProcessInstanceStatisticsByDefinition(ctx context.Context, body IncidentProcessInstanceStatisticsByDefinitionQuery, opts ...CallOption) (*IncidentProcessInstanceStatisticsByDefinitionQueryResult, error) {
	r := c.request(&opGetProcessInstanceStatisticsByDefinition, opts)
	r.json(body)
	return sendFor[IncidentProcessInstanceStatisticsByDefinitionQueryResult](ctx, r)
}

var opGetProcessInstanceStatisticsByError = operation{
	id: "getProcessInstanceStatisticsByError", phrase: "get process instance statistics by error", method: http.MethodPost, path: "/incidents/statistics/process-instances-by-error",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceStatisticsByErrorError{f} },
}

// GetProcessInstanceStatisticsByError counts the active instances that have an incident, by its message.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/incidents/statistics/process-instances-by-error
//
// Documented errors have the type [*GetProcessInstanceStatisticsByErrorError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetProcessInstanceStatisticsByError(ctx context.Context, body IncidentProcessInstanceStatisticsByErrorQuery, opts ...CallOption) (*IncidentProcessInstanceStatisticsByErrorQueryResult, error) {
	r := c.request(&opGetProcessInstanceStatisticsByError, opts)
	r.json(body)
	return sendFor[IncidentProcessInstanceStatisticsByErrorQueryResult](ctx, r)
}

var opActivateJobs = operation{
	id: "activateJobs", phrase: "activate jobs", method: http.MethodPost, path: "/jobs/activation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &ActivateJobsError{f} },
}

// ActivateJobs activates jobs of a type and locks them for the worker until the timeout. If there are none, it waits
// for some (long polling).
//
//	POST /v2/jobs/activation
//
// Documented errors have the type [*ActivateJobsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) ActivateJobs(ctx context.Context, body JobActivationRequest, opts ...CallOption) (*JobActivationResult, error) {
	r := c.request(&opActivateJobs, opts)
	body.TenantIDs = c.tenants(body.TenantIDs)
	r.json(body)
	return sendFor[JobActivationResult](ctx, r)
}

var opSearchJobs = operation{
	id: "searchJobs", phrase: "search jobs", method: http.MethodPost, path: "/jobs/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchJobsError{f} },
}

// SearchJobs finds jobs in every state.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/jobs/search
//
// Documented errors have the type [*SearchJobsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchJobs(ctx context.Context, body JobSearchQuery, opts ...CallOption) (*JobSearchQueryResult, error) {
	r := c.request(&opSearchJobs, opts)
	r.json(body)
	return sendFor[JobSearchQueryResult](ctx, r)
}

var opUpdateJob = operation{
	id: "updateJob", phrase: "update job", method: http.MethodPatch, path: "/jobs/{jobKey}",
	safe: false, free: true, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UpdateJobError{f} },
}

// UpdateJob updates a job's retries, timeout or priority. Omitted and null fields are unchanged. Only an activated job
// has a timeout.
//
//	PATCH /v2/jobs/{jobKey}
//
// Documented errors have the type [*UpdateJobError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateJob(ctx context.Context, jobKey JobKey, body JobUpdateRequest, opts ...CallOption) error {
	r := c.request(&opUpdateJob, opts)
	r.segment("jobKey", string(jobKey))
	r.json(body)
	return r.send(ctx)
}

var opCompleteJob = operation{
	id: "completeJob", phrase: "complete job", method: http.MethodPost, path: "/jobs/{jobKey}/completion",
	safe: false, free: true, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &CompleteJobError{f} },
}

// CompleteJob completes a job with its result variables, and continues the process instance.
//
//	POST /v2/jobs/{jobKey}/completion
//
// Documented errors have the type [*CompleteJobError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CompleteJob(ctx context.Context, jobKey JobKey, body JobCompletionRequest, opts ...CallOption) error {
	r := c.request(&opCompleteJob, opts)
	r.segment("jobKey", string(jobKey))
	r.json(body)
	return r.send(ctx)
}

var opThrowJobError = operation{
	id: "throwJobError", phrase: "throw job error", method: http.MethodPost, path: "/jobs/{jobKey}/error",
	safe: false, free: true, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ThrowJobErrorError{f} },
}

// ThrowJobError raises a BPMN error at the job's element. An error that nothing catches becomes an incident.
//
//	POST /v2/jobs/{jobKey}/error
//
// Documented errors have the type [*ThrowJobErrorError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ThrowJobError(ctx context.Context, jobKey JobKey, body JobErrorRequest, opts ...CallOption) error {
	r := c.request(&opThrowJobError, opts)
	r.segment("jobKey", string(jobKey))
	r.json(body)
	return r.send(ctx)
}

var opFailJob = operation{
	id: "failJob", phrase: "fail job", method: http.MethodPost, path: "/jobs/{jobKey}/failure",
	safe: false, free: true, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &FailJobError{f} },
}

// FailJob reports a job as failed. With retries left it can be activated again after the backoff; otherwise an incident
// is raised.
//
//	POST /v2/jobs/{jobKey}/failure
//
// Documented errors have the type [*FailJobError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound,
// 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) FailJob(ctx context.Context, jobKey JobKey, body JobFailRequest, opts ...CallOption) error {
	r := c.request(&opFailJob, opts)
	r.segment("jobKey", string(jobKey))
	r.json(body)
	return r.send(ctx)
}

var opUpdateJobsBatchOperation = operation{
	id: "updateJobsBatchOperation", phrase: "update jobs batch operation", method: http.MethodPost, path: "/jobs/batch-update",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &UpdateJobsBatchOperationError{f} },
}

// UpdateJobsBatchOperation starts a batch operation that applies a changeset to all open jobs that match a filter.
//
//	POST /v2/jobs/batch-update
//
// Documented errors have the type [*UpdateJobsBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) UpdateJobsBatchOperation(ctx context.Context, body JobBatchUpdateRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opUpdateJobsBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

// GetGlobalJobStatisticsParams holds the query parameters of [Client.GetGlobalJobStatistics].
type GetGlobalJobStatisticsParams struct {
	// The beginning of the time range.
	From time.Time
	// The end of the time range.
	To time.Time
	// Only jobs of this type.
	JobType string
}

var opGetGlobalJobStatistics = operation{
	id: "getGlobalJobStatistics", phrase: "get global job statistics", method: http.MethodGet, path: "/jobs/statistics/global",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetGlobalJobStatisticsError{f} },
}

// GetGlobalJobStatistics counts jobs that were created, completed and failed in a time range.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/jobs/statistics/global
//
// Documented errors have the type [*GetGlobalJobStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) GetGlobalJobStatistics(ctx context.Context, params GetGlobalJobStatisticsParams, opts ...CallOption) (*GlobalJobStatisticsQueryResult, error) {
	r := c.request(&opGetGlobalJobStatistics, opts)
	r.queryTime("from", params.From)
	r.queryTime("to", params.To)
	if params.JobType != "" {
		r.query("jobType", string(params.JobType))
	}
	return sendFor[GlobalJobStatisticsQueryResult](ctx, r)
}

var opGetJobTypeStatistics = operation{
	id: "getJobTypeStatistics", phrase: "get job type statistics", method: http.MethodPost, path: "/jobs/statistics/by-types",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetJobTypeStatisticsError{f} },
}

// GetJobTypeStatistics counts jobs in a time range, by type.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/jobs/statistics/by-types
//
// Documented errors have the type [*GetJobTypeStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) GetJobTypeStatistics(ctx context.Context, body JobTypeStatisticsQuery, opts ...CallOption) (*JobTypeStatisticsQueryResult, error) {
	r := c.request(&opGetJobTypeStatistics, opts)
	r.json(body)
	return sendFor[JobTypeStatisticsQueryResult](ctx, r)
}

var opGetJobWorkerStatistics = operation{
	id: "getJobWorkerStatistics", phrase: "get job worker statistics", method: http.MethodPost, path: "/jobs/statistics/by-workers",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetJobWorkerStatisticsError{f} },
}

// GetJobWorkerStatistics counts the jobs of a type in a time range, by worker.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/jobs/statistics/by-workers
//
// Documented errors have the type [*GetJobWorkerStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) GetJobWorkerStatistics(ctx context.Context, body JobWorkerStatisticsQuery, opts ...CallOption) (*JobWorkerStatisticsQueryResult, error) {
	r := c.request(&opGetJobWorkerStatistics, opts)
	r.json(body)
	return sendFor[JobWorkerStatisticsQueryResult](ctx, r)
}

var opGetJobTimeSeriesStatistics = operation{
	id: "getJobTimeSeriesStatistics", phrase: "get job time series statistics", method: http.MethodPost, path: "/jobs/statistics/time-series",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetJobTimeSeriesStatisticsError{f} },
}

// GetJobTimeSeriesStatistics counts the jobs of a type per time bucket.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/jobs/statistics/time-series
//
// Documented errors have the type [*GetJobTimeSeriesStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetJobTimeSeriesStatistics(ctx context.Context, body JobTimeSeriesStatisticsQuery, opts ...CallOption) (*JobTimeSeriesStatisticsQueryResult, error) {
	r := c.request(&opGetJobTimeSeriesStatistics, opts)
	r.json(body)
	return sendFor[JobTimeSeriesStatisticsQueryResult](ctx, r)
}

var opGetJobErrorStatistics = operation{
	id: "getJobErrorStatistics", phrase: "get job error statistics", method: http.MethodPost, path: "/jobs/statistics/errors",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetJobErrorStatisticsError{f} },
}

// GetJobErrorStatistics counts the errors of the jobs of a type, by code and message.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/jobs/statistics/errors
//
// Documented errors have the type [*GetJobErrorStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) GetJobErrorStatistics(ctx context.Context, body JobErrorStatisticsQuery, opts ...CallOption) (*JobErrorStatisticsQueryResult, error) {
	r := c.request(&opGetJobErrorStatistics, opts)
	r.json(body)
	return sendFor[JobErrorStatisticsQueryResult](ctx, r)
}

var opGetLicense = operation{
	id: "getLicense", phrase: "get license", method: http.MethodGet, path: "/license",
	safe: true, free: false, eventual: false,
	failures: []int{500},
	failure:  func(f APIError) error { return &GetLicenseError{f} },
}

// GetLicense returns the cluster's license status.
//
//	GET /v2/license
//
// Documented errors have the type [*GetLicenseError]: 500 IsInternal.
func (c *Client) GetLicense(ctx context.Context, opts ...CallOption) (*LicenseResponse, error) {
	r := c.request(&opGetLicense, opts)
	return sendFor[LicenseResponse](ctx, r)
}

var opCreateMappingRule = operation{
	id: "createMappingRule", phrase: "create mapping rule", method: http.MethodPost, path: "/mapping-rules",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &CreateMappingRuleError{f} },
}

// CreateMappingRule creates a rule that gives memberships to callers whose token has a claim of a given value.
//
//	POST /v2/mapping-rules
//
// Documented errors have the type [*CreateMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal.
func (c *Client) CreateMappingRule(ctx context.Context, body MappingRuleCreateRequest, opts ...CallOption) (*MappingRuleCreateUpdateResult, error) {
	r := c.request(&opCreateMappingRule, opts)
	r.json(body)
	return sendFor[MappingRuleCreateUpdateResult](ctx, r)
}

var opSearchMappingRule = operation{
	id: "searchMappingRule", phrase: "search mapping rule", method: http.MethodPost, path: "/mapping-rules/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchMappingRuleError{f} },
}

// SearchMappingRule finds mapping rules by their claim and name.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/mapping-rules/search
//
// Documented errors have the type [*SearchMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchMappingRule(ctx context.Context, body MappingRuleSearchQueryRequest, opts ...CallOption) (*RoleMappingRuleSearchResult, error) {
	r := c.request(&opSearchMappingRule, opts)
	r.json(body)
	return sendFor[RoleMappingRuleSearchResult](ctx, r)
}

var opUpdateMappingRule = operation{
	id: "updateMappingRule", phrase: "update mapping rule", method: http.MethodPut, path: "/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateMappingRuleError{f} },
}

// UpdateMappingRule replaces a mapping rule's claim and name.
//
//	PUT /v2/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*UpdateMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateMappingRule(ctx context.Context, mappingRuleID string, body MappingRuleCreateUpdateRequest, opts ...CallOption) (*MappingRuleCreateUpdateResult, error) {
	r := c.request(&opUpdateMappingRule, opts)
	r.segment("mappingRuleId", string(mappingRuleID))
	r.json(body)
	return sendFor[MappingRuleCreateUpdateResult](ctx, r)
}

var opDeleteMappingRule = operation{
	id: "deleteMappingRule", phrase: "delete mapping rule", method: http.MethodDelete, path: "/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DeleteMappingRuleError{f} },
}

// DeleteMappingRule removes a mapping rule and its memberships.
//
//	DELETE /v2/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*DeleteMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteMappingRule(ctx context.Context, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opDeleteMappingRule, opts)
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opGetMappingRule = operation{
	id: "getMappingRule", phrase: "get mapping rule", method: http.MethodGet, path: "/mapping-rules/{mappingRuleId}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetMappingRuleError{f} },
}

// GetMappingRule returns one mapping rule.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*GetMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetMappingRule(ctx context.Context, mappingRuleID string, opts ...CallOption) (*MappingRuleResult, error) {
	r := c.request(&opGetMappingRule, opts)
	r.segment("mappingRuleId", string(mappingRuleID))
	return sendFor[MappingRuleResult](ctx, r)
}

var opSearchMessageSubscriptions = operation{
	id: "searchMessageSubscriptions", phrase: "search message subscriptions", method: http.MethodPost, path: "/message-subscriptions/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchMessageSubscriptionsError{f} },
}

// SearchMessageSubscriptions finds where process instances and start events wait for messages.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/message-subscriptions/search
//
// Documented errors have the type [*SearchMessageSubscriptionsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchMessageSubscriptions(ctx context.Context, body MessageSubscriptionSearchQuery, opts ...CallOption) (*MessageSubscriptionSearchQueryResult, error) {
	r := c.request(&opSearchMessageSubscriptions, opts)
	r.json(body)
	return sendFor[MessageSubscriptionSearchQueryResult](ctx, r)
}

var opCorrelateMessage = operation{
	id: "correlateMessage", phrase: "correlate message", method: http.MethodPost, path: "/messages/correlation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &CorrelateMessageError{f} },
}

// CorrelateMessage correlates a message immediately to a waiting instance or a start event, and returns the instance.
// The message is not buffered.
//
//	POST /v2/messages/correlation
//
// Documented errors have the type [*CorrelateMessageError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CorrelateMessage(ctx context.Context, body MessageCorrelationRequest, opts ...CallOption) (*MessageCorrelationResult, error) {
	r := c.request(&opCorrelateMessage, opts)
	body.TenantID = c.tenant(body.TenantID)
	r.json(body)
	return sendFor[MessageCorrelationResult](ctx, r)
}

var opPublishMessage = operation{
	id: "publishMessage", phrase: "publish message", method: http.MethodPost, path: "/messages/publication",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &PublishMessageError{f} },
}

// PublishMessage publishes a message, which is buffered for its time to live. It correlates to at most one instance of
// each process.
//
//	POST /v2/messages/publication
//
// Documented errors have the type [*PublishMessageError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) PublishMessage(ctx context.Context, body MessagePublicationRequest, opts ...CallOption) (*MessagePublicationResult, error) {
	r := c.request(&opPublishMessage, opts)
	body.TenantID = c.tenant(body.TenantID)
	r.json(body)
	return sendFor[MessagePublicationResult](ctx, r)
}

var opSearchProcessDefinitions = operation{
	id: "searchProcessDefinitions", phrase: "search process definitions", method: http.MethodPost, path: "/process-definitions/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchProcessDefinitionsError{f} },
}

// SearchProcessDefinitions finds deployed processes in all their versions.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/search
//
// Documented errors have the type [*SearchProcessDefinitionsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchProcessDefinitions(ctx context.Context, body ProcessDefinitionSearchQuery, opts ...CallOption) (*ProcessDefinitionSearchQueryResult, error) {
	r := c.request(&opSearchProcessDefinitions, opts)
	r.json(body)
	return sendFor[ProcessDefinitionSearchQueryResult](ctx, r)
}

var opGetProcessDefinitionMessageSubscriptionStatistics = operation{
	id: "getProcessDefinitionMessageSubscriptionStatistics", phrase: "get process definition message subscription statistics", method: http.MethodPost, path: "/process-definitions/statistics/message-subscriptions",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionMessageSubscriptionStatisticsError{f} },
}

// GetProcessDefinitionMessageSubscriptionStatistics counts the open message subscriptions, by process definition.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/statistics/message-subscriptions
//
// Documented errors have the type [*GetProcessDefinitionMessageSubscriptionStatisticsError]: 400 IsInvalid, 401
// IsUnauthorized, 403 IsForbidden, 500 IsInternal.
func (c *Client) GetProcessDefinitionMessageSubscriptionStatistics(ctx context.Context, body ProcessDefinitionMessageSubscriptionStatisticsQuery, opts ...CallOption) (*ProcessDefinitionMessageSubscriptionStatisticsQueryResult, error) {
	r := c.request(&opGetProcessDefinitionMessageSubscriptionStatistics, opts)
	r.json(body)
	return sendFor[ProcessDefinitionMessageSubscriptionStatisticsQueryResult](ctx, r)
}

var opGetProcessDefinitionInstanceStatistics = operation{
	id: "getProcessDefinitionInstanceStatistics", phrase: "get process definition instance statistics", method: http.MethodPost, path: "/process-definitions/statistics/process-instances",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionInstanceStatisticsError{f} },
}

// GetProcessDefinitionInstanceStatistics counts the active instances of each process, all its versions together.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/statistics/process-instances
//
// Documented errors have the type [*GetProcessDefinitionInstanceStatisticsError]: 400 IsInvalid, 401 IsUnauthorized,
// 403 IsForbidden, 500 IsInternal.
func (c *Client) GetProcessDefinitionInstanceStatistics(ctx context.Context, body ProcessDefinitionInstanceStatisticsQuery, opts ...CallOption) (*ProcessDefinitionInstanceStatisticsQueryResult, error) {
	r := c.request(&opGetProcessDefinitionInstanceStatistics, opts)
	r.json(body)
	return sendFor[ProcessDefinitionInstanceStatisticsQueryResult](ctx, r)
}

var opGetProcessDefinition = operation{
	id: "getProcessDefinition", phrase: "get process definition", method: http.MethodGet, path: "/process-definitions/{processDefinitionKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionError{f} },
}

// GetProcessDefinition returns one version of a process.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-definitions/{processDefinitionKey}
//
// Documented errors have the type [*GetProcessDefinitionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetProcessDefinition(ctx context.Context, processDefinitionKey ProcessDefinitionKey, opts ...CallOption) (*ProcessDefinitionResult, error) {
	r := c.request(&opGetProcessDefinition, opts)
	r.segment("processDefinitionKey", string(processDefinitionKey))
	return sendFor[ProcessDefinitionResult](ctx, r)
}

var opGetStartProcessForm = operation{
	id: "getStartProcessForm", phrase: "get start process form", method: http.MethodGet, path: "/process-definitions/{processDefinitionKey}/form",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetStartProcessFormError{f} },
}

// GetStartProcessForm returns the form of a process's start event, or nothing when it has none.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
// The result is unset if the status is 204: the process has no start form.
//
//	GET /v2/process-definitions/{processDefinitionKey}/form
//
// Documented errors have the type [*GetStartProcessFormError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetStartProcessForm(ctx context.Context, processDefinitionKey ProcessDefinitionKey, opts ...CallOption) (Opt[FormResult], error) {
	r := c.request(&opGetStartProcessForm, opts)
	r.segment("processDefinitionKey", string(processDefinitionKey))
	return sendForOpt[FormResult](ctx, r)
}

var opGetProcessDefinitionStatistics = operation{
	id: "getProcessDefinitionStatistics", phrase: "get process definition statistics", method: http.MethodPost, path: "/process-definitions/{processDefinitionKey}/statistics/element-instances",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionStatisticsError{f} },
}

// GetProcessDefinitionStatistics counts the process instances in which each element is active, completed, canceled or
// failing.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/{processDefinitionKey}/statistics/element-instances
//
// Documented errors have the type [*GetProcessDefinitionStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetProcessDefinitionStatistics(ctx context.Context, processDefinitionKey ProcessDefinitionKey, body ProcessDefinitionElementStatisticsQuery, opts ...CallOption) (*ProcessDefinitionElementStatisticsQueryResult, error) {
	r := c.request(&opGetProcessDefinitionStatistics, opts)
	r.segment("processDefinitionKey", string(processDefinitionKey))
	r.json(body)
	return sendFor[ProcessDefinitionElementStatisticsQueryResult](ctx, r)
}

var opSearchProcessDefinitionVariableNames = operation{
	id: "searchProcessDefinitionVariableNames", phrase: "search process definition variable names", method: http.MethodPost, path: "/process-definitions/{processDefinitionKey}/variable-names/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchProcessDefinitionVariableNamesError{f} },
}

// SearchProcessDefinitionVariableNames finds the distinct names of the variables of a process version's instances,
// sorted by name.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/{processDefinitionKey}/variable-names/search
//
// Documented errors have the type [*SearchProcessDefinitionVariableNamesError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SearchProcessDefinitionVariableNames(ctx context.Context, processDefinitionKey ProcessDefinitionKey, body ProcessDefinitionVariableNameSearchQuery, opts ...CallOption) (*ProcessDefinitionVariableNameSearchQueryResult, error) {
	r := c.request(&opSearchProcessDefinitionVariableNames, opts)
	r.segment("processDefinitionKey", string(processDefinitionKey))
	r.json(body)
	return sendFor[ProcessDefinitionVariableNameSearchQueryResult](ctx, r)
}

var opGetProcessDefinitionXML = operation{
	id: "getProcessDefinitionXML", phrase: "get process definition xml", method: http.MethodGet, path: "/process-definitions/{processDefinitionKey}/xml",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionXMLError{f} },
}

// GetProcessDefinitionXML returns the BPMN file that the process was deployed with.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
// The result is unset if the status is 204: there is no file of this definition.
//
//	GET /v2/process-definitions/{processDefinitionKey}/xml
//
// Documented errors have the type [*GetProcessDefinitionXMLError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetProcessDefinitionXML(ctx context.Context, processDefinitionKey ProcessDefinitionKey, opts ...CallOption) (Opt[[]byte], error) {
	r := c.request(&opGetProcessDefinitionXML, opts)
	r.segment("processDefinitionKey", string(processDefinitionKey))
	return r.bytesOrNothing(ctx)
}

var opGetProcessDefinitionInstanceVersionStatistics = operation{
	id: "getProcessDefinitionInstanceVersionStatistics", phrase: "get process definition instance version statistics", method: http.MethodPost, path: "/process-definitions/statistics/process-instances-by-version",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessDefinitionInstanceVersionStatisticsError{f} },
}

// GetProcessDefinitionInstanceVersionStatistics counts the active instances of one process, by its versions.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-definitions/statistics/process-instances-by-version
//
// Documented errors have the type [*GetProcessDefinitionInstanceVersionStatisticsError]: 400 IsInvalid, 401
// IsUnauthorized, 403 IsForbidden, 500 IsInternal.
func (c *Client) GetProcessDefinitionInstanceVersionStatistics(ctx context.Context, body ProcessDefinitionInstanceVersionStatisticsQuery, opts ...CallOption) (*ProcessDefinitionInstanceVersionStatisticsQueryResult, error) {
	r := c.request(&opGetProcessDefinitionInstanceVersionStatistics, opts)
	r.json(body)
	return sendFor[ProcessDefinitionInstanceVersionStatisticsQueryResult](ctx, r)
}

var opCreateProcessInstance = operation{
	id: "createProcessInstance", phrase: "create process instance", method: http.MethodPost, path: "/process-instances",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &CreateProcessInstanceError{f} },
}

// CreateProcessInstance starts a process instance by definition key, or by process id and an optional version or
// version tag. With awaitCompletion it responds when the instance has completed, with its variables.
//
//	POST /v2/process-instances
//
// Documented errors have the type [*CreateProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) CreateProcessInstance(ctx context.Context, body ProcessInstanceCreationInstruction, opts ...CallOption) (*CreateProcessInstanceResult, error) {
	r := c.request(&opCreateProcessInstance, opts)
	if body != nil {
		body = body.inTenant(c)
	}
	r.json(body)
	return sendFor[CreateProcessInstanceResult](ctx, r)
}

var opCancelProcessInstancesBatchOperation = operation{
	id: "cancelProcessInstancesBatchOperation", phrase: "cancel process instances batch operation", method: http.MethodPost, path: "/process-instances/cancellation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &CancelProcessInstancesBatchOperationError{f} },
}

// CancelProcessInstancesBatchOperation starts a batch operation that cancels all active and suspended root instances
// that match the filter.
//
//	POST /v2/process-instances/cancellation
//
// Documented errors have the type [*CancelProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) CancelProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceCancellationBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opCancelProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opDeleteProcessInstancesBatchOperation = operation{
	id: "deleteProcessInstancesBatchOperation", phrase: "delete process instances batch operation", method: http.MethodPost, path: "/process-instances/deletion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &DeleteProcessInstancesBatchOperationError{f} },
}

// DeleteProcessInstancesBatchOperation starts a batch operation that removes the history of all finished instances that
// match the filter.
//
//	POST /v2/process-instances/deletion
//
// Documented errors have the type [*DeleteProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) DeleteProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceDeletionBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opDeleteProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opResolveIncidentsBatchOperation = operation{
	id: "resolveIncidentsBatchOperation", phrase: "resolve incidents batch operation", method: http.MethodPost, path: "/process-instances/incident-resolution",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &ResolveIncidentsBatchOperationError{f} },
}

// ResolveIncidentsBatchOperation starts a batch operation that resolves the incidents of all active instances that
// match the filter. A job without retries gets one.
//
//	POST /v2/process-instances/incident-resolution
//
// Documented errors have the type [*ResolveIncidentsBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) ResolveIncidentsBatchOperation(ctx context.Context, body ProcessInstanceIncidentResolutionBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opResolveIncidentsBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opMigrateProcessInstancesBatchOperation = operation{
	id: "migrateProcessInstancesBatchOperation", phrase: "migrate process instances batch operation", method: http.MethodPost, path: "/process-instances/migration",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &MigrateProcessInstancesBatchOperationError{f} },
}

// MigrateProcessInstancesBatchOperation starts a batch operation that moves all active instances that match the filter
// to another definition, by one plan.
//
//	POST /v2/process-instances/migration
//
// Documented errors have the type [*MigrateProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) MigrateProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceMigrationBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opMigrateProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opModifyProcessInstancesBatchOperation = operation{
	id: "modifyProcessInstancesBatchOperation", phrase: "modify process instances batch operation", method: http.MethodPost, path: "/process-instances/modification",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &ModifyProcessInstancesBatchOperationError{f} },
}

// ModifyProcessInstancesBatchOperation starts a batch operation that moves tokens between elements in all matching
// active instances.
//
//	POST /v2/process-instances/modification
//
// Documented errors have the type [*ModifyProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) ModifyProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceModificationBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opModifyProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opResumeProcessInstancesBatchOperation = operation{
	id: "resumeProcessInstancesBatchOperation", phrase: "resume process instances batch operation", method: http.MethodPost, path: "/process-instances/resumption",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &ResumeProcessInstancesBatchOperationError{f} },
}

// ResumeProcessInstancesBatchOperation starts a batch operation that resumes all suspended instances that match a
// filter.
//
//	POST /v2/process-instances/resumption
//
// Documented errors have the type [*ResumeProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) ResumeProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceResumptionBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opResumeProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opSearchProcessInstances = operation{
	id: "searchProcessInstances", phrase: "search process instances", method: http.MethodPost, path: "/process-instances/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchProcessInstancesError{f} },
}

// SearchProcessInstances finds process instances, active and finished.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-instances/search
//
// Documented errors have the type [*SearchProcessInstancesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal.
func (c *Client) SearchProcessInstances(ctx context.Context, body ProcessInstanceSearchQuery, opts ...CallOption) (*ProcessInstanceSearchQueryResult, error) {
	r := c.request(&opSearchProcessInstances, opts)
	r.json(body)
	return sendFor[ProcessInstanceSearchQueryResult](ctx, r)
}

var opSuspendProcessInstancesBatchOperation = operation{
	id: "suspendProcessInstancesBatchOperation", phrase: "suspend process instances batch operation", method: http.MethodPost, path: "/process-instances/suspension",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SuspendProcessInstancesBatchOperationError{f} },
}

// SuspendProcessInstancesBatchOperation starts a batch operation that suspends all active instances that match a
// filter.
//
//	POST /v2/process-instances/suspension
//
// Documented errors have the type [*SuspendProcessInstancesBatchOperationError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) SuspendProcessInstancesBatchOperation(ctx context.Context, body ProcessInstanceSuspensionBatchOperationRequest, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opSuspendProcessInstancesBatchOperation, opts)
	r.json(body)
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opGetProcessInstance = operation{
	id: "getProcessInstance", phrase: "get process instance", method: http.MethodGet, path: "/process-instances/{processInstanceKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceError{f} },
}

// GetProcessInstance returns one process instance.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-instances/{processInstanceKey}
//
// Documented errors have the type [*GetProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) (*ProcessInstanceResult, error) {
	r := c.request(&opGetProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendFor[ProcessInstanceResult](ctx, r)
}

var opAssignProcessInstanceBusinessID = operation{
	id: "assignProcessInstanceBusinessId", phrase: "assign process instance business id", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/business-id-assignment",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignProcessInstanceBusinessIDError{f} },
}

// AssignProcessInstanceBusinessID sets the business id of a running root instance that has none. Repeating the same id
// succeeds. It is rejected if business ids must be unique.
//
//	POST /v2/process-instances/{processInstanceKey}/business-id-assignment
//
// Documented errors have the type [*AssignProcessInstanceBusinessIDError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignProcessInstanceBusinessID(ctx context.Context, processInstanceKey ProcessInstanceKey, body ProcessInstanceBusinessIDAssignmentInstruction, opts ...CallOption) error {
	r := c.request(&opAssignProcessInstanceBusinessID, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opGetProcessInstanceCallHierarchy = operation{
	id: "getProcessInstanceCallHierarchy", phrase: "get process instance call hierarchy", method: http.MethodGet, path: "/process-instances/{processInstanceKey}/call-hierarchy",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceCallHierarchyError{f} },
}

// GetProcessInstanceCallHierarchy returns the call hierarchy of an instance, starting at the root instance.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-instances/{processInstanceKey}/call-hierarchy
//
// Documented errors have the type [*GetProcessInstanceCallHierarchyError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) GetProcessInstanceCallHierarchy(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) ([]ProcessInstanceCallHierarchyEntry, error) {
	r := c.request(&opGetProcessInstanceCallHierarchy, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendForList[ProcessInstanceCallHierarchyEntry](ctx, r)
}

var opCancelProcessInstance = operation{
	id: "cancelProcessInstance", phrase: "cancel process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/cancellation",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &CancelProcessInstanceError{f} },
}

// CancelProcessInstance terminates a root process instance, including its child instances.
//
//	POST /v2/process-instances/{processInstanceKey}/cancellation
//
// Documented errors have the type [*CancelProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) CancelProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body CancelProcessInstanceRequest, opts ...CallOption) error {
	r := c.request(&opCancelProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opDeleteProcessInstance = operation{
	id: "deleteProcessInstance", phrase: "delete process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/deletion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DeleteProcessInstanceError{f} },
}

// DeleteProcessInstance removes the history of a finished instance.
//
//	POST /v2/process-instances/{processInstanceKey}/deletion
//
// Documented errors have the type [*DeleteProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body CancelProcessInstanceRequest, opts ...CallOption) error {
	r := c.request(&opDeleteProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opResolveProcessInstanceIncidents = operation{
	id: "resolveProcessInstanceIncidents", phrase: "resolve process instance incidents", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/incident-resolution",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ResolveProcessInstanceIncidentsError{f} },
}

// ResolveProcessInstanceIncidents starts a batch operation that resolves all incidents of one instance and of its child
// instances. A job without retries gets one.
//
//	POST /v2/process-instances/{processInstanceKey}/incident-resolution
//
// Documented errors have the type [*ResolveProcessInstanceIncidentsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ResolveProcessInstanceIncidents(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) (*BatchOperationCreatedResult, error) {
	r := c.request(&opResolveProcessInstanceIncidents, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendFor[BatchOperationCreatedResult](ctx, r)
}

var opSearchProcessInstanceIncidents = operation{
	id: "searchProcessInstanceIncidents", phrase: "search process instance incidents", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/incidents/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchProcessInstanceIncidentsError{f} },
}

// SearchProcessInstanceIncidents finds incidents of an instance and of the instances it called.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/process-instances/{processInstanceKey}/incidents/search
//
// Documented errors have the type [*SearchProcessInstanceIncidentsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchProcessInstanceIncidents(ctx context.Context, processInstanceKey ProcessInstanceKey, body IncidentSearchQuery, opts ...CallOption) (*IncidentSearchQueryResult, error) {
	r := c.request(&opSearchProcessInstanceIncidents, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return sendFor[IncidentSearchQueryResult](ctx, r)
}

var opMigrateProcessInstance = operation{
	id: "migrateProcessInstance", phrase: "migrate process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/migration",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &MigrateProcessInstanceError{f} },
}

// MigrateProcessInstance moves a running instance to another process definition. Every active element needs a mapping.
//
//	POST /v2/process-instances/{processInstanceKey}/migration
//
// Documented errors have the type [*MigrateProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) MigrateProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body ProcessInstanceMigrationInstruction, opts ...CallOption) error {
	r := c.request(&opMigrateProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opModifyProcessInstance = operation{
	id: "modifyProcessInstance", phrase: "modify process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/modification",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ModifyProcessInstanceError{f} },
}

// ModifyProcessInstance activates, moves and terminates elements of a running instance in one step. Everything is
// checked before anything happens.
//
//	POST /v2/process-instances/{processInstanceKey}/modification
//
// Documented errors have the type [*ModifyProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ModifyProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body ProcessInstanceModificationInstruction, opts ...CallOption) error {
	r := c.request(&opModifyProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opResumeProcessInstance = operation{
	id: "resumeProcessInstance", phrase: "resume process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/resumption",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &ResumeProcessInstanceError{f} },
}

// ResumeProcessInstance resumes a suspended instance. Overdue timers fire, buffered messages correlate and its jobs can
// be activated again.
//
//	POST /v2/process-instances/{processInstanceKey}/resumption
//
// Documented errors have the type [*ResumeProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ResumeProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body ResumeProcessInstanceRequest, opts ...CallOption) error {
	r := c.request(&opResumeProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opGetProcessInstanceSequenceFlows = operation{
	id: "getProcessInstanceSequenceFlows", phrase: "get process instance sequence flows", method: http.MethodGet, path: "/process-instances/{processInstanceKey}/sequence-flows",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceSequenceFlowsError{f} },
}

// GetProcessInstanceSequenceFlows returns the sequence flows that an instance has taken.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-instances/{processInstanceKey}/sequence-flows
//
// Documented errors have the type [*GetProcessInstanceSequenceFlowsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetProcessInstanceSequenceFlows(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) (*ProcessInstanceSequenceFlowsQueryResult, error) {
	r := c.request(&opGetProcessInstanceSequenceFlows, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendFor[ProcessInstanceSequenceFlowsQueryResult](ctx, r)
}

var opGetProcessInstanceStatistics = operation{
	id: "getProcessInstanceStatistics", phrase: "get process instance statistics", method: http.MethodGet, path: "/process-instances/{processInstanceKey}/statistics/element-instances",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceStatisticsError{f} },
}

// GetProcessInstanceStatistics counts active, completed, canceled and failing element instances of one process
// instance.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-instances/{processInstanceKey}/statistics/element-instances
//
// Documented errors have the type [*GetProcessInstanceStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetProcessInstanceStatistics(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) (*ProcessInstanceElementStatisticsQueryResult, error) {
	r := c.request(&opGetProcessInstanceStatistics, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendFor[ProcessInstanceElementStatisticsQueryResult](ctx, r)
}

var opGetProcessInstanceWaitStateStatistics = operation{
	id: "getProcessInstanceWaitStateStatistics", phrase: "get process instance wait state statistics", method: http.MethodGet, path: "/process-instances/{processInstanceKey}/statistics/wait-states",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetProcessInstanceWaitStateStatisticsError{f} },
}

// GetProcessInstanceWaitStateStatistics returns the number of waiting element instances for each element.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/process-instances/{processInstanceKey}/statistics/wait-states
//
// Documented errors have the type [*GetProcessInstanceWaitStateStatisticsError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 500 IsInternal.
func (c *Client) GetProcessInstanceWaitStateStatistics(ctx context.Context, processInstanceKey ProcessInstanceKey, opts ...CallOption) (*ProcessInstanceWaitStateStatisticsQueryResult, error) {
	r := c.request(&opGetProcessInstanceWaitStateStatistics, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	return sendFor[ProcessInstanceWaitStateStatisticsQueryResult](ctx, r)
}

var opSuspendProcessInstance = operation{
	id: "suspendProcessInstance", phrase: "suspend process instance", method: http.MethodPost, path: "/process-instances/{processInstanceKey}/suspension",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &SuspendProcessInstanceError{f} },
}

// SuspendProcessInstance suspends an instance until it is resumed or canceled. Its jobs, user tasks, timers and
// messages wait. Parent and child instances keep running.
//
//	POST /v2/process-instances/{processInstanceKey}/suspension
//
// Documented errors have the type [*SuspendProcessInstanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) SuspendProcessInstance(ctx context.Context, processInstanceKey ProcessInstanceKey, body SuspendProcessInstanceRequest, opts ...CallOption) error {
	r := c.request(&opSuspendProcessInstance, opts)
	r.segment("processInstanceKey", string(processInstanceKey))
	r.json(body)
	return r.send(ctx)
}

var opSearchResources = operation{
	id: "searchResources", phrase: "search resources", method: http.MethodPost, path: "/resources/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchResourcesError{f} },
}

// SearchResources finds deployed resources other than processes, decisions and forms.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/resources/search
//
// Documented errors have the type [*SearchResourcesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchResources(ctx context.Context, body ResourceSearchQuery, opts ...CallOption) (*ResourceSearchQueryResult, error) {
	r := c.request(&opSearchResources, opts)
	r.json(body)
	return sendFor[ResourceSearchQueryResult](ctx, r)
}

var opGetResource = operation{
	id: "getResource", phrase: "get resource", method: http.MethodGet, path: "/resources/{resourceKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetResourceError{f} },
}

// GetResource returns the metadata of a deployed resource other than a process, decision or form.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/resources/{resourceKey}
//
// Documented errors have the type [*GetResourceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetResource(ctx context.Context, resourceKey ResourceKey, opts ...CallOption) (*ResourceResult, error) {
	r := c.request(&opGetResource, opts)
	r.segment("resourceKey", string(resourceKey))
	return sendFor[ResourceResult](ctx, r)
}

var opGetResourceContent = operation{
	id: "getResourceContent", phrase: "get resource content", method: http.MethodGet, path: "/resources/{resourceKey}/content",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 406, 500},
	failure:  func(f APIError) error { return &GetResourceContentError{f} },
}

// GetResourceContent returns a deployed file as it was sent.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/resources/{resourceKey}/content
//
// Documented errors have the type [*GetResourceContentError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 406 IsNotAcceptable, 500 IsInternal.
func (c *Client) GetResourceContent(ctx context.Context, resourceKey ResourceKey, opts ...CallOption) ([]byte, error) {
	r := c.request(&opGetResourceContent, opts)
	r.segment("resourceKey", string(resourceKey))
	return r.bytes(ctx)
}

var opGetResourceContentBinary = operation{
	id: "getResourceContentBinary", phrase: "get resource content binary", method: http.MethodGet, path: "/resources/{resourceKey}/content/binary",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetResourceContentBinaryError{f} },
}

// GetResourceContentBinary returns the bytes of a deployed resource other than a process, decision or form.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/resources/{resourceKey}/content/binary
//
// Documented errors have the type [*GetResourceContentBinaryError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) GetResourceContentBinary(ctx context.Context, resourceKey ResourceKey, opts ...CallOption) (*Download, error) {
	r := c.request(&opGetResourceContentBinary, opts)
	r.segment("resourceKey", string(resourceKey))
	return r.download(ctx)
}

var opDeleteResource = operation{
	id: "deleteResource", phrase: "delete resource", method: http.MethodPost, path: "/resources/{resourceKey}/deletion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DeleteResourceError{f} },
}

// DeleteResource removes a deployed process, decision graph, form or file. The version before it becomes the latest
// again.
//
//	POST /v2/resources/{resourceKey}/deletion
//
// Documented errors have the type [*DeleteResourceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteResource(ctx context.Context, resourceKey ResourceKey, body DeleteResourceRequest, opts ...CallOption) (*DeleteResourceResponse, error) {
	r := c.request(&opDeleteResource, opts)
	r.segment("resourceKey", string(resourceKey))
	r.json(body)
	return sendFor[DeleteResourceResponse](ctx, r)
}

var opCreateRole = operation{
	id: "createRole", phrase: "create role", method: http.MethodPost, path: "/roles",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateRoleError{f} },
}

// CreateRole creates a role without members.
//
//	POST /v2/roles
//
// Documented errors have the type [*CreateRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateRole(ctx context.Context, body RoleCreateRequest, opts ...CallOption) (*RoleCreateResult, error) {
	r := c.request(&opCreateRole, opts)
	r.json(body)
	return sendFor[RoleCreateResult](ctx, r)
}

var opSearchRoles = operation{
	id: "searchRoles", phrase: "search roles", method: http.MethodPost, path: "/roles/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchRolesError{f} },
}

// SearchRoles finds roles by id and by name.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/roles/search
//
// Documented errors have the type [*SearchRolesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchRoles(ctx context.Context, body RoleSearchQueryRequest, opts ...CallOption) (*RoleSearchQueryResult, error) {
	r := c.request(&opSearchRoles, opts)
	r.json(body)
	return sendFor[RoleSearchQueryResult](ctx, r)
}

var opGetRole = operation{
	id: "getRole", phrase: "get role", method: http.MethodGet, path: "/roles/{roleId}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetRoleError{f} },
}

// GetRole returns one role.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/roles/{roleId}
//
// Documented errors have the type [*GetRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound,
// 500 IsInternal.
func (c *Client) GetRole(ctx context.Context, roleID string, opts ...CallOption) (*RoleResult, error) {
	r := c.request(&opGetRole, opts)
	r.segment("roleId", string(roleID))
	return sendFor[RoleResult](ctx, r)
}

var opUpdateRole = operation{
	id: "updateRole", phrase: "update role", method: http.MethodPut, path: "/roles/{roleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateRoleError{f} },
}

// UpdateRole updates a role's name and, if one is given, its description.
//
//	PUT /v2/roles/{roleId}
//
// Documented errors have the type [*UpdateRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateRole(ctx context.Context, roleID string, body RoleUpdateRequest, opts ...CallOption) (*RoleUpdateResult, error) {
	r := c.request(&opUpdateRole, opts)
	r.segment("roleId", string(roleID))
	r.json(body)
	return sendFor[RoleUpdateResult](ctx, r)
}

var opDeleteRole = operation{
	id: "deleteRole", phrase: "delete role", method: http.MethodDelete, path: "/roles/{roleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteRoleError{f} },
}

// DeleteRole removes a role, its memberships and its authorizations.
//
//	DELETE /v2/roles/{roleId}
//
// Documented errors have the type [*DeleteRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteRole(ctx context.Context, roleID string, opts ...CallOption) error {
	r := c.request(&opDeleteRole, opts)
	r.segment("roleId", string(roleID))
	return r.send(ctx)
}

var opSearchClientsForRole = operation{
	id: "searchClientsForRole", phrase: "search clients for role", method: http.MethodPost, path: "/roles/{roleId}/clients/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchClientsForRoleError{f} },
}

// SearchClientsForRole finds the clients that have a role.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/roles/{roleId}/clients/search
//
// Documented errors have the type [*SearchClientsForRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchClientsForRole(ctx context.Context, roleID string, body RoleClientSearchQueryRequest, opts ...CallOption) (*RoleClientSearchResult, error) {
	r := c.request(&opSearchClientsForRole, opts)
	r.segment("roleId", string(roleID))
	r.json(body)
	return sendFor[RoleClientSearchResult](ctx, r)
}

var opAssignRoleToClient = operation{
	id: "assignRoleToClient", phrase: "assign role to client", method: http.MethodPut, path: "/roles/{roleId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignRoleToClientError{f} },
}

// AssignRoleToClient assigns a role to a client.
//
//	PUT /v2/roles/{roleId}/clients/{clientId}
//
// Documented errors have the type [*AssignRoleToClientError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignRoleToClient(ctx context.Context, roleID string, clientID string, opts ...CallOption) error {
	r := c.request(&opAssignRoleToClient, opts)
	r.segment("roleId", string(roleID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opUnassignRoleFromClient = operation{
	id: "unassignRoleFromClient", phrase: "unassign role from client", method: http.MethodDelete, path: "/roles/{roleId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignRoleFromClientError{f} },
}

// UnassignRoleFromClient revokes a role from a client.
//
//	DELETE /v2/roles/{roleId}/clients/{clientId}
//
// Documented errors have the type [*UnassignRoleFromClientError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignRoleFromClient(ctx context.Context, roleID string, clientID string, opts ...CallOption) error {
	r := c.request(&opUnassignRoleFromClient, opts)
	r.segment("roleId", string(roleID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opSearchGroupsForRole = operation{
	id: "searchGroupsForRole", phrase: "search groups for role", method: http.MethodPost, path: "/roles/{roleId}/groups/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchGroupsForRoleError{f} },
}

// SearchGroupsForRole finds the groups that have a role.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/roles/{roleId}/groups/search
//
// Documented errors have the type [*SearchGroupsForRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchGroupsForRole(ctx context.Context, roleID string, body RoleGroupSearchQueryRequest, opts ...CallOption) (*RoleGroupSearchResult, error) {
	r := c.request(&opSearchGroupsForRole, opts)
	r.segment("roleId", string(roleID))
	r.json(body)
	return sendFor[RoleGroupSearchResult](ctx, r)
}

var opAssignRoleToGroup = operation{
	id: "assignRoleToGroup", phrase: "assign role to group", method: http.MethodPut, path: "/roles/{roleId}/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignRoleToGroupError{f} },
}

// AssignRoleToGroup assigns a role to the members of a group.
//
//	PUT /v2/roles/{roleId}/groups/{groupId}
//
// Documented errors have the type [*AssignRoleToGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignRoleToGroup(ctx context.Context, roleID string, groupID string, opts ...CallOption) error {
	r := c.request(&opAssignRoleToGroup, opts)
	r.segment("roleId", string(roleID))
	r.segment("groupId", string(groupID))
	return r.send(ctx)
}

var opUnassignRoleFromGroup = operation{
	id: "unassignRoleFromGroup", phrase: "unassign role from group", method: http.MethodDelete, path: "/roles/{roleId}/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignRoleFromGroupError{f} },
}

// UnassignRoleFromGroup revokes a role from the members of a group.
//
//	DELETE /v2/roles/{roleId}/groups/{groupId}
//
// Documented errors have the type [*UnassignRoleFromGroupError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignRoleFromGroup(ctx context.Context, roleID string, groupID string, opts ...CallOption) error {
	r := c.request(&opUnassignRoleFromGroup, opts)
	r.segment("roleId", string(roleID))
	r.segment("groupId", string(groupID))
	return r.send(ctx)
}

var opSearchMappingRulesForRole = operation{
	id: "searchMappingRulesForRole", phrase: "search mapping rules for role", method: http.MethodPost, path: "/roles/{roleId}/mapping-rules/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchMappingRulesForRoleError{f} },
}

// SearchMappingRulesForRole finds the mapping rules that give a role.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/roles/{roleId}/mapping-rules/search
//
// Documented errors have the type [*SearchMappingRulesForRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchMappingRulesForRole(ctx context.Context, roleID string, body MappingRuleSearchQueryRequest, opts ...CallOption) (*RoleMappingRuleSearchResult, error) {
	r := c.request(&opSearchMappingRulesForRole, opts)
	r.segment("roleId", string(roleID))
	r.json(body)
	return sendFor[RoleMappingRuleSearchResult](ctx, r)
}

var opAssignRoleToMappingRule = operation{
	id: "assignRoleToMappingRule", phrase: "assign role to mapping rule", method: http.MethodPut, path: "/roles/{roleId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignRoleToMappingRuleError{f} },
}

// AssignRoleToMappingRule assigns a role to callers whose claims match the rule.
//
//	PUT /v2/roles/{roleId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*AssignRoleToMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignRoleToMappingRule(ctx context.Context, roleID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opAssignRoleToMappingRule, opts)
	r.segment("roleId", string(roleID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opUnassignRoleFromMappingRule = operation{
	id: "unassignRoleFromMappingRule", phrase: "unassign role from mapping rule", method: http.MethodDelete, path: "/roles/{roleId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignRoleFromMappingRuleError{f} },
}

// UnassignRoleFromMappingRule revokes a role from callers whose claims match the rule.
//
//	DELETE /v2/roles/{roleId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*UnassignRoleFromMappingRuleError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignRoleFromMappingRule(ctx context.Context, roleID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opUnassignRoleFromMappingRule, opts)
	r.segment("roleId", string(roleID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opSearchUsersForRole = operation{
	id: "searchUsersForRole", phrase: "search users for role", method: http.MethodPost, path: "/roles/{roleId}/users/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchUsersForRoleError{f} },
}

// SearchUsersForRole finds the users that have a role.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/roles/{roleId}/users/search
//
// Documented errors have the type [*SearchUsersForRoleError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchUsersForRole(ctx context.Context, roleID string, body RoleUserSearchQueryRequest, opts ...CallOption) (*RoleUserSearchResult, error) {
	r := c.request(&opSearchUsersForRole, opts)
	r.segment("roleId", string(roleID))
	r.json(body)
	return sendFor[RoleUserSearchResult](ctx, r)
}

var opAssignRoleToUser = operation{
	id: "assignRoleToUser", phrase: "assign role to user", method: http.MethodPut, path: "/roles/{roleId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignRoleToUserError{f} },
}

// AssignRoleToUser assigns a role to a user.
//
//	PUT /v2/roles/{roleId}/users/{username}
//
// Documented errors have the type [*AssignRoleToUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignRoleToUser(ctx context.Context, roleID string, username string, opts ...CallOption) error {
	r := c.request(&opAssignRoleToUser, opts)
	r.segment("roleId", string(roleID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opUnassignRoleFromUser = operation{
	id: "unassignRoleFromUser", phrase: "unassign role from user", method: http.MethodDelete, path: "/roles/{roleId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &UnassignRoleFromUserError{f} },
}

// UnassignRoleFromUser revokes a role from a user.
//
//	DELETE /v2/roles/{roleId}/users/{username}
//
// Documented errors have the type [*UnassignRoleFromUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignRoleFromUser(ctx context.Context, roleID string, username string, opts ...CallOption) error {
	r := c.request(&opUnassignRoleFromUser, opts)
	r.segment("roleId", string(roleID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opResolveSecrets = operation{
	id: "resolveSecrets", phrase: "resolve secrets", method: http.MethodPost, path: "/secrets/resolve",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 500, 503},
	failure:  func(f APIError) error { return &ResolveSecretsError{f} },
}

// ResolveSecrets returns the values of up to 20 secret references. Each reference appears either in resolved or in
// errors.
//
//	POST /v2/secrets/resolve
//
// Documented errors have the type [*ResolveSecretsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal, 503
// IsUnavailable.
func (c *Client) ResolveSecrets(ctx context.Context, body SecretResolveRequest, opts ...CallOption) (*SecretResolveResult, error) {
	r := c.request(&opResolveSecrets, opts)
	r.json(body)
	return sendFor[SecretResolveResult](ctx, r)
}

var opListSecrets = operation{
	id: "listSecrets", phrase: "list secrets", method: http.MethodPost, path: "/secrets/list",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 500, 503},
	failure:  func(f APIError) error { return &ListSecretsError{f} },
}

// ListSecrets returns the references of the secrets that the caller may read, without their values.
//
//	POST /v2/secrets/list
//
// Documented errors have the type [*ListSecretsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal, 503
// IsUnavailable.
func (c *Client) ListSecrets(ctx context.Context, body SecretListRequest, opts ...CallOption) (*SecretListResult, error) {
	r := c.request(&opListSecrets, opts)
	r.json(body)
	return sendFor[SecretListResult](ctx, r)
}

var opCreateAdminUser = operation{
	id: "createAdminUser", phrase: "create admin user", method: http.MethodPost, path: "/setup/user",
	safe: false, free: false, eventual: false,
	failures: []int{400, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateAdminUserError{f} },
}

// CreateAdminUser creates a user with the admin role, if no administrator exists yet.
//
//	POST /v2/setup/user
//
// Documented errors have the type [*CreateAdminUserError]: 400 IsInvalid, 403 IsForbidden, 409 IsConflict, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) CreateAdminUser(ctx context.Context, body UserRequest, opts ...CallOption) (*UserCreateResult, error) {
	r := c.request(&opCreateAdminUser, opts)
	r.json(body)
	return sendFor[UserCreateResult](ctx, r)
}

var opBroadcastSignal = operation{
	id: "broadcastSignal", phrase: "broadcast signal", method: http.MethodPost, path: "/signals/broadcast",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &BroadcastSignalError{f} },
}

// BroadcastSignal triggers all current subscriptions to a signal, including start events. Signals are not buffered.
//
//	POST /v2/signals/broadcast
//
// Documented errors have the type [*BroadcastSignalError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) BroadcastSignal(ctx context.Context, body SignalBroadcastRequest, opts ...CallOption) (*SignalBroadcastResult, error) {
	r := c.request(&opBroadcastSignal, opts)
	body.TenantID = c.tenant(body.TenantID)
	r.json(body)
	return sendFor[SignalBroadcastResult](ctx, r)
}

var opGetStatus = operation{
	id: "getStatus", phrase: "get status", method: http.MethodGet, path: "/status",
	safe: true, free: false, eventual: false,
	failures: []int{503},
	failure:  func(f APIError) error { return &GetStatusError{f} },
}

// GetStatus succeeds if at least one partition can process commands.
//
//	GET /v2/status
//
// Documented errors have the type [*GetStatusError]: 503 IsUnavailable.
func (c *Client) GetStatus(ctx context.Context, opts ...CallOption) error {
	r := c.request(&opGetStatus, opts)
	return r.send(ctx)
}

// GetUsageMetricsParams holds the query parameters of [Client.GetUsageMetrics].
type GetUsageMetricsParams struct {
	// The beginning of the time range.
	StartTime time.Time
	// The end of the time range.
	EndTime time.Time
	// Only the metrics of this tenant.
	TenantID string
	// Whether to count by tenant as well.
	WithTenants bool
}

var opGetUsageMetrics = operation{
	id: "getUsageMetrics", phrase: "get usage metrics", method: http.MethodGet, path: "/system/usage-metrics",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &GetUsageMetricsError{f} },
}

// GetUsageMetrics counts process instances, decision evaluations and assignees in a time range, optionally by tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/system/usage-metrics
//
// Documented errors have the type [*GetUsageMetricsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) GetUsageMetrics(ctx context.Context, params GetUsageMetricsParams, opts ...CallOption) (*UsageMetricsResponse, error) {
	r := c.request(&opGetUsageMetrics, opts)
	r.queryTime("startTime", params.StartTime)
	r.queryTime("endTime", params.EndTime)
	if params.TenantID != "" {
		r.query("tenantId", string(params.TenantID))
	}
	if params.WithTenants {
		r.queryBool("withTenants", params.WithTenants)
	}
	return sendFor[UsageMetricsResponse](ctx, r)
}

var opGetSystemConfiguration = operation{
	id: "getSystemConfiguration", phrase: "get system configuration", method: http.MethodGet, path: "/system/configuration",
	safe: true, free: false, eventual: false,
	failures: []int{401, 500},
	failure:  func(f APIError) error { return &GetSystemConfigurationError{f} },
}

// GetSystemConfiguration returns the server settings that are relevant to clients.
//
//	GET /v2/system/configuration
//
// Documented errors have the type [*GetSystemConfigurationError]: 401 IsUnauthorized, 500 IsInternal.
func (c *Client) GetSystemConfiguration(ctx context.Context, opts ...CallOption) (*SystemConfigurationResponse, error) {
	r := c.request(&opGetSystemConfiguration, opts)
	return sendFor[SystemConfigurationResponse](ctx, r)
}

var opCreateTenant = operation{
	id: "createTenant", phrase: "create tenant", method: http.MethodPost, path: "/tenants",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateTenantError{f} },
}

// CreateTenant creates a tenant without members.
//
//	POST /v2/tenants
//
// Documented errors have the type [*CreateTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateTenant(ctx context.Context, body TenantCreateRequest, opts ...CallOption) (*TenantCreateResult, error) {
	r := c.request(&opCreateTenant, opts)
	r.json(body)
	return sendFor[TenantCreateResult](ctx, r)
}

var opSearchTenants = operation{
	id: "searchTenants", phrase: "search tenants", method: http.MethodPost, path: "/tenants/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchTenantsError{f} },
}

// SearchTenants finds tenants by id and by name.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/search
//
// Documented errors have the type [*SearchTenantsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) SearchTenants(ctx context.Context, body TenantSearchQueryRequest, opts ...CallOption) (*TenantSearchQueryResult, error) {
	r := c.request(&opSearchTenants, opts)
	r.json(body)
	return sendFor[TenantSearchQueryResult](ctx, r)
}

var opGetTenant = operation{
	id: "getTenant", phrase: "get tenant", method: http.MethodGet, path: "/tenants/{tenantId}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetTenantError{f} },
}

// GetTenant returns one tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/tenants/{tenantId}
//
// Documented errors have the type [*GetTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetTenant(ctx context.Context, tenantID string, opts ...CallOption) (*TenantResult, error) {
	r := c.request(&opGetTenant, opts)
	r.segment("tenantId", string(tenantID))
	return sendFor[TenantResult](ctx, r)
}

var opUpdateTenant = operation{
	id: "updateTenant", phrase: "update tenant", method: http.MethodPut, path: "/tenants/{tenantId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateTenantError{f} },
}

// UpdateTenant updates a tenant's name and, if one is given, its description.
//
//	PUT /v2/tenants/{tenantId}
//
// Documented errors have the type [*UpdateTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateTenant(ctx context.Context, tenantID string, body TenantUpdateRequest, opts ...CallOption) (*TenantUpdateResult, error) {
	r := c.request(&opUpdateTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[TenantUpdateResult](ctx, r)
}

var opDeleteTenant = operation{
	id: "deleteTenant", phrase: "delete tenant", method: http.MethodDelete, path: "/tenants/{tenantId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteTenantError{f} },
}

// DeleteTenant removes a tenant and its memberships. Its processes and their instances stay.
//
//	DELETE /v2/tenants/{tenantId}
//
// Documented errors have the type [*DeleteTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteTenant(ctx context.Context, tenantID string, opts ...CallOption) error {
	r := c.request(&opDeleteTenant, opts)
	r.segment("tenantId", string(tenantID))
	return r.send(ctx)
}

var opSearchClientsForTenant = operation{
	id: "searchClientsForTenant", phrase: "search clients for tenant", method: http.MethodPost, path: "/tenants/{tenantId}/clients/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401},
	failure:  func(f APIError) error { return &SearchClientsForTenantError{f} },
}

// SearchClientsForTenant finds the clients that belong to a tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/{tenantId}/clients/search
//
// Documented errors have the type [*SearchClientsForTenantError]: 400 IsInvalid, 401 IsUnauthorized.
func (c *Client) SearchClientsForTenant(ctx context.Context, tenantID string, body TenantClientSearchQueryRequest, opts ...CallOption) (*RoleClientSearchResult, error) {
	r := c.request(&opSearchClientsForTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[RoleClientSearchResult](ctx, r)
}

var opAssignClientToTenant = operation{
	id: "assignClientToTenant", phrase: "assign client to tenant", method: http.MethodPut, path: "/tenants/{tenantId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignClientToTenantError{f} },
}

// AssignClientToTenant grants a client access to a tenant.
//
//	PUT /v2/tenants/{tenantId}/clients/{clientId}
//
// Documented errors have the type [*AssignClientToTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignClientToTenant(ctx context.Context, tenantID string, clientID string, opts ...CallOption) error {
	r := c.request(&opAssignClientToTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opUnassignClientFromTenant = operation{
	id: "unassignClientFromTenant", phrase: "unassign client from tenant", method: http.MethodDelete, path: "/tenants/{tenantId}/clients/{clientId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UnassignClientFromTenantError{f} },
}

// UnassignClientFromTenant revokes a client's access to a tenant.
//
//	DELETE /v2/tenants/{tenantId}/clients/{clientId}
//
// Documented errors have the type [*UnassignClientFromTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignClientFromTenant(ctx context.Context, tenantID string, clientID string, opts ...CallOption) error {
	r := c.request(&opUnassignClientFromTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("clientId", string(clientID))
	return r.send(ctx)
}

var opSearchGroupIDsForTenant = operation{
	id: "searchGroupIdsForTenant", phrase: "search group ids for tenant", method: http.MethodPost, path: "/tenants/{tenantId}/groups/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401},
	failure:  func(f APIError) error { return &SearchGroupIDsForTenantError{f} },
}

// SearchGroupIDsForTenant finds the groups that belong to a tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/{tenantId}/groups/search
//
// Documented errors have the type [*SearchGroupIDsForTenantError]: 400 IsInvalid, 401 IsUnauthorized.
func (c *Client) SearchGroupIDsForTenant(ctx context.Context, tenantID string, body TenantGroupSearchQueryRequest, opts ...CallOption) (*TenantGroupSearchResult, error) {
	r := c.request(&opSearchGroupIDsForTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[TenantGroupSearchResult](ctx, r)
}

var opAssignGroupToTenant = operation{
	id: "assignGroupToTenant", phrase: "assign group to tenant", method: http.MethodPut, path: "/tenants/{tenantId}/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignGroupToTenantError{f} },
}

// AssignGroupToTenant grants the members of a group access to a tenant.
//
//	PUT /v2/tenants/{tenantId}/groups/{groupId}
//
// Documented errors have the type [*AssignGroupToTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignGroupToTenant(ctx context.Context, tenantID string, groupID string, opts ...CallOption) error {
	r := c.request(&opAssignGroupToTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("groupId", string(groupID))
	return r.send(ctx)
}

var opUnassignGroupFromTenant = operation{
	id: "unassignGroupFromTenant", phrase: "unassign group from tenant", method: http.MethodDelete, path: "/tenants/{tenantId}/groups/{groupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UnassignGroupFromTenantError{f} },
}

// UnassignGroupFromTenant revokes a group's access to a tenant.
//
//	DELETE /v2/tenants/{tenantId}/groups/{groupId}
//
// Documented errors have the type [*UnassignGroupFromTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignGroupFromTenant(ctx context.Context, tenantID string, groupID string, opts ...CallOption) error {
	r := c.request(&opUnassignGroupFromTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("groupId", string(groupID))
	return r.send(ctx)
}

var opSearchMappingRulesForTenant = operation{
	id: "searchMappingRulesForTenant", phrase: "search mapping rules for tenant", method: http.MethodPost, path: "/tenants/{tenantId}/mapping-rules/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401},
	failure:  func(f APIError) error { return &SearchMappingRulesForTenantError{f} },
}

// SearchMappingRulesForTenant finds the mapping rules that belong to a tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/{tenantId}/mapping-rules/search
//
// Documented errors have the type [*SearchMappingRulesForTenantError]: 400 IsInvalid, 401 IsUnauthorized.
func (c *Client) SearchMappingRulesForTenant(ctx context.Context, tenantID string, body MappingRuleSearchQueryRequest, opts ...CallOption) (*RoleMappingRuleSearchResult, error) {
	r := c.request(&opSearchMappingRulesForTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[RoleMappingRuleSearchResult](ctx, r)
}

var opAssignMappingRuleToTenant = operation{
	id: "assignMappingRuleToTenant", phrase: "assign mapping rule to tenant", method: http.MethodPut, path: "/tenants/{tenantId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignMappingRuleToTenantError{f} },
}

// AssignMappingRuleToTenant grants callers whose claims match the rule access to a tenant.
//
//	PUT /v2/tenants/{tenantId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*AssignMappingRuleToTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignMappingRuleToTenant(ctx context.Context, tenantID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opAssignMappingRuleToTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opUnassignMappingRuleFromTenant = operation{
	id: "unassignMappingRuleFromTenant", phrase: "unassign mapping rule from tenant", method: http.MethodDelete, path: "/tenants/{tenantId}/mapping-rules/{mappingRuleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UnassignMappingRuleFromTenantError{f} },
}

// UnassignMappingRuleFromTenant revokes a mapping rule's access to a tenant.
//
//	DELETE /v2/tenants/{tenantId}/mapping-rules/{mappingRuleId}
//
// Documented errors have the type [*UnassignMappingRuleFromTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignMappingRuleFromTenant(ctx context.Context, tenantID string, mappingRuleID string, opts ...CallOption) error {
	r := c.request(&opUnassignMappingRuleFromTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("mappingRuleId", string(mappingRuleID))
	return r.send(ctx)
}

var opSearchRolesForTenant = operation{
	id: "searchRolesForTenant", phrase: "search roles for tenant", method: http.MethodPost, path: "/tenants/{tenantId}/roles/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401},
	failure:  func(f APIError) error { return &SearchRolesForTenantError{f} },
}

// SearchRolesForTenant finds the roles that belong to a tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/{tenantId}/roles/search
//
// Documented errors have the type [*SearchRolesForTenantError]: 400 IsInvalid, 401 IsUnauthorized.
func (c *Client) SearchRolesForTenant(ctx context.Context, tenantID string, body RoleSearchQueryRequest, opts ...CallOption) (*GroupRoleSearchResult, error) {
	r := c.request(&opSearchRolesForTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[GroupRoleSearchResult](ctx, r)
}

var opAssignRoleToTenant = operation{
	id: "assignRoleToTenant", phrase: "assign role to tenant", method: http.MethodPut, path: "/tenants/{tenantId}/roles/{roleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignRoleToTenantError{f} },
}

// AssignRoleToTenant grants the members of a role access to a tenant.
//
//	PUT /v2/tenants/{tenantId}/roles/{roleId}
//
// Documented errors have the type [*AssignRoleToTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignRoleToTenant(ctx context.Context, tenantID string, roleID string, opts ...CallOption) error {
	r := c.request(&opAssignRoleToTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("roleId", string(roleID))
	return r.send(ctx)
}

var opUnassignRoleFromTenant = operation{
	id: "unassignRoleFromTenant", phrase: "unassign role from tenant", method: http.MethodDelete, path: "/tenants/{tenantId}/roles/{roleId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UnassignRoleFromTenantError{f} },
}

// UnassignRoleFromTenant revokes a role's access to a tenant.
//
//	DELETE /v2/tenants/{tenantId}/roles/{roleId}
//
// Documented errors have the type [*UnassignRoleFromTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignRoleFromTenant(ctx context.Context, tenantID string, roleID string, opts ...CallOption) error {
	r := c.request(&opUnassignRoleFromTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("roleId", string(roleID))
	return r.send(ctx)
}

var opSearchUsersForTenant = operation{
	id: "searchUsersForTenant", phrase: "search users for tenant", method: http.MethodPost, path: "/tenants/{tenantId}/users/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401},
	failure:  func(f APIError) error { return &SearchUsersForTenantError{f} },
}

// SearchUsersForTenant finds the users that belong to a tenant.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/tenants/{tenantId}/users/search
//
// Documented errors have the type [*SearchUsersForTenantError]: 400 IsInvalid, 401 IsUnauthorized.
func (c *Client) SearchUsersForTenant(ctx context.Context, tenantID string, body TenantUserSearchQueryRequest, opts ...CallOption) (*RoleUserSearchResult, error) {
	r := c.request(&opSearchUsersForTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.json(body)
	return sendFor[RoleUserSearchResult](ctx, r)
}

var opAssignUserToTenant = operation{
	id: "assignUserToTenant", phrase: "assign user to tenant", method: http.MethodPut, path: "/tenants/{tenantId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &AssignUserToTenantError{f} },
}

// AssignUserToTenant grants a user access to a tenant.
//
//	PUT /v2/tenants/{tenantId}/users/{username}
//
// Documented errors have the type [*AssignUserToTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) AssignUserToTenant(ctx context.Context, tenantID string, username string, opts ...CallOption) error {
	r := c.request(&opAssignUserToTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opUnassignUserFromTenant = operation{
	id: "unassignUserFromTenant", phrase: "unassign user from tenant", method: http.MethodDelete, path: "/tenants/{tenantId}/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UnassignUserFromTenantError{f} },
}

// UnassignUserFromTenant revokes a user's access to a tenant.
//
//	DELETE /v2/tenants/{tenantId}/users/{username}
//
// Documented errors have the type [*UnassignUserFromTenantError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UnassignUserFromTenant(ctx context.Context, tenantID string, username string, opts ...CallOption) error {
	r := c.request(&opUnassignUserFromTenant, opts)
	r.segment("tenantId", string(tenantID))
	r.segment("username", string(username))
	return r.send(ctx)
}

var opGetTopology = operation{
	id: "getTopology", phrase: "get topology", method: http.MethodGet, path: "/topology",
	safe: true, free: false, eventual: false,
	failures: []int{401, 500},
	failure:  func(f APIError) error { return &GetTopologyError{f} },
}

// GetTopology returns the nodes of the cluster and which partitions each of them has.
//
//	GET /v2/topology
//
// Documented errors have the type [*GetTopologyError]: 401 IsUnauthorized, 500 IsInternal.
func (c *Client) GetTopology(ctx context.Context, opts ...CallOption) (*TopologyResponse, error) {
	r := c.request(&opGetTopology, opts)
	return sendFor[TopologyResponse](ctx, r)
}

// ChangeClusterModeParams holds the query parameters of [Client.ChangeClusterMode].
type ChangeClusterModeParams struct {
	// The mode to switch to.
	Mode Mode
	// Whether to return the plan without executing it.
	DryRun bool
}

var opChangeClusterMode = operation{
	id: "changeClusterMode", phrase: "change cluster mode", method: http.MethodPatch, path: "/mode",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &ChangeClusterModeError{f} },
}

// ChangeClusterMode switches between PROCESSING and RECOVERING. While recovering, commands are rejected, no timer fires
// and no job is activated; searches work.
//
//	PATCH /v2/mode
//
// Documented errors have the type [*ChangeClusterModeError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) ChangeClusterMode(ctx context.Context, params ChangeClusterModeParams, opts ...CallOption) (*ClusterModeChangeResponse, error) {
	r := c.request(&opChangeClusterMode, opts)
	r.query("mode", string(params.Mode))
	if params.DryRun {
		r.queryBool("dryRun", params.DryRun)
	}
	return sendFor[ClusterModeChangeResponse](ctx, r)
}

// RestoreParams holds the query parameters of [Client.Restore].
type RestoreParams struct {
	// Whether to return the plan without executing it.
	DryRun bool
}

var opRestore = operation{
	id: "restore", phrase: "restore", method: http.MethodPost, path: "/restore",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &RestoreError{f} },
}

// Restore replaces the cluster's data by a backup, chosen by id or by time range. The cluster must be in the mode
// RECOVERING.
//
//	POST /v2/restore
//
// Documented errors have the type [*RestoreError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound,
// 409 IsConflict, 500 IsInternal.
func (c *Client) Restore(ctx context.Context, body RestoreRequest, params RestoreParams, opts ...CallOption) (*ClusterRestoreResponse, error) {
	r := c.request(&opRestore, opts)
	if params.DryRun {
		r.queryBool("dryRun", params.DryRun)
	}
	r.json(body)
	return sendFor[ClusterRestoreResponse](ctx, r)
}

var opGetRestoreStatus = operation{
	id: "getRestoreStatus", phrase: "get restore status", method: http.MethodGet, path: "/restore",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetRestoreStatusError{f} },
}

// GetRestoreStatus returns the progress of the running restore.
//
//	GET /v2/restore
//
// Documented errors have the type [*GetRestoreStatusError]: 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound, 500
// IsInternal.
func (c *Client) GetRestoreStatus(ctx context.Context, opts ...CallOption) (*RestoreStatusResponse, error) {
	r := c.request(&opGetRestoreStatus, opts)
	return sendFor[RestoreStatusResponse](ctx, r)
}

var opGetClusterExportingStatus = operation{
	id: "getClusterExportingStatus", phrase: "get cluster exporting status", method: http.MethodGet, path: "/cluster/v2/exporting",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &GetClusterExportingStatusError{f} },
}

// GetClusterExportingStatus returns whether exporting is paused. It applies to all physical tenants; Tutti has one,
// "default".
//
//	GET /cluster/v2/exporting
//
// Documented errors have the type [*GetClusterExportingStatusError]: 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal, 503 IsUnavailable.
func (c *Client) GetClusterExportingStatus(ctx context.Context, opts ...CallOption) (*ExportingStatusResponse, error) {
	r := c.request(&opGetClusterExportingStatus, opts)
	return sendFor[ExportingStatusResponse](ctx, r)
}

// PauseClusterExportingParams holds the query parameters of [Client.PauseClusterExporting].
type PauseClusterExportingParams struct {
	// Whether the status becomes SOFT_PAUSED instead of PAUSED.
	Soft bool
}

var opPauseClusterExporting = operation{
	id: "pauseClusterExporting", phrase: "pause cluster exporting", method: http.MethodPost, path: "/cluster/v2/exporting/pause",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 500, 503},
	failure:  func(f APIError) error { return &PauseClusterExportingError{f} },
}

// PauseClusterExporting pauses exporting until it is resumed. On Tutti, searches stay current. It applies to all
// physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/exporting/pause
//
// Documented errors have the type [*PauseClusterExportingError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 500 IsInternal, 503 IsUnavailable.
func (c *Client) PauseClusterExporting(ctx context.Context, params PauseClusterExportingParams, opts ...CallOption) error {
	r := c.request(&opPauseClusterExporting, opts)
	if params.Soft {
		r.queryBool("soft", params.Soft)
	}
	return r.send(ctx)
}

var opResumeClusterExporting = operation{
	id: "resumeClusterExporting", phrase: "resume cluster exporting", method: http.MethodPost, path: "/cluster/v2/exporting/resume",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 503},
	failure:  func(f APIError) error { return &ResumeClusterExportingError{f} },
}

// ResumeClusterExporting resumes exporting after a pause. It applies to all physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/exporting/resume
//
// Documented errors have the type [*ResumeClusterExportingError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal,
// 503 IsUnavailable.
func (c *Client) ResumeClusterExporting(ctx context.Context, opts ...CallOption) error {
	r := c.request(&opResumeClusterExporting, opts)
	return r.send(ctx)
}

// TakeRuntimeBackupAsClusterAdminParams holds the query parameters of [Client.TakeRuntimeBackupAsClusterAdmin].
type TakeRuntimeBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opTakeRuntimeBackupAsClusterAdmin = operation{
	id: "takeRuntimeBackupAsClusterAdmin", phrase: "take runtime backup as cluster admin", method: http.MethodPost, path: "/cluster/v2/backups/runtime",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 502, 503, 504},
	failure:  func(f APIError) error { return &TakeRuntimeBackupAsClusterAdminError{f} },
}

// TakeRuntimeBackupAsClusterAdmin starts a backup. Its id must be higher than that of every runtime backup. Tutti's
// backups always contain both state and history. It applies to all physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/backups/runtime
//
// Documented errors have the type [*TakeRuntimeBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 502 IsBadGateway, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) TakeRuntimeBackupAsClusterAdmin(ctx context.Context, body TakeRuntimeBackupRequest, params TakeRuntimeBackupAsClusterAdminParams, opts ...CallOption) (*ClusterTakeRuntimeBackupResponse, error) {
	r := c.request(&opTakeRuntimeBackupAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	r.json(body)
	return sendFor[ClusterTakeRuntimeBackupResponse](ctx, r)
}

// ListRuntimeBackupsAsClusterAdminParams holds the query parameters of [Client.ListRuntimeBackupsAsClusterAdmin].
type ListRuntimeBackupsAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
	// Only backups whose id starts with these digits, followed by *: 17*.
	Prefix string
}

var opListRuntimeBackupsAsClusterAdmin = operation{
	id: "listRuntimeBackupsAsClusterAdmin", phrase: "list runtime backups as cluster admin", method: http.MethodGet, path: "/cluster/v2/backups/runtime",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &ListRuntimeBackupsAsClusterAdminError{f} },
}

// ListRuntimeBackupsAsClusterAdmin returns the runtime backups, newest first. It applies to all physical tenants; Tutti
// has one, "default".
//
//	GET /cluster/v2/backups/runtime
//
// Documented errors have the type [*ListRuntimeBackupsAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ListRuntimeBackupsAsClusterAdmin(ctx context.Context, params ListRuntimeBackupsAsClusterAdminParams, opts ...CallOption) ([]ClusterRuntimeBackupInfo, error) {
	r := c.request(&opListRuntimeBackupsAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	if params.Prefix != "" {
		r.query("prefix", string(params.Prefix))
	}
	return sendForList[ClusterRuntimeBackupInfo](ctx, r)
}

// GetRuntimeBackupStateAsClusterAdminParams holds the query parameters of [Client.GetRuntimeBackupStateAsClusterAdmin].
type GetRuntimeBackupStateAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opGetRuntimeBackupStateAsClusterAdmin = operation{
	id: "getRuntimeBackupStateAsClusterAdmin", phrase: "get runtime backup state as cluster admin", method: http.MethodGet, path: "/cluster/v2/backups/runtime/state",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetRuntimeBackupStateAsClusterAdminError{f} },
}

// GetRuntimeBackupStateAsClusterAdmin returns the position of each partition in the newest backup. It applies to all
// physical tenants; Tutti has one, "default".
//
//	GET /cluster/v2/backups/runtime/state
//
// Documented errors have the type [*GetRuntimeBackupStateAsClusterAdminError]: 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetRuntimeBackupStateAsClusterAdmin(ctx context.Context, params GetRuntimeBackupStateAsClusterAdminParams, opts ...CallOption) (*ClusterRuntimeBackupState, error) {
	r := c.request(&opGetRuntimeBackupStateAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return sendFor[ClusterRuntimeBackupState](ctx, r)
}

// DeleteRuntimeBackupStateAsClusterAdminParams holds the query parameters of
// [Client.DeleteRuntimeBackupStateAsClusterAdmin].
type DeleteRuntimeBackupStateAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opDeleteRuntimeBackupStateAsClusterAdmin = operation{
	id: "deleteRuntimeBackupStateAsClusterAdmin", phrase: "delete runtime backup state as cluster admin", method: http.MethodDelete, path: "/cluster/v2/backups/runtime/state",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteRuntimeBackupStateAsClusterAdminError{f} },
}

// DeleteRuntimeBackupStateAsClusterAdmin resets the backup state. It deletes no backup. It applies to all physical
// tenants; Tutti has one, "default".
//
//	DELETE /cluster/v2/backups/runtime/state
//
// Documented errors have the type [*DeleteRuntimeBackupStateAsClusterAdminError]: 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteRuntimeBackupStateAsClusterAdmin(ctx context.Context, params DeleteRuntimeBackupStateAsClusterAdminParams, opts ...CallOption) error {
	r := c.request(&opDeleteRuntimeBackupStateAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return r.send(ctx)
}

// SyncRuntimeBackupStateAsClusterAdminParams holds the query parameters of
// [Client.SyncRuntimeBackupStateAsClusterAdmin].
type SyncRuntimeBackupStateAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opSyncRuntimeBackupStateAsClusterAdmin = operation{
	id: "syncRuntimeBackupStateAsClusterAdmin", phrase: "sync runtime backup state as cluster admin", method: http.MethodPost, path: "/cluster/v2/backups/runtime/state/sync",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 404, 500, 503, 504},
	failure:  func(f APIError) error { return &SyncRuntimeBackupStateAsClusterAdminError{f} },
}

// SyncRuntimeBackupStateAsClusterAdmin reads the backup state again from the stored backups and returns it. It applies
// to all physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/backups/runtime/state/sync
//
// Documented errors have the type [*SyncRuntimeBackupStateAsClusterAdminError]: 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) SyncRuntimeBackupStateAsClusterAdmin(ctx context.Context, params SyncRuntimeBackupStateAsClusterAdminParams, opts ...CallOption) (*ClusterRuntimeBackupState, error) {
	r := c.request(&opSyncRuntimeBackupStateAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return sendFor[ClusterRuntimeBackupState](ctx, r)
}

// GetRuntimeBackupAsClusterAdminParams holds the query parameters of [Client.GetRuntimeBackupAsClusterAdmin].
type GetRuntimeBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opGetRuntimeBackupAsClusterAdmin = operation{
	id: "getRuntimeBackupAsClusterAdmin", phrase: "get runtime backup as cluster admin", method: http.MethodGet, path: "/cluster/v2/backups/runtime/{backupId}",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetRuntimeBackupAsClusterAdminError{f} },
}

// GetRuntimeBackupAsClusterAdmin returns the status of a runtime backup. It applies to all physical tenants; Tutti has
// one, "default".
//
//	GET /cluster/v2/backups/runtime/{backupId}
//
// Documented errors have the type [*GetRuntimeBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetRuntimeBackupAsClusterAdmin(ctx context.Context, backupID int64, params GetRuntimeBackupAsClusterAdminParams, opts ...CallOption) (*ClusterRuntimeBackupInfo, error) {
	r := c.request(&opGetRuntimeBackupAsClusterAdmin, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return sendFor[ClusterRuntimeBackupInfo](ctx, r)
}

// DeleteRuntimeBackupAsClusterAdminParams holds the query parameters of [Client.DeleteRuntimeBackupAsClusterAdmin].
type DeleteRuntimeBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opDeleteRuntimeBackupAsClusterAdmin = operation{
	id: "deleteRuntimeBackupAsClusterAdmin", phrase: "delete runtime backup as cluster admin", method: http.MethodDelete, path: "/cluster/v2/backups/runtime/{backupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteRuntimeBackupAsClusterAdminError{f} },
}

// DeleteRuntimeBackupAsClusterAdmin deletes a runtime backup. A history backup with the same id is kept. It applies to
// all physical tenants; Tutti has one, "default".
//
//	DELETE /cluster/v2/backups/runtime/{backupId}
//
// Documented errors have the type [*DeleteRuntimeBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteRuntimeBackupAsClusterAdmin(ctx context.Context, backupID int64, params DeleteRuntimeBackupAsClusterAdminParams, opts ...CallOption) error {
	r := c.request(&opDeleteRuntimeBackupAsClusterAdmin, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return r.send(ctx)
}

// TakeHistoryBackupAsClusterAdminParams holds the query parameters of [Client.TakeHistoryBackupAsClusterAdmin].
type TakeHistoryBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opTakeHistoryBackupAsClusterAdmin = operation{
	id: "takeHistoryBackupAsClusterAdmin", phrase: "take history backup as cluster admin", method: http.MethodPost, path: "/cluster/v2/backups/history",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &TakeHistoryBackupAsClusterAdminError{f} },
}

// TakeHistoryBackupAsClusterAdmin starts a backup under an id that no history backup has. Tutti's backups always
// contain both state and history. It applies to all physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/backups/history
//
// Documented errors have the type [*TakeHistoryBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) TakeHistoryBackupAsClusterAdmin(ctx context.Context, body TakeHistoryBackupRequest, params TakeHistoryBackupAsClusterAdminParams, opts ...CallOption) (*ClusterTakeHistoryBackupResponse, error) {
	r := c.request(&opTakeHistoryBackupAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	r.json(body)
	return sendFor[ClusterTakeHistoryBackupResponse](ctx, r)
}

// ListHistoryBackupsAsClusterAdminParams holds the query parameters of [Client.ListHistoryBackupsAsClusterAdmin].
type ListHistoryBackupsAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
	// Only backups whose id starts with these digits, followed by *: 17*.
	Prefix string
	// Whether to include details. The default is true.
	Verbose Opt[bool]
}

var opListHistoryBackupsAsClusterAdmin = operation{
	id: "listHistoryBackupsAsClusterAdmin", phrase: "list history backups as cluster admin", method: http.MethodGet, path: "/cluster/v2/backups/history",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &ListHistoryBackupsAsClusterAdminError{f} },
}

// ListHistoryBackupsAsClusterAdmin returns the history backups by descending id. It applies to all physical tenants;
// Tutti has one, "default".
//
//	GET /cluster/v2/backups/history
//
// Documented errors have the type [*ListHistoryBackupsAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) ListHistoryBackupsAsClusterAdmin(ctx context.Context, params ListHistoryBackupsAsClusterAdminParams, opts ...CallOption) ([]ClusterHistoryBackupInfo, error) {
	r := c.request(&opListHistoryBackupsAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	if params.Prefix != "" {
		r.query("prefix", string(params.Prefix))
	}
	if value, ok := params.Verbose.Get(); ok {
		r.queryBool("verbose", value)
	}
	return sendForList[ClusterHistoryBackupInfo](ctx, r)
}

// GetHistoryBackupAsClusterAdminParams holds the query parameters of [Client.GetHistoryBackupAsClusterAdmin].
type GetHistoryBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opGetHistoryBackupAsClusterAdmin = operation{
	id: "getHistoryBackupAsClusterAdmin", phrase: "get history backup as cluster admin", method: http.MethodGet, path: "/cluster/v2/backups/history/{backupId}",
	safe: true, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &GetHistoryBackupAsClusterAdminError{f} },
}

// GetHistoryBackupAsClusterAdmin returns the status of a history backup. It applies to all physical tenants; Tutti has
// one, "default".
//
//	GET /cluster/v2/backups/history/{backupId}
//
// Documented errors have the type [*GetHistoryBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) GetHistoryBackupAsClusterAdmin(ctx context.Context, backupID int64, params GetHistoryBackupAsClusterAdminParams, opts ...CallOption) (*ClusterHistoryBackupInfo, error) {
	r := c.request(&opGetHistoryBackupAsClusterAdmin, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return sendFor[ClusterHistoryBackupInfo](ctx, r)
}

// DeleteHistoryBackupAsClusterAdminParams holds the query parameters of [Client.DeleteHistoryBackupAsClusterAdmin].
type DeleteHistoryBackupAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
}

var opDeleteHistoryBackupAsClusterAdmin = operation{
	id: "deleteHistoryBackupAsClusterAdmin", phrase: "delete history backup as cluster admin", method: http.MethodDelete, path: "/cluster/v2/backups/history/{backupId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &DeleteHistoryBackupAsClusterAdminError{f} },
}

// DeleteHistoryBackupAsClusterAdmin deletes a history backup. A runtime backup with the same id is kept. It applies to
// all physical tenants; Tutti has one, "default".
//
//	DELETE /cluster/v2/backups/history/{backupId}
//
// Documented errors have the type [*DeleteHistoryBackupAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteHistoryBackupAsClusterAdmin(ctx context.Context, backupID int64, params DeleteHistoryBackupAsClusterAdminParams, opts ...CallOption) error {
	r := c.request(&opDeleteHistoryBackupAsClusterAdmin, opts)
	r.segment("backupId", strconv.FormatInt(backupID, 10))
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	return r.send(ctx)
}

// ChangeClusterModeAsClusterAdminParams holds the query parameters of [Client.ChangeClusterModeAsClusterAdmin].
type ChangeClusterModeAsClusterAdminParams struct {
	// The mode to switch to.
	Mode Mode
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
	// Whether to return the plan without executing it.
	DryRun bool
}

var opChangeClusterModeAsClusterAdmin = operation{
	id: "changeClusterModeAsClusterAdmin", phrase: "change cluster mode as cluster admin", method: http.MethodPatch, path: "/cluster/v2/mode",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &ChangeClusterModeAsClusterAdminError{f} },
}

// ChangeClusterModeAsClusterAdmin switches between PROCESSING and RECOVERING. While recovering, commands are rejected,
// no timer fires and no job is activated; searches work. It applies to all physical tenants; Tutti has one, "default".
//
//	PATCH /cluster/v2/mode
//
// Documented errors have the type [*ChangeClusterModeAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 409 IsConflict, 500 IsInternal.
func (c *Client) ChangeClusterModeAsClusterAdmin(ctx context.Context, params ChangeClusterModeAsClusterAdminParams, opts ...CallOption) (*ClusterModeChangeResponse, error) {
	r := c.request(&opChangeClusterModeAsClusterAdmin, opts)
	r.query("mode", string(params.Mode))
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	if params.DryRun {
		r.queryBool("dryRun", params.DryRun)
	}
	return sendFor[ClusterModeChangeResponse](ctx, r)
}

// RestoreAsClusterAdminParams holds the query parameters of [Client.RestoreAsClusterAdmin].
type RestoreAsClusterAdminParams struct {
	// Only this physical tenant. Tutti has one, "default".
	PhysicalTenantID string
	// Whether to return the plan without executing it.
	DryRun bool
}

var opRestoreAsClusterAdmin = operation{
	id: "restoreAsClusterAdmin", phrase: "restore as cluster admin", method: http.MethodPost, path: "/cluster/v2/restore",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500},
	failure:  func(f APIError) error { return &RestoreAsClusterAdminError{f} },
}

// RestoreAsClusterAdmin replaces the cluster's data by a backup, chosen by id or by time range. The cluster must be in
// the mode RECOVERING. It applies to all physical tenants; Tutti has one, "default".
//
//	POST /cluster/v2/restore
//
// Documented errors have the type [*RestoreAsClusterAdminError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 409 IsConflict, 500 IsInternal.
func (c *Client) RestoreAsClusterAdmin(ctx context.Context, body ClusterRestoreRequest, params RestoreAsClusterAdminParams, opts ...CallOption) (*ClusterRestoreResponse, error) {
	r := c.request(&opRestoreAsClusterAdmin, opts)
	if params.PhysicalTenantID != "" {
		r.query("physicalTenantId", string(params.PhysicalTenantID))
	}
	if params.DryRun {
		r.queryBool("dryRun", params.DryRun)
	}
	r.json(body)
	return sendFor[ClusterRestoreResponse](ctx, r)
}

var opGetClusterStatus = operation{
	id: "getClusterStatus", phrase: "get cluster status", method: http.MethodGet, path: "/cluster/v2/status",
	safe: true, free: false, eventual: false,
	failures: []int{503},
	failure:  func(f APIError) error { return &GetClusterStatusError{f} },
}

// GetClusterStatus returns HEALTHY, DEGRADED or DOWN. It needs no authentication.
//
//	GET /cluster/v2/status
//
// Documented errors have the type [*GetClusterStatusError]: 503 IsUnavailable.
func (c *Client) GetClusterStatus(ctx context.Context, opts ...CallOption) (*ClusterStatusResponse, error) {
	r := c.request(&opGetClusterStatus, opts)
	return sendFor[ClusterStatusResponse](ctx, r)
}

var opGetClusterTopology = operation{
	id: "getClusterTopology", phrase: "get cluster topology", method: http.MethodGet, path: "/cluster/v2/topology",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500},
	failure:  func(f APIError) error { return &GetClusterTopologyError{f} },
}

// GetClusterTopology returns the nodes, and the partitions of each physical tenant.
//
//	GET /cluster/v2/topology
//
// Documented errors have the type [*GetClusterTopologyError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal.
func (c *Client) GetClusterTopology(ctx context.Context, opts ...CallOption) (*ClusterTopologyResponse, error) {
	r := c.request(&opGetClusterTopology, opts)
	return sendFor[ClusterTopologyResponse](ctx, r)
}

var opCreateUser = operation{
	id: "createUser", phrase: "create user", method: http.MethodPost, path: "/users",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateUserError{f} },
}

// CreateUser creates a user who logs in with a password.
//
//	POST /v2/users
//
// Documented errors have the type [*CreateUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 409
// IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateUser(ctx context.Context, body UserRequest, opts ...CallOption) (*UserCreateResult, error) {
	r := c.request(&opCreateUser, opts)
	r.json(body)
	return sendFor[UserCreateResult](ctx, r)
}

var opSearchUsers = operation{
	id: "searchUsers", phrase: "search users", method: http.MethodPost, path: "/users/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchUsersError{f} },
}

// SearchUsers finds users by username, name and email address.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/users/search
//
// Documented errors have the type [*SearchUsersError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchUsers(ctx context.Context, body UserSearchQueryRequest, opts ...CallOption) (*UserSearchResult, error) {
	r := c.request(&opSearchUsers, opts)
	r.json(body)
	return sendFor[UserSearchResult](ctx, r)
}

var opGetUser = operation{
	id: "getUser", phrase: "get user", method: http.MethodGet, path: "/users/{username}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetUserError{f} },
}

// GetUser returns one user.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/users/{username}
//
// Documented errors have the type [*GetUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404 IsNotFound,
// 500 IsInternal.
func (c *Client) GetUser(ctx context.Context, username string, opts ...CallOption) (*UserResult, error) {
	r := c.request(&opGetUser, opts)
	r.segment("username", string(username))
	return sendFor[UserResult](ctx, r)
}

var opUpdateUser = operation{
	id: "updateUser", phrase: "update user", method: http.MethodPut, path: "/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &UpdateUserError{f} },
}

// UpdateUser updates a user's name, email address and password. An omitted or empty field, or a blank password, keeps
// its value.
//
//	PUT /v2/users/{username}
//
// Documented errors have the type [*UpdateUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) UpdateUser(ctx context.Context, username string, body UserUpdateRequest, opts ...CallOption) (*UserResult, error) {
	r := c.request(&opUpdateUser, opts)
	r.segment("username", string(username))
	r.json(body)
	return sendFor[UserResult](ctx, r)
}

var opDeleteUser = operation{
	id: "deleteUser", phrase: "delete user", method: http.MethodDelete, path: "/users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DeleteUserError{f} },
}

// DeleteUser removes a user, the memberships and the authorizations.
//
//	DELETE /v2/users/{username}
//
// Documented errors have the type [*DeleteUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DeleteUser(ctx context.Context, username string, opts ...CallOption) error {
	r := c.request(&opDeleteUser, opts)
	r.segment("username", string(username))
	return r.send(ctx)
}

var opSearchUserTasks = operation{
	id: "searchUserTasks", phrase: "search user tasks", method: http.MethodPost, path: "/user-tasks/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchUserTasksError{f} },
}

// SearchUserTasks finds user tasks by state, assignee, candidates, dates, process and variables.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/user-tasks/search
//
// Documented errors have the type [*SearchUserTasksError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchUserTasks(ctx context.Context, body UserTaskSearchQuery, opts ...CallOption) (*UserTaskSearchQueryResult, error) {
	r := c.request(&opSearchUserTasks, opts)
	r.json(body)
	return sendFor[UserTaskSearchQueryResult](ctx, r)
}

var opGetUserTask = operation{
	id: "getUserTask", phrase: "get user task", method: http.MethodGet, path: "/user-tasks/{userTaskKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetUserTaskError{f} },
}

// GetUserTask returns one user task.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/user-tasks/{userTaskKey}
//
// Documented errors have the type [*GetUserTaskError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetUserTask(ctx context.Context, userTaskKey UserTaskKey, opts ...CallOption) (*UserTaskResult, error) {
	r := c.request(&opGetUserTask, opts)
	r.segment("userTaskKey", string(userTaskKey))
	return sendFor[UserTaskResult](ctx, r)
}

var opUpdateUserTask = operation{
	id: "updateUserTask", phrase: "update user task", method: http.MethodPatch, path: "/user-tasks/{userTaskKey}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &UpdateUserTaskError{f} },
}

// UpdateUserTask updates a user task's candidates, dates and priority. Omitted fields are unchanged, and an empty value
// clears a field. A task listener can deny the update.
//
//	PATCH /v2/user-tasks/{userTaskKey}
//
// Documented errors have the type [*UpdateUserTaskError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) UpdateUserTask(ctx context.Context, userTaskKey UserTaskKey, body UserTaskUpdateRequest, opts ...CallOption) error {
	r := c.request(&opUpdateUserTask, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return r.send(ctx)
}

var opUnassignUserTask = operation{
	id: "unassignUserTask", phrase: "unassign user task", method: http.MethodDelete, path: "/user-tasks/{userTaskKey}/assignee",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &UnassignUserTaskError{f} },
}

// UnassignUserTask removes the assignee of a user task.
//
//	DELETE /v2/user-tasks/{userTaskKey}/assignee
//
// Documented errors have the type [*UnassignUserTaskError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) UnassignUserTask(ctx context.Context, userTaskKey UserTaskKey, opts ...CallOption) error {
	r := c.request(&opUnassignUserTask, opts)
	r.segment("userTaskKey", string(userTaskKey))
	return r.send(ctx)
}

var opAssignUserTask = operation{
	id: "assignUserTask", phrase: "assign user task", method: http.MethodPost, path: "/user-tasks/{userTaskKey}/assignment",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &AssignUserTaskError{f} },
}

// AssignUserTask assigns a user task. It replaces an existing assignee unless allowOverride is false.
//
//	POST /v2/user-tasks/{userTaskKey}/assignment
//
// Documented errors have the type [*AssignUserTaskError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) AssignUserTask(ctx context.Context, userTaskKey UserTaskKey, body UserTaskAssignmentRequest, opts ...CallOption) error {
	r := c.request(&opAssignUserTask, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return r.send(ctx)
}

var opSearchUserTaskAuditLogs = operation{
	id: "searchUserTaskAuditLogs", phrase: "search user task audit logs", method: http.MethodPost, path: "/user-tasks/{userTaskKey}/audit-logs/search",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchUserTaskAuditLogsError{f} },
}

// SearchUserTaskAuditLogs finds the audit log entries of one user task.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/user-tasks/{userTaskKey}/audit-logs/search
//
// Documented errors have the type [*SearchUserTaskAuditLogsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchUserTaskAuditLogs(ctx context.Context, userTaskKey UserTaskKey, body UserTaskAuditLogSearchQueryRequest, opts ...CallOption) (*AuditLogSearchQueryResult, error) {
	r := c.request(&opSearchUserTaskAuditLogs, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return sendFor[AuditLogSearchQueryResult](ctx, r)
}

var opCompleteUserTask = operation{
	id: "completeUserTask", phrase: "complete user task", method: http.MethodPost, path: "/user-tasks/{userTaskKey}/completion",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503, 504},
	failure:  func(f APIError) error { return &CompleteUserTaskError{f} },
}

// CompleteUserTask completes a user task with its result variables, and continues the process instance.
//
//	POST /v2/user-tasks/{userTaskKey}/completion
//
// Documented errors have the type [*CompleteUserTaskError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) CompleteUserTask(ctx context.Context, userTaskKey UserTaskKey, body UserTaskCompletionRequest, opts ...CallOption) error {
	r := c.request(&opCompleteUserTask, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return r.send(ctx)
}

var opSearchUserTaskEffectiveVariables = operation{
	id: "searchUserTaskEffectiveVariables", phrase: "search user task effective variables", method: http.MethodPost, path: "/user-tasks/{userTaskKey}/effective-variables/search",
	safe: true, free: false, eventual: true,
	query:    []string{"truncateValues"},
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchUserTaskEffectiveVariablesError{f} },
}

// SearchUserTaskEffectiveVariables finds the variables a task sees, each name once with the value of the nearest scope.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/user-tasks/{userTaskKey}/effective-variables/search
//
// Documented errors have the type [*SearchUserTaskEffectiveVariablesError]: 400 IsInvalid, 401 IsUnauthorized, 403
// IsForbidden, 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchUserTaskEffectiveVariables(ctx context.Context, userTaskKey UserTaskKey, body UserTaskEffectiveVariableSearchQueryRequest, opts ...CallOption) (*VariableSearchQueryResult, error) {
	r := c.request(&opSearchUserTaskEffectiveVariables, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return sendFor[VariableSearchQueryResult](ctx, r)
}

var opGetUserTaskForm = operation{
	id: "getUserTaskForm", phrase: "get user task form", method: http.MethodGet, path: "/user-tasks/{userTaskKey}/form",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetUserTaskFormError{f} },
}

// GetUserTaskForm returns the form of a task, or nothing when it has none.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
// The result is unset if the status is 204: the task has no form.
//
//	GET /v2/user-tasks/{userTaskKey}/form
//
// Documented errors have the type [*GetUserTaskFormError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetUserTaskForm(ctx context.Context, userTaskKey UserTaskKey, opts ...CallOption) (Opt[FormResult], error) {
	r := c.request(&opGetUserTaskForm, opts)
	r.segment("userTaskKey", string(userTaskKey))
	return sendForOpt[FormResult](ctx, r)
}

var opSearchUserTaskVariables = operation{
	id: "searchUserTaskVariables", phrase: "search user task variables", method: http.MethodPost, path: "/user-tasks/{userTaskKey}/variables/search",
	safe: true, free: false, eventual: true,
	query:    []string{"truncateValues"},
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &SearchUserTaskVariablesError{f} },
}

// SearchUserTaskVariables finds the variables of a task and of all the scopes around it.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/user-tasks/{userTaskKey}/variables/search
//
// Documented errors have the type [*SearchUserTaskVariablesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 404 IsNotFound, 500 IsInternal.
func (c *Client) SearchUserTaskVariables(ctx context.Context, userTaskKey UserTaskKey, body UserTaskVariableSearchQueryRequest, opts ...CallOption) (*VariableSearchQueryResult, error) {
	r := c.request(&opSearchUserTaskVariables, opts)
	r.segment("userTaskKey", string(userTaskKey))
	r.json(body)
	return sendFor[VariableSearchQueryResult](ctx, r)
}

var opSearchVariables = operation{
	id: "searchVariables", phrase: "search variables", method: http.MethodPost, path: "/variables/search",
	safe: true, free: false, eventual: true,
	query:    []string{"truncateValues"},
	failures: []int{400, 401, 403, 500},
	failure:  func(f APIError) error { return &SearchVariablesError{f} },
}

// SearchVariables finds variables of process instances. Long values are truncated by default.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	POST /v2/variables/search
//
// Documented errors have the type [*SearchVariablesError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 500
// IsInternal.
func (c *Client) SearchVariables(ctx context.Context, body VariableSearchQuery, opts ...CallOption) (*VariableSearchQueryResult, error) {
	r := c.request(&opSearchVariables, opts)
	r.json(body)
	return sendFor[VariableSearchQueryResult](ctx, r)
}

var opGetVariable = operation{
	id: "getVariable", phrase: "get variable", method: http.MethodGet, path: "/variables/{variableKey}",
	safe: true, free: false, eventual: true,
	failures: []int{400, 401, 403, 404, 500},
	failure:  func(f APIError) error { return &GetVariableError{f} },
}

// GetVariable returns a variable with its full value.
//
// On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.
//
//	GET /v2/variables/{variableKey}
//
// Documented errors have the type [*GetVariableError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal.
func (c *Client) GetVariable(ctx context.Context, variableKey VariableKey, opts ...CallOption) (*VariableResult, error) {
	r := c.request(&opGetVariable, opts)
	r.segment("variableKey", string(variableKey))
	return sendFor[VariableResult](ctx, r)
}

// TriggerClusterRebalanceParams holds the query parameters of [Client.TriggerClusterRebalance].
type TriggerClusterRebalanceParams struct {
	// Whether to return the plan without executing it.
	DryRun bool
}

var opTriggerClusterRebalance = operation{
	id: "triggerClusterRebalance", phrase: "trigger cluster rebalance", method: http.MethodPost, path: "/cluster/v2/rebalance",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 409, 500, 502, 503, 504},
	failure:  func(f APIError) error { return &TriggerClusterRebalanceError{f} },
}

// TriggerClusterRebalance distributes the partition leaders evenly over the nodes. Tutti responds when they have moved.
//
//	POST /cluster/v2/rebalance
//
// Documented errors have the type [*TriggerClusterRebalanceError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden,
// 409 IsConflict, 500 IsInternal, 502 IsBadGateway, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) TriggerClusterRebalance(ctx context.Context, body ClusterRebalanceRequest, params TriggerClusterRebalanceParams, opts ...CallOption) (*ClusterBalanceResponse, error) {
	r := c.request(&opTriggerClusterRebalance, opts)
	if params.DryRun {
		r.queryBool("dryRun", params.DryRun)
	}
	r.json(body)
	return sendFor[ClusterBalanceResponse](ctx, r)
}

var opGetClusterRebalance = operation{
	id: "getClusterRebalance", phrase: "get cluster rebalance", method: http.MethodGet, path: "/cluster/v2/rebalance",
	safe: true, free: false, eventual: false,
	failures: []int{401, 403, 500, 502, 503, 504},
	failure:  func(f APIError) error { return &GetClusterRebalanceError{f} },
}

// GetClusterRebalance returns the current and desired leader of each partition, and the running and last rebalance.
//
//	GET /cluster/v2/rebalance
//
// Documented errors have the type [*GetClusterRebalanceError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal, 502
// IsBadGateway, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) GetClusterRebalance(ctx context.Context, opts ...CallOption) (*ClusterBalanceResponse, error) {
	r := c.request(&opGetClusterRebalance, opts)
	return sendFor[ClusterBalanceResponse](ctx, r)
}

var opCancelClusterRebalance = operation{
	id: "cancelClusterRebalance", phrase: "cancel cluster rebalance", method: http.MethodDelete, path: "/cluster/v2/rebalance",
	safe: false, free: false, eventual: false,
	failures: []int{401, 403, 500, 502, 503, 504},
	failure:  func(f APIError) error { return &CancelClusterRebalanceError{f} },
}

// CancelClusterRebalance cancels the running rebalance, if there is one.
//
//	DELETE /cluster/v2/rebalance
//
// Documented errors have the type [*CancelClusterRebalanceError]: 401 IsUnauthorized, 403 IsForbidden, 500 IsInternal,
// 502 IsBadGateway, 503 IsUnavailable, 504 IsTimeout.
func (c *Client) CancelClusterRebalance(ctx context.Context, opts ...CallOption) (*RebalanceCancellationResponse, error) {
	r := c.request(&opCancelClusterRebalance, opts)
	return sendFor[RebalanceCancellationResponse](ctx, r)
}

var opGetClusterUpgradeStatus = operation{
	id: "getClusterUpgradeStatus", phrase: "get cluster upgrade status", method: http.MethodGet, path: "/cluster/v2/status/upgrade",
	safe: true, free: false, eventual: false,
}

// GetClusterUpgradeStatus returns MIGRATED if all nodes run the same version. It needs no authentication.
//
//	GET /cluster/v2/status/upgrade
func (c *Client) GetClusterUpgradeStatus(ctx context.Context, opts ...CallOption) (*ClusterUpgradeStatusResponse, error) {
	r := c.request(&opGetClusterUpgradeStatus, opts)
	return sendFor[ClusterUpgradeStatusResponse](ctx, r)
}

var opCreateAPIToken = operation{
	id: "createApiToken", phrase: "create api token", method: http.MethodPost, path: "/tutti/v1/api-tokens",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &CreateAPITokenError{f} },
}

// CreateAPIToken creates a token that authenticates as a user, with that user's permissions or fewer. Only this
// response contains the token. Users can create their own tokens; a token for another user needs UPDATE on that USER. A
// request that uses an API token cannot create one.
//
//	POST /tutti/v1/api-tokens
//
// Documented errors have the type [*CreateAPITokenError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) CreateAPIToken(ctx context.Context, body APITokenRequest, opts ...CallOption) (*APITokenCreateResult, error) {
	r := c.request(&opCreateAPIToken, opts)
	r.json(body)
	return sendFor[APITokenCreateResult](ctx, r)
}

var opSearchAPITokens = operation{
	id: "searchApiTokens", phrase: "search api tokens", method: http.MethodPost, path: "/tutti/v1/api-tokens/search",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchAPITokensError{f} },
}

// SearchAPITokens finds the caller's own tokens and those of the users on which it has READ. Expired tokens are listed
// for at least 30 days.
//
//	POST /tutti/v1/api-tokens/search
//
// Documented errors have the type [*SearchAPITokensError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchAPITokens(ctx context.Context, body APITokenSearchQuery, opts ...CallOption) (*APITokenSearchResult, error) {
	r := c.request(&opSearchAPITokens, opts)
	r.json(body)
	return sendFor[APITokenSearchResult](ctx, r)
}

var opRevokeAPIToken = operation{
	id: "revokeApiToken", phrase: "revoke api token", method: http.MethodDelete, path: "/tutti/v1/api-tokens/{tokenId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &RevokeAPITokenError{f} },
}

// RevokeAPIToken deletes a token. Requests that are waiting with it get no more data. A token of another user needs
// UPDATE on that USER.
//
//	DELETE /tutti/v1/api-tokens/{tokenId}
//
// Documented errors have the type [*RevokeAPITokenError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) RevokeAPIToken(ctx context.Context, tokenID string, opts ...CallOption) error {
	r := c.request(&opRevokeAPIToken, opts)
	r.segment("tokenId", string(tokenID))
	return r.send(ctx)
}

var opSearchSessions = operation{
	id: "searchSessions", phrase: "search sessions", method: http.MethodPost, path: "/tutti/v1/sessions/search",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchSessionsError{f} },
}

// SearchSessions finds the caller's own browser sessions and those of the users on which it has READ.
//
//	POST /tutti/v1/sessions/search
//
// Documented errors have the type [*SearchSessionsError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchSessions(ctx context.Context, body SessionSearchQuery, opts ...CallOption) (*SessionSearchResult, error) {
	r := c.request(&opSearchSessions, opts)
	r.json(body)
	return sendFor[SessionSearchResult](ctx, r)
}

var opEndSession = operation{
	id: "endSession", phrase: "end session", method: http.MethodDelete, path: "/tutti/v1/sessions/{sessionId}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &EndSessionError{f} },
}

// EndSession logs a browser out. A session of another user needs UPDATE on that USER.
//
//	DELETE /tutti/v1/sessions/{sessionId}
//
// Documented errors have the type [*EndSessionError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) EndSession(ctx context.Context, sessionID string, opts ...CallOption) error {
	r := c.request(&opEndSession, opts)
	r.segment("sessionId", string(sessionID))
	return r.send(ctx)
}

var opEndUserSessions = operation{
	id: "endUserSessions", phrase: "end user sessions", method: http.MethodDelete, path: "/tutti/v1/users/{username}/sessions",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &EndUserSessionsError{f} },
}

// EndUserSessions logs a user out of all browsers. It also succeeds if the user has no session. Another user's sessions
// need UPDATE on that USER.
//
//	DELETE /tutti/v1/users/{username}/sessions
//
// Documented errors have the type [*EndUserSessionsError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) EndUserSessions(ctx context.Context, username string, opts ...CallOption) error {
	r := c.request(&opEndUserSessions, opts)
	r.segment("username", string(username))
	return r.send(ctx)
}

var opSearchDisabledUsers = operation{
	id: "searchDisabledUsers", phrase: "search disabled users", method: http.MethodPost, path: "/tutti/v1/disabled-users/search",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 500},
	failure:  func(f APIError) error { return &SearchDisabledUsersError{f} },
}

// SearchDisabledUsers finds the disabled users on which the caller has READ.
//
//	POST /tutti/v1/disabled-users/search
//
// Documented errors have the type [*SearchDisabledUsersError]: 400 IsInvalid, 401 IsUnauthorized, 500 IsInternal.
func (c *Client) SearchDisabledUsers(ctx context.Context, body DisabledUserSearchQuery, opts ...CallOption) (*DisabledUserSearchResult, error) {
	r := c.request(&opSearchDisabledUsers, opts)
	r.json(body)
	return sendFor[DisabledUserSearchResult](ctx, r)
}

var opDisableUser = operation{
	id: "disableUser", phrase: "disable user", method: http.MethodPut, path: "/tutti/v1/disabled-users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 409, 500, 503},
	failure:  func(f APIError) error { return &DisableUserError{f} },
}

// DisableUser ends the sessions of a user, and refuses the user's password and tokens until the user is enabled.
// Memberships, authorizations and tasks stay. With OpenID Connect, any username can be disabled. It needs UPDATE on the
// USER, and also succeeds if the user is already disabled.
//
//	PUT /tutti/v1/disabled-users/{username}
//
// Documented errors have the type [*DisableUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 409 IsConflict, 500 IsInternal, 503 IsUnavailable.
func (c *Client) DisableUser(ctx context.Context, username string, opts ...CallOption) error {
	r := c.request(&opDisableUser, opts)
	r.segment("username", string(username))
	return r.send(ctx)
}

var opEnableUser = operation{
	id: "enableUser", phrase: "enable user", method: http.MethodDelete, path: "/tutti/v1/disabled-users/{username}",
	safe: false, free: false, eventual: false,
	failures: []int{400, 401, 403, 404, 500, 503},
	failure:  func(f APIError) error { return &EnableUserError{f} },
}

// EnableUser lets a disabled user log in again, and makes the user's unexpired API tokens valid again. It needs UPDATE
// on the USER, and also succeeds if the user is not disabled.
//
//	DELETE /tutti/v1/disabled-users/{username}
//
// Documented errors have the type [*EnableUserError]: 400 IsInvalid, 401 IsUnauthorized, 403 IsForbidden, 404
// IsNotFound, 500 IsInternal, 503 IsUnavailable.
func (c *Client) EnableUser(ctx context.Context, username string, opts ...CallOption) error {
	r := c.request(&opEnableUser, opts)
	r.segment("username", string(username))
	return r.send(ctx)
}

var _ time.Time

// operations are all operations of the contract, in its order.
var operations = [...]*operation{
	&opGetAgentDefinition,
	&opSearchAgentDefinitions,
	&opCreateAgentInstance,
	&opGetAgentInstance,
	&opUpdateAgentInstance,
	&opSearchAgentInstances,
	&opSearchAgentInstanceHistory,
	&opSearchAuditLogs,
	&opGetAuditLog,
	&opGetAuthentication,
	&opSearchOwnAuthorizations,
	&opCreateAuthorization,
	&opSearchAuthorizations,
	&opUpdateAuthorization,
	&opGetAuthorization,
	&opDeleteAuthorization,
	&opTakeRuntimeBackup,
	&opListRuntimeBackups,
	&opGetRuntimeBackupState,
	&opDeleteRuntimeBackupState,
	&opSyncRuntimeBackupState,
	&opGetRuntimeBackup,
	&opDeleteRuntimeBackup,
	&opTakeHistoryBackup,
	&opListHistoryBackups,
	&opGetHistoryBackup,
	&opDeleteHistoryBackup,
	&opSearchBatchOperationItems,
	&opSearchBatchOperations,
	&opGetBatchOperation,
	&opCancelBatchOperation,
	&opResumeBatchOperation,
	&opSuspendBatchOperation,
	&opPinClock,
	&opResetClock,
	&opCreateGlobalClusterVariable,
	&opGetGlobalClusterVariable,
	&opUpdateGlobalClusterVariable,
	&opDeleteGlobalClusterVariable,
	&opSearchClusterVariables,
	&opCreateTenantClusterVariable,
	&opGetTenantClusterVariable,
	&opUpdateTenantClusterVariable,
	&opDeleteTenantClusterVariable,
	&opEvaluateConditionals,
	&opSearchCorrelatedMessageSubscriptions,
	&opEvaluateDecision,
	&opSearchDecisionDefinitions,
	&opGetDecisionDefinition,
	&opGetDecisionDefinitionXML,
	&opSearchDecisionInstances,
	&opGetDecisionInstance,
	&opDeleteDecisionInstance,
	&opDeleteDecisionInstancesBatchOperation,
	&opSearchDecisionRequirements,
	&opGetDecisionRequirements,
	&opGetDecisionRequirementsXML,
	&opCreateDeployment,
	&opCreateDocument,
	&opCreateDocuments,
	&opGetDocument,
	&opDeleteDocument,
	&opCreateDocumentLink,
	&opActivateAdHocSubProcessActivities,
	&opSearchElementInstanceWaitStates,
	&opSearchElementInstances,
	&opGetElementInstance,
	&opSearchElementInstanceIncidents,
	&opCreateElementInstanceVariables,
	&opGetExportingStatus,
	&opPauseExporting,
	&opResumeExporting,
	&opEvaluateExpression,
	&opGetFormByKey,
	&opCreateGlobalTaskListener,
	&opGetGlobalTaskListener,
	&opUpdateGlobalTaskListener,
	&opDeleteGlobalTaskListener,
	&opSearchGlobalTaskListeners,
	&opCreateGroup,
	&opSearchGroups,
	&opGetGroup,
	&opUpdateGroup,
	&opDeleteGroup,
	&opSearchClientsForGroup,
	&opAssignClientToGroup,
	&opUnassignClientFromGroup,
	&opSearchMappingRulesForGroup,
	&opAssignMappingRuleToGroup,
	&opUnassignMappingRuleFromGroup,
	&opSearchRolesForGroup,
	&opSearchUsersForGroup,
	&opAssignUserToGroup,
	&opUnassignUserFromGroup,
	&opSearchIncidents,
	&opGetIncident,
	&opResolveIncident,
	&opGetProcessInstanceStatisticsByDefinition,
	&opGetProcessInstanceStatisticsByError,
	&opActivateJobs,
	&opSearchJobs,
	&opUpdateJob,
	&opCompleteJob,
	&opThrowJobError,
	&opFailJob,
	&opUpdateJobsBatchOperation,
	&opGetGlobalJobStatistics,
	&opGetJobTypeStatistics,
	&opGetJobWorkerStatistics,
	&opGetJobTimeSeriesStatistics,
	&opGetJobErrorStatistics,
	&opGetLicense,
	&opCreateMappingRule,
	&opSearchMappingRule,
	&opUpdateMappingRule,
	&opDeleteMappingRule,
	&opGetMappingRule,
	&opSearchMessageSubscriptions,
	&opCorrelateMessage,
	&opPublishMessage,
	&opSearchProcessDefinitions,
	&opGetProcessDefinitionMessageSubscriptionStatistics,
	&opGetProcessDefinitionInstanceStatistics,
	&opGetProcessDefinition,
	&opGetStartProcessForm,
	&opGetProcessDefinitionStatistics,
	&opSearchProcessDefinitionVariableNames,
	&opGetProcessDefinitionXML,
	&opGetProcessDefinitionInstanceVersionStatistics,
	&opCreateProcessInstance,
	&opCancelProcessInstancesBatchOperation,
	&opDeleteProcessInstancesBatchOperation,
	&opResolveIncidentsBatchOperation,
	&opMigrateProcessInstancesBatchOperation,
	&opModifyProcessInstancesBatchOperation,
	&opResumeProcessInstancesBatchOperation,
	&opSearchProcessInstances,
	&opSuspendProcessInstancesBatchOperation,
	&opGetProcessInstance,
	&opAssignProcessInstanceBusinessID,
	&opGetProcessInstanceCallHierarchy,
	&opCancelProcessInstance,
	&opDeleteProcessInstance,
	&opResolveProcessInstanceIncidents,
	&opSearchProcessInstanceIncidents,
	&opMigrateProcessInstance,
	&opModifyProcessInstance,
	&opResumeProcessInstance,
	&opGetProcessInstanceSequenceFlows,
	&opGetProcessInstanceStatistics,
	&opGetProcessInstanceWaitStateStatistics,
	&opSuspendProcessInstance,
	&opSearchResources,
	&opGetResource,
	&opGetResourceContent,
	&opGetResourceContentBinary,
	&opDeleteResource,
	&opCreateRole,
	&opSearchRoles,
	&opGetRole,
	&opUpdateRole,
	&opDeleteRole,
	&opSearchClientsForRole,
	&opAssignRoleToClient,
	&opUnassignRoleFromClient,
	&opSearchGroupsForRole,
	&opAssignRoleToGroup,
	&opUnassignRoleFromGroup,
	&opSearchMappingRulesForRole,
	&opAssignRoleToMappingRule,
	&opUnassignRoleFromMappingRule,
	&opSearchUsersForRole,
	&opAssignRoleToUser,
	&opUnassignRoleFromUser,
	&opResolveSecrets,
	&opListSecrets,
	&opCreateAdminUser,
	&opBroadcastSignal,
	&opGetStatus,
	&opGetUsageMetrics,
	&opGetSystemConfiguration,
	&opCreateTenant,
	&opSearchTenants,
	&opGetTenant,
	&opUpdateTenant,
	&opDeleteTenant,
	&opSearchClientsForTenant,
	&opAssignClientToTenant,
	&opUnassignClientFromTenant,
	&opSearchGroupIDsForTenant,
	&opAssignGroupToTenant,
	&opUnassignGroupFromTenant,
	&opSearchMappingRulesForTenant,
	&opAssignMappingRuleToTenant,
	&opUnassignMappingRuleFromTenant,
	&opSearchRolesForTenant,
	&opAssignRoleToTenant,
	&opUnassignRoleFromTenant,
	&opSearchUsersForTenant,
	&opAssignUserToTenant,
	&opUnassignUserFromTenant,
	&opGetTopology,
	&opChangeClusterMode,
	&opRestore,
	&opGetRestoreStatus,
	&opGetClusterExportingStatus,
	&opPauseClusterExporting,
	&opResumeClusterExporting,
	&opTakeRuntimeBackupAsClusterAdmin,
	&opListRuntimeBackupsAsClusterAdmin,
	&opGetRuntimeBackupStateAsClusterAdmin,
	&opDeleteRuntimeBackupStateAsClusterAdmin,
	&opSyncRuntimeBackupStateAsClusterAdmin,
	&opGetRuntimeBackupAsClusterAdmin,
	&opDeleteRuntimeBackupAsClusterAdmin,
	&opTakeHistoryBackupAsClusterAdmin,
	&opListHistoryBackupsAsClusterAdmin,
	&opGetHistoryBackupAsClusterAdmin,
	&opDeleteHistoryBackupAsClusterAdmin,
	&opChangeClusterModeAsClusterAdmin,
	&opRestoreAsClusterAdmin,
	&opGetClusterStatus,
	&opGetClusterTopology,
	&opCreateUser,
	&opSearchUsers,
	&opGetUser,
	&opUpdateUser,
	&opDeleteUser,
	&opSearchUserTasks,
	&opGetUserTask,
	&opUpdateUserTask,
	&opUnassignUserTask,
	&opAssignUserTask,
	&opSearchUserTaskAuditLogs,
	&opCompleteUserTask,
	&opSearchUserTaskEffectiveVariables,
	&opGetUserTaskForm,
	&opSearchUserTaskVariables,
	&opSearchVariables,
	&opGetVariable,
	&opTriggerClusterRebalance,
	&opGetClusterRebalance,
	&opCancelClusterRebalance,
	&opGetClusterUpgradeStatus,
	&opCreateAPIToken,
	&opSearchAPITokens,
	&opRevokeAPIToken,
	&opSearchSessions,
	&opEndSession,
	&opEndUserSessions,
	&opSearchDisabledUsers,
	&opDisableUser,
	&opEnableUser,
}
