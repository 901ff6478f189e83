// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package client

// GetAgentDefinitionError is the error of [Client.GetAgentDefinition]. It has a predicate for each documented status.
type GetAgentDefinitionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetAgentDefinitionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetAgentDefinitionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetAgentDefinitionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetAgentDefinitionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetAgentDefinitionError) IsInternal() bool { return e.Status == 500 }

// SearchAgentDefinitionsError is the error of [Client.SearchAgentDefinitions]. It has a predicate for each documented
// status.
type SearchAgentDefinitionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAgentDefinitionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAgentDefinitionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchAgentDefinitionsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAgentDefinitionsError) IsInternal() bool { return e.Status == 500 }

// CreateAgentInstanceError is the error of [Client.CreateAgentInstance]. It has a predicate for each documented status.
type CreateAgentInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateAgentInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateAgentInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateAgentInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateAgentInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateAgentInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateAgentInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateAgentInstanceError) IsUnavailable() bool { return e.Status == 503 }

// GetAgentInstanceError is the error of [Client.GetAgentInstance]. It has a predicate for each documented status.
type GetAgentInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetAgentInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetAgentInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetAgentInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetAgentInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetAgentInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetAgentInstanceError) IsUnavailable() bool { return e.Status == 503 }

// UpdateAgentInstanceError is the error of [Client.UpdateAgentInstance]. It has a predicate for each documented status.
type UpdateAgentInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateAgentInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateAgentInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateAgentInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateAgentInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UpdateAgentInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateAgentInstanceError) IsInternal() bool { return e.Status == 500 }

// SearchAgentInstancesError is the error of [Client.SearchAgentInstances]. It has a predicate for each documented
// status.
type SearchAgentInstancesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAgentInstancesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAgentInstancesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchAgentInstancesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAgentInstancesError) IsInternal() bool { return e.Status == 500 }

// SearchAgentInstanceHistoryError is the error of [Client.SearchAgentInstanceHistory]. It has a predicate for each
// documented status.
type SearchAgentInstanceHistoryError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAgentInstanceHistoryError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAgentInstanceHistoryError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchAgentInstanceHistoryError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchAgentInstanceHistoryError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAgentInstanceHistoryError) IsInternal() bool { return e.Status == 500 }

// SearchAuditLogsError is the error of [Client.SearchAuditLogs]. It has a predicate for each documented status.
type SearchAuditLogsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAuditLogsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAuditLogsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchAuditLogsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAuditLogsError) IsInternal() bool { return e.Status == 500 }

// GetAuditLogError is the error of [Client.GetAuditLog]. It has a predicate for each documented status.
type GetAuditLogError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetAuditLogError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetAuditLogError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetAuditLogError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetAuditLogError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetAuditLogError) IsInternal() bool { return e.Status == 500 }

// GetAuthenticationError is the error of [Client.GetAuthentication]. It has a predicate for each documented status.
type GetAuthenticationError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetAuthenticationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetAuthenticationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetAuthenticationError) IsInternal() bool { return e.Status == 500 }

// SearchOwnAuthorizationsError is the error of [Client.SearchOwnAuthorizations]. It has a predicate for each documented
// status.
type SearchOwnAuthorizationsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchOwnAuthorizationsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchOwnAuthorizationsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchOwnAuthorizationsError) IsInternal() bool { return e.Status == 500 }

// CreateAuthorizationError is the error of [Client.CreateAuthorization]. It has a predicate for each documented status.
type CreateAuthorizationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateAuthorizationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateAuthorizationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateAuthorizationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateAuthorizationError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateAuthorizationError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateAuthorizationError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateAuthorizationError) IsUnavailable() bool { return e.Status == 503 }

// SearchAuthorizationsError is the error of [Client.SearchAuthorizations]. It has a predicate for each documented
// status.
type SearchAuthorizationsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAuthorizationsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAuthorizationsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchAuthorizationsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAuthorizationsError) IsInternal() bool { return e.Status == 500 }

// UpdateAuthorizationError is the error of [Client.UpdateAuthorization]. It has a predicate for each documented status.
type UpdateAuthorizationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateAuthorizationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateAuthorizationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateAuthorizationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateAuthorizationError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateAuthorizationError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateAuthorizationError) IsUnavailable() bool { return e.Status == 503 }

// GetAuthorizationError is the error of [Client.GetAuthorization]. It has a predicate for each documented status.
type GetAuthorizationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetAuthorizationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetAuthorizationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetAuthorizationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetAuthorizationError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetAuthorizationError) IsInternal() bool { return e.Status == 500 }

// DeleteAuthorizationError is the error of [Client.DeleteAuthorization]. It has a predicate for each documented status.
type DeleteAuthorizationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteAuthorizationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteAuthorizationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteAuthorizationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteAuthorizationError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteAuthorizationError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteAuthorizationError) IsUnavailable() bool { return e.Status == 503 }

// TakeRuntimeBackupError is the error of [Client.TakeRuntimeBackup]. It has a predicate for each documented status.
type TakeRuntimeBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *TakeRuntimeBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *TakeRuntimeBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *TakeRuntimeBackupError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *TakeRuntimeBackupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *TakeRuntimeBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *TakeRuntimeBackupError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *TakeRuntimeBackupError) IsTimeout() bool { return e.Status == 504 }

// ListRuntimeBackupsError is the error of [Client.ListRuntimeBackups]. It has a predicate for each documented status.
type ListRuntimeBackupsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ListRuntimeBackupsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ListRuntimeBackupsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ListRuntimeBackupsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ListRuntimeBackupsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ListRuntimeBackupsError) IsUnavailable() bool { return e.Status == 503 }

// GetRuntimeBackupStateError is the error of [Client.GetRuntimeBackupState]. It has a predicate for each documented
// status.
type GetRuntimeBackupStateError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRuntimeBackupStateError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRuntimeBackupStateError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRuntimeBackupStateError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetRuntimeBackupStateError) IsUnavailable() bool { return e.Status == 503 }

// DeleteRuntimeBackupStateError is the error of [Client.DeleteRuntimeBackupState]. It has a predicate for each
// documented status.
type DeleteRuntimeBackupStateError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteRuntimeBackupStateError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteRuntimeBackupStateError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteRuntimeBackupStateError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteRuntimeBackupStateError) IsUnavailable() bool { return e.Status == 503 }

// SyncRuntimeBackupStateError is the error of [Client.SyncRuntimeBackupState]. It has a predicate for each documented
// status.
type SyncRuntimeBackupStateError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SyncRuntimeBackupStateError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SyncRuntimeBackupStateError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SyncRuntimeBackupStateError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *SyncRuntimeBackupStateError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *SyncRuntimeBackupStateError) IsTimeout() bool { return e.Status == 504 }

// GetRuntimeBackupError is the error of [Client.GetRuntimeBackup]. It has a predicate for each documented status.
type GetRuntimeBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetRuntimeBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRuntimeBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRuntimeBackupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetRuntimeBackupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRuntimeBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetRuntimeBackupError) IsUnavailable() bool { return e.Status == 503 }

// DeleteRuntimeBackupError is the error of [Client.DeleteRuntimeBackup]. It has a predicate for each documented status.
type DeleteRuntimeBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteRuntimeBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteRuntimeBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteRuntimeBackupError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteRuntimeBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteRuntimeBackupError) IsUnavailable() bool { return e.Status == 503 }

// TakeHistoryBackupError is the error of [Client.TakeHistoryBackup]. It has a predicate for each documented status.
type TakeHistoryBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *TakeHistoryBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *TakeHistoryBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *TakeHistoryBackupError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *TakeHistoryBackupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *TakeHistoryBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *TakeHistoryBackupError) IsUnavailable() bool { return e.Status == 503 }

// ListHistoryBackupsError is the error of [Client.ListHistoryBackups]. It has a predicate for each documented status.
type ListHistoryBackupsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ListHistoryBackupsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ListHistoryBackupsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ListHistoryBackupsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ListHistoryBackupsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ListHistoryBackupsError) IsUnavailable() bool { return e.Status == 503 }

// GetHistoryBackupError is the error of [Client.GetHistoryBackup]. It has a predicate for each documented status.
type GetHistoryBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetHistoryBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetHistoryBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetHistoryBackupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetHistoryBackupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetHistoryBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetHistoryBackupError) IsUnavailable() bool { return e.Status == 503 }

// DeleteHistoryBackupError is the error of [Client.DeleteHistoryBackup]. It has a predicate for each documented status.
type DeleteHistoryBackupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteHistoryBackupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteHistoryBackupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteHistoryBackupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteHistoryBackupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteHistoryBackupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteHistoryBackupError) IsUnavailable() bool { return e.Status == 503 }

// SearchBatchOperationItemsError is the error of [Client.SearchBatchOperationItems]. It has a predicate for each
// documented status.
type SearchBatchOperationItemsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchBatchOperationItemsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchBatchOperationItemsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchBatchOperationItemsError) IsInternal() bool { return e.Status == 500 }

// SearchBatchOperationsError is the error of [Client.SearchBatchOperations]. It has a predicate for each documented
// status.
type SearchBatchOperationsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchBatchOperationsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchBatchOperationsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchBatchOperationsError) IsInternal() bool { return e.Status == 500 }

// GetBatchOperationError is the error of [Client.GetBatchOperation]. It has a predicate for each documented status.
type GetBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetBatchOperationError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetBatchOperationError) IsInternal() bool { return e.Status == 500 }

// CancelBatchOperationError is the error of [Client.CancelBatchOperation]. It has a predicate for each documented
// status.
type CancelBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CancelBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CancelBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CancelBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CancelBatchOperationError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CancelBatchOperationError) IsInternal() bool { return e.Status == 500 }

// ResumeBatchOperationError is the error of [Client.ResumeBatchOperation]. It has a predicate for each documented
// status.
type ResumeBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResumeBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResumeBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResumeBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ResumeBatchOperationError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ResumeBatchOperationError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResumeBatchOperationError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResumeBatchOperationError) IsUnavailable() bool { return e.Status == 503 }

// SuspendBatchOperationError is the error of [Client.SuspendBatchOperation]. It has a predicate for each documented
// status.
type SuspendBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SuspendBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SuspendBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SuspendBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SuspendBatchOperationError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *SuspendBatchOperationError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SuspendBatchOperationError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *SuspendBatchOperationError) IsUnavailable() bool { return e.Status == 503 }

// PinClockError is the error of [Client.PinClock]. It has a predicate for each documented status.
type PinClockError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *PinClockError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *PinClockError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *PinClockError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *PinClockError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *PinClockError) IsUnavailable() bool { return e.Status == 503 }

// ResetClockError is the error of [Client.ResetClock]. It has a predicate for each documented status.
type ResetClockError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResetClockError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResetClockError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResetClockError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResetClockError) IsUnavailable() bool { return e.Status == 503 }

// CreateGlobalClusterVariableError is the error of [Client.CreateGlobalClusterVariable]. It has a predicate for each
// documented status.
type CreateGlobalClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateGlobalClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateGlobalClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateGlobalClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateGlobalClusterVariableError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateGlobalClusterVariableError) IsInternal() bool { return e.Status == 500 }

// GetGlobalClusterVariableError is the error of [Client.GetGlobalClusterVariable]. It has a predicate for each
// documented status.
type GetGlobalClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetGlobalClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetGlobalClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetGlobalClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetGlobalClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetGlobalClusterVariableError) IsInternal() bool { return e.Status == 500 }

// UpdateGlobalClusterVariableError is the error of [Client.UpdateGlobalClusterVariable]. It has a predicate for each
// documented status.
type UpdateGlobalClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateGlobalClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateGlobalClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateGlobalClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateGlobalClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateGlobalClusterVariableError) IsInternal() bool { return e.Status == 500 }

// DeleteGlobalClusterVariableError is the error of [Client.DeleteGlobalClusterVariable]. It has a predicate for each
// documented status.
type DeleteGlobalClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteGlobalClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteGlobalClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteGlobalClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteGlobalClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteGlobalClusterVariableError) IsInternal() bool { return e.Status == 500 }

// SearchClusterVariablesError is the error of [Client.SearchClusterVariables]. It has a predicate for each documented
// status.
type SearchClusterVariablesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchClusterVariablesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchClusterVariablesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchClusterVariablesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchClusterVariablesError) IsInternal() bool { return e.Status == 500 }

// CreateTenantClusterVariableError is the error of [Client.CreateTenantClusterVariable]. It has a predicate for each
// documented status.
type CreateTenantClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateTenantClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateTenantClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateTenantClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateTenantClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateTenantClusterVariableError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateTenantClusterVariableError) IsInternal() bool { return e.Status == 500 }

// GetTenantClusterVariableError is the error of [Client.GetTenantClusterVariable]. It has a predicate for each
// documented status.
type GetTenantClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetTenantClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetTenantClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetTenantClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetTenantClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetTenantClusterVariableError) IsInternal() bool { return e.Status == 500 }

// UpdateTenantClusterVariableError is the error of [Client.UpdateTenantClusterVariable]. It has a predicate for each
// documented status.
type UpdateTenantClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateTenantClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateTenantClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateTenantClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateTenantClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateTenantClusterVariableError) IsInternal() bool { return e.Status == 500 }

// DeleteTenantClusterVariableError is the error of [Client.DeleteTenantClusterVariable]. It has a predicate for each
// documented status.
type DeleteTenantClusterVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteTenantClusterVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteTenantClusterVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteTenantClusterVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteTenantClusterVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteTenantClusterVariableError) IsInternal() bool { return e.Status == 500 }

// EvaluateConditionalsError is the error of [Client.EvaluateConditionals]. It has a predicate for each documented
// status.
type EvaluateConditionalsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EvaluateConditionalsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EvaluateConditionalsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EvaluateConditionalsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *EvaluateConditionalsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EvaluateConditionalsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *EvaluateConditionalsError) IsUnavailable() bool { return e.Status == 503 }

// SearchCorrelatedMessageSubscriptionsError is the error of [Client.SearchCorrelatedMessageSubscriptions]. It has a
// predicate for each documented status.
type SearchCorrelatedMessageSubscriptionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchCorrelatedMessageSubscriptionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchCorrelatedMessageSubscriptionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchCorrelatedMessageSubscriptionsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchCorrelatedMessageSubscriptionsError) IsInternal() bool { return e.Status == 500 }

// EvaluateDecisionError is the error of [Client.EvaluateDecision]. It has a predicate for each documented status.
type EvaluateDecisionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EvaluateDecisionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EvaluateDecisionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EvaluateDecisionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *EvaluateDecisionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EvaluateDecisionError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *EvaluateDecisionError) IsUnavailable() bool { return e.Status == 503 }

// SearchDecisionDefinitionsError is the error of [Client.SearchDecisionDefinitions]. It has a predicate for each
// documented status.
type SearchDecisionDefinitionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchDecisionDefinitionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchDecisionDefinitionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchDecisionDefinitionsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchDecisionDefinitionsError) IsInternal() bool { return e.Status == 500 }

// GetDecisionDefinitionError is the error of [Client.GetDecisionDefinition]. It has a predicate for each documented
// status.
type GetDecisionDefinitionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDecisionDefinitionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDecisionDefinitionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDecisionDefinitionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDecisionDefinitionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDecisionDefinitionError) IsInternal() bool { return e.Status == 500 }

// GetDecisionDefinitionXMLError is the error of [Client.GetDecisionDefinitionXML]. It has a predicate for each
// documented status.
type GetDecisionDefinitionXMLError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDecisionDefinitionXMLError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDecisionDefinitionXMLError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDecisionDefinitionXMLError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDecisionDefinitionXMLError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDecisionDefinitionXMLError) IsInternal() bool { return e.Status == 500 }

// SearchDecisionInstancesError is the error of [Client.SearchDecisionInstances]. It has a predicate for each documented
// status.
type SearchDecisionInstancesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchDecisionInstancesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchDecisionInstancesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchDecisionInstancesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchDecisionInstancesError) IsInternal() bool { return e.Status == 500 }

// GetDecisionInstanceError is the error of [Client.GetDecisionInstance]. It has a predicate for each documented status.
type GetDecisionInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDecisionInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDecisionInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDecisionInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDecisionInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDecisionInstanceError) IsInternal() bool { return e.Status == 500 }

// DeleteDecisionInstanceError is the error of [Client.DeleteDecisionInstance]. It has a predicate for each documented
// status.
type DeleteDecisionInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteDecisionInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteDecisionInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteDecisionInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteDecisionInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteDecisionInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteDecisionInstanceError) IsUnavailable() bool { return e.Status == 503 }

// DeleteDecisionInstancesBatchOperationError is the error of [Client.DeleteDecisionInstancesBatchOperation]. It has a
// predicate for each documented status.
type DeleteDecisionInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteDecisionInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteDecisionInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteDecisionInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteDecisionInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// SearchDecisionRequirementsError is the error of [Client.SearchDecisionRequirements]. It has a predicate for each
// documented status.
type SearchDecisionRequirementsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchDecisionRequirementsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchDecisionRequirementsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchDecisionRequirementsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchDecisionRequirementsError) IsInternal() bool { return e.Status == 500 }

// GetDecisionRequirementsError is the error of [Client.GetDecisionRequirements]. It has a predicate for each documented
// status.
type GetDecisionRequirementsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDecisionRequirementsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDecisionRequirementsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDecisionRequirementsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDecisionRequirementsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDecisionRequirementsError) IsInternal() bool { return e.Status == 500 }

// GetDecisionRequirementsXMLError is the error of [Client.GetDecisionRequirementsXML]. It has a predicate for each
// documented status.
type GetDecisionRequirementsXMLError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDecisionRequirementsXMLError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDecisionRequirementsXMLError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDecisionRequirementsXMLError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDecisionRequirementsXMLError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDecisionRequirementsXMLError) IsInternal() bool { return e.Status == 500 }

// CreateDeploymentError is the error of [Client.CreateDeployment]. It has a predicate for each documented status.
type CreateDeploymentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateDeploymentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateDeploymentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateDeploymentError) IsForbidden() bool { return e.Status == 403 }

// IsUnsupportedMediaType reports whether the status is 415: the content type is not supported.
func (e *CreateDeploymentError) IsUnsupportedMediaType() bool { return e.Status == 415 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateDeploymentError) IsUnavailable() bool { return e.Status == 503 }

// CreateDocumentError is the error of [Client.CreateDocument]. It has a predicate for each documented status.
type CreateDocumentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateDocumentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateDocumentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateDocumentError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateDocumentError) IsConflict() bool { return e.Status == 409 }

// IsUnsupportedMediaType reports whether the status is 415: the content type is not supported.
func (e *CreateDocumentError) IsUnsupportedMediaType() bool { return e.Status == 415 }

// CreateDocumentsError is the error of [Client.CreateDocuments]. It has a predicate for each documented status.
type CreateDocumentsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateDocumentsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateDocumentsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateDocumentsError) IsForbidden() bool { return e.Status == 403 }

// IsUnsupportedMediaType reports whether the status is 415: the content type is not supported.
func (e *CreateDocumentsError) IsUnsupportedMediaType() bool { return e.Status == 415 }

// GetDocumentError is the error of [Client.GetDocument]. It has a predicate for each documented status.
type GetDocumentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetDocumentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetDocumentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetDocumentError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetDocumentError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetDocumentError) IsInternal() bool { return e.Status == 500 }

// DeleteDocumentError is the error of [Client.DeleteDocument]. It has a predicate for each documented status.
type DeleteDocumentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteDocumentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteDocumentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteDocumentError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteDocumentError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteDocumentError) IsInternal() bool { return e.Status == 500 }

// CreateDocumentLinkError is the error of [Client.CreateDocumentLink]. It has a predicate for each documented status.
type CreateDocumentLinkError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateDocumentLinkError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateDocumentLinkError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateDocumentLinkError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateDocumentLinkError) IsNotFound() bool { return e.Status == 404 }

// ActivateAdHocSubProcessActivitiesError is the error of [Client.ActivateAdHocSubProcessActivities]. It has a predicate
// for each documented status.
type ActivateAdHocSubProcessActivitiesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ActivateAdHocSubProcessActivitiesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ActivateAdHocSubProcessActivitiesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ActivateAdHocSubProcessActivitiesError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ActivateAdHocSubProcessActivitiesError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ActivateAdHocSubProcessActivitiesError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ActivateAdHocSubProcessActivitiesError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ActivateAdHocSubProcessActivitiesError) IsUnavailable() bool { return e.Status == 503 }

// SearchElementInstanceWaitStatesError is the error of [Client.SearchElementInstanceWaitStates]. It has a predicate for
// each documented status.
type SearchElementInstanceWaitStatesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchElementInstanceWaitStatesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchElementInstanceWaitStatesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchElementInstanceWaitStatesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchElementInstanceWaitStatesError) IsInternal() bool { return e.Status == 500 }

// SearchElementInstancesError is the error of [Client.SearchElementInstances]. It has a predicate for each documented
// status.
type SearchElementInstancesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchElementInstancesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchElementInstancesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchElementInstancesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchElementInstancesError) IsInternal() bool { return e.Status == 500 }

// GetElementInstanceError is the error of [Client.GetElementInstance]. It has a predicate for each documented status.
type GetElementInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetElementInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetElementInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetElementInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetElementInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetElementInstanceError) IsInternal() bool { return e.Status == 500 }

// SearchElementInstanceIncidentsError is the error of [Client.SearchElementInstanceIncidents]. It has a predicate for
// each documented status.
type SearchElementInstanceIncidentsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchElementInstanceIncidentsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchElementInstanceIncidentsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchElementInstanceIncidentsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchElementInstanceIncidentsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchElementInstanceIncidentsError) IsInternal() bool { return e.Status == 500 }

// CreateElementInstanceVariablesError is the error of [Client.CreateElementInstanceVariables]. It has a predicate for
// each documented status.
type CreateElementInstanceVariablesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateElementInstanceVariablesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateElementInstanceVariablesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateElementInstanceVariablesError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateElementInstanceVariablesError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateElementInstanceVariablesError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateElementInstanceVariablesError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateElementInstanceVariablesError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *CreateElementInstanceVariablesError) IsTimeout() bool { return e.Status == 504 }

// GetExportingStatusError is the error of [Client.GetExportingStatus]. It has a predicate for each documented status.
type GetExportingStatusError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetExportingStatusError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetExportingStatusError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetExportingStatusError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetExportingStatusError) IsUnavailable() bool { return e.Status == 503 }

// PauseExportingError is the error of [Client.PauseExporting]. It has a predicate for each documented status.
type PauseExportingError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *PauseExportingError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *PauseExportingError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *PauseExportingError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *PauseExportingError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *PauseExportingError) IsUnavailable() bool { return e.Status == 503 }

// ResumeExportingError is the error of [Client.ResumeExporting]. It has a predicate for each documented status.
type ResumeExportingError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResumeExportingError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResumeExportingError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResumeExportingError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResumeExportingError) IsUnavailable() bool { return e.Status == 503 }

// EvaluateExpressionError is the error of [Client.EvaluateExpression]. It has a predicate for each documented status.
type EvaluateExpressionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EvaluateExpressionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EvaluateExpressionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EvaluateExpressionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *EvaluateExpressionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EvaluateExpressionError) IsInternal() bool { return e.Status == 500 }

// GetFormByKeyError is the error of [Client.GetFormByKey]. It has a predicate for each documented status.
type GetFormByKeyError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetFormByKeyError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetFormByKeyError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetFormByKeyError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetFormByKeyError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetFormByKeyError) IsInternal() bool { return e.Status == 500 }

// CreateGlobalTaskListenerError is the error of [Client.CreateGlobalTaskListener]. It has a predicate for each
// documented status.
type CreateGlobalTaskListenerError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateGlobalTaskListenerError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateGlobalTaskListenerError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateGlobalTaskListenerError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateGlobalTaskListenerError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateGlobalTaskListenerError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateGlobalTaskListenerError) IsUnavailable() bool { return e.Status == 503 }

// GetGlobalTaskListenerError is the error of [Client.GetGlobalTaskListener]. It has a predicate for each documented
// status.
type GetGlobalTaskListenerError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetGlobalTaskListenerError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetGlobalTaskListenerError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetGlobalTaskListenerError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetGlobalTaskListenerError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetGlobalTaskListenerError) IsInternal() bool { return e.Status == 500 }

// UpdateGlobalTaskListenerError is the error of [Client.UpdateGlobalTaskListener]. It has a predicate for each
// documented status.
type UpdateGlobalTaskListenerError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateGlobalTaskListenerError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateGlobalTaskListenerError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateGlobalTaskListenerError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateGlobalTaskListenerError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateGlobalTaskListenerError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateGlobalTaskListenerError) IsUnavailable() bool { return e.Status == 503 }

// DeleteGlobalTaskListenerError is the error of [Client.DeleteGlobalTaskListener]. It has a predicate for each
// documented status.
type DeleteGlobalTaskListenerError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteGlobalTaskListenerError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteGlobalTaskListenerError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteGlobalTaskListenerError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteGlobalTaskListenerError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteGlobalTaskListenerError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteGlobalTaskListenerError) IsUnavailable() bool { return e.Status == 503 }

// SearchGlobalTaskListenersError is the error of [Client.SearchGlobalTaskListeners]. It has a predicate for each
// documented status.
type SearchGlobalTaskListenersError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchGlobalTaskListenersError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchGlobalTaskListenersError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchGlobalTaskListenersError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchGlobalTaskListenersError) IsInternal() bool { return e.Status == 500 }

// CreateGroupError is the error of [Client.CreateGroup]. It has a predicate for each documented status.
type CreateGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateGroupError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchGroupsError is the error of [Client.SearchGroups]. It has a predicate for each documented status.
type SearchGroupsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchGroupsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchGroupsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchGroupsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchGroupsError) IsInternal() bool { return e.Status == 500 }

// GetGroupError is the error of [Client.GetGroup]. It has a predicate for each documented status.
type GetGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetGroupError) IsInternal() bool { return e.Status == 500 }

// UpdateGroupError is the error of [Client.UpdateGroup]. It has a predicate for each documented status.
type UpdateGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateGroupError) IsUnavailable() bool { return e.Status == 503 }

// DeleteGroupError is the error of [Client.DeleteGroup]. It has a predicate for each documented status.
type DeleteGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *DeleteGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchClientsForGroupError is the error of [Client.SearchClientsForGroup]. It has a predicate for each documented
// status.
type SearchClientsForGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchClientsForGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchClientsForGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchClientsForGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchClientsForGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchClientsForGroupError) IsInternal() bool { return e.Status == 500 }

// AssignClientToGroupError is the error of [Client.AssignClientToGroup]. It has a predicate for each documented status.
type AssignClientToGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignClientToGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignClientToGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignClientToGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignClientToGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignClientToGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignClientToGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignClientToGroupError) IsUnavailable() bool { return e.Status == 503 }

// UnassignClientFromGroupError is the error of [Client.UnassignClientFromGroup]. It has a predicate for each documented
// status.
type UnassignClientFromGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignClientFromGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignClientFromGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignClientFromGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignClientFromGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignClientFromGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignClientFromGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignClientFromGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchMappingRulesForGroupError is the error of [Client.SearchMappingRulesForGroup]. It has a predicate for each
// documented status.
type SearchMappingRulesForGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchMappingRulesForGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchMappingRulesForGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchMappingRulesForGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchMappingRulesForGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchMappingRulesForGroupError) IsInternal() bool { return e.Status == 500 }

// AssignMappingRuleToGroupError is the error of [Client.AssignMappingRuleToGroup]. It has a predicate for each
// documented status.
type AssignMappingRuleToGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignMappingRuleToGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignMappingRuleToGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignMappingRuleToGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignMappingRuleToGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignMappingRuleToGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignMappingRuleToGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignMappingRuleToGroupError) IsUnavailable() bool { return e.Status == 503 }

// UnassignMappingRuleFromGroupError is the error of [Client.UnassignMappingRuleFromGroup]. It has a predicate for each
// documented status.
type UnassignMappingRuleFromGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignMappingRuleFromGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignMappingRuleFromGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignMappingRuleFromGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignMappingRuleFromGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignMappingRuleFromGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignMappingRuleFromGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignMappingRuleFromGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchRolesForGroupError is the error of [Client.SearchRolesForGroup]. It has a predicate for each documented status.
type SearchRolesForGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchRolesForGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchRolesForGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchRolesForGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchRolesForGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchRolesForGroupError) IsInternal() bool { return e.Status == 500 }

// SearchUsersForGroupError is the error of [Client.SearchUsersForGroup]. It has a predicate for each documented status.
type SearchUsersForGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUsersForGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUsersForGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUsersForGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchUsersForGroupError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUsersForGroupError) IsInternal() bool { return e.Status == 500 }

// AssignUserToGroupError is the error of [Client.AssignUserToGroup]. It has a predicate for each documented status.
type AssignUserToGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignUserToGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignUserToGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignUserToGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignUserToGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignUserToGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignUserToGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignUserToGroupError) IsUnavailable() bool { return e.Status == 503 }

// UnassignUserFromGroupError is the error of [Client.UnassignUserFromGroup]. It has a predicate for each documented
// status.
type UnassignUserFromGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignUserFromGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignUserFromGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignUserFromGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignUserFromGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignUserFromGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignUserFromGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignUserFromGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchIncidentsError is the error of [Client.SearchIncidents]. It has a predicate for each documented status.
type SearchIncidentsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchIncidentsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchIncidentsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchIncidentsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchIncidentsError) IsInternal() bool { return e.Status == 500 }

// GetIncidentError is the error of [Client.GetIncident]. It has a predicate for each documented status.
type GetIncidentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetIncidentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetIncidentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetIncidentError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetIncidentError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetIncidentError) IsInternal() bool { return e.Status == 500 }

// ResolveIncidentError is the error of [Client.ResolveIncident]. It has a predicate for each documented status.
type ResolveIncidentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResolveIncidentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResolveIncidentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResolveIncidentError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ResolveIncidentError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ResolveIncidentError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResolveIncidentError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResolveIncidentError) IsUnavailable() bool { return e.Status == 503 }

// GetProcessInstanceStatisticsByDefinitionError is the error of [Client.GetProcessInstanceStatisticsByDefinition]. It
// has a predicate for each documented status.
type GetProcessInstanceStatisticsByDefinitionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceStatisticsByDefinitionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceStatisticsByDefinitionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceStatisticsByDefinitionError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceStatisticsByDefinitionError) IsInternal() bool { return e.Status == 500 }

// GetProcessInstanceStatisticsByErrorError is the error of [Client.GetProcessInstanceStatisticsByError]. It has a
// predicate for each documented status.
type GetProcessInstanceStatisticsByErrorError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceStatisticsByErrorError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceStatisticsByErrorError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceStatisticsByErrorError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceStatisticsByErrorError) IsInternal() bool { return e.Status == 500 }

// ActivateJobsError is the error of [Client.ActivateJobs]. It has a predicate for each documented status.
type ActivateJobsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ActivateJobsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ActivateJobsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ActivateJobsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ActivateJobsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ActivateJobsError) IsUnavailable() bool { return e.Status == 503 }

// SearchJobsError is the error of [Client.SearchJobs]. It has a predicate for each documented status.
type SearchJobsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchJobsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchJobsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchJobsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchJobsError) IsInternal() bool { return e.Status == 500 }

// UpdateJobError is the error of [Client.UpdateJob]. It has a predicate for each documented status.
type UpdateJobError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateJobError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateJobError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateJobError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateJobError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UpdateJobError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateJobError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateJobError) IsUnavailable() bool { return e.Status == 503 }

// CompleteJobError is the error of [Client.CompleteJob]. It has a predicate for each documented status.
type CompleteJobError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CompleteJobError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CompleteJobError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CompleteJobError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CompleteJobError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CompleteJobError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CompleteJobError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CompleteJobError) IsUnavailable() bool { return e.Status == 503 }

// ThrowJobErrorError is the error of [Client.ThrowJobError]. It has a predicate for each documented status.
type ThrowJobErrorError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ThrowJobErrorError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ThrowJobErrorError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ThrowJobErrorError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ThrowJobErrorError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ThrowJobErrorError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ThrowJobErrorError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ThrowJobErrorError) IsUnavailable() bool { return e.Status == 503 }

// FailJobError is the error of [Client.FailJob]. It has a predicate for each documented status.
type FailJobError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *FailJobError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *FailJobError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *FailJobError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *FailJobError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *FailJobError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *FailJobError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *FailJobError) IsUnavailable() bool { return e.Status == 503 }

// UpdateJobsBatchOperationError is the error of [Client.UpdateJobsBatchOperation]. It has a predicate for each
// documented status.
type UpdateJobsBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateJobsBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateJobsBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateJobsBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateJobsBatchOperationError) IsInternal() bool { return e.Status == 500 }

// GetGlobalJobStatisticsError is the error of [Client.GetGlobalJobStatistics]. It has a predicate for each documented
// status.
type GetGlobalJobStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetGlobalJobStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetGlobalJobStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetGlobalJobStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetGlobalJobStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetJobTypeStatisticsError is the error of [Client.GetJobTypeStatistics]. It has a predicate for each documented
// status.
type GetJobTypeStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetJobTypeStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetJobTypeStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetJobTypeStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetJobTypeStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetJobWorkerStatisticsError is the error of [Client.GetJobWorkerStatistics]. It has a predicate for each documented
// status.
type GetJobWorkerStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetJobWorkerStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetJobWorkerStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetJobWorkerStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetJobWorkerStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetJobTimeSeriesStatisticsError is the error of [Client.GetJobTimeSeriesStatistics]. It has a predicate for each
// documented status.
type GetJobTimeSeriesStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetJobTimeSeriesStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetJobTimeSeriesStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetJobTimeSeriesStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetJobTimeSeriesStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetJobErrorStatisticsError is the error of [Client.GetJobErrorStatistics]. It has a predicate for each documented
// status.
type GetJobErrorStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetJobErrorStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetJobErrorStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetJobErrorStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetJobErrorStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetLicenseError is the error of [Client.GetLicense]. It has a predicate for each documented status.
type GetLicenseError struct{ APIError }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetLicenseError) IsInternal() bool { return e.Status == 500 }

// CreateMappingRuleError is the error of [Client.CreateMappingRule]. It has a predicate for each documented status.
type CreateMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateMappingRuleError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateMappingRuleError) IsInternal() bool { return e.Status == 500 }

// SearchMappingRuleError is the error of [Client.SearchMappingRule]. It has a predicate for each documented status.
type SearchMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchMappingRuleError) IsInternal() bool { return e.Status == 500 }

// UpdateMappingRuleError is the error of [Client.UpdateMappingRule]. It has a predicate for each documented status.
type UpdateMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateMappingRuleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateMappingRuleError) IsUnavailable() bool { return e.Status == 503 }

// DeleteMappingRuleError is the error of [Client.DeleteMappingRule]. It has a predicate for each documented status.
type DeleteMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *DeleteMappingRuleError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteMappingRuleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteMappingRuleError) IsUnavailable() bool { return e.Status == 503 }

// GetMappingRuleError is the error of [Client.GetMappingRule]. It has a predicate for each documented status.
type GetMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetMappingRuleError) IsInternal() bool { return e.Status == 500 }

// SearchMessageSubscriptionsError is the error of [Client.SearchMessageSubscriptions]. It has a predicate for each
// documented status.
type SearchMessageSubscriptionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchMessageSubscriptionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchMessageSubscriptionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchMessageSubscriptionsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchMessageSubscriptionsError) IsInternal() bool { return e.Status == 500 }

// CorrelateMessageError is the error of [Client.CorrelateMessage]. It has a predicate for each documented status.
type CorrelateMessageError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CorrelateMessageError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CorrelateMessageError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CorrelateMessageError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CorrelateMessageError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CorrelateMessageError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CorrelateMessageError) IsUnavailable() bool { return e.Status == 503 }

// PublishMessageError is the error of [Client.PublishMessage]. It has a predicate for each documented status.
type PublishMessageError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *PublishMessageError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *PublishMessageError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *PublishMessageError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *PublishMessageError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *PublishMessageError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *PublishMessageError) IsUnavailable() bool { return e.Status == 503 }

// SearchProcessDefinitionsError is the error of [Client.SearchProcessDefinitions]. It has a predicate for each
// documented status.
type SearchProcessDefinitionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchProcessDefinitionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchProcessDefinitionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchProcessDefinitionsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchProcessDefinitionsError) IsInternal() bool { return e.Status == 500 }

// GetProcessDefinitionMessageSubscriptionStatisticsError is the error of
// [Client.GetProcessDefinitionMessageSubscriptionStatistics]. It has a predicate for each documented status.
type GetProcessDefinitionMessageSubscriptionStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionMessageSubscriptionStatisticsError) IsInvalid() bool {
	return e.Status == 400
}

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionMessageSubscriptionStatisticsError) IsUnauthorized() bool {
	return e.Status == 401
}

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionMessageSubscriptionStatisticsError) IsForbidden() bool {
	return e.Status == 403
}

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionMessageSubscriptionStatisticsError) IsInternal() bool {
	return e.Status == 500
}

// GetProcessDefinitionInstanceStatisticsError is the error of [Client.GetProcessDefinitionInstanceStatistics]. It has a
// predicate for each documented status.
type GetProcessDefinitionInstanceStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionInstanceStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionInstanceStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionInstanceStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionInstanceStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetProcessDefinitionError is the error of [Client.GetProcessDefinition]. It has a predicate for each documented
// status.
type GetProcessDefinitionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetProcessDefinitionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionError) IsInternal() bool { return e.Status == 500 }

// GetStartProcessFormError is the error of [Client.GetStartProcessForm]. It has a predicate for each documented status.
type GetStartProcessFormError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetStartProcessFormError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetStartProcessFormError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetStartProcessFormError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetStartProcessFormError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetStartProcessFormError) IsInternal() bool { return e.Status == 500 }

// GetProcessDefinitionStatisticsError is the error of [Client.GetProcessDefinitionStatistics]. It has a predicate for
// each documented status.
type GetProcessDefinitionStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionStatisticsError) IsInternal() bool { return e.Status == 500 }

// SearchProcessDefinitionVariableNamesError is the error of [Client.SearchProcessDefinitionVariableNames]. It has a
// predicate for each documented status.
type SearchProcessDefinitionVariableNamesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchProcessDefinitionVariableNamesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchProcessDefinitionVariableNamesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchProcessDefinitionVariableNamesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchProcessDefinitionVariableNamesError) IsInternal() bool { return e.Status == 500 }

// GetProcessDefinitionXMLError is the error of [Client.GetProcessDefinitionXML]. It has a predicate for each documented
// status.
type GetProcessDefinitionXMLError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionXMLError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionXMLError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionXMLError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetProcessDefinitionXMLError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionXMLError) IsInternal() bool { return e.Status == 500 }

// GetProcessDefinitionInstanceVersionStatisticsError is the error of
// [Client.GetProcessDefinitionInstanceVersionStatistics]. It has a predicate for each documented status.
type GetProcessDefinitionInstanceVersionStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessDefinitionInstanceVersionStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessDefinitionInstanceVersionStatisticsError) IsUnauthorized() bool {
	return e.Status == 401
}

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessDefinitionInstanceVersionStatisticsError) IsForbidden() bool {
	return e.Status == 403
}

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessDefinitionInstanceVersionStatisticsError) IsInternal() bool {
	return e.Status == 500
}

// CreateProcessInstanceError is the error of [Client.CreateProcessInstance]. It has a predicate for each documented
// status.
type CreateProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *CreateProcessInstanceError) IsTimeout() bool { return e.Status == 504 }

// CancelProcessInstancesBatchOperationError is the error of [Client.CancelProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type CancelProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CancelProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CancelProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CancelProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CancelProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// DeleteProcessInstancesBatchOperationError is the error of [Client.DeleteProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type DeleteProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// ResolveIncidentsBatchOperationError is the error of [Client.ResolveIncidentsBatchOperation]. It has a predicate for
// each documented status.
type ResolveIncidentsBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResolveIncidentsBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResolveIncidentsBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResolveIncidentsBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResolveIncidentsBatchOperationError) IsInternal() bool { return e.Status == 500 }

// MigrateProcessInstancesBatchOperationError is the error of [Client.MigrateProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type MigrateProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *MigrateProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *MigrateProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *MigrateProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *MigrateProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// ModifyProcessInstancesBatchOperationError is the error of [Client.ModifyProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type ModifyProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ModifyProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ModifyProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ModifyProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ModifyProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// ResumeProcessInstancesBatchOperationError is the error of [Client.ResumeProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type ResumeProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResumeProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResumeProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResumeProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResumeProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// SearchProcessInstancesError is the error of [Client.SearchProcessInstances]. It has a predicate for each documented
// status.
type SearchProcessInstancesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchProcessInstancesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchProcessInstancesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchProcessInstancesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchProcessInstancesError) IsInternal() bool { return e.Status == 500 }

// SuspendProcessInstancesBatchOperationError is the error of [Client.SuspendProcessInstancesBatchOperation]. It has a
// predicate for each documented status.
type SuspendProcessInstancesBatchOperationError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SuspendProcessInstancesBatchOperationError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SuspendProcessInstancesBatchOperationError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SuspendProcessInstancesBatchOperationError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SuspendProcessInstancesBatchOperationError) IsInternal() bool { return e.Status == 500 }

// GetProcessInstanceError is the error of [Client.GetProcessInstance]. It has a predicate for each documented status.
type GetProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// AssignProcessInstanceBusinessIDError is the error of [Client.AssignProcessInstanceBusinessID]. It has a predicate for
// each documented status.
type AssignProcessInstanceBusinessIDError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignProcessInstanceBusinessIDError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignProcessInstanceBusinessIDError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignProcessInstanceBusinessIDError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignProcessInstanceBusinessIDError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignProcessInstanceBusinessIDError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignProcessInstanceBusinessIDError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignProcessInstanceBusinessIDError) IsUnavailable() bool { return e.Status == 503 }

// GetProcessInstanceCallHierarchyError is the error of [Client.GetProcessInstanceCallHierarchy]. It has a predicate for
// each documented status.
type GetProcessInstanceCallHierarchyError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceCallHierarchyError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceCallHierarchyError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceCallHierarchyError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetProcessInstanceCallHierarchyError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceCallHierarchyError) IsInternal() bool { return e.Status == 500 }

// CancelProcessInstanceError is the error of [Client.CancelProcessInstance]. It has a predicate for each documented
// status.
type CancelProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CancelProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CancelProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CancelProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CancelProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CancelProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CancelProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CancelProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *CancelProcessInstanceError) IsTimeout() bool { return e.Status == 504 }

// DeleteProcessInstanceError is the error of [Client.DeleteProcessInstance]. It has a predicate for each documented
// status.
type DeleteProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *DeleteProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// ResolveProcessInstanceIncidentsError is the error of [Client.ResolveProcessInstanceIncidents]. It has a predicate for
// each documented status.
type ResolveProcessInstanceIncidentsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResolveProcessInstanceIncidentsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResolveProcessInstanceIncidentsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResolveProcessInstanceIncidentsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ResolveProcessInstanceIncidentsError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ResolveProcessInstanceIncidentsError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResolveProcessInstanceIncidentsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResolveProcessInstanceIncidentsError) IsUnavailable() bool { return e.Status == 503 }

// SearchProcessInstanceIncidentsError is the error of [Client.SearchProcessInstanceIncidents]. It has a predicate for
// each documented status.
type SearchProcessInstanceIncidentsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchProcessInstanceIncidentsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchProcessInstanceIncidentsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchProcessInstanceIncidentsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchProcessInstanceIncidentsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchProcessInstanceIncidentsError) IsInternal() bool { return e.Status == 500 }

// MigrateProcessInstanceError is the error of [Client.MigrateProcessInstance]. It has a predicate for each documented
// status.
type MigrateProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *MigrateProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *MigrateProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *MigrateProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *MigrateProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *MigrateProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *MigrateProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *MigrateProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// ModifyProcessInstanceError is the error of [Client.ModifyProcessInstance]. It has a predicate for each documented
// status.
type ModifyProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ModifyProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ModifyProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ModifyProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ModifyProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ModifyProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ModifyProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ModifyProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// ResumeProcessInstanceError is the error of [Client.ResumeProcessInstance]. It has a predicate for each documented
// status.
type ResumeProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResumeProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResumeProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResumeProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ResumeProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *ResumeProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResumeProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResumeProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// GetProcessInstanceSequenceFlowsError is the error of [Client.GetProcessInstanceSequenceFlows]. It has a predicate for
// each documented status.
type GetProcessInstanceSequenceFlowsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceSequenceFlowsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceSequenceFlowsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceSequenceFlowsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceSequenceFlowsError) IsInternal() bool { return e.Status == 500 }

// GetProcessInstanceStatisticsError is the error of [Client.GetProcessInstanceStatistics]. It has a predicate for each
// documented status.
type GetProcessInstanceStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceStatisticsError) IsInternal() bool { return e.Status == 500 }

// GetProcessInstanceWaitStateStatisticsError is the error of [Client.GetProcessInstanceWaitStateStatistics]. It has a
// predicate for each documented status.
type GetProcessInstanceWaitStateStatisticsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetProcessInstanceWaitStateStatisticsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetProcessInstanceWaitStateStatisticsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetProcessInstanceWaitStateStatisticsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetProcessInstanceWaitStateStatisticsError) IsInternal() bool { return e.Status == 500 }

// SuspendProcessInstanceError is the error of [Client.SuspendProcessInstance]. It has a predicate for each documented
// status.
type SuspendProcessInstanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SuspendProcessInstanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SuspendProcessInstanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SuspendProcessInstanceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SuspendProcessInstanceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *SuspendProcessInstanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SuspendProcessInstanceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *SuspendProcessInstanceError) IsUnavailable() bool { return e.Status == 503 }

// SearchResourcesError is the error of [Client.SearchResources]. It has a predicate for each documented status.
type SearchResourcesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchResourcesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchResourcesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchResourcesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchResourcesError) IsInternal() bool { return e.Status == 500 }

// GetResourceError is the error of [Client.GetResource]. It has a predicate for each documented status.
type GetResourceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetResourceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetResourceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetResourceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetResourceError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetResourceError) IsInternal() bool { return e.Status == 500 }

// GetResourceContentError is the error of [Client.GetResourceContent]. It has a predicate for each documented status.
type GetResourceContentError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetResourceContentError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetResourceContentError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetResourceContentError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetResourceContentError) IsNotFound() bool { return e.Status == 404 }

// IsNotAcceptable reports whether the status is 406: camunda 8.10 returns only RPA resources here. Tutti returns all
// resources.
func (e *GetResourceContentError) IsNotAcceptable() bool { return e.Status == 406 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetResourceContentError) IsInternal() bool { return e.Status == 500 }

// GetResourceContentBinaryError is the error of [Client.GetResourceContentBinary]. It has a predicate for each
// documented status.
type GetResourceContentBinaryError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetResourceContentBinaryError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetResourceContentBinaryError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetResourceContentBinaryError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetResourceContentBinaryError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetResourceContentBinaryError) IsInternal() bool { return e.Status == 500 }

// DeleteResourceError is the error of [Client.DeleteResource]. It has a predicate for each documented status.
type DeleteResourceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteResourceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteResourceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteResourceError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteResourceError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *DeleteResourceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteResourceError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteResourceError) IsUnavailable() bool { return e.Status == 503 }

// CreateRoleError is the error of [Client.CreateRole]. It has a predicate for each documented status.
type CreateRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateRoleError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateRoleError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateRoleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateRoleError) IsUnavailable() bool { return e.Status == 503 }

// SearchRolesError is the error of [Client.SearchRoles]. It has a predicate for each documented status.
type SearchRolesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchRolesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchRolesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchRolesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchRolesError) IsInternal() bool { return e.Status == 500 }

// GetRoleError is the error of [Client.GetRole]. It has a predicate for each documented status.
type GetRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRoleError) IsInternal() bool { return e.Status == 500 }

// UpdateRoleError is the error of [Client.UpdateRole]. It has a predicate for each documented status.
type UpdateRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateRoleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateRoleError) IsUnavailable() bool { return e.Status == 503 }

// DeleteRoleError is the error of [Client.DeleteRole]. It has a predicate for each documented status.
type DeleteRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteRoleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteRoleError) IsUnavailable() bool { return e.Status == 503 }

// SearchClientsForRoleError is the error of [Client.SearchClientsForRole]. It has a predicate for each documented
// status.
type SearchClientsForRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchClientsForRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchClientsForRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchClientsForRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchClientsForRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchClientsForRoleError) IsInternal() bool { return e.Status == 500 }

// AssignRoleToClientError is the error of [Client.AssignRoleToClient]. It has a predicate for each documented status.
type AssignRoleToClientError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignRoleToClientError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignRoleToClientError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignRoleToClientError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignRoleToClientError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignRoleToClientError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignRoleToClientError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignRoleToClientError) IsUnavailable() bool { return e.Status == 503 }

// UnassignRoleFromClientError is the error of [Client.UnassignRoleFromClient]. It has a predicate for each documented
// status.
type UnassignRoleFromClientError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignRoleFromClientError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignRoleFromClientError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignRoleFromClientError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignRoleFromClientError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignRoleFromClientError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignRoleFromClientError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignRoleFromClientError) IsUnavailable() bool { return e.Status == 503 }

// SearchGroupsForRoleError is the error of [Client.SearchGroupsForRole]. It has a predicate for each documented status.
type SearchGroupsForRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchGroupsForRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchGroupsForRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchGroupsForRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchGroupsForRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchGroupsForRoleError) IsInternal() bool { return e.Status == 500 }

// AssignRoleToGroupError is the error of [Client.AssignRoleToGroup]. It has a predicate for each documented status.
type AssignRoleToGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignRoleToGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignRoleToGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignRoleToGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignRoleToGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignRoleToGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignRoleToGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignRoleToGroupError) IsUnavailable() bool { return e.Status == 503 }

// UnassignRoleFromGroupError is the error of [Client.UnassignRoleFromGroup]. It has a predicate for each documented
// status.
type UnassignRoleFromGroupError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignRoleFromGroupError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignRoleFromGroupError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignRoleFromGroupError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignRoleFromGroupError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignRoleFromGroupError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignRoleFromGroupError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignRoleFromGroupError) IsUnavailable() bool { return e.Status == 503 }

// SearchMappingRulesForRoleError is the error of [Client.SearchMappingRulesForRole]. It has a predicate for each
// documented status.
type SearchMappingRulesForRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchMappingRulesForRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchMappingRulesForRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchMappingRulesForRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchMappingRulesForRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchMappingRulesForRoleError) IsInternal() bool { return e.Status == 500 }

// AssignRoleToMappingRuleError is the error of [Client.AssignRoleToMappingRule]. It has a predicate for each documented
// status.
type AssignRoleToMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignRoleToMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignRoleToMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignRoleToMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignRoleToMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignRoleToMappingRuleError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignRoleToMappingRuleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignRoleToMappingRuleError) IsUnavailable() bool { return e.Status == 503 }

// UnassignRoleFromMappingRuleError is the error of [Client.UnassignRoleFromMappingRule]. It has a predicate for each
// documented status.
type UnassignRoleFromMappingRuleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignRoleFromMappingRuleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignRoleFromMappingRuleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignRoleFromMappingRuleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignRoleFromMappingRuleError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignRoleFromMappingRuleError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignRoleFromMappingRuleError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignRoleFromMappingRuleError) IsUnavailable() bool { return e.Status == 503 }

// SearchUsersForRoleError is the error of [Client.SearchUsersForRole]. It has a predicate for each documented status.
type SearchUsersForRoleError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUsersForRoleError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUsersForRoleError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUsersForRoleError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchUsersForRoleError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUsersForRoleError) IsInternal() bool { return e.Status == 500 }

// AssignRoleToUserError is the error of [Client.AssignRoleToUser]. It has a predicate for each documented status.
type AssignRoleToUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignRoleToUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignRoleToUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignRoleToUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignRoleToUserError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignRoleToUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignRoleToUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignRoleToUserError) IsUnavailable() bool { return e.Status == 503 }

// UnassignRoleFromUserError is the error of [Client.UnassignRoleFromUser]. It has a predicate for each documented
// status.
type UnassignRoleFromUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignRoleFromUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignRoleFromUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignRoleFromUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignRoleFromUserError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignRoleFromUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignRoleFromUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignRoleFromUserError) IsUnavailable() bool { return e.Status == 503 }

// ResolveSecretsError is the error of [Client.ResolveSecrets]. It has a predicate for each documented status.
type ResolveSecretsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ResolveSecretsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResolveSecretsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResolveSecretsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResolveSecretsError) IsUnavailable() bool { return e.Status == 503 }

// ListSecretsError is the error of [Client.ListSecrets]. It has a predicate for each documented status.
type ListSecretsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ListSecretsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ListSecretsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ListSecretsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ListSecretsError) IsUnavailable() bool { return e.Status == 503 }

// CreateAdminUserError is the error of [Client.CreateAdminUser]. It has a predicate for each documented status.
type CreateAdminUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateAdminUserError) IsInvalid() bool { return e.Status == 400 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateAdminUserError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateAdminUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateAdminUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateAdminUserError) IsUnavailable() bool { return e.Status == 503 }

// BroadcastSignalError is the error of [Client.BroadcastSignal]. It has a predicate for each documented status.
type BroadcastSignalError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *BroadcastSignalError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *BroadcastSignalError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *BroadcastSignalError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *BroadcastSignalError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *BroadcastSignalError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *BroadcastSignalError) IsUnavailable() bool { return e.Status == 503 }

// GetStatusError is the error of [Client.GetStatus]. It has a predicate for each documented status.
type GetStatusError struct{ APIError }

// IsUnavailable reports whether the status is 503: no partition can process commands.
func (e *GetStatusError) IsUnavailable() bool { return e.Status == 503 }

// GetUsageMetricsError is the error of [Client.GetUsageMetrics]. It has a predicate for each documented status.
type GetUsageMetricsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetUsageMetricsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetUsageMetricsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetUsageMetricsError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetUsageMetricsError) IsInternal() bool { return e.Status == 500 }

// GetSystemConfigurationError is the error of [Client.GetSystemConfiguration]. It has a predicate for each documented
// status.
type GetSystemConfigurationError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetSystemConfigurationError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetSystemConfigurationError) IsInternal() bool { return e.Status == 500 }

// CreateTenantError is the error of [Client.CreateTenant]. It has a predicate for each documented status.
type CreateTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CreateTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchTenantsError is the error of [Client.SearchTenants]. It has a predicate for each documented status.
type SearchTenantsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchTenantsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchTenantsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchTenantsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchTenantsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchTenantsError) IsInternal() bool { return e.Status == 500 }

// GetTenantError is the error of [Client.GetTenant]. It has a predicate for each documented status.
type GetTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetTenantError) IsInternal() bool { return e.Status == 500 }

// UpdateTenantError is the error of [Client.UpdateTenant]. It has a predicate for each documented status.
type UpdateTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateTenantError) IsUnavailable() bool { return e.Status == 503 }

// DeleteTenantError is the error of [Client.DeleteTenant]. It has a predicate for each documented status.
type DeleteTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchClientsForTenantError is the error of [Client.SearchClientsForTenant]. It has a predicate for each documented
// status.
type SearchClientsForTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchClientsForTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchClientsForTenantError) IsUnauthorized() bool { return e.Status == 401 }

// AssignClientToTenantError is the error of [Client.AssignClientToTenant]. It has a predicate for each documented
// status.
type AssignClientToTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignClientToTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignClientToTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignClientToTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignClientToTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignClientToTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignClientToTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignClientToTenantError) IsUnavailable() bool { return e.Status == 503 }

// UnassignClientFromTenantError is the error of [Client.UnassignClientFromTenant]. It has a predicate for each
// documented status.
type UnassignClientFromTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignClientFromTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignClientFromTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignClientFromTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignClientFromTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignClientFromTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignClientFromTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchGroupIDsForTenantError is the error of [Client.SearchGroupIDsForTenant]. It has a predicate for each documented
// status.
type SearchGroupIDsForTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchGroupIDsForTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchGroupIDsForTenantError) IsUnauthorized() bool { return e.Status == 401 }

// AssignGroupToTenantError is the error of [Client.AssignGroupToTenant]. It has a predicate for each documented status.
type AssignGroupToTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignGroupToTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignGroupToTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignGroupToTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignGroupToTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignGroupToTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignGroupToTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignGroupToTenantError) IsUnavailable() bool { return e.Status == 503 }

// UnassignGroupFromTenantError is the error of [Client.UnassignGroupFromTenant]. It has a predicate for each documented
// status.
type UnassignGroupFromTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignGroupFromTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignGroupFromTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignGroupFromTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignGroupFromTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignGroupFromTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignGroupFromTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchMappingRulesForTenantError is the error of [Client.SearchMappingRulesForTenant]. It has a predicate for each
// documented status.
type SearchMappingRulesForTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchMappingRulesForTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchMappingRulesForTenantError) IsUnauthorized() bool { return e.Status == 401 }

// AssignMappingRuleToTenantError is the error of [Client.AssignMappingRuleToTenant]. It has a predicate for each
// documented status.
type AssignMappingRuleToTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignMappingRuleToTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignMappingRuleToTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignMappingRuleToTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignMappingRuleToTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignMappingRuleToTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignMappingRuleToTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignMappingRuleToTenantError) IsUnavailable() bool { return e.Status == 503 }

// UnassignMappingRuleFromTenantError is the error of [Client.UnassignMappingRuleFromTenant]. It has a predicate for
// each documented status.
type UnassignMappingRuleFromTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignMappingRuleFromTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignMappingRuleFromTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignMappingRuleFromTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignMappingRuleFromTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignMappingRuleFromTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignMappingRuleFromTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchRolesForTenantError is the error of [Client.SearchRolesForTenant]. It has a predicate for each documented
// status.
type SearchRolesForTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchRolesForTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchRolesForTenantError) IsUnauthorized() bool { return e.Status == 401 }

// AssignRoleToTenantError is the error of [Client.AssignRoleToTenant]. It has a predicate for each documented status.
type AssignRoleToTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignRoleToTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignRoleToTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignRoleToTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignRoleToTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignRoleToTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignRoleToTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignRoleToTenantError) IsUnavailable() bool { return e.Status == 503 }

// UnassignRoleFromTenantError is the error of [Client.UnassignRoleFromTenant]. It has a predicate for each documented
// status.
type UnassignRoleFromTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignRoleFromTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignRoleFromTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignRoleFromTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignRoleFromTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignRoleFromTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignRoleFromTenantError) IsUnavailable() bool { return e.Status == 503 }

// SearchUsersForTenantError is the error of [Client.SearchUsersForTenant]. It has a predicate for each documented
// status.
type SearchUsersForTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUsersForTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUsersForTenantError) IsUnauthorized() bool { return e.Status == 401 }

// AssignUserToTenantError is the error of [Client.AssignUserToTenant]. It has a predicate for each documented status.
type AssignUserToTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignUserToTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignUserToTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignUserToTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignUserToTenantError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignUserToTenantError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignUserToTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignUserToTenantError) IsUnavailable() bool { return e.Status == 503 }

// UnassignUserFromTenantError is the error of [Client.UnassignUserFromTenant]. It has a predicate for each documented
// status.
type UnassignUserFromTenantError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignUserFromTenantError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignUserFromTenantError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignUserFromTenantError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignUserFromTenantError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignUserFromTenantError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignUserFromTenantError) IsUnavailable() bool { return e.Status == 503 }

// GetTopologyError is the error of [Client.GetTopology]. It has a predicate for each documented status.
type GetTopologyError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetTopologyError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetTopologyError) IsInternal() bool { return e.Status == 500 }

// ChangeClusterModeError is the error of [Client.ChangeClusterMode]. It has a predicate for each documented status.
type ChangeClusterModeError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ChangeClusterModeError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ChangeClusterModeError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ChangeClusterModeError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ChangeClusterModeError) IsInternal() bool { return e.Status == 500 }

// RestoreError is the error of [Client.Restore]. It has a predicate for each documented status.
type RestoreError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *RestoreError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *RestoreError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *RestoreError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *RestoreError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity's current state does not allow the operation.
func (e *RestoreError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *RestoreError) IsInternal() bool { return e.Status == 500 }

// GetRestoreStatusError is the error of [Client.GetRestoreStatus]. It has a predicate for each documented status.
type GetRestoreStatusError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRestoreStatusError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRestoreStatusError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no restore is running.
func (e *GetRestoreStatusError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRestoreStatusError) IsInternal() bool { return e.Status == 500 }

// GetClusterExportingStatusError is the error of [Client.GetClusterExportingStatus]. It has a predicate for each
// documented status.
type GetClusterExportingStatusError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetClusterExportingStatusError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetClusterExportingStatusError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetClusterExportingStatusError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetClusterExportingStatusError) IsUnavailable() bool { return e.Status == 503 }

// PauseClusterExportingError is the error of [Client.PauseClusterExporting]. It has a predicate for each documented
// status.
type PauseClusterExportingError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *PauseClusterExportingError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *PauseClusterExportingError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *PauseClusterExportingError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *PauseClusterExportingError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *PauseClusterExportingError) IsUnavailable() bool { return e.Status == 503 }

// ResumeClusterExportingError is the error of [Client.ResumeClusterExporting]. It has a predicate for each documented
// status.
type ResumeClusterExportingError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ResumeClusterExportingError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ResumeClusterExportingError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ResumeClusterExportingError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ResumeClusterExportingError) IsUnavailable() bool { return e.Status == 503 }

// TakeRuntimeBackupAsClusterAdminError is the error of [Client.TakeRuntimeBackupAsClusterAdmin]. It has a predicate for
// each documented status.
type TakeRuntimeBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *TakeRuntimeBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *TakeRuntimeBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *TakeRuntimeBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *TakeRuntimeBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity's current state does not allow the operation.
func (e *TakeRuntimeBackupAsClusterAdminError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *TakeRuntimeBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsBadGateway reports whether the status is 502: another node could not be reached.
func (e *TakeRuntimeBackupAsClusterAdminError) IsBadGateway() bool { return e.Status == 502 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *TakeRuntimeBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *TakeRuntimeBackupAsClusterAdminError) IsTimeout() bool { return e.Status == 504 }

// ListRuntimeBackupsAsClusterAdminError is the error of [Client.ListRuntimeBackupsAsClusterAdmin]. It has a predicate
// for each documented status.
type ListRuntimeBackupsAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ListRuntimeBackupsAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ListRuntimeBackupsAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ListRuntimeBackupsAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ListRuntimeBackupsAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ListRuntimeBackupsAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ListRuntimeBackupsAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// GetRuntimeBackupStateAsClusterAdminError is the error of [Client.GetRuntimeBackupStateAsClusterAdmin]. It has a
// predicate for each documented status.
type GetRuntimeBackupStateAsClusterAdminError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRuntimeBackupStateAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRuntimeBackupStateAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetRuntimeBackupStateAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRuntimeBackupStateAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetRuntimeBackupStateAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// DeleteRuntimeBackupStateAsClusterAdminError is the error of [Client.DeleteRuntimeBackupStateAsClusterAdmin]. It has a
// predicate for each documented status.
type DeleteRuntimeBackupStateAsClusterAdminError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteRuntimeBackupStateAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteRuntimeBackupStateAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteRuntimeBackupStateAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteRuntimeBackupStateAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteRuntimeBackupStateAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// SyncRuntimeBackupStateAsClusterAdminError is the error of [Client.SyncRuntimeBackupStateAsClusterAdmin]. It has a
// predicate for each documented status.
type SyncRuntimeBackupStateAsClusterAdminError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *SyncRuntimeBackupStateAsClusterAdminError) IsTimeout() bool { return e.Status == 504 }

// GetRuntimeBackupAsClusterAdminError is the error of [Client.GetRuntimeBackupAsClusterAdmin]. It has a predicate for
// each documented status.
type GetRuntimeBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetRuntimeBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetRuntimeBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetRuntimeBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetRuntimeBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetRuntimeBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetRuntimeBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// DeleteRuntimeBackupAsClusterAdminError is the error of [Client.DeleteRuntimeBackupAsClusterAdmin]. It has a predicate
// for each documented status.
type DeleteRuntimeBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteRuntimeBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// TakeHistoryBackupAsClusterAdminError is the error of [Client.TakeHistoryBackupAsClusterAdmin]. It has a predicate for
// each documented status.
type TakeHistoryBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *TakeHistoryBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *TakeHistoryBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *TakeHistoryBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *TakeHistoryBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *TakeHistoryBackupAsClusterAdminError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *TakeHistoryBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *TakeHistoryBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// ListHistoryBackupsAsClusterAdminError is the error of [Client.ListHistoryBackupsAsClusterAdmin]. It has a predicate
// for each documented status.
type ListHistoryBackupsAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ListHistoryBackupsAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ListHistoryBackupsAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ListHistoryBackupsAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ListHistoryBackupsAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ListHistoryBackupsAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *ListHistoryBackupsAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// GetHistoryBackupAsClusterAdminError is the error of [Client.GetHistoryBackupAsClusterAdmin]. It has a predicate for
// each documented status.
type GetHistoryBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetHistoryBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetHistoryBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetHistoryBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetHistoryBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetHistoryBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetHistoryBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// DeleteHistoryBackupAsClusterAdminError is the error of [Client.DeleteHistoryBackupAsClusterAdmin]. It has a predicate
// for each documented status.
type DeleteHistoryBackupAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteHistoryBackupAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteHistoryBackupAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteHistoryBackupAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteHistoryBackupAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteHistoryBackupAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteHistoryBackupAsClusterAdminError) IsUnavailable() bool { return e.Status == 503 }

// ChangeClusterModeAsClusterAdminError is the error of [Client.ChangeClusterModeAsClusterAdmin]. It has a predicate for
// each documented status.
type ChangeClusterModeAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *ChangeClusterModeAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *ChangeClusterModeAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *ChangeClusterModeAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *ChangeClusterModeAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity's current state does not allow the operation.
func (e *ChangeClusterModeAsClusterAdminError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *ChangeClusterModeAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// RestoreAsClusterAdminError is the error of [Client.RestoreAsClusterAdmin]. It has a predicate for each documented
// status.
type RestoreAsClusterAdminError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *RestoreAsClusterAdminError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *RestoreAsClusterAdminError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *RestoreAsClusterAdminError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *RestoreAsClusterAdminError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity's current state does not allow the operation.
func (e *RestoreAsClusterAdminError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *RestoreAsClusterAdminError) IsInternal() bool { return e.Status == 500 }

// GetClusterStatusError is the error of [Client.GetClusterStatus]. It has a predicate for each documented status.
type GetClusterStatusError struct{ APIError }

// IsUnavailable reports whether the status is 503: no partition can process commands.
func (e *GetClusterStatusError) IsUnavailable() bool { return e.Status == 503 }

// GetClusterTopologyError is the error of [Client.GetClusterTopology]. It has a predicate for each documented status.
type GetClusterTopologyError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetClusterTopologyError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetClusterTopologyError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetClusterTopologyError) IsInternal() bool { return e.Status == 500 }

// CreateUserError is the error of [Client.CreateUser]. It has a predicate for each documented status.
type CreateUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateUserError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CreateUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateUserError) IsUnavailable() bool { return e.Status == 503 }

// SearchUsersError is the error of [Client.SearchUsers]. It has a predicate for each documented status.
type SearchUsersError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUsersError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUsersError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUsersError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUsersError) IsInternal() bool { return e.Status == 500 }

// GetUserError is the error of [Client.GetUser]. It has a predicate for each documented status.
type GetUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetUserError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetUserError) IsInternal() bool { return e.Status == 500 }

// UpdateUserError is the error of [Client.UpdateUser]. It has a predicate for each documented status.
type UpdateUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateUserError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateUserError) IsUnavailable() bool { return e.Status == 503 }

// DeleteUserError is the error of [Client.DeleteUser]. It has a predicate for each documented status.
type DeleteUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DeleteUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DeleteUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DeleteUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *DeleteUserError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *DeleteUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DeleteUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DeleteUserError) IsUnavailable() bool { return e.Status == 503 }

// SearchUserTasksError is the error of [Client.SearchUserTasks]. It has a predicate for each documented status.
type SearchUserTasksError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUserTasksError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUserTasksError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUserTasksError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUserTasksError) IsInternal() bool { return e.Status == 500 }

// GetUserTaskError is the error of [Client.GetUserTask]. It has a predicate for each documented status.
type GetUserTaskError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetUserTaskError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetUserTaskError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetUserTaskError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetUserTaskError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetUserTaskError) IsInternal() bool { return e.Status == 500 }

// UpdateUserTaskError is the error of [Client.UpdateUserTask]. It has a predicate for each documented status.
type UpdateUserTaskError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UpdateUserTaskError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UpdateUserTaskError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UpdateUserTaskError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UpdateUserTaskError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UpdateUserTaskError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UpdateUserTaskError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UpdateUserTaskError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *UpdateUserTaskError) IsTimeout() bool { return e.Status == 504 }

// UnassignUserTaskError is the error of [Client.UnassignUserTask]. It has a predicate for each documented status.
type UnassignUserTaskError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *UnassignUserTaskError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *UnassignUserTaskError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *UnassignUserTaskError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *UnassignUserTaskError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *UnassignUserTaskError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *UnassignUserTaskError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *UnassignUserTaskError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *UnassignUserTaskError) IsTimeout() bool { return e.Status == 504 }

// AssignUserTaskError is the error of [Client.AssignUserTask]. It has a predicate for each documented status.
type AssignUserTaskError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *AssignUserTaskError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *AssignUserTaskError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *AssignUserTaskError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *AssignUserTaskError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *AssignUserTaskError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *AssignUserTaskError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *AssignUserTaskError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *AssignUserTaskError) IsTimeout() bool { return e.Status == 504 }

// SearchUserTaskAuditLogsError is the error of [Client.SearchUserTaskAuditLogs]. It has a predicate for each documented
// status.
type SearchUserTaskAuditLogsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUserTaskAuditLogsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUserTaskAuditLogsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUserTaskAuditLogsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchUserTaskAuditLogsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUserTaskAuditLogsError) IsInternal() bool { return e.Status == 500 }

// CompleteUserTaskError is the error of [Client.CompleteUserTask]. It has a predicate for each documented status.
type CompleteUserTaskError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CompleteUserTaskError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CompleteUserTaskError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CompleteUserTaskError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *CompleteUserTaskError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *CompleteUserTaskError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CompleteUserTaskError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CompleteUserTaskError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *CompleteUserTaskError) IsTimeout() bool { return e.Status == 504 }

// SearchUserTaskEffectiveVariablesError is the error of [Client.SearchUserTaskEffectiveVariables]. It has a predicate
// for each documented status.
type SearchUserTaskEffectiveVariablesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUserTaskEffectiveVariablesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUserTaskEffectiveVariablesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUserTaskEffectiveVariablesError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchUserTaskEffectiveVariablesError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUserTaskEffectiveVariablesError) IsInternal() bool { return e.Status == 500 }

// GetUserTaskFormError is the error of [Client.GetUserTaskForm]. It has a predicate for each documented status.
type GetUserTaskFormError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetUserTaskFormError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetUserTaskFormError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetUserTaskFormError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetUserTaskFormError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetUserTaskFormError) IsInternal() bool { return e.Status == 500 }

// SearchUserTaskVariablesError is the error of [Client.SearchUserTaskVariables]. It has a predicate for each documented
// status.
type SearchUserTaskVariablesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchUserTaskVariablesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchUserTaskVariablesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchUserTaskVariablesError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *SearchUserTaskVariablesError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchUserTaskVariablesError) IsInternal() bool { return e.Status == 500 }

// SearchVariablesError is the error of [Client.SearchVariables]. It has a predicate for each documented status.
type SearchVariablesError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchVariablesError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchVariablesError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *SearchVariablesError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchVariablesError) IsInternal() bool { return e.Status == 500 }

// GetVariableError is the error of [Client.GetVariable]. It has a predicate for each documented status.
type GetVariableError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *GetVariableError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetVariableError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetVariableError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *GetVariableError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetVariableError) IsInternal() bool { return e.Status == 500 }

// TriggerClusterRebalanceError is the error of [Client.TriggerClusterRebalance]. It has a predicate for each documented
// status.
type TriggerClusterRebalanceError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *TriggerClusterRebalanceError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *TriggerClusterRebalanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *TriggerClusterRebalanceError) IsForbidden() bool { return e.Status == 403 }

// IsConflict reports whether the status is 409: the entity already exists, or its state does not allow the operation.
func (e *TriggerClusterRebalanceError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *TriggerClusterRebalanceError) IsInternal() bool { return e.Status == 500 }

// IsBadGateway reports whether the status is 502: another node could not be reached.
func (e *TriggerClusterRebalanceError) IsBadGateway() bool { return e.Status == 502 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *TriggerClusterRebalanceError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *TriggerClusterRebalanceError) IsTimeout() bool { return e.Status == 504 }

// GetClusterRebalanceError is the error of [Client.GetClusterRebalance]. It has a predicate for each documented status.
type GetClusterRebalanceError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *GetClusterRebalanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *GetClusterRebalanceError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *GetClusterRebalanceError) IsInternal() bool { return e.Status == 500 }

// IsBadGateway reports whether the status is 502: another node could not be reached.
func (e *GetClusterRebalanceError) IsBadGateway() bool { return e.Status == 502 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *GetClusterRebalanceError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *GetClusterRebalanceError) IsTimeout() bool { return e.Status == 504 }

// CancelClusterRebalanceError is the error of [Client.CancelClusterRebalance]. It has a predicate for each documented
// status.
type CancelClusterRebalanceError struct{ APIError }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CancelClusterRebalanceError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CancelClusterRebalanceError) IsForbidden() bool { return e.Status == 403 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CancelClusterRebalanceError) IsInternal() bool { return e.Status == 500 }

// IsBadGateway reports whether the status is 502: another node could not be reached.
func (e *CancelClusterRebalanceError) IsBadGateway() bool { return e.Status == 502 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CancelClusterRebalanceError) IsUnavailable() bool { return e.Status == 503 }

// IsTimeout reports whether the status is 504: the request timed out; its outcome is unknown.
func (e *CancelClusterRebalanceError) IsTimeout() bool { return e.Status == 504 }

// CreateAPITokenError is the error of [Client.CreateAPIToken]. It has a predicate for each documented status.
type CreateAPITokenError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *CreateAPITokenError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *CreateAPITokenError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *CreateAPITokenError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: the user does not exist.
func (e *CreateAPITokenError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the user has a token with this name, has too many tokens, or is
// disabled.
func (e *CreateAPITokenError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *CreateAPITokenError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *CreateAPITokenError) IsUnavailable() bool { return e.Status == 503 }

// SearchAPITokensError is the error of [Client.SearchAPITokens]. It has a predicate for each documented status.
type SearchAPITokensError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchAPITokensError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchAPITokensError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchAPITokensError) IsInternal() bool { return e.Status == 500 }

// RevokeAPITokenError is the error of [Client.RevokeAPIToken]. It has a predicate for each documented status.
type RevokeAPITokenError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *RevokeAPITokenError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *RevokeAPITokenError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *RevokeAPITokenError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *RevokeAPITokenError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *RevokeAPITokenError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *RevokeAPITokenError) IsUnavailable() bool { return e.Status == 503 }

// SearchSessionsError is the error of [Client.SearchSessions]. It has a predicate for each documented status.
type SearchSessionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchSessionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchSessionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchSessionsError) IsInternal() bool { return e.Status == 500 }

// EndSessionError is the error of [Client.EndSession]. It has a predicate for each documented status.
type EndSessionError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EndSessionError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EndSessionError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EndSessionError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: no entity has this key or id.
func (e *EndSessionError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EndSessionError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *EndSessionError) IsUnavailable() bool { return e.Status == 503 }

// EndUserSessionsError is the error of [Client.EndUserSessions]. It has a predicate for each documented status.
type EndUserSessionsError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EndUserSessionsError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EndUserSessionsError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EndUserSessionsError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: the user does not exist.
func (e *EndUserSessionsError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EndUserSessionsError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *EndUserSessionsError) IsUnavailable() bool { return e.Status == 503 }

// SearchDisabledUsersError is the error of [Client.SearchDisabledUsers]. It has a predicate for each documented status.
type SearchDisabledUsersError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *SearchDisabledUsersError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *SearchDisabledUsersError) IsUnauthorized() bool { return e.Status == 401 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *SearchDisabledUsersError) IsInternal() bool { return e.Status == 500 }

// DisableUserError is the error of [Client.DisableUser]. It has a predicate for each documented status.
type DisableUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *DisableUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *DisableUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *DisableUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: the user does not exist.
func (e *DisableUserError) IsNotFound() bool { return e.Status == 404 }

// IsConflict reports whether the status is 409: the user is the caller or the last enabled administrator.
func (e *DisableUserError) IsConflict() bool { return e.Status == 409 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *DisableUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *DisableUserError) IsUnavailable() bool { return e.Status == 503 }

// EnableUserError is the error of [Client.EnableUser]. It has a predicate for each documented status.
type EnableUserError struct{ APIError }

// IsInvalid reports whether the status is 400: the request is malformed or invalid.
func (e *EnableUserError) IsInvalid() bool { return e.Status == 400 }

// IsUnauthorized reports whether the status is 401: the caller is not authenticated.
func (e *EnableUserError) IsUnauthorized() bool { return e.Status == 401 }

// IsForbidden reports whether the status is 403: the caller lacks permission.
func (e *EnableUserError) IsForbidden() bool { return e.Status == 403 }

// IsNotFound reports whether the status is 404: the user does not exist.
func (e *EnableUserError) IsNotFound() bool { return e.Status == 404 }

// IsInternal reports whether the status is 500: an internal server error occurred.
func (e *EnableUserError) IsInternal() bool { return e.Status == 500 }

// IsUnavailable reports whether the status is 503: the server is overloaded or not ready; nothing was executed.
func (e *EnableUserError) IsUnavailable() bool { return e.Status == 503 }
