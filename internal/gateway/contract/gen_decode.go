// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package contract

import (
	"math"
	"time"
)

var fieldsOfAPITokenFilter = fieldTable{names: []string{"tokenId", "name", "username"}, required: 0x0, closed: true}

func (v *APITokenFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "tokenId":
			if r.optional(&seen, 0) {
				v.TokenID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "username":
			if r.optional(&seen, 2) {
				v.Username = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfAPITokenFilter)
		}
	}
}

var fieldsOfAPITokenPermission = fieldTable{names: []string{"resourceType", "resourceId", "permissionTypes"}, required: 0x7, closed: true}

func (v *APITokenPermission) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "resourceType":
			if r.required(&seen, 0) {
				v.ResourceType = ResourceType(r.enum(valuesOfResourceType))
			}
		case "resourceId":
			if r.required(&seen, 1) {
				v.ResourceID = r.string(&stringRule1)
			}
		case "permissionTypes":
			if r.required(&seen, 2) {
				v.PermissionTypes = readList(r, &listRule2, func(r *reader) PermissionType { return PermissionType(r.enum(valuesOfPermissionType)) })
			}
		default:
			r.skipUnknown(&fieldsOfAPITokenPermission)
		}
	}
	r.checkRequired(&fieldsOfAPITokenPermission, seen)
}

var fieldsOfAPITokenRequest = fieldTable{names: []string{"name", "username", "expirationDate", "permissions", "tenantIds"}, required: 0x1, closed: true}

func (v *APITokenRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(&stringRule3)
			}
		case "username":
			if r.optional(&seen, 1) {
				v.Username = Some(r.string(&stringRule4))
			}
		case "expirationDate":
			if r.optional(&seen, 2) {
				v.ExpirationDate = Some(r.time())
			}
		case "permissions":
			if r.optional(&seen, 3) {
				v.Permissions = readList(r, &listRule5, readObject[APITokenPermission])
			}
		case "tenantIds":
			if r.optional(&seen, 4) {
				v.TenantIDs = readList(r, &listRule5, func(r *reader) string { return r.string(&stringRule4) })
			}
		default:
			r.skipUnknown(&fieldsOfAPITokenRequest)
		}
	}
	r.checkRequired(&fieldsOfAPITokenRequest, seen)
}

var fieldsOfAPITokenSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *APITokenSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"name", "username", "creationDate", "expirationDate"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(APITokenFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAPITokenSearchQuery)
		}
	}
}

var fieldsOfAdHocSubProcessActivateActivitiesInstruction = fieldTable{names: []string{"elements", "cancelRemainingInstances"}, required: 0x1, closed: false}

func (v *AdHocSubProcessActivateActivitiesInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elements":
			if r.required(&seen, 0) {
				v.Elements = readList(r, nil, readObject[AdHocSubProcessActivateActivityReference])
			}
		case "cancelRemainingInstances":
			if r.optional(&seen, 1) {
				v.CancelRemainingInstances = r.bool()
			}
		default:
			r.skipUnknown(&fieldsOfAdHocSubProcessActivateActivitiesInstruction)
		}
	}
	r.checkRequired(&fieldsOfAdHocSubProcessActivateActivitiesInstruction, seen)
}

var fieldsOfAdHocSubProcessActivateActivityReference = fieldTable{names: []string{"elementId", "variables"}, required: 0x1, closed: false}

func (v *AdHocSubProcessActivateActivityReference) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementId":
			if r.required(&seen, 0) {
				v.ElementID = r.string(nil)
			}
		case "variables":
			if r.optional(&seen, 1) {
				v.Variables = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfAdHocSubProcessActivateActivityReference)
		}
	}
	r.checkRequired(&fieldsOfAdHocSubProcessActivateActivityReference, seen)
}

var fieldsOfAgentDefinitionFilter = fieldTable{names: []string{"agentDefinitionKey", "agentType", "name", "elementId", "processDefinitionId", "processDefinitionKey", "processDefinitionVersion", "processDefinitionVersionTag", "tenantId"}, required: 0x0, closed: true}

func (v *AgentDefinitionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "agentDefinitionKey":
			if r.optional(&seen, 0) {
				v.AgentDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) AgentDefinitionKey { return AgentDefinitionKey(r.key()) })
			}
		case "agentType":
			if r.optional(&seen, 1) {
				v.AgentType = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) AgentDefinitionType { return AgentDefinitionType(r.enum(valuesOfAgentDefinitionType)) })
			}
		case "name":
			if r.optional(&seen, 2) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionId":
			if r.optional(&seen, 4) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) string { return r.string(&stringRule6) })
			}
		case "processDefinitionKey":
			if r.optional(&seen, 5) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 6) {
				v.ProcessDefinitionVersion = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionVersionTag":
			if r.optional(&seen, 7) {
				v.ProcessDefinitionVersionTag = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 8) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfAgentDefinitionFilter)
		}
	}
}

var fieldsOfAgentDefinitionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *AgentDefinitionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"agentDefinitionKey", "agentType", "name", "elementId", "processDefinitionId", "processDefinitionKey", "processDefinitionVersion", "processDefinitionVersionTag", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(AgentDefinitionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAgentDefinitionSearchQuery)
		}
	}
}

var fieldsOfAgentInstanceCreationRequest = fieldTable{names: []string{"elementInstanceKey", "jobKey", "jobLeaseToken", "history"}, required: 0xf, closed: false}

func (v *AgentInstanceCreationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementInstanceKey":
			if r.required(&seen, 0) {
				v.ElementInstanceKey = ElementInstanceKey(r.key())
			}
		case "jobKey":
			if r.required(&seen, 1) {
				v.JobKey = JobKey(r.key())
			}
		case "jobLeaseToken":
			if r.required(&seen, 2) {
				v.JobLeaseToken = r.string(&stringRule7)
			}
		case "history":
			if r.required(&seen, 3) {
				v.History = readList(r, &listRule2, readObject[AgentInstanceHistoryItem])
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceCreationRequest)
		}
	}
	r.checkRequired(&fieldsOfAgentInstanceCreationRequest, seen)
}

var fieldsOfAgentInstanceFilter = fieldTable{names: []string{"agentInstanceKey", "agentDefinitionKey", "status", "elementId", "processInstanceKey", "rootProcessInstanceKey", "processDefinitionKey", "tenantId", "creationDate", "lastUpdatedDate", "completionDate", "elementInstanceKeys", "processDefinitionId", "processDefinitionVersion", "processDefinitionVersionTag"}, required: 0x0, closed: true}

func (v *AgentInstanceFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "agentInstanceKey":
			if r.optional(&seen, 0) {
				v.AgentInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) AgentInstanceKey { return AgentInstanceKey(r.key()) })
			}
		case "agentDefinitionKey":
			if r.optional(&seen, 1) {
				v.AgentDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) AgentDefinitionKey { return AgentDefinitionKey(r.key()) })
			}
		case "status":
			if r.optional(&seen, 2) {
				v.Status = readFilter(r, basicOps|likeOp, func(r *reader) AgentInstanceStatus { return AgentInstanceStatus(r.enum(valuesOfAgentInstanceStatus)) })
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processInstanceKey":
			if r.optional(&seen, 4) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "rootProcessInstanceKey":
			if r.optional(&seen, 5) {
				v.RootProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "processDefinitionKey":
			if r.optional(&seen, 6) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "tenantId":
			if r.optional(&seen, 7) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "creationDate":
			if r.optional(&seen, 8) {
				v.CreationDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "lastUpdatedDate":
			if r.optional(&seen, 9) {
				v.LastUpdatedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "completionDate":
			if r.optional(&seen, 10) {
				v.CompletionDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "elementInstanceKeys":
			if r.optional(&seen, 11) {
				v.ElementInstanceKeys = readList(r, nil, func(r *reader) Filter[ElementInstanceKey] {
					return readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
				})
			}
		case "processDefinitionId":
			if r.optional(&seen, 12) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 13) {
				v.ProcessDefinitionVersion = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionVersionTag":
			if r.optional(&seen, 14) {
				v.ProcessDefinitionVersionTag = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceFilter)
		}
	}
}

var fieldsOfAgentInstanceHistoryFilter = fieldTable{names: []string{"historyItemKey", "role", "elementInstanceKey", "jobKey", "loopIteration", "commitStatus", "producedAt"}, required: 0x0, closed: true}

func (v *AgentInstanceHistoryFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "historyItemKey":
			if r.optional(&seen, 0) {
				v.HistoryItemKey = readFilter(r, basicOps|notInOp, func(r *reader) AgentHistoryItemKey { return AgentHistoryItemKey(r.key()) })
			}
		case "role":
			if r.optional(&seen, 1) {
				v.Role = readFilter(r, basicOps, func(r *reader) AgentInstanceHistoryRole {
					return AgentInstanceHistoryRole(r.enum(valuesOfAgentInstanceHistoryRole))
				})
			}
		case "elementInstanceKey":
			if r.optional(&seen, 2) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "jobKey":
			if r.optional(&seen, 3) {
				v.JobKey = readFilter(r, basicOps|notInOp, func(r *reader) JobKey { return JobKey(r.key()) })
			}
		case "loopIteration":
			if r.optional(&seen, 4) {
				v.LoopIteration = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "commitStatus":
			if r.optional(&seen, 5) {
				v.CommitStatus = readFilter(r, basicOps, func(r *reader) AgentInstanceHistoryCommitStatus {
					return AgentInstanceHistoryCommitStatus(r.enum(valuesOfAgentInstanceHistoryCommitStatus))
				})
			}
		case "producedAt":
			if r.optional(&seen, 6) {
				v.ProducedAt = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceHistoryFilter)
		}
	}
}

var fieldsOfAgentInstanceHistoryItem = fieldTable{names: []string{"historyItemId", "loopIteration", "role", "content", "toolCalls", "metrics", "producedAt", "tools", "model", "provider", "limits", "systemPrompt"}, required: 0x4f, closed: false}

func (v *AgentInstanceHistoryItem) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "historyItemId":
			if r.required(&seen, 0) {
				v.HistoryItemID = r.string(&stringRule1)
			}
		case "loopIteration":
			if r.required(&seen, 1) {
				v.LoopIteration = r.int32(1, math.MaxInt32)
			}
		case "role":
			if r.required(&seen, 2) {
				v.Role = AgentInstanceHistoryRole(r.enum(valuesOfAgentInstanceHistoryRole))
			}
		case "content":
			if r.required(&seen, 3) {
				v.Content = readList(r, nil, readObject[AgentInstanceMessageContent])
			}
		case "toolCalls":
			if r.optional(&seen, 4) {
				v.ToolCalls = readList(r, nil, readObject[AgentInstanceToolCall])
			}
		case "metrics":
			if r.optional(&seen, 5) {
				v.Metrics = new(AgentInstanceHistoryItemMetricsRequest)
				v.Metrics.decode(r)
			}
		case "producedAt":
			if r.required(&seen, 6) {
				v.ProducedAt = r.time()
			}
		case "tools":
			if r.optional(&seen, 7) {
				v.Tools = readList(r, nil, readObject[AgentTool])
			}
		case "model":
			if r.optional(&seen, 8) {
				v.Model = Some(r.string(nil))
			}
		case "provider":
			if r.optional(&seen, 9) {
				v.Provider = Some(r.string(nil))
			}
		case "limits":
			if r.optional(&seen, 10) {
				v.Limits = new(AgentInstanceLimits)
				v.Limits.decode(r)
			}
		case "systemPrompt":
			if r.optional(&seen, 11) {
				v.SystemPrompt = readList(r, nil, readObject[AgentInstanceMessageContent])
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceHistoryItem)
		}
	}
	r.checkRequired(&fieldsOfAgentInstanceHistoryItem, seen)
}

var fieldsOfAgentInstanceHistoryItemMetricsRequest = fieldTable{names: []string{"inputTokens", "outputTokens", "durationMs", "reasoningTokenCount", "cacheCreationTokenCount", "cacheReadTokenCount"}, required: 0x0, closed: false}

func (v *AgentInstanceHistoryItemMetricsRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "inputTokens":
			if r.nullable(&seen, 0, &v.InputTokens.state) {
				v.InputTokens = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "outputTokens":
			if r.nullable(&seen, 1, &v.OutputTokens.state) {
				v.OutputTokens = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "durationMs":
			if r.nullable(&seen, 2, &v.DurationMs.state) {
				v.DurationMs = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "reasoningTokenCount":
			if r.nullable(&seen, 3, &v.ReasoningTokenCount.state) {
				v.ReasoningTokenCount = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "cacheCreationTokenCount":
			if r.nullable(&seen, 4, &v.CacheCreationTokenCount.state) {
				v.CacheCreationTokenCount = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "cacheReadTokenCount":
			if r.nullable(&seen, 5, &v.CacheReadTokenCount.state) {
				v.CacheReadTokenCount = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceHistoryItemMetricsRequest)
		}
	}
}

var fieldsOfAgentInstanceHistorySearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *AgentInstanceHistorySearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"producedAt", "historyItemKey", "loopIteration"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(AgentInstanceHistoryFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceHistorySearchQuery)
		}
	}
}

var fieldsOfAgentInstanceLimits = fieldTable{names: []string{"maxModelCalls", "maxToolCalls", "maxTokens"}, required: 0x7, closed: false}

func (v *AgentInstanceLimits) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "maxModelCalls":
			if r.required(&seen, 0) {
				v.MaxModelCalls = r.int32(math.MinInt32, math.MaxInt32)
			}
		case "maxToolCalls":
			if r.required(&seen, 1) {
				v.MaxToolCalls = r.int32(math.MinInt32, math.MaxInt32)
			}
		case "maxTokens":
			if r.required(&seen, 2) {
				v.MaxTokens = r.integer(math.MinInt64, math.MaxInt64)
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceLimits)
		}
	}
	r.checkRequired(&fieldsOfAgentInstanceLimits, seen)
}

var fieldsOfAgentInstanceMessageContent = fieldTable{names: []string{"contentType", "text", "documentReference", "object"}, required: 0x0, closed: true}

func (v *AgentInstanceMessageContent) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "contentType":
			if r.optional(&seen, 0) {
				v.ContentType = Some(r.string(nil))
			}
		case "text":
			if r.optional(&seen, 1) {
				v.Text = Some(r.string(nil))
			}
		case "documentReference":
			if r.optional(&seen, 2) {
				v.DocumentReference = new(DocumentReference)
				v.DocumentReference.decode(r)
			}
		case "object":
			if r.optional(&seen, 3) {
				v.Object = r.raw()
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceMessageContent)
		}
	}
	if !v.ContentType.IsSet() {
		r.violateAt("contentType", "is required")
		return
	}
	switch v.ContentType.Value() {
	case "TEXT":
		r.checkRequired(&fieldTable{names: fieldsOfAgentInstanceMessageContent.names, required: 0x2}, seen)
	case "DOCUMENT":
		r.checkRequired(&fieldTable{names: fieldsOfAgentInstanceMessageContent.names, required: 0x4}, seen)
	case "OBJECT":
		r.checkRequired(&fieldTable{names: fieldsOfAgentInstanceMessageContent.names, required: 0x8}, seen)
	}
	r.checkVariant("contentType", v.ContentType.Value(), "TEXT", "DOCUMENT", "OBJECT")
}

var fieldsOfAgentInstanceSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *AgentInstanceSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"agentInstanceKey", "agentDefinitionKey", "status", "elementId", "processInstanceKey", "rootProcessInstanceKey", "processDefinitionKey", "tenantId", "creationDate", "lastUpdatedDate", "completionDate"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(AgentInstanceFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceSearchQuery)
		}
	}
}

var fieldsOfAgentInstanceToolCall = fieldTable{names: []string{"toolCallId", "toolName", "elementId", "arguments"}, required: 0x3, closed: false}

func (v *AgentInstanceToolCall) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "toolCallId":
			if r.required(&seen, 0) {
				v.ToolCallID = r.string(nil)
			}
		case "toolName":
			if r.required(&seen, 1) {
				v.ToolName = r.string(nil)
			}
		case "elementId":
			if r.nullable(&seen, 2, &v.ElementID.state) {
				v.ElementID = Some(r.string(nil))
			}
		case "arguments":
			if r.optional(&seen, 3) {
				v.Arguments = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceToolCall)
		}
	}
	r.checkRequired(&fieldsOfAgentInstanceToolCall, seen)
}

var fieldsOfAgentInstanceUpdateRequest = fieldTable{names: []string{"elementInstanceKey", "status", "jobKey", "jobLeaseToken", "history"}, required: 0xd, closed: false}

func (v *AgentInstanceUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementInstanceKey":
			if r.required(&seen, 0) {
				v.ElementInstanceKey = ElementInstanceKey(r.key())
			}
		case "status":
			if r.optional(&seen, 1) {
				v.Status = Some(AgentInstanceUpdateStatus(r.enum(valuesOfAgentInstanceUpdateStatus)))
			}
		case "jobKey":
			if r.required(&seen, 2) {
				v.JobKey = JobKey(r.key())
			}
		case "jobLeaseToken":
			if r.required(&seen, 3) {
				v.JobLeaseToken = r.string(&stringRule7)
			}
		case "history":
			if r.optional(&seen, 4) {
				v.History = readList(r, nil, readObject[AgentInstanceHistoryItem])
			}
		default:
			r.skipUnknown(&fieldsOfAgentInstanceUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfAgentInstanceUpdateRequest, seen)
}

var fieldsOfAgentTool = fieldTable{names: []string{"name", "description", "elementId"}, required: 0x1, closed: false}

func (v *AgentTool) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.nullable(&seen, 1, &v.Description.state) {
				v.Description = Some(r.string(nil))
			}
		case "elementId":
			if r.nullable(&seen, 2, &v.ElementID.state) {
				v.ElementID = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfAgentTool)
		}
	}
	r.checkRequired(&fieldsOfAgentTool, seen)
}

var fieldsOfAncestorScopeInstruction = fieldTable{names: []string{"ancestorScopeType", "ancestorElementInstanceKey"}, required: 0x0, closed: false}

func (v *AncestorScopeInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "ancestorScopeType":
			if r.optional(&seen, 0) {
				v.AncestorScopeType = Some(r.string(nil))
			}
		case "ancestorElementInstanceKey":
			if r.optional(&seen, 1) {
				v.AncestorElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfAncestorScopeInstruction)
		}
	}
	if !v.AncestorScopeType.IsSet() {
		r.violateAt("ancestorScopeType", "is required")
		return
	}
	switch v.AncestorScopeType.Value() {
	case "direct":
		r.checkRequired(&fieldTable{names: fieldsOfAncestorScopeInstruction.names, required: 0x2}, seen)
	}
	r.checkVariant("ancestorScopeType", v.AncestorScopeType.Value(), "direct", "inferred", "sourceParent")
}

var fieldsOfAuditLogFilter = fieldTable{names: []string{"auditLogKey", "processDefinitionKey", "processInstanceKey", "elementInstanceKey", "operationType", "result", "timestamp", "actorId", "actorType", "agentElementId", "entityKey", "entityType", "tenantId", "category", "deploymentKey", "formKey", "resourceKey", "batchOperationType", "processDefinitionId", "jobKey", "userTaskKey", "decisionRequirementsId", "decisionRequirementsKey", "decisionDefinitionId", "decisionDefinitionKey", "decisionEvaluationKey", "relatedEntityKey", "relatedEntityType", "entityDescription", "inboundChannelType", "inboundChannelToolName"}, required: 0x0, closed: true}

func (v *AuditLogFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "auditLogKey":
			if r.optional(&seen, 0) {
				v.AuditLogKey = readFilter(r, basicOps|notInOp, func(r *reader) AuditLogKey { return AuditLogKey(r.key()) })
			}
		case "processDefinitionKey":
			if r.optional(&seen, 1) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 2) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementInstanceKey":
			if r.optional(&seen, 3) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "operationType":
			if r.optional(&seen, 4) {
				v.OperationType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogOperationType {
					return AuditLogOperationType(r.enum(valuesOfAuditLogOperationType))
				})
			}
		case "result":
			if r.optional(&seen, 5) {
				v.Result = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogResultEnum { return AuditLogResultEnum(r.enum(valuesOfAuditLogResultEnum)) })
			}
		case "timestamp":
			if r.optional(&seen, 6) {
				v.Timestamp = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "actorId":
			if r.optional(&seen, 7) {
				v.ActorID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "actorType":
			if r.optional(&seen, 8) {
				v.ActorType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogActorType { return AuditLogActorType(r.enum(valuesOfAuditLogActorType)) })
			}
		case "agentElementId":
			if r.optional(&seen, 9) {
				v.AgentElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "entityKey":
			if r.optional(&seen, 10) {
				v.EntityKey = readFilter(r, basicOps|notInOp, readString)
			}
		case "entityType":
			if r.optional(&seen, 11) {
				v.EntityType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogEntityType { return AuditLogEntityType(r.enum(valuesOfAuditLogEntityType)) })
			}
		case "tenantId":
			if r.optional(&seen, 12) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "category":
			if r.optional(&seen, 13) {
				v.Category = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogCategory { return AuditLogCategory(r.enum(valuesOfAuditLogCategory)) })
			}
		case "deploymentKey":
			if r.optional(&seen, 14) {
				v.DeploymentKey = readFilter(r, basicOps|notInOp, func(r *reader) DeploymentKey { return DeploymentKey(r.key()) })
			}
		case "formKey":
			if r.optional(&seen, 15) {
				v.FormKey = readFilter(r, basicOps|notInOp, func(r *reader) FormKey { return FormKey(r.key()) })
			}
		case "resourceKey":
			if r.optional(&seen, 16) {
				v.ResourceKey = readFilter(r, basicOps|notInOp, func(r *reader) ResourceKey { return ResourceKey(r.key()) })
			}
		case "batchOperationType":
			if r.optional(&seen, 17) {
				v.BatchOperationType = readFilter(r, basicOps|likeOp, func(r *reader) BatchOperationType { return BatchOperationType(r.enum(valuesOfBatchOperationType)) })
			}
		case "processDefinitionId":
			if r.optional(&seen, 18) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "jobKey":
			if r.optional(&seen, 19) {
				v.JobKey = readFilter(r, basicOps|notInOp, func(r *reader) JobKey { return JobKey(r.key()) })
			}
		case "userTaskKey":
			if r.optional(&seen, 20) {
				v.UserTaskKey = readFilter(r, basicOps|notInOp, func(r *reader) UserTaskKey { return UserTaskKey(r.key()) })
			}
		case "decisionRequirementsId":
			if r.optional(&seen, 21) {
				v.DecisionRequirementsID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "decisionRequirementsKey":
			if r.optional(&seen, 22) {
				v.DecisionRequirementsKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionRequirementsKey { return DecisionRequirementsKey(r.key()) })
			}
		case "decisionDefinitionId":
			if r.optional(&seen, 23) {
				v.DecisionDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "decisionDefinitionKey":
			if r.optional(&seen, 24) {
				v.DecisionDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionDefinitionKey { return DecisionDefinitionKey(r.key()) })
			}
		case "decisionEvaluationKey":
			if r.optional(&seen, 25) {
				v.DecisionEvaluationKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionEvaluationKey { return DecisionEvaluationKey(r.key()) })
			}
		case "relatedEntityKey":
			if r.optional(&seen, 26) {
				v.RelatedEntityKey = readFilter(r, basicOps|notInOp, readString)
			}
		case "relatedEntityType":
			if r.optional(&seen, 27) {
				v.RelatedEntityType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogEntityType { return AuditLogEntityType(r.enum(valuesOfAuditLogEntityType)) })
			}
		case "entityDescription":
			if r.optional(&seen, 28) {
				v.EntityDescription = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "inboundChannelType":
			if r.optional(&seen, 29) {
				v.InboundChannelType = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "inboundChannelToolName":
			if r.optional(&seen, 30) {
				v.InboundChannelToolName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfAuditLogFilter)
		}
	}
}

var fieldsOfAuditLogSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *AuditLogSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"actorId", "actorType", "auditLogKey", "batchOperationKey", "batchOperationType", "category", "decisionDefinitionId", "decisionDefinitionKey", "decisionEvaluationKey", "decisionRequirementsId", "decisionRequirementsKey", "elementInstanceKey", "entityKey", "entityType", "jobKey", "operationType", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "inboundChannelType", "inboundChannelToolName", "result", "tenantId", "timestamp", "userTaskKey"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(AuditLogFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAuditLogSearchQueryRequest)
		}
	}
}

var fieldsOfAuthorizationFilter = fieldTable{names: []string{"ownerId", "ownerType", "resourceIds", "resourcePropertyNames", "resourceType"}, required: 0x0, closed: true}

func (v *AuthorizationFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "ownerId":
			if r.optional(&seen, 0) {
				v.OwnerID = Some(r.string(nil))
			}
		case "ownerType":
			if r.optional(&seen, 1) {
				v.OwnerType = Some(OwnerType(r.enum(valuesOfOwnerType)))
			}
		case "resourceIds":
			if r.optional(&seen, 2) {
				v.ResourceIDs = readList(r, nil, readString)
			}
		case "resourcePropertyNames":
			if r.optional(&seen, 3) {
				v.ResourcePropertyNames = readList(r, nil, readString)
			}
		case "resourceType":
			if r.optional(&seen, 4) {
				v.ResourceType = Some(ResourceType(r.enum(valuesOfResourceType)))
			}
		default:
			r.skipUnknown(&fieldsOfAuthorizationFilter)
		}
	}
}

var fieldsOfAuthorizationRequest = fieldTable{names: []string{"ownerId", "ownerType", "resourceId", "resourceType", "permissionTypes", "resourcePropertyName"}, required: 0x1b, closed: true}

func (v *AuthorizationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "ownerId":
			if r.required(&seen, 0) {
				v.OwnerID = r.string(nil)
			}
		case "ownerType":
			if r.required(&seen, 1) {
				v.OwnerType = OwnerType(r.enum(valuesOfOwnerType))
			}
		case "resourceId":
			if r.optional(&seen, 2) {
				v.ResourceID = Some(r.string(nil))
			}
		case "resourceType":
			if r.required(&seen, 3) {
				v.ResourceType = ResourceType(r.enum(valuesOfResourceType))
			}
		case "permissionTypes":
			if r.required(&seen, 4) {
				v.PermissionTypes = readList(r, nil, func(r *reader) PermissionType { return PermissionType(r.enum(valuesOfPermissionType)) })
			}
		case "resourcePropertyName":
			if r.optional(&seen, 5) {
				v.ResourcePropertyName = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfAuthorizationRequest)
		}
	}
	r.checkRequired(&fieldsOfAuthorizationRequest, seen)
	r.checkOneOf(&fieldsOfAuthorizationRequest, seen, 0x24)
}

var fieldsOfAuthorizationSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *AuthorizationSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"ownerId", "ownerType", "resourceId", "resourcePropertyName", "resourceType"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(AuthorizationFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfAuthorizationSearchQuery)
		}
	}
}

var fieldsOfBaseProcessInstanceFilterFields = fieldTable{names: []string{"startDate", "endDate", "state", "hasIncident", "suspendedDate", "tenantId", "variables", "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "batchOperationId", "batchOperationKey", "errorMessage", "hasRetriesLeft", "elementInstanceState", "elementId", "hasElementInstanceIncident", "incidentErrorHashCode", "tags", "businessId"}, required: 0x0, closed: true}

func (v *BaseProcessInstanceFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "startDate":
			if r.optional(&seen, 0) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 1) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "state":
			if r.optional(&seen, 2) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ProcessInstanceState {
					return ProcessInstanceState(r.enum(valuesOfProcessInstanceState))
				})
			}
		case "hasIncident":
			if r.optional(&seen, 3) {
				v.HasIncident = Some(r.bool())
			}
		case "suspendedDate":
			if r.optional(&seen, 4) {
				v.SuspendedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "variables":
			if r.optional(&seen, 6) {
				v.Variables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "processInstanceKey":
			if r.optional(&seen, 7) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentProcessInstanceKey":
			if r.optional(&seen, 8) {
				v.ParentProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentElementInstanceKey":
			if r.optional(&seen, 9) {
				v.ParentElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "batchOperationId":
			if r.optional(&seen, 10) {
				v.BatchOperationID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "batchOperationKey":
			if r.optional(&seen, 11) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 12) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasRetriesLeft":
			if r.optional(&seen, 13) {
				v.HasRetriesLeft = Some(r.bool())
			}
		case "elementInstanceState":
			if r.optional(&seen, 14) {
				v.ElementInstanceState = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "elementId":
			if r.optional(&seen, 15) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasElementInstanceIncident":
			if r.optional(&seen, 16) {
				v.HasElementInstanceIncident = Some(r.bool())
			}
		case "incidentErrorHashCode":
			if r.optional(&seen, 17) {
				v.IncidentErrorHashCode = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "tags":
			if r.optional(&seen, 18) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "businessId":
			if r.optional(&seen, 19) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfBaseProcessInstanceFilterFields)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfBatchOperationFilter = fieldTable{names: []string{"batchOperationKey", "operationType", "state", "actorType", "actorId"}, required: 0x0, closed: true}

func (v *BatchOperationFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "batchOperationKey":
			if r.optional(&seen, 0) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp, readString)
			}
		case "operationType":
			if r.optional(&seen, 1) {
				v.OperationType = readFilter(r, basicOps|likeOp, func(r *reader) BatchOperationType { return BatchOperationType(r.enum(valuesOfBatchOperationType)) })
			}
		case "state":
			if r.optional(&seen, 2) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) BatchOperationState { return BatchOperationState(r.enum(valuesOfBatchOperationState)) })
			}
		case "actorType":
			if r.optional(&seen, 3) {
				v.ActorType = Some(AuditLogActorType(r.enum(valuesOfAuditLogActorType)))
			}
		case "actorId":
			if r.optional(&seen, 4) {
				v.ActorID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfBatchOperationFilter)
		}
	}
}

var fieldsOfBatchOperationItemFilter = fieldTable{names: []string{"batchOperationKey", "itemKey", "processInstanceKey", "state", "operationType"}, required: 0x0, closed: true}

func (v *BatchOperationItemFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "batchOperationKey":
			if r.optional(&seen, 0) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp, readString)
			}
		case "itemKey":
			if r.optional(&seen, 1) {
				v.ItemKey = readFilter(r, basicOps|notInOp, readString)
			}
		case "processInstanceKey":
			if r.optional(&seen, 2) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "state":
			if r.optional(&seen, 3) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) BatchOperationItemState {
					return BatchOperationItemState(r.enum(valuesOfBatchOperationItemState))
				})
			}
		case "operationType":
			if r.optional(&seen, 4) {
				v.OperationType = readFilter(r, basicOps|likeOp, func(r *reader) BatchOperationType { return BatchOperationType(r.enum(valuesOfBatchOperationType)) })
			}
		default:
			r.skipUnknown(&fieldsOfBatchOperationItemFilter)
		}
	}
}

var fieldsOfBatchOperationItemSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *BatchOperationItemSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"batchOperationKey", "itemKey", "processInstanceKey", "processedDate", "state"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(BatchOperationItemFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfBatchOperationItemSearchQuery)
		}
	}
}

var fieldsOfBatchOperationSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *BatchOperationSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"batchOperationKey", "operationType", "state", "startDate", "endDate", "actorType", "actorId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(BatchOperationFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfBatchOperationSearchQuery)
		}
	}
}

var fieldsOfCancelProcessInstanceRequest = fieldTable{names: []string{"operationReference"}, required: 0x0, closed: true}

func (v *CancelProcessInstanceRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfCancelProcessInstanceRequest)
		}
	}
}

var fieldsOfChangeset = fieldTable{names: []string{"dueDate", "followUpDate", "candidateUsers", "candidateGroups", "priority"}, required: 0x0, closed: false}

func (v *Changeset) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "dueDate":
			if r.nullable(&seen, 0, &v.DueDate.state) {
				v.DueDate = Some(r.timeOrEmpty())
			}
		case "followUpDate":
			if r.nullable(&seen, 1, &v.FollowUpDate.state) {
				v.FollowUpDate = Some(r.timeOrEmpty())
			}
		case "candidateUsers":
			if r.optional(&seen, 2) {
				v.CandidateUsers = readList(r, nil, readString)
			}
		case "candidateGroups":
			if r.optional(&seen, 3) {
				v.CandidateGroups = readList(r, nil, readString)
			}
		case "priority":
			if r.nullable(&seen, 4, &v.Priority.state) {
				v.Priority = Some(r.int32(0, 100))
			}
		default:
			r.skipUnknown(&fieldsOfChangeset)
		}
	}
}

var fieldsOfClockPinRequest = fieldTable{names: []string{"timestamp"}, required: 0x1, closed: true}

func (v *ClockPinRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "timestamp":
			if r.required(&seen, 0) {
				v.Timestamp = r.integer(math.MinInt64, math.MaxInt64)
			}
		default:
			r.skipUnknown(&fieldsOfClockPinRequest)
		}
	}
	r.checkRequired(&fieldsOfClockPinRequest, seen)
}

var fieldsOfClusterRebalanceRequest = fieldTable{names: []string{"replicationLagThreshold", "replicationTimeout", "maxTransferAttempts", "leaderWaitTimeout"}, required: 0x0, closed: false}

func (v *ClusterRebalanceRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "replicationLagThreshold":
			if r.optional(&seen, 0) {
				v.ReplicationLagThreshold = Some(r.integer(0, math.MaxInt64))
			}
		case "replicationTimeout":
			if r.optional(&seen, 1) {
				v.ReplicationTimeout = Some(r.string(nil))
			}
		case "maxTransferAttempts":
			if r.optional(&seen, 2) {
				v.MaxTransferAttempts = Some(r.int32(1, math.MaxInt32))
			}
		case "leaderWaitTimeout":
			if r.optional(&seen, 3) {
				v.LeaderWaitTimeout = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfClusterRebalanceRequest)
		}
	}
}

var fieldsOfClusterRestoreRequest = fieldTable{names: []string{"from", "to", "backupIds", "overrides"}, required: 0x0, closed: false}

func (v *ClusterRestoreRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.nullable(&seen, 0, &v.From.state) {
				v.From = Some(r.time())
			}
		case "to":
			if r.nullable(&seen, 1, &v.To.state) {
				v.To = Some(r.time())
			}
		case "backupIds":
			if r.optional(&seen, 2) {
				v.BackupIDs = readList(r, nil, func(r *reader) int64 { return r.integer(math.MinInt64, math.MaxInt64) })
			}
		case "overrides":
			if r.optional(&seen, 3) {
				v.Overrides = readMap(r, nil, readObject[RestoreRequest])
			}
		default:
			r.skipUnknown(&fieldsOfClusterRestoreRequest)
		}
	}
}

var fieldsOfClusterVariableSearchQueryFilterRequest = fieldTable{names: []string{"name", "value", "scope", "tenantId", "isTruncated", "metadata", "kind"}, required: 0x0, closed: true}

func (v *ClusterVariableSearchQueryFilterRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.optional(&seen, 0) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "value":
			if r.optional(&seen, 1) {
				v.Value = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "scope":
			if r.optional(&seen, 2) {
				v.Scope = readFilter(r, basicOps|likeOp, func(r *reader) ClusterVariableScope {
					return ClusterVariableScope(r.enum(valuesOfClusterVariableScope))
				})
			}
		case "tenantId":
			if r.optional(&seen, 3) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "isTruncated":
			if r.optional(&seen, 4) {
				v.IsTruncated = Some(r.bool())
			}
		case "metadata":
			if r.optional(&seen, 5) {
				v.Metadata = readMap(r, nil, func(r *reader) Filter[JSON] {
					return readFilter(r, basicOps|ordinalOps|likeOp, func(r *reader) JSON { return r.stringOrNumber() })
				})
			}
		case "kind":
			if r.optional(&seen, 6) {
				v.Kind = readFilter(r, basicOps|likeOp, func(r *reader) ClusterVariableKind { return ClusterVariableKind(r.enum(valuesOfClusterVariableKind)) })
			}
		default:
			r.skipUnknown(&fieldsOfClusterVariableSearchQueryFilterRequest)
		}
	}
}

var fieldsOfClusterVariableSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ClusterVariableSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"name", "value", "tenantId", "scope"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ClusterVariableSearchQueryFilterRequest)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfClusterVariableSearchQueryRequest)
		}
	}
}

var fieldsOfConditionalEvaluationInstruction = fieldTable{names: []string{"tenantId", "processDefinitionKey", "variables"}, required: 0x4, closed: false}

func (v *ConditionalEvaluationInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "tenantId":
			if r.optional(&seen, 0) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 1) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "variables":
			if r.required(&seen, 2) {
				v.Variables = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfConditionalEvaluationInstruction)
		}
	}
	r.checkRequired(&fieldsOfConditionalEvaluationInstruction, seen)
}

var fieldsOfCorrelatedMessageSubscriptionFilter = fieldTable{names: []string{"businessId", "correlationKey", "correlationTime", "elementId", "elementInstanceKey", "messageKey", "messageName", "partitionId", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "subscriptionKey", "tenantId"}, required: 0x0, closed: true}

func (v *CorrelatedMessageSubscriptionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "businessId":
			if r.optional(&seen, 0) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "correlationKey":
			if r.optional(&seen, 1) {
				v.CorrelationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "correlationTime":
			if r.optional(&seen, 2) {
				v.CorrelationTime = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementInstanceKey":
			if r.optional(&seen, 4) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "messageKey":
			if r.optional(&seen, 5) {
				v.MessageKey = readFilter(r, basicOps|notInOp, func(r *reader) MessageKey { return MessageKey(r.key()) })
			}
		case "messageName":
			if r.optional(&seen, 6) {
				v.MessageName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "partitionId":
			if r.optional(&seen, 7) {
				v.PartitionID = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionId":
			if r.optional(&seen, 8) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionKey":
			if r.optional(&seen, 9) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 10) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "subscriptionKey":
			if r.optional(&seen, 11) {
				v.SubscriptionKey = readFilter(r, basicOps|notInOp, func(r *reader) MessageSubscriptionKey { return MessageSubscriptionKey(r.key()) })
			}
		case "tenantId":
			if r.optional(&seen, 12) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfCorrelatedMessageSubscriptionFilter)
		}
	}
}

var fieldsOfCorrelatedMessageSubscriptionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *CorrelatedMessageSubscriptionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"businessId", "correlationKey", "correlationTime", "elementId", "elementInstanceKey", "messageKey", "messageName", "partitionId", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "subscriptionKey", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(CorrelatedMessageSubscriptionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfCorrelatedMessageSubscriptionSearchQuery)
		}
	}
}

var fieldsOfCreateClusterVariableRequest = fieldTable{names: []string{"name", "value", "metadata", "kind"}, required: 0x3, closed: false}

func (v *CreateClusterVariableRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(&stringRule10)
			}
		case "value":
			if r.required(&seen, 1) {
				v.Value = r.raw()
			}
		case "metadata":
			if r.optional(&seen, 2) {
				v.Metadata = readMap(r, &listRule11, func(r *reader) JSON { return r.stringOrNumber() })
			}
		case "kind":
			if r.optional(&seen, 3) {
				v.Kind = Some(ClusterVariableKind(r.enum(valuesOfClusterVariableKind)))
			}
		default:
			r.skipUnknown(&fieldsOfCreateClusterVariableRequest)
		}
	}
	r.checkRequired(&fieldsOfCreateClusterVariableRequest, seen)
}

var fieldsOfCreateGlobalTaskListenerRequest = fieldTable{names: []string{"type", "retries", "afterNonGlobal", "priority", "eventTypes", "id"}, required: 0x31, closed: false}

func (v *CreateGlobalTaskListenerRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "type":
			if r.required(&seen, 0) {
				v.Type = r.string(nil)
			}
		case "retries":
			if r.optional(&seen, 1) {
				v.Retries = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "afterNonGlobal":
			if r.optional(&seen, 2) {
				v.AfterNonGlobal = Some(r.bool())
			}
		case "priority":
			if r.optional(&seen, 3) {
				v.Priority = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "eventTypes":
			if r.required(&seen, 4) {
				v.EventTypes = readList(r, nil, func(r *reader) GlobalTaskListenerEventType {
					return GlobalTaskListenerEventType(r.enum(valuesOfGlobalTaskListenerEventType))
				})
			}
		case "id":
			if r.required(&seen, 5) {
				v.ID = r.string(&stringRule7)
			}
		default:
			r.skipUnknown(&fieldsOfCreateGlobalTaskListenerRequest)
		}
	}
	r.checkRequired(&fieldsOfCreateGlobalTaskListenerRequest, seen)
}

var fieldsOfDecisionDefinitionFilter = fieldTable{names: []string{"decisionDefinitionId", "name", "isLatestVersion", "version", "decisionRequirementsId", "tenantId", "decisionDefinitionKey", "decisionRequirementsKey", "decisionRequirementsName", "decisionRequirementsVersion"}, required: 0x0, closed: true}

func (v *DecisionDefinitionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "decisionDefinitionId":
			if r.optional(&seen, 0) {
				v.DecisionDefinitionID = Some(r.string(&stringRule6))
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = Some(r.string(nil))
			}
		case "isLatestVersion":
			if r.optional(&seen, 2) {
				v.IsLatestVersion = Some(r.bool())
			}
		case "version":
			if r.optional(&seen, 3) {
				v.Version = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "decisionRequirementsId":
			if r.optional(&seen, 4) {
				v.DecisionRequirementsID = Some(r.string(nil))
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "decisionDefinitionKey":
			if r.optional(&seen, 6) {
				v.DecisionDefinitionKey = Some(DecisionDefinitionKey(r.key()))
			}
		case "decisionRequirementsKey":
			if r.optional(&seen, 7) {
				v.DecisionRequirementsKey = Some(DecisionRequirementsKey(r.key()))
			}
		case "decisionRequirementsName":
			if r.optional(&seen, 8) {
				v.DecisionRequirementsName = Some(r.string(nil))
			}
		case "decisionRequirementsVersion":
			if r.optional(&seen, 9) {
				v.DecisionRequirementsVersion = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		default:
			r.skipUnknown(&fieldsOfDecisionDefinitionFilter)
		}
	}
}

var fieldsOfDecisionDefinitionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *DecisionDefinitionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"decisionDefinitionKey", "decisionDefinitionId", "name", "version", "decisionRequirementsId", "decisionRequirementsKey", "decisionRequirementsName", "decisionRequirementsVersion", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(DecisionDefinitionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfDecisionDefinitionSearchQuery)
		}
	}
}

var fieldsOfDecisionEvaluationInstruction = fieldTable{names: []string{"decisionDefinitionId", "variables", "tenantId", "decisionDefinitionKey"}, required: 0x0, closed: true}

func (v *DecisionEvaluationInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "decisionDefinitionId":
			if r.optional(&seen, 0) {
				v.DecisionDefinitionID = Some(r.string(&stringRule6))
			}
		case "variables":
			if r.optional(&seen, 1) {
				v.Variables = r.rawObject()
			}
		case "tenantId":
			if r.optional(&seen, 2) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "decisionDefinitionKey":
			if r.optional(&seen, 3) {
				v.DecisionDefinitionKey = Some(DecisionDefinitionKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfDecisionEvaluationInstruction)
		}
	}
	r.checkOneOf(&fieldsOfDecisionEvaluationInstruction, seen, 0x9)
}

var fieldsOfDecisionInstanceDeletionBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *DecisionInstanceDeletionBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfDecisionInstanceDeletionBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfDecisionInstanceDeletionBatchOperationRequest, seen)
}

var fieldsOfDecisionInstanceFilter = fieldTable{names: []string{"decisionEvaluationInstanceKey", "state", "evaluationFailure", "evaluationDate", "decisionDefinitionId", "decisionDefinitionName", "decisionDefinitionVersion", "decisionDefinitionType", "tenantId", "decisionEvaluationKey", "processDefinitionKey", "processInstanceKey", "businessId", "decisionDefinitionKey", "elementInstanceKey", "rootDecisionDefinitionKey", "decisionRequirementsKey"}, required: 0x0, closed: true}

func (v *DecisionInstanceFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "decisionEvaluationInstanceKey":
			if r.optional(&seen, 0) {
				v.DecisionEvaluationInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) string { return r.string(&stringRule12) })
			}
		case "state":
			if r.optional(&seen, 1) {
				v.State = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) DecisionInstanceState {
					return DecisionInstanceState(r.enum(valuesOfDecisionInstanceState))
				})
			}
		case "evaluationFailure":
			if r.optional(&seen, 2) {
				v.EvaluationFailure = Some(r.string(nil))
			}
		case "evaluationDate":
			if r.optional(&seen, 3) {
				v.EvaluationDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "decisionDefinitionId":
			if r.optional(&seen, 4) {
				v.DecisionDefinitionID = Some(r.string(&stringRule6))
			}
		case "decisionDefinitionName":
			if r.optional(&seen, 5) {
				v.DecisionDefinitionName = Some(r.string(nil))
			}
		case "decisionDefinitionVersion":
			if r.optional(&seen, 6) {
				v.DecisionDefinitionVersion = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "decisionDefinitionType":
			if r.optional(&seen, 7) {
				v.DecisionDefinitionType = Some(DecisionDefinitionType(r.enum(valuesOfDecisionDefinitionType)))
			}
		case "tenantId":
			if r.optional(&seen, 8) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "decisionEvaluationKey":
			if r.optional(&seen, 9) {
				v.DecisionEvaluationKey = Some(DecisionEvaluationKey(r.key()))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 10) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "processInstanceKey":
			if r.optional(&seen, 11) {
				v.ProcessInstanceKey = Some(ProcessInstanceKey(r.key()))
			}
		case "businessId":
			if r.optional(&seen, 12) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "decisionDefinitionKey":
			if r.optional(&seen, 13) {
				v.DecisionDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionDefinitionKey { return DecisionDefinitionKey(r.key()) })
			}
		case "elementInstanceKey":
			if r.optional(&seen, 14) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "rootDecisionDefinitionKey":
			if r.optional(&seen, 15) {
				v.RootDecisionDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionDefinitionKey { return DecisionDefinitionKey(r.key()) })
			}
		case "decisionRequirementsKey":
			if r.optional(&seen, 16) {
				v.DecisionRequirementsKey = readFilter(r, basicOps|notInOp, func(r *reader) DecisionRequirementsKey { return DecisionRequirementsKey(r.key()) })
			}
		default:
			r.skipUnknown(&fieldsOfDecisionInstanceFilter)
		}
	}
}

var fieldsOfDecisionInstanceSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *DecisionInstanceSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"businessId", "decisionDefinitionId", "decisionDefinitionKey", "decisionDefinitionName", "decisionDefinitionType", "decisionDefinitionVersion", "decisionEvaluationInstanceKey", "decisionEvaluationKey", "elementInstanceKey", "evaluationDate", "evaluationFailure", "processDefinitionKey", "processInstanceKey", "rootDecisionDefinitionKey", "state", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(DecisionInstanceFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfDecisionInstanceSearchQuery)
		}
	}
}

var fieldsOfDecisionRequirementsFilter = fieldTable{names: []string{"decisionRequirementsName", "decisionRequirementsId", "decisionRequirementsKey", "version", "tenantId", "resourceName"}, required: 0x0, closed: true}

func (v *DecisionRequirementsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "decisionRequirementsName":
			if r.optional(&seen, 0) {
				v.DecisionRequirementsName = Some(r.string(nil))
			}
		case "decisionRequirementsId":
			if r.optional(&seen, 1) {
				v.DecisionRequirementsID = Some(r.string(nil))
			}
		case "decisionRequirementsKey":
			if r.optional(&seen, 2) {
				v.DecisionRequirementsKey = Some(DecisionRequirementsKey(r.key()))
			}
		case "version":
			if r.optional(&seen, 3) {
				v.Version = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "tenantId":
			if r.optional(&seen, 4) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "resourceName":
			if r.optional(&seen, 5) {
				v.ResourceName = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfDecisionRequirementsFilter)
		}
	}
}

var fieldsOfDecisionRequirementsSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *DecisionRequirementsSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"decisionRequirementsKey", "decisionRequirementsName", "version", "decisionRequirementsId", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(DecisionRequirementsFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfDecisionRequirementsSearchQuery)
		}
	}
}

var fieldsOfDeleteResourceRequest = fieldTable{names: []string{"operationReference", "deleteHistory"}, required: 0x0, closed: true}

func (v *DeleteResourceRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		case "deleteHistory":
			if r.optional(&seen, 1) {
				v.DeleteHistory = r.bool()
			}
		default:
			r.skipUnknown(&fieldsOfDeleteResourceRequest)
		}
	}
}

var fieldsOfDisabledUserFilter = fieldTable{names: []string{"username"}, required: 0x0, closed: true}

func (v *DisabledUserFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "username":
			if r.optional(&seen, 0) {
				v.Username = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfDisabledUserFilter)
		}
	}
}

var fieldsOfDisabledUserSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *DisabledUserSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"username", "disabledDate"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(DisabledUserFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfDisabledUserSearchQuery)
		}
	}
}

var fieldsOfDocumentLinkRequest = fieldTable{names: []string{"timeToLive"}, required: 0x0, closed: false}

func (v *DocumentLinkRequest) decode(r *reader) {
	v.TimeToLive = 3600000
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "timeToLive":
			if r.optional(&seen, 0) {
				v.TimeToLive = r.integer(math.MinInt64, math.MaxInt64)
			}
		default:
			r.skipUnknown(&fieldsOfDocumentLinkRequest)
		}
	}
}

var fieldsOfDocumentMetadata = fieldTable{names: []string{"contentType", "fileName", "expiresAt", "size", "processDefinitionId", "processInstanceKey", "customProperties"}, required: 0x0, closed: false}

func (v *DocumentMetadata) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "contentType":
			if r.optional(&seen, 0) {
				v.ContentType = Some(r.string(nil))
			}
		case "fileName":
			if r.optional(&seen, 1) {
				v.FileName = Some(r.string(nil))
			}
		case "expiresAt":
			if r.optional(&seen, 2) {
				v.ExpiresAt = Some(r.time())
			}
		case "size":
			if r.optional(&seen, 3) {
				v.Size = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "processDefinitionId":
			if r.optional(&seen, 4) {
				v.ProcessDefinitionID = Some(r.string(&stringRule6))
			}
		case "processInstanceKey":
			if r.optional(&seen, 5) {
				v.ProcessInstanceKey = Some(ProcessInstanceKey(r.key()))
			}
		case "customProperties":
			if r.optional(&seen, 6) {
				v.CustomProperties = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfDocumentMetadata)
		}
	}
}

var fieldsOfDocumentMetadataResponse = fieldTable{names: []string{"contentType", "fileName", "expiresAt", "size", "processDefinitionId", "processInstanceKey", "customProperties"}, required: 0x4b, closed: false}

func (v *DocumentMetadataResponse) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "contentType":
			if r.required(&seen, 0) {
				v.ContentType = r.string(nil)
			}
		case "fileName":
			if r.required(&seen, 1) {
				v.FileName = r.string(nil)
			}
		case "expiresAt":
			if r.nullable(&seen, 2, &v.ExpiresAt.state) {
				v.ExpiresAt = Some(r.time())
			}
		case "size":
			if r.required(&seen, 3) {
				v.Size = r.integer(math.MinInt64, math.MaxInt64)
			}
		case "processDefinitionId":
			if r.nullable(&seen, 4, &v.ProcessDefinitionID.state) {
				v.ProcessDefinitionID = Some(r.string(&stringRule6))
			}
		case "processInstanceKey":
			if r.nullable(&seen, 5, &v.ProcessInstanceKey.state) {
				v.ProcessInstanceKey = Some(ProcessInstanceKey(r.key()))
			}
		case "customProperties":
			if r.required(&seen, 6) {
				v.CustomProperties = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfDocumentMetadataResponse)
		}
	}
	r.checkRequired(&fieldsOfDocumentMetadataResponse, seen)
}

var fieldsOfDocumentReference = fieldTable{names: []string{"camunda.document.type", "storeId", "documentId", "contentHash", "metadata"}, required: 0x17, closed: false}

func (v *DocumentReference) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "camunda.document.type":
			if r.required(&seen, 0) {
				v.CamundaDocumentType = DocumentReferenceCamundaDocumentType(r.enum(valuesOfDocumentReferenceCamundaDocumentType))
			}
		case "storeId":
			if r.required(&seen, 1) {
				v.StoreID = r.string(nil)
			}
		case "documentId":
			if r.required(&seen, 2) {
				v.DocumentID = r.string(nil)
			}
		case "contentHash":
			if r.nullable(&seen, 3, &v.ContentHash.state) {
				v.ContentHash = Some(r.string(nil))
			}
		case "metadata":
			if r.required(&seen, 4) {
				v.Metadata.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfDocumentReference)
		}
	}
	r.checkRequired(&fieldsOfDocumentReference, seen)
}

var fieldsOfElementInstanceFilter = fieldTable{names: []string{"processDefinitionId", "state", "type", "elementId", "elementName", "hasIncident", "tenantId", "elementInstanceKey", "processInstanceKey", "processDefinitionKey", "incidentKey", "startDate", "endDate", "elementInstanceScopeKey", "$or"}, required: 0x0, closed: true}

func (v *ElementInstanceFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "processDefinitionId":
			if r.optional(&seen, 0) {
				v.ProcessDefinitionID = Some(r.string(&stringRule6))
			}
		case "state":
			if r.optional(&seen, 1) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "type":
			if r.optional(&seen, 2) {
				v.Type = Some(ElementInstanceType(r.enum(valuesOfElementInstanceType)))
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementName":
			if r.optional(&seen, 4) {
				v.ElementName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasIncident":
			if r.optional(&seen, 5) {
				v.HasIncident = Some(r.bool())
			}
		case "tenantId":
			if r.optional(&seen, 6) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "elementInstanceKey":
			if r.optional(&seen, 7) {
				v.ElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		case "processInstanceKey":
			if r.optional(&seen, 8) {
				v.ProcessInstanceKey = Some(ProcessInstanceKey(r.key()))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 9) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "incidentKey":
			if r.optional(&seen, 10) {
				v.IncidentKey = Some(IncidentKey(r.key()))
			}
		case "startDate":
			if r.optional(&seen, 11) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 12) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "elementInstanceScopeKey":
			if r.optional(&seen, 13) {
				v.ElementInstanceScopeKey = Some(ScopeKey(r.key()))
			}
		case "$or":
			if r.optional(&seen, 14) {
				v.Or = readList(r, nil, readObject[ElementInstanceFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfElementInstanceFilter)
		}
	}
}

var fieldsOfElementInstanceFilterFields = fieldTable{names: []string{"processDefinitionId", "state", "type", "elementId", "elementName", "hasIncident", "tenantId", "elementInstanceKey", "processInstanceKey", "processDefinitionKey", "incidentKey", "startDate", "endDate", "elementInstanceScopeKey"}, required: 0x0, closed: true}

func (v *ElementInstanceFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "processDefinitionId":
			if r.optional(&seen, 0) {
				v.ProcessDefinitionID = Some(r.string(&stringRule6))
			}
		case "state":
			if r.optional(&seen, 1) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "type":
			if r.optional(&seen, 2) {
				v.Type = Some(ElementInstanceType(r.enum(valuesOfElementInstanceType)))
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementName":
			if r.optional(&seen, 4) {
				v.ElementName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasIncident":
			if r.optional(&seen, 5) {
				v.HasIncident = Some(r.bool())
			}
		case "tenantId":
			if r.optional(&seen, 6) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "elementInstanceKey":
			if r.optional(&seen, 7) {
				v.ElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		case "processInstanceKey":
			if r.optional(&seen, 8) {
				v.ProcessInstanceKey = Some(ProcessInstanceKey(r.key()))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 9) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "incidentKey":
			if r.optional(&seen, 10) {
				v.IncidentKey = Some(IncidentKey(r.key()))
			}
		case "startDate":
			if r.optional(&seen, 11) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 12) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "elementInstanceScopeKey":
			if r.optional(&seen, 13) {
				v.ElementInstanceScopeKey = Some(ScopeKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfElementInstanceFilterFields)
		}
	}
}

var fieldsOfElementInstanceSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ElementInstanceSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"elementInstanceKey", "processInstanceKey", "processDefinitionKey", "processDefinitionId", "startDate", "endDate", "elementId", "elementName", "type", "state", "incidentKey", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ElementInstanceFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfElementInstanceSearchQuery)
		}
	}
}

var fieldsOfElementInstanceWaitStateFilter = fieldTable{names: []string{"elementInstanceKey", "processInstanceKey", "rootProcessInstanceKey", "elementId", "elementType", "waitStateType"}, required: 0x0, closed: true}

func (v *ElementInstanceWaitStateFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementInstanceKey":
			if r.optional(&seen, 0) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 1) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "rootProcessInstanceKey":
			if r.optional(&seen, 2) {
				v.RootProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementType":
			if r.optional(&seen, 4) {
				v.ElementType = readFilter(r, basicOps|likeOp, func(r *reader) WaitStateElementType {
					return WaitStateElementType(r.enum(valuesOfWaitStateElementType))
				})
			}
		case "waitStateType":
			if r.optional(&seen, 5) {
				v.WaitStateType = readFilter(r, basicOps|likeOp, func(r *reader) WaitStateType { return WaitStateType(r.enum(valuesOfWaitStateType)) })
			}
		default:
			r.skipUnknown(&fieldsOfElementInstanceWaitStateFilter)
		}
	}
}

var fieldsOfElementInstanceWaitStateQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ElementInstanceWaitStateQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"elementInstanceKey", "processInstanceKey", "rootProcessInstanceKey", "elementId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ElementInstanceWaitStateFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfElementInstanceWaitStateQuery)
		}
	}
}

var fieldsOfExpressionEvaluationRequest = fieldTable{names: []string{"expression", "tenantId", "scopeKey", "variables"}, required: 0x1, closed: false}

func (v *ExpressionEvaluationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "expression":
			if r.required(&seen, 0) {
				v.Expression = r.string(nil)
			}
		case "tenantId":
			if r.optional(&seen, 1) {
				v.TenantID = Some(r.string(nil))
			}
		case "scopeKey":
			if r.optional(&seen, 2) {
				v.ScopeKey = Some(ScopeKey(r.key()))
			}
		case "variables":
			if r.optional(&seen, 3) {
				v.Variables = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfExpressionEvaluationRequest)
		}
	}
	r.checkRequired(&fieldsOfExpressionEvaluationRequest, seen)
}

var fieldsOfGlobalTaskListenerSearchQueryFilterRequest = fieldTable{names: []string{"id", "type", "retries", "eventTypes", "afterNonGlobal", "priority", "source"}, required: 0x0, closed: true}

func (v *GlobalTaskListenerSearchQueryFilterRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "id":
			if r.optional(&seen, 0) {
				v.ID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "type":
			if r.optional(&seen, 1) {
				v.Type = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "retries":
			if r.optional(&seen, 2) {
				v.Retries = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "eventTypes":
			if r.optional(&seen, 3) {
				v.EventTypes = readList(r, nil, func(r *reader) Filter[GlobalTaskListenerEventType] {
					return readFilter(r, basicOps|likeOp, func(r *reader) GlobalTaskListenerEventType {
						return GlobalTaskListenerEventType(r.enum(valuesOfGlobalTaskListenerEventType))
					})
				})
			}
		case "afterNonGlobal":
			if r.optional(&seen, 4) {
				v.AfterNonGlobal = Some(r.bool())
			}
		case "priority":
			if r.optional(&seen, 5) {
				v.Priority = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "source":
			if r.optional(&seen, 6) {
				v.Source = readFilter(r, basicOps|likeOp, func(r *reader) GlobalListenerSource {
					return GlobalListenerSource(r.enum(valuesOfGlobalListenerSource))
				})
			}
		default:
			r.skipUnknown(&fieldsOfGlobalTaskListenerSearchQueryFilterRequest)
		}
	}
}

var fieldsOfGlobalTaskListenerSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *GlobalTaskListenerSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"id", "type", "afterNonGlobal", "priority", "source"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(GlobalTaskListenerSearchQueryFilterRequest)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfGlobalTaskListenerSearchQueryRequest)
		}
	}
}

var fieldsOfGroupCreateRequest = fieldTable{names: []string{"groupId", "name", "description"}, required: 0x3, closed: true}

func (v *GroupCreateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "groupId":
			if r.required(&seen, 0) {
				v.GroupID = r.string(&stringRule1)
			}
		case "name":
			if r.required(&seen, 1) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 2) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfGroupCreateRequest)
		}
	}
	r.checkRequired(&fieldsOfGroupCreateRequest, seen)
}

var fieldsOfGroupFilter = fieldTable{names: []string{"groupId", "name", "$or"}, required: 0x0, closed: true}

func (v *GroupFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "groupId":
			if r.optional(&seen, 0) {
				v.GroupID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "$or":
			if r.optional(&seen, 2) {
				v.Or = readList(r, nil, readObject[GroupFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfGroupFilter)
		}
	}
}

var fieldsOfGroupFilterFields = fieldTable{names: []string{"groupId", "name"}, required: 0x0, closed: true}

func (v *GroupFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "groupId":
			if r.optional(&seen, 0) {
				v.GroupID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfGroupFilterFields)
		}
	}
}

var fieldsOfGroupSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *GroupSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"name", "groupId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(GroupFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfGroupSearchQueryRequest)
		}
	}
}

var fieldsOfGroupUpdateRequest = fieldTable{names: []string{"name", "description"}, required: 0x1, closed: false}

func (v *GroupUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 1) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfGroupUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfGroupUpdateRequest, seen)
}

var fieldsOfIncidentFilter = fieldTable{names: []string{"processDefinitionId", "errorType", "errorMessage", "elementId", "creationTime", "state", "tenantId", "incidentKey", "processDefinitionKey", "processInstanceKey", "elementInstanceKey", "jobKey"}, required: 0x0, closed: true}

func (v *IncidentFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "processDefinitionId":
			if r.optional(&seen, 0) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorType":
			if r.optional(&seen, 1) {
				v.ErrorType = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) IncidentErrorType { return IncidentErrorType(r.enum(valuesOfIncidentErrorType)) })
			}
		case "errorMessage":
			if r.optional(&seen, 2) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementId":
			if r.optional(&seen, 3) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "creationTime":
			if r.optional(&seen, 4) {
				v.CreationTime = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "state":
			if r.optional(&seen, 5) {
				v.State = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) IncidentState { return IncidentState(r.enum(valuesOfIncidentState)) })
			}
		case "tenantId":
			if r.optional(&seen, 6) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "incidentKey":
			if r.optional(&seen, 7) {
				v.IncidentKey = readFilter(r, basicOps|notInOp, func(r *reader) IncidentKey { return IncidentKey(r.key()) })
			}
		case "processDefinitionKey":
			if r.optional(&seen, 8) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 9) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementInstanceKey":
			if r.optional(&seen, 10) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "jobKey":
			if r.optional(&seen, 11) {
				v.JobKey = readFilter(r, basicOps|notInOp, func(r *reader) JobKey { return JobKey(r.key()) })
			}
		default:
			r.skipUnknown(&fieldsOfIncidentFilter)
		}
	}
}

var fieldsOfIncidentProcessInstanceStatisticsByDefinitionFilter = fieldTable{names: []string{"errorHashCode"}, required: 0x1, closed: true}

func (v *IncidentProcessInstanceStatisticsByDefinitionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "errorHashCode":
			if r.required(&seen, 0) {
				v.ErrorHashCode = r.int32(math.MinInt32, math.MaxInt32)
			}
		default:
			r.skipUnknown(&fieldsOfIncidentProcessInstanceStatisticsByDefinitionFilter)
		}
	}
	r.checkRequired(&fieldsOfIncidentProcessInstanceStatisticsByDefinitionFilter, seen)
}

var fieldsOfIncidentProcessInstanceStatisticsByDefinitionQuery = fieldTable{names: []string{"filter", "page", "sort"}, required: 0x1, closed: false}

func (v *IncidentProcessInstanceStatisticsByDefinitionQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "page":
			if r.optional(&seen, 1) {
				v.Page = r.page(pageFrom)
			}
		case "sort":
			if r.optional(&seen, 2) {
				v.Sort = r.sort([]string{"activeInstancesWithErrorCount", "processDefinitionKey", "tenantId"})
			}
		default:
			r.skipUnknown(&fieldsOfIncidentProcessInstanceStatisticsByDefinitionQuery)
		}
	}
	r.checkRequired(&fieldsOfIncidentProcessInstanceStatisticsByDefinitionQuery, seen)
}

var fieldsOfIncidentProcessInstanceStatisticsByErrorQuery = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: true}

func (v *IncidentProcessInstanceStatisticsByErrorQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"errorMessage", "activeInstancesWithErrorCount"})
			}
		default:
			r.skipUnknown(&fieldsOfIncidentProcessInstanceStatisticsByErrorQuery)
		}
	}
}

var fieldsOfIncidentResolutionRequest = fieldTable{names: []string{"operationReference"}, required: 0x0, closed: true}

func (v *IncidentResolutionRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfIncidentResolutionRequest)
		}
	}
}

var fieldsOfIncidentSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *IncidentSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"incidentKey", "processDefinitionKey", "processDefinitionId", "processInstanceKey", "errorType", "elementId", "elementInstanceKey", "creationTime", "state", "jobKey", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(IncidentFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfIncidentSearchQuery)
		}
	}
}

var fieldsOfJobActivationRequest = fieldTable{names: []string{"type", "worker", "timeout", "maxJobsToActivate", "fetchVariable", "requestTimeout", "tenantIds", "tenantFilter", "withLease"}, required: 0xd, closed: true}

func (v *JobActivationRequest) decode(r *reader) {
	v.TenantFilter = TenantFilterEnumProvided
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "type":
			if r.required(&seen, 0) {
				v.Type = r.string(nil)
			}
		case "worker":
			if r.optional(&seen, 1) {
				v.Worker = Some(r.string(nil))
			}
		case "timeout":
			if r.required(&seen, 2) {
				v.Timeout = r.integer(math.MinInt64, math.MaxInt64)
			}
		case "maxJobsToActivate":
			if r.required(&seen, 3) {
				v.MaxJobsToActivate = r.int32(math.MinInt32, math.MaxInt32)
			}
		case "fetchVariable":
			if r.optional(&seen, 4) {
				v.FetchVariable = readList(r, nil, readString)
			}
		case "requestTimeout":
			if r.optional(&seen, 5) {
				v.RequestTimeout = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "tenantIds":
			if r.optional(&seen, 6) {
				v.TenantIDs = readList(r, nil, func(r *reader) string { return r.string(&stringRule4) })
			}
		case "tenantFilter":
			if r.optional(&seen, 7) {
				v.TenantFilter = TenantFilterEnum(r.enum(valuesOfTenantFilterEnum))
			}
		case "withLease":
			if r.nullable(&seen, 8, &v.WithLease.state) {
				v.WithLease = Some(r.bool())
			}
		default:
			r.skipUnknown(&fieldsOfJobActivationRequest)
		}
	}
	r.checkRequired(&fieldsOfJobActivationRequest, seen)
}

var fieldsOfJobBatchUpdateRequest = fieldTable{names: []string{"filter", "changeset", "operationReference"}, required: 0x3, closed: true}

func (v *JobBatchUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "changeset":
			if r.required(&seen, 1) {
				v.Changeset.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 2) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfJobBatchUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfJobBatchUpdateRequest, seen)
}

var fieldsOfJobChangeset = fieldTable{names: []string{"retries", "timeout", "priority"}, required: 0x0, closed: false}

func (v *JobChangeset) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "retries":
			if r.nullable(&seen, 0, &v.Retries.state) {
				v.Retries = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "timeout":
			if r.nullable(&seen, 1, &v.Timeout.state) {
				v.Timeout = Some(r.integer(math.MinInt64, math.MaxInt64))
			}
		case "priority":
			if r.nullable(&seen, 2, &v.Priority.state) {
				v.Priority = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		default:
			r.skipUnknown(&fieldsOfJobChangeset)
		}
	}
}

var fieldsOfJobCompletionRequest = fieldTable{names: []string{"variables", "result", "jobLeaseToken", "businessId"}, required: 0x0, closed: true}

func (v *JobCompletionRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "variables":
			if r.optional(&seen, 0) {
				v.Variables = r.rawObject()
			}
		case "result":
			if r.optional(&seen, 1) {
				v.Result = new(JobResult)
				v.Result.decode(r)
			}
		case "jobLeaseToken":
			if r.nullable(&seen, 2, &v.JobLeaseToken.state) {
				v.JobLeaseToken = Some(r.string(&stringRule7))
			}
		case "businessId":
			if r.nullable(&seen, 3, &v.BusinessID.state) {
				v.BusinessID = Some(r.string(&stringRule1))
			}
		default:
			r.skipUnknown(&fieldsOfJobCompletionRequest)
		}
	}
}

var fieldsOfJobErrorRequest = fieldTable{names: []string{"errorCode", "errorMessage", "variables", "jobLeaseToken"}, required: 0x1, closed: true}

func (v *JobErrorRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "errorCode":
			if r.required(&seen, 0) {
				v.ErrorCode = r.string(nil)
			}
		case "errorMessage":
			if r.nullable(&seen, 1, &v.ErrorMessage.state) {
				v.ErrorMessage = Some(r.string(nil))
			}
		case "variables":
			if r.optional(&seen, 2) {
				v.Variables = r.rawObject()
			}
		case "jobLeaseToken":
			if r.nullable(&seen, 3, &v.JobLeaseToken.state) {
				v.JobLeaseToken = Some(r.string(&stringRule7))
			}
		default:
			r.skipUnknown(&fieldsOfJobErrorRequest)
		}
	}
	r.checkRequired(&fieldsOfJobErrorRequest, seen)
}

var fieldsOfJobErrorStatisticsFilter = fieldTable{names: []string{"from", "to", "jobType", "errorCode", "errorMessage"}, required: 0x7, closed: true}

func (v *JobErrorStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.required(&seen, 0) {
				v.From = r.time()
			}
		case "to":
			if r.required(&seen, 1) {
				v.To = r.time()
			}
		case "jobType":
			if r.required(&seen, 2) {
				v.JobType = r.string(nil)
			}
		case "errorCode":
			if r.optional(&seen, 3) {
				v.ErrorCode = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 4) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfJobErrorStatisticsFilter)
		}
	}
	r.checkRequired(&fieldsOfJobErrorStatisticsFilter, seen)
}

var fieldsOfJobErrorStatisticsQuery = fieldTable{names: []string{"filter", "page"}, required: 0x1, closed: false}

func (v *JobErrorStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "page":
			if r.optional(&seen, 1) {
				v.Page = r.page(pageAfter)
			}
		default:
			r.skipUnknown(&fieldsOfJobErrorStatisticsQuery)
		}
	}
	r.checkRequired(&fieldsOfJobErrorStatisticsQuery, seen)
}

var fieldsOfJobFailRequest = fieldTable{names: []string{"retries", "errorMessage", "retryBackOff", "variables", "jobLeaseToken"}, required: 0x0, closed: true}

func (v *JobFailRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "retries":
			if r.optional(&seen, 0) {
				v.Retries = r.int32(math.MinInt32, math.MaxInt32)
			}
		case "errorMessage":
			if r.optional(&seen, 1) {
				v.ErrorMessage = Some(r.string(nil))
			}
		case "retryBackOff":
			if r.optional(&seen, 2) {
				v.RetryBackOff = r.integer(math.MinInt64, math.MaxInt64)
			}
		case "variables":
			if r.optional(&seen, 3) {
				v.Variables = r.rawObject()
			}
		case "jobLeaseToken":
			if r.nullable(&seen, 4, &v.JobLeaseToken.state) {
				v.JobLeaseToken = Some(r.string(&stringRule7))
			}
		default:
			r.skipUnknown(&fieldsOfJobFailRequest)
		}
	}
}

var fieldsOfJobFilter = fieldTable{names: []string{"deadline", "deniedReason", "elementId", "elementInstanceKey", "endTime", "errorCode", "errorMessage", "hasFailedWithRetriesLeft", "isDenied", "jobKey", "kind", "listenerEventType", "priority", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "retries", "state", "tenantId", "type", "worker", "creationTime", "lastUpdateTime"}, required: 0x0, closed: true}

func (v *JobFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "deadline":
			if r.optional(&seen, 0) {
				v.Deadline = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "deniedReason":
			if r.optional(&seen, 1) {
				v.DeniedReason = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementId":
			if r.optional(&seen, 2) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementInstanceKey":
			if r.optional(&seen, 3) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "endTime":
			if r.optional(&seen, 4) {
				v.EndTime = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "errorCode":
			if r.optional(&seen, 5) {
				v.ErrorCode = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 6) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasFailedWithRetriesLeft":
			if r.optional(&seen, 7) {
				v.HasFailedWithRetriesLeft = Some(r.bool())
			}
		case "isDenied":
			if r.nullable(&seen, 8, &v.IsDenied.state) {
				v.IsDenied = Some(r.bool())
			}
		case "jobKey":
			if r.optional(&seen, 9) {
				v.JobKey = readFilter(r, basicOps|notInOp, func(r *reader) JobKey { return JobKey(r.key()) })
			}
		case "kind":
			if r.optional(&seen, 10) {
				v.Kind = readFilter(r, basicOps|likeOp, func(r *reader) JobKind { return JobKind(r.enum(valuesOfJobKind)) })
			}
		case "listenerEventType":
			if r.optional(&seen, 11) {
				v.ListenerEventType = readFilter(r, basicOps|likeOp, func(r *reader) JobListenerEventType {
					return JobListenerEventType(r.enum(valuesOfJobListenerEventType))
				})
			}
		case "priority":
			if r.optional(&seen, 12) {
				v.Priority = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionId":
			if r.optional(&seen, 13) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionKey":
			if r.optional(&seen, 14) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 15) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "retries":
			if r.optional(&seen, 16) {
				v.Retries = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "state":
			if r.optional(&seen, 17) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) JobState { return JobState(r.enum(valuesOfJobState)) })
			}
		case "tenantId":
			if r.optional(&seen, 18) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "type":
			if r.optional(&seen, 19) {
				v.Type = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "worker":
			if r.optional(&seen, 20) {
				v.Worker = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "creationTime":
			if r.optional(&seen, 21) {
				v.CreationTime = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "lastUpdateTime":
			if r.optional(&seen, 22) {
				v.LastUpdateTime = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		default:
			r.skipUnknown(&fieldsOfJobFilter)
		}
	}
}

var fieldsOfJobResult = fieldTable{names: []string{"denied", "deniedReason", "corrections", "type", "activateElements", "isCompletionConditionFulfilled", "isCancelRemainingInstances"}, required: 0x0, closed: false}

func (v *JobResult) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "denied":
			if r.nullable(&seen, 0, &v.Denied.state) {
				v.Denied = Some(r.bool())
			}
		case "deniedReason":
			if r.nullable(&seen, 1, &v.DeniedReason.state) {
				v.DeniedReason = Some(r.string(nil))
			}
		case "corrections":
			if r.optional(&seen, 2) {
				v.Corrections = new(JobResultCorrections)
				v.Corrections.decode(r)
			}
		case "type":
			if r.optional(&seen, 3) {
				v.Type = Some(r.string(nil))
			}
		case "activateElements":
			if r.optional(&seen, 4) {
				v.ActivateElements = readList(r, nil, readObject[JobResultActivateElement])
			}
		case "isCompletionConditionFulfilled":
			if r.optional(&seen, 5) {
				v.IsCompletionConditionFulfilled = r.bool()
			}
		case "isCancelRemainingInstances":
			if r.optional(&seen, 6) {
				v.IsCancelRemainingInstances = r.bool()
			}
		default:
			r.skipUnknown(&fieldsOfJobResult)
		}
	}
	if !v.Type.IsSet() {
		v.Type = Some("userTask")
		if seen&0x70 != 0 {
			v.Type = Some("adHocSubProcess")
		}
	}
	switch v.Type.Value() {
	}
	r.checkVariant("type", v.Type.Value(), "userTask", "adHocSubProcess")
}

var fieldsOfJobResultActivateElement = fieldTable{names: []string{"elementId", "variables"}, required: 0x0, closed: false}

func (v *JobResultActivateElement) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementId":
			if r.optional(&seen, 0) {
				v.ElementID = Some(r.string(nil))
			}
		case "variables":
			if r.optional(&seen, 1) {
				v.Variables = r.rawObject()
			}
		default:
			r.skipUnknown(&fieldsOfJobResultActivateElement)
		}
	}
}

var fieldsOfJobResultCorrections = fieldTable{names: []string{"assignee", "dueDate", "followUpDate", "candidateUsers", "candidateGroups", "priority"}, required: 0x0, closed: false}

func (v *JobResultCorrections) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "assignee":
			if r.nullable(&seen, 0, &v.Assignee.state) {
				v.Assignee = Some(r.string(nil))
			}
		case "dueDate":
			if r.nullable(&seen, 1, &v.DueDate.state) {
				v.DueDate = Some(r.timeOrEmpty())
			}
		case "followUpDate":
			if r.nullable(&seen, 2, &v.FollowUpDate.state) {
				v.FollowUpDate = Some(r.timeOrEmpty())
			}
		case "candidateUsers":
			if r.optional(&seen, 3) {
				v.CandidateUsers = readList(r, nil, readString)
			}
		case "candidateGroups":
			if r.optional(&seen, 4) {
				v.CandidateGroups = readList(r, nil, readString)
			}
		case "priority":
			if r.nullable(&seen, 5, &v.Priority.state) {
				v.Priority = Some(r.int32(0, 100))
			}
		default:
			r.skipUnknown(&fieldsOfJobResultCorrections)
		}
	}
}

var fieldsOfJobSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *JobSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"creationTime", "deadline", "deniedReason", "elementId", "elementInstanceKey", "endTime", "errorCode", "errorMessage", "hasFailedWithRetriesLeft", "isDenied", "jobKey", "kind", "listenerEventType", "priority", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "retries", "state", "tenantId", "type", "worker"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(JobFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfJobSearchQuery)
		}
	}
}

var fieldsOfJobTimeSeriesStatisticsFilter = fieldTable{names: []string{"from", "to", "jobType", "resolution"}, required: 0x7, closed: true}

func (v *JobTimeSeriesStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.required(&seen, 0) {
				v.From = r.time()
			}
		case "to":
			if r.required(&seen, 1) {
				v.To = r.time()
			}
		case "jobType":
			if r.required(&seen, 2) {
				v.JobType = r.string(nil)
			}
		case "resolution":
			if r.optional(&seen, 3) {
				v.Resolution = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfJobTimeSeriesStatisticsFilter)
		}
	}
	r.checkRequired(&fieldsOfJobTimeSeriesStatisticsFilter, seen)
}

var fieldsOfJobTimeSeriesStatisticsQuery = fieldTable{names: []string{"filter", "page"}, required: 0x1, closed: false}

func (v *JobTimeSeriesStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "page":
			if r.optional(&seen, 1) {
				v.Page = r.page(pageAfter)
			}
		default:
			r.skipUnknown(&fieldsOfJobTimeSeriesStatisticsQuery)
		}
	}
	r.checkRequired(&fieldsOfJobTimeSeriesStatisticsQuery, seen)
}

var fieldsOfJobTypeStatisticsFilter = fieldTable{names: []string{"from", "to", "jobType"}, required: 0x3, closed: true}

func (v *JobTypeStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.required(&seen, 0) {
				v.From = r.time()
			}
		case "to":
			if r.required(&seen, 1) {
				v.To = r.time()
			}
		case "jobType":
			if r.optional(&seen, 2) {
				v.JobType = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfJobTypeStatisticsFilter)
		}
	}
	r.checkRequired(&fieldsOfJobTypeStatisticsFilter, seen)
}

var fieldsOfJobTypeStatisticsQuery = fieldTable{names: []string{"filter", "page"}, required: 0x0, closed: false}

func (v *JobTypeStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.optional(&seen, 0) {
				v.Filter = new(JobTypeStatisticsFilter)
				v.Filter.decode(r)
			}
		case "page":
			if r.optional(&seen, 1) {
				v.Page = r.page(pageAfter)
			}
		default:
			r.skipUnknown(&fieldsOfJobTypeStatisticsQuery)
		}
	}
}

var fieldsOfJobUpdateRequest = fieldTable{names: []string{"changeset", "operationReference", "jobLeaseToken"}, required: 0x1, closed: true}

func (v *JobUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "changeset":
			if r.required(&seen, 0) {
				v.Changeset.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		case "jobLeaseToken":
			if r.nullable(&seen, 2, &v.JobLeaseToken.state) {
				v.JobLeaseToken = Some(r.string(&stringRule7))
			}
		default:
			r.skipUnknown(&fieldsOfJobUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfJobUpdateRequest, seen)
}

var fieldsOfJobWorkerStatisticsFilter = fieldTable{names: []string{"from", "to", "jobType"}, required: 0x7, closed: true}

func (v *JobWorkerStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.required(&seen, 0) {
				v.From = r.time()
			}
		case "to":
			if r.required(&seen, 1) {
				v.To = r.time()
			}
		case "jobType":
			if r.required(&seen, 2) {
				v.JobType = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfJobWorkerStatisticsFilter)
		}
	}
	r.checkRequired(&fieldsOfJobWorkerStatisticsFilter, seen)
}

var fieldsOfJobWorkerStatisticsQuery = fieldTable{names: []string{"filter", "page"}, required: 0x1, closed: false}

func (v *JobWorkerStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "page":
			if r.optional(&seen, 1) {
				v.Page = r.page(pageAfter)
			}
		default:
			r.skipUnknown(&fieldsOfJobWorkerStatisticsQuery)
		}
	}
	r.checkRequired(&fieldsOfJobWorkerStatisticsQuery, seen)
}

var fieldsOfMappingRuleCreateRequest = fieldTable{names: []string{"claimName", "claimValue", "name", "mappingRuleId"}, required: 0xf, closed: true}

func (v *MappingRuleCreateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "claimName":
			if r.required(&seen, 0) {
				v.ClaimName = r.string(nil)
			}
		case "claimValue":
			if r.required(&seen, 1) {
				v.ClaimValue = r.string(nil)
			}
		case "name":
			if r.required(&seen, 2) {
				v.Name = r.string(nil)
			}
		case "mappingRuleId":
			if r.required(&seen, 3) {
				v.MappingRuleID = r.string(&stringRule4)
			}
		default:
			r.skipUnknown(&fieldsOfMappingRuleCreateRequest)
		}
	}
	r.checkRequired(&fieldsOfMappingRuleCreateRequest, seen)
}

var fieldsOfMappingRuleCreateUpdateRequest = fieldTable{names: []string{"claimName", "claimValue", "name"}, required: 0x7, closed: false}

func (v *MappingRuleCreateUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "claimName":
			if r.required(&seen, 0) {
				v.ClaimName = r.string(nil)
			}
		case "claimValue":
			if r.required(&seen, 1) {
				v.ClaimValue = r.string(nil)
			}
		case "name":
			if r.required(&seen, 2) {
				v.Name = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfMappingRuleCreateUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfMappingRuleCreateUpdateRequest, seen)
}

var fieldsOfMappingRuleFilter = fieldTable{names: []string{"claimName", "claimValue", "name", "mappingRuleId", "$or"}, required: 0x0, closed: true}

func (v *MappingRuleFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "claimName":
			if r.optional(&seen, 0) {
				v.ClaimName = Some(r.string(nil))
			}
		case "claimValue":
			if r.optional(&seen, 1) {
				v.ClaimValue = Some(r.string(nil))
			}
		case "name":
			if r.optional(&seen, 2) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "mappingRuleId":
			if r.optional(&seen, 3) {
				v.MappingRuleID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "$or":
			if r.optional(&seen, 4) {
				v.Or = readList(r, nil, readObject[MappingRuleFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfMappingRuleFilter)
		}
	}
}

var fieldsOfMappingRuleFilterFields = fieldTable{names: []string{"claimName", "claimValue", "name", "mappingRuleId"}, required: 0x0, closed: true}

func (v *MappingRuleFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "claimName":
			if r.optional(&seen, 0) {
				v.ClaimName = Some(r.string(nil))
			}
		case "claimValue":
			if r.optional(&seen, 1) {
				v.ClaimValue = Some(r.string(nil))
			}
		case "name":
			if r.optional(&seen, 2) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "mappingRuleId":
			if r.optional(&seen, 3) {
				v.MappingRuleID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfMappingRuleFilterFields)
		}
	}
}

var fieldsOfMappingRuleSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *MappingRuleSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"mappingRuleId", "claimName", "claimValue", "name"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(MappingRuleFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfMappingRuleSearchQueryRequest)
		}
	}
}

var fieldsOfMessageCorrelationRequest = fieldTable{names: []string{"name", "correlationKey", "variables", "tenantId", "businessId"}, required: 0x1, closed: true}

func (v *MessageCorrelationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "correlationKey":
			if r.optional(&seen, 1) {
				v.CorrelationKey = r.string(nil)
			}
		case "variables":
			if r.optional(&seen, 2) {
				v.Variables = r.rawObject()
			}
		case "tenantId":
			if r.optional(&seen, 3) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "businessId":
			if r.optional(&seen, 4) {
				v.BusinessID = Some(r.string(&stringRule1))
			}
		default:
			r.skipUnknown(&fieldsOfMessageCorrelationRequest)
		}
	}
	r.checkRequired(&fieldsOfMessageCorrelationRequest, seen)
}

var fieldsOfMessagePublicationRequest = fieldTable{names: []string{"name", "correlationKey", "timeToLive", "messageId", "variables", "tenantId", "businessId"}, required: 0x1, closed: true}

func (v *MessagePublicationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "correlationKey":
			if r.optional(&seen, 1) {
				v.CorrelationKey = r.string(nil)
			}
		case "timeToLive":
			if r.optional(&seen, 2) {
				v.TimeToLive = r.integer(math.MinInt64, math.MaxInt64)
			}
		case "messageId":
			if r.optional(&seen, 3) {
				v.MessageID = Some(r.string(nil))
			}
		case "variables":
			if r.optional(&seen, 4) {
				v.Variables = r.rawObject()
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "businessId":
			if r.optional(&seen, 6) {
				v.BusinessID = Some(r.string(&stringRule1))
			}
		default:
			r.skipUnknown(&fieldsOfMessagePublicationRequest)
		}
	}
	r.checkRequired(&fieldsOfMessagePublicationRequest, seen)
}

var fieldsOfMessageSubscriptionFilter = fieldTable{names: []string{"messageSubscriptionKey", "processDefinitionKey", "processDefinitionId", "processInstanceKey", "elementId", "elementInstanceKey", "messageSubscriptionState", "lastUpdatedDate", "messageName", "correlationKey", "tenantId", "messageSubscriptionType", "processDefinitionName", "processDefinitionVersion", "toolName", "inboundConnectorType", "businessId"}, required: 0x0, closed: true}

func (v *MessageSubscriptionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "messageSubscriptionKey":
			if r.optional(&seen, 0) {
				v.MessageSubscriptionKey = readFilter(r, basicOps|notInOp, func(r *reader) MessageSubscriptionKey { return MessageSubscriptionKey(r.key()) })
			}
		case "processDefinitionKey":
			if r.optional(&seen, 1) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processDefinitionId":
			if r.optional(&seen, 2) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processInstanceKey":
			if r.optional(&seen, 3) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementId":
			if r.optional(&seen, 4) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "elementInstanceKey":
			if r.optional(&seen, 5) {
				v.ElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "messageSubscriptionState":
			if r.optional(&seen, 6) {
				v.MessageSubscriptionState = readFilter(r, basicOps|likeOp, func(r *reader) MessageSubscriptionState {
					return MessageSubscriptionState(r.enum(valuesOfMessageSubscriptionState))
				})
			}
		case "lastUpdatedDate":
			if r.optional(&seen, 7) {
				v.LastUpdatedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "messageName":
			if r.optional(&seen, 8) {
				v.MessageName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "correlationKey":
			if r.optional(&seen, 9) {
				v.CorrelationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 10) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "messageSubscriptionType":
			if r.optional(&seen, 11) {
				v.MessageSubscriptionType = readFilter(r, basicOps|likeOp, func(r *reader) MessageSubscriptionType {
					return MessageSubscriptionType(r.enum(valuesOfMessageSubscriptionType))
				})
			}
		case "processDefinitionName":
			if r.optional(&seen, 12) {
				v.ProcessDefinitionName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 13) {
				v.ProcessDefinitionVersion = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "toolName":
			if r.optional(&seen, 14) {
				v.ToolName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "inboundConnectorType":
			if r.optional(&seen, 15) {
				v.InboundConnectorType = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "businessId":
			if r.optional(&seen, 16) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfMessageSubscriptionFilter)
		}
	}
}

var fieldsOfMessageSubscriptionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *MessageSubscriptionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"messageSubscriptionKey", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processInstanceKey", "elementId", "elementInstanceKey", "messageSubscriptionState", "messageSubscriptionType", "lastUpdatedDate", "messageName", "correlationKey", "tenantId", "toolName", "inboundConnectorType", "businessId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(MessageSubscriptionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfMessageSubscriptionSearchQuery)
		}
	}
}

var fieldsOfMigrateProcessInstanceMappingInstruction = fieldTable{names: []string{"sourceElementId", "targetElementId"}, required: 0x3, closed: false}

func (v *MigrateProcessInstanceMappingInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "sourceElementId":
			if r.required(&seen, 0) {
				v.SourceElementID = r.string(nil)
			}
		case "targetElementId":
			if r.required(&seen, 1) {
				v.TargetElementID = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfMigrateProcessInstanceMappingInstruction)
		}
	}
	r.checkRequired(&fieldsOfMigrateProcessInstanceMappingInstruction, seen)
}

var fieldsOfModifyProcessInstanceVariableInstruction = fieldTable{names: []string{"variables", "scopeId"}, required: 0x1, closed: false}

func (v *ModifyProcessInstanceVariableInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "variables":
			if r.required(&seen, 0) {
				v.Variables = r.rawObject()
			}
		case "scopeId":
			if r.optional(&seen, 1) {
				v.ScopeID = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfModifyProcessInstanceVariableInstruction)
		}
	}
	r.checkRequired(&fieldsOfModifyProcessInstanceVariableInstruction, seen)
}

var fieldsOfProcessDefinitionElementStatisticsQuery = fieldTable{names: []string{"filter"}, required: 0x0, closed: true}

func (v *ProcessDefinitionElementStatisticsQuery) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.optional(&seen, 0) {
				v.Filter = new(ProcessDefinitionStatisticsFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionElementStatisticsQuery)
		}
	}
}

var fieldsOfProcessDefinitionFilter = fieldTable{names: []string{"name", "isLatestVersion", "resourceName", "version", "versionTag", "processDefinitionId", "tenantId", "processDefinitionKey", "hasStartForm", "state"}, required: 0x0, closed: true}

func (v *ProcessDefinitionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.optional(&seen, 0) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "isLatestVersion":
			if r.optional(&seen, 1) {
				v.IsLatestVersion = Some(r.bool())
			}
		case "resourceName":
			if r.optional(&seen, 2) {
				v.ResourceName = Some(r.string(nil))
			}
		case "version":
			if r.optional(&seen, 3) {
				v.Version = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "versionTag":
			if r.optional(&seen, 4) {
				v.VersionTag = Some(r.string(nil))
			}
		case "processDefinitionId":
			if r.optional(&seen, 5) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 6) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 7) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "hasStartForm":
			if r.optional(&seen, 8) {
				v.HasStartForm = Some(r.bool())
			}
		case "state":
			if r.optional(&seen, 9) {
				v.State = Some(ProcessDefinitionState(r.enum(valuesOfProcessDefinitionState)))
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionFilter)
		}
	}
}

var fieldsOfProcessDefinitionInstanceStatisticsQuery = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: false}

func (v *ProcessDefinitionInstanceStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"processDefinitionId", "activeInstancesWithIncidentCount", "activeInstancesWithoutIncidentCount"})
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionInstanceStatisticsQuery)
		}
	}
}

var fieldsOfProcessDefinitionInstanceVersionStatisticsFilter = fieldTable{names: []string{"processDefinitionId", "tenantId"}, required: 0x1, closed: true}

func (v *ProcessDefinitionInstanceVersionStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "processDefinitionId":
			if r.required(&seen, 0) {
				v.ProcessDefinitionID = r.string(&stringRule6)
			}
		case "tenantId":
			if r.optional(&seen, 1) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionInstanceVersionStatisticsFilter)
		}
	}
	r.checkRequired(&fieldsOfProcessDefinitionInstanceVersionStatisticsFilter, seen)
}

var fieldsOfProcessDefinitionInstanceVersionStatisticsQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x4, closed: false}

func (v *ProcessDefinitionInstanceVersionStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"processDefinitionId", "processDefinitionKey", "processDefinitionName", "processDefinitionVersion", "activeInstancesWithIncidentCount", "activeInstancesWithoutIncidentCount"})
			}
		case "filter":
			if r.required(&seen, 2) {
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionInstanceVersionStatisticsQuery)
		}
	}
	r.checkRequired(&fieldsOfProcessDefinitionInstanceVersionStatisticsQuery, seen)
}

var fieldsOfProcessDefinitionMessageSubscriptionStatisticsQuery = fieldTable{names: []string{"page", "filter"}, required: 0x0, closed: false}

func (v *ProcessDefinitionMessageSubscriptionStatisticsQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageAfter)
			}
		case "filter":
			if r.optional(&seen, 1) {
				v.Filter = new(MessageSubscriptionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionMessageSubscriptionStatisticsQuery)
		}
	}
}

var fieldsOfProcessDefinitionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ProcessDefinitionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"processDefinitionKey", "name", "resourceName", "version", "versionTag", "processDefinitionId", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ProcessDefinitionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionSearchQuery)
		}
	}
}

var fieldsOfProcessDefinitionStatisticsFilter = fieldTable{names: []string{"startDate", "endDate", "state", "hasIncident", "suspendedDate", "tenantId", "variables", "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "batchOperationId", "batchOperationKey", "errorMessage", "hasRetriesLeft", "elementInstanceState", "elementId", "hasElementInstanceIncident", "incidentErrorHashCode", "tags", "businessId", "$or"}, required: 0x0, closed: true}

func (v *ProcessDefinitionStatisticsFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "startDate":
			if r.optional(&seen, 0) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 1) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "state":
			if r.optional(&seen, 2) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ProcessInstanceState {
					return ProcessInstanceState(r.enum(valuesOfProcessInstanceState))
				})
			}
		case "hasIncident":
			if r.optional(&seen, 3) {
				v.HasIncident = Some(r.bool())
			}
		case "suspendedDate":
			if r.optional(&seen, 4) {
				v.SuspendedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "variables":
			if r.optional(&seen, 6) {
				v.Variables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "processInstanceKey":
			if r.optional(&seen, 7) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentProcessInstanceKey":
			if r.optional(&seen, 8) {
				v.ParentProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentElementInstanceKey":
			if r.optional(&seen, 9) {
				v.ParentElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "batchOperationId":
			if r.optional(&seen, 10) {
				v.BatchOperationID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "batchOperationKey":
			if r.optional(&seen, 11) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 12) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasRetriesLeft":
			if r.optional(&seen, 13) {
				v.HasRetriesLeft = Some(r.bool())
			}
		case "elementInstanceState":
			if r.optional(&seen, 14) {
				v.ElementInstanceState = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "elementId":
			if r.optional(&seen, 15) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasElementInstanceIncident":
			if r.optional(&seen, 16) {
				v.HasElementInstanceIncident = Some(r.bool())
			}
		case "incidentErrorHashCode":
			if r.optional(&seen, 17) {
				v.IncidentErrorHashCode = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "tags":
			if r.optional(&seen, 18) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "businessId":
			if r.optional(&seen, 19) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "$or":
			if r.optional(&seen, 20) {
				v.Or = readList(r, nil, readObject[BaseProcessInstanceFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionStatisticsFilter)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfProcessDefinitionVariableNameFilter = fieldTable{names: []string{"name"}, required: 0x0, closed: true}

func (v *ProcessDefinitionVariableNameFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.optional(&seen, 0) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionVariableNameFilter)
		}
	}
}

var fieldsOfProcessDefinitionVariableNameSearchQuery = fieldTable{names: []string{"page", "filter"}, required: 0x0, closed: true}

func (v *ProcessDefinitionVariableNameSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "filter":
			if r.optional(&seen, 1) {
				v.Filter = new(ProcessDefinitionVariableNameFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessDefinitionVariableNameSearchQuery)
		}
	}
}

var fieldsOfProcessInstanceBusinessIDAssignmentInstruction = fieldTable{names: []string{"businessId"}, required: 0x1, closed: true}

func (v *ProcessInstanceBusinessIDAssignmentInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "businessId":
			if r.required(&seen, 0) {
				v.BusinessID = r.string(&stringRule1)
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceBusinessIDAssignmentInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceBusinessIDAssignmentInstruction, seen)
}

var fieldsOfProcessInstanceCancellationBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *ProcessInstanceCancellationBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceCancellationBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceCancellationBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceCreationInstruction = fieldTable{names: []string{"processDefinitionKey", "processDefinitionVersion", "variables", "startInstructions", "runtimeInstructions", "tenantId", "operationReference", "awaitCompletion", "requestTimeout", "fetchVariables", "tags", "businessId", "processDefinitionId", "processDefinitionVersionTag"}, required: 0x0, closed: true}

func (v *ProcessInstanceCreationInstruction) decode(r *reader) {
	v.ProcessDefinitionVersion = -1
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "processDefinitionKey":
			if r.optional(&seen, 0) {
				v.ProcessDefinitionKey = Some(ProcessDefinitionKey(r.key()))
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 1) {
				v.ProcessDefinitionVersion = r.int32(math.MinInt32, math.MaxInt32)
			}
		case "variables":
			if r.optional(&seen, 2) {
				v.Variables = r.rawObject()
			}
		case "startInstructions":
			if r.optional(&seen, 3) {
				v.StartInstructions = readList(r, nil, readObject[ProcessInstanceCreationStartInstruction])
			}
		case "runtimeInstructions":
			if r.optional(&seen, 4) {
				v.RuntimeInstructions = readList(r, nil, readObject[ProcessInstanceCreationRuntimeInstruction])
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "operationReference":
			if r.optional(&seen, 6) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		case "awaitCompletion":
			if r.optional(&seen, 7) {
				v.AwaitCompletion = r.bool()
			}
		case "requestTimeout":
			if r.optional(&seen, 8) {
				v.RequestTimeout = r.integer(math.MinInt64, math.MaxInt64)
			}
		case "fetchVariables":
			if r.optional(&seen, 9) {
				v.FetchVariables = readList(r, nil, readString)
			}
		case "tags":
			if r.optional(&seen, 10) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "businessId":
			if r.optional(&seen, 11) {
				v.BusinessID = Some(r.string(&stringRule1))
			}
		case "processDefinitionId":
			if r.optional(&seen, 12) {
				v.ProcessDefinitionID = Some(r.string(&stringRule6))
			}
		case "processDefinitionVersionTag":
			if r.optional(&seen, 13) {
				v.ProcessDefinitionVersionTag = Some(r.string(&stringRule7))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceCreationInstruction)
		}
	}
	r.checkOneOf(&fieldsOfProcessInstanceCreationInstruction, seen, 0x1001)
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfProcessInstanceCreationRuntimeInstruction = fieldTable{names: []string{"type", "afterElementId"}, required: 0x0, closed: false}

func (v *ProcessInstanceCreationRuntimeInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "type":
			if r.optional(&seen, 0) {
				v.Type = Some(r.string(nil))
			}
		case "afterElementId":
			if r.optional(&seen, 1) {
				v.AfterElementID = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceCreationRuntimeInstruction)
		}
	}
	if !v.Type.IsSet() {
		v.Type = Some("TERMINATE_PROCESS_INSTANCE")
	}
	switch v.Type.Value() {
	case "TERMINATE_PROCESS_INSTANCE":
		r.checkRequired(&fieldTable{names: fieldsOfProcessInstanceCreationRuntimeInstruction.names, required: 0x2}, seen)
	}
	r.checkVariant("type", v.Type.Value(), "TERMINATE_PROCESS_INSTANCE")
}

var fieldsOfProcessInstanceCreationStartInstruction = fieldTable{names: []string{"elementId"}, required: 0x1, closed: false}

func (v *ProcessInstanceCreationStartInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementId":
			if r.required(&seen, 0) {
				v.ElementID = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceCreationStartInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceCreationStartInstruction, seen)
}

var fieldsOfProcessInstanceDeletionBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *ProcessInstanceDeletionBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceDeletionBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceDeletionBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceFilter = fieldTable{names: []string{"startDate", "endDate", "state", "hasIncident", "suspendedDate", "tenantId", "variables", "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "batchOperationId", "batchOperationKey", "errorMessage", "hasRetriesLeft", "elementInstanceState", "elementId", "hasElementInstanceIncident", "incidentErrorHashCode", "tags", "businessId", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processDefinitionVersionTag", "processDefinitionKey", "$or"}, required: 0x0, closed: true}

func (v *ProcessInstanceFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "startDate":
			if r.optional(&seen, 0) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 1) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "state":
			if r.optional(&seen, 2) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ProcessInstanceState {
					return ProcessInstanceState(r.enum(valuesOfProcessInstanceState))
				})
			}
		case "hasIncident":
			if r.optional(&seen, 3) {
				v.HasIncident = Some(r.bool())
			}
		case "suspendedDate":
			if r.optional(&seen, 4) {
				v.SuspendedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "variables":
			if r.optional(&seen, 6) {
				v.Variables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "processInstanceKey":
			if r.optional(&seen, 7) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentProcessInstanceKey":
			if r.optional(&seen, 8) {
				v.ParentProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentElementInstanceKey":
			if r.optional(&seen, 9) {
				v.ParentElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "batchOperationId":
			if r.optional(&seen, 10) {
				v.BatchOperationID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "batchOperationKey":
			if r.optional(&seen, 11) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 12) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasRetriesLeft":
			if r.optional(&seen, 13) {
				v.HasRetriesLeft = Some(r.bool())
			}
		case "elementInstanceState":
			if r.optional(&seen, 14) {
				v.ElementInstanceState = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "elementId":
			if r.optional(&seen, 15) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasElementInstanceIncident":
			if r.optional(&seen, 16) {
				v.HasElementInstanceIncident = Some(r.bool())
			}
		case "incidentErrorHashCode":
			if r.optional(&seen, 17) {
				v.IncidentErrorHashCode = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "tags":
			if r.optional(&seen, 18) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "businessId":
			if r.optional(&seen, 19) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionId":
			if r.optional(&seen, 20) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionName":
			if r.optional(&seen, 21) {
				v.ProcessDefinitionName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 22) {
				v.ProcessDefinitionVersion = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionVersionTag":
			if r.optional(&seen, 23) {
				v.ProcessDefinitionVersionTag = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionKey":
			if r.optional(&seen, 24) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "$or":
			if r.optional(&seen, 25) {
				v.Or = readList(r, nil, readObject[ProcessInstanceFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceFilter)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfProcessInstanceFilterFields = fieldTable{names: []string{"startDate", "endDate", "state", "hasIncident", "suspendedDate", "tenantId", "variables", "processInstanceKey", "parentProcessInstanceKey", "parentElementInstanceKey", "batchOperationId", "batchOperationKey", "errorMessage", "hasRetriesLeft", "elementInstanceState", "elementId", "hasElementInstanceIncident", "incidentErrorHashCode", "tags", "businessId", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processDefinitionVersionTag", "processDefinitionKey"}, required: 0x0, closed: true}

func (v *ProcessInstanceFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "startDate":
			if r.optional(&seen, 0) {
				v.StartDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "endDate":
			if r.optional(&seen, 1) {
				v.EndDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "state":
			if r.optional(&seen, 2) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) ProcessInstanceState {
					return ProcessInstanceState(r.enum(valuesOfProcessInstanceState))
				})
			}
		case "hasIncident":
			if r.optional(&seen, 3) {
				v.HasIncident = Some(r.bool())
			}
		case "suspendedDate":
			if r.optional(&seen, 4) {
				v.SuspendedDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "tenantId":
			if r.optional(&seen, 5) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "variables":
			if r.optional(&seen, 6) {
				v.Variables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "processInstanceKey":
			if r.optional(&seen, 7) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentProcessInstanceKey":
			if r.optional(&seen, 8) {
				v.ParentProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "parentElementInstanceKey":
			if r.optional(&seen, 9) {
				v.ParentElementInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ElementInstanceKey { return ElementInstanceKey(r.key()) })
			}
		case "batchOperationId":
			if r.optional(&seen, 10) {
				v.BatchOperationID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "batchOperationKey":
			if r.optional(&seen, 11) {
				v.BatchOperationKey = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "errorMessage":
			if r.optional(&seen, 12) {
				v.ErrorMessage = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasRetriesLeft":
			if r.optional(&seen, 13) {
				v.HasRetriesLeft = Some(r.bool())
			}
		case "elementInstanceState":
			if r.optional(&seen, 14) {
				v.ElementInstanceState = readFilter(r, basicOps|likeOp, func(r *reader) ElementInstanceState {
					return ElementInstanceState(r.enum(valuesOfElementInstanceState))
				})
			}
		case "elementId":
			if r.optional(&seen, 15) {
				v.ElementID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "hasElementInstanceIncident":
			if r.optional(&seen, 16) {
				v.HasElementInstanceIncident = Some(r.bool())
			}
		case "incidentErrorHashCode":
			if r.optional(&seen, 17) {
				v.IncidentErrorHashCode = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "tags":
			if r.optional(&seen, 18) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "businessId":
			if r.optional(&seen, 19) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionId":
			if r.optional(&seen, 20) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionName":
			if r.optional(&seen, 21) {
				v.ProcessDefinitionName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionVersion":
			if r.optional(&seen, 22) {
				v.ProcessDefinitionVersion = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "processDefinitionVersionTag":
			if r.optional(&seen, 23) {
				v.ProcessDefinitionVersionTag = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionKey":
			if r.optional(&seen, 24) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceFilterFields)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfProcessInstanceIncidentResolutionBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *ProcessInstanceIncidentResolutionBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceIncidentResolutionBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceIncidentResolutionBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceMigrationBatchOperationPlan = fieldTable{names: []string{"targetProcessDefinitionKey", "mappingInstructions"}, required: 0x3, closed: false}

func (v *ProcessInstanceMigrationBatchOperationPlan) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "targetProcessDefinitionKey":
			if r.required(&seen, 0) {
				v.TargetProcessDefinitionKey = ProcessDefinitionKey(r.key())
			}
		case "mappingInstructions":
			if r.required(&seen, 1) {
				v.MappingInstructions = readList(r, nil, readObject[MigrateProcessInstanceMappingInstruction])
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceMigrationBatchOperationPlan)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceMigrationBatchOperationPlan, seen)
}

var fieldsOfProcessInstanceMigrationBatchOperationRequest = fieldTable{names: []string{"filter", "migrationPlan", "operationReference"}, required: 0x3, closed: true}

func (v *ProcessInstanceMigrationBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "migrationPlan":
			if r.required(&seen, 1) {
				v.MigrationPlan.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 2) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceMigrationBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceMigrationBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceMigrationInstruction = fieldTable{names: []string{"targetProcessDefinitionKey", "mappingInstructions", "operationReference"}, required: 0x3, closed: true}

func (v *ProcessInstanceMigrationInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "targetProcessDefinitionKey":
			if r.required(&seen, 0) {
				v.TargetProcessDefinitionKey = ProcessDefinitionKey(r.key())
			}
		case "mappingInstructions":
			if r.required(&seen, 1) {
				v.MappingInstructions = readList(r, nil, readObject[MigrateProcessInstanceMappingInstruction])
			}
		case "operationReference":
			if r.optional(&seen, 2) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceMigrationInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceMigrationInstruction, seen)
}

var fieldsOfProcessInstanceModificationActivateInstruction = fieldTable{names: []string{"elementId", "variableInstructions", "ancestorElementInstanceKey"}, required: 0x1, closed: false}

func (v *ProcessInstanceModificationActivateInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementId":
			if r.required(&seen, 0) {
				v.ElementID = r.string(nil)
			}
		case "variableInstructions":
			if r.optional(&seen, 1) {
				v.VariableInstructions = readList(r, nil, readObject[ModifyProcessInstanceVariableInstruction])
			}
		case "ancestorElementInstanceKey":
			if r.optional(&seen, 2) {
				v.AncestorElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationActivateInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceModificationActivateInstruction, seen)
}

var fieldsOfProcessInstanceModificationBatchOperationRequest = fieldTable{names: []string{"filter", "moveInstructions", "operationReference"}, required: 0x3, closed: true}

func (v *ProcessInstanceModificationBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "moveInstructions":
			if r.required(&seen, 1) {
				v.MoveInstructions = readList(r, nil, readObject[ProcessInstanceModificationMoveBatchOperationInstruction])
			}
		case "operationReference":
			if r.optional(&seen, 2) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceModificationBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceModificationInstruction = fieldTable{names: []string{"operationReference", "activateInstructions", "moveInstructions", "terminateInstructions"}, required: 0x0, closed: true}

func (v *ProcessInstanceModificationInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		case "activateInstructions":
			if r.optional(&seen, 1) {
				v.ActivateInstructions = readList(r, nil, readObject[ProcessInstanceModificationActivateInstruction])
			}
		case "moveInstructions":
			if r.optional(&seen, 2) {
				v.MoveInstructions = readList(r, nil, readObject[ProcessInstanceModificationMoveInstruction])
			}
		case "terminateInstructions":
			if r.optional(&seen, 3) {
				v.TerminateInstructions = readList(r, nil, readObject[ProcessInstanceModificationTerminateInstruction])
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationInstruction)
		}
	}
}

var fieldsOfProcessInstanceModificationMoveBatchOperationInstruction = fieldTable{names: []string{"sourceElementId", "targetElementId"}, required: 0x3, closed: false}

func (v *ProcessInstanceModificationMoveBatchOperationInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "sourceElementId":
			if r.required(&seen, 0) {
				v.SourceElementID = r.string(nil)
			}
		case "targetElementId":
			if r.required(&seen, 1) {
				v.TargetElementID = r.string(nil)
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationMoveBatchOperationInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceModificationMoveBatchOperationInstruction, seen)
}

var fieldsOfProcessInstanceModificationMoveInstruction = fieldTable{names: []string{"sourceElementInstruction", "targetElementId", "ancestorScopeInstruction", "variableInstructions"}, required: 0x3, closed: false}

func (v *ProcessInstanceModificationMoveInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "sourceElementInstruction":
			if r.required(&seen, 0) {
				v.SourceElementInstruction.decode(r)
			}
		case "targetElementId":
			if r.required(&seen, 1) {
				v.TargetElementID = r.string(nil)
			}
		case "ancestorScopeInstruction":
			if r.optional(&seen, 2) {
				v.AncestorScopeInstruction = new(AncestorScopeInstruction)
				v.AncestorScopeInstruction.decode(r)
			}
		case "variableInstructions":
			if r.optional(&seen, 3) {
				v.VariableInstructions = readList(r, nil, readObject[ModifyProcessInstanceVariableInstruction])
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationMoveInstruction)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceModificationMoveInstruction, seen)
}

var fieldsOfProcessInstanceModificationTerminateInstruction = fieldTable{names: []string{"elementId", "elementInstanceKey"}, required: 0x0, closed: false}

func (v *ProcessInstanceModificationTerminateInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "elementId":
			if r.optional(&seen, 0) {
				v.ElementID = Some(r.string(nil))
			}
		case "elementInstanceKey":
			if r.optional(&seen, 1) {
				v.ElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceModificationTerminateInstruction)
		}
	}
	r.checkOneOf(&fieldsOfProcessInstanceModificationTerminateInstruction, seen, 0x3)
}

var fieldsOfProcessInstanceResumptionBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *ProcessInstanceResumptionBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceResumptionBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceResumptionBatchOperationRequest, seen)
}

var fieldsOfProcessInstanceSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ProcessInstanceSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"processInstanceKey", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processDefinitionVersionTag", "processDefinitionKey", "parentProcessInstanceKey", "parentElementInstanceKey", "startDate", "endDate", "suspendedDate", "state", "hasIncident", "tenantId", "businessId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ProcessInstanceFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceSearchQuery)
		}
	}
}

var fieldsOfProcessInstanceSuspensionBatchOperationRequest = fieldTable{names: []string{"filter", "operationReference"}, required: 0x1, closed: true}

func (v *ProcessInstanceSuspensionBatchOperationRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "filter":
			if r.required(&seen, 0) {
				v.Filter.decode(r)
			}
		case "operationReference":
			if r.optional(&seen, 1) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfProcessInstanceSuspensionBatchOperationRequest)
		}
	}
	r.checkRequired(&fieldsOfProcessInstanceSuspensionBatchOperationRequest, seen)
}

var fieldsOfResourceFilter = fieldTable{names: []string{"resourceKey", "resourceName", "resourceId", "version", "versionTag", "deploymentKey", "tenantId"}, required: 0x0, closed: true}

func (v *ResourceFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "resourceKey":
			if r.optional(&seen, 0) {
				v.ResourceKey = readFilter(r, basicOps|notInOp, func(r *reader) ResourceKey { return ResourceKey(r.key()) })
			}
		case "resourceName":
			if r.optional(&seen, 1) {
				v.ResourceName = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "resourceId":
			if r.optional(&seen, 2) {
				v.ResourceID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "version":
			if r.optional(&seen, 3) {
				v.Version = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "versionTag":
			if r.optional(&seen, 4) {
				v.VersionTag = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "deploymentKey":
			if r.optional(&seen, 5) {
				v.DeploymentKey = readFilter(r, basicOps|notInOp, func(r *reader) DeploymentKey { return DeploymentKey(r.key()) })
			}
		case "tenantId":
			if r.optional(&seen, 6) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		default:
			r.skipUnknown(&fieldsOfResourceFilter)
		}
	}
}

var fieldsOfResourceSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *ResourceSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"resourceKey", "resourceName", "resourceId", "version", "versionTag", "deploymentKey", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(ResourceFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfResourceSearchQuery)
		}
	}
}

var fieldsOfRestoreRequest = fieldTable{names: []string{"from", "to", "backupIds"}, required: 0x0, closed: false}

func (v *RestoreRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "from":
			if r.nullable(&seen, 0, &v.From.state) {
				v.From = Some(r.time())
			}
		case "to":
			if r.nullable(&seen, 1, &v.To.state) {
				v.To = Some(r.time())
			}
		case "backupIds":
			if r.optional(&seen, 2) {
				v.BackupIDs = readList(r, nil, func(r *reader) int64 { return r.integer(math.MinInt64, math.MaxInt64) })
			}
		default:
			r.skipUnknown(&fieldsOfRestoreRequest)
		}
	}
}

var fieldsOfResumeProcessInstanceRequest = fieldTable{names: []string{"operationReference"}, required: 0x0, closed: true}

func (v *ResumeProcessInstanceRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfResumeProcessInstanceRequest)
		}
	}
}

var fieldsOfRoleClientSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: false}

func (v *RoleClientSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"clientId"})
			}
		default:
			r.skipUnknown(&fieldsOfRoleClientSearchQueryRequest)
		}
	}
}

var fieldsOfRoleCreateRequest = fieldTable{names: []string{"roleId", "name", "description"}, required: 0x3, closed: true}

func (v *RoleCreateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "roleId":
			if r.required(&seen, 0) {
				v.RoleID = r.string(&stringRule4)
			}
		case "name":
			if r.required(&seen, 1) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 2) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfRoleCreateRequest)
		}
	}
	r.checkRequired(&fieldsOfRoleCreateRequest, seen)
}

var fieldsOfRoleFilter = fieldTable{names: []string{"roleId", "name", "$or"}, required: 0x0, closed: true}

func (v *RoleFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "roleId":
			if r.optional(&seen, 0) {
				v.RoleID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "$or":
			if r.optional(&seen, 2) {
				v.Or = readList(r, nil, readObject[RoleFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfRoleFilter)
		}
	}
}

var fieldsOfRoleFilterFields = fieldTable{names: []string{"roleId", "name"}, required: 0x0, closed: true}

func (v *RoleFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "roleId":
			if r.optional(&seen, 0) {
				v.RoleID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfRoleFilterFields)
		}
	}
}

var fieldsOfRoleGroupSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: false}

func (v *RoleGroupSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"groupId"})
			}
		default:
			r.skipUnknown(&fieldsOfRoleGroupSearchQueryRequest)
		}
	}
}

var fieldsOfRoleSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *RoleSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"name", "roleId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(RoleFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfRoleSearchQueryRequest)
		}
	}
}

var fieldsOfRoleUpdateRequest = fieldTable{names: []string{"name", "description"}, required: 0x1, closed: false}

func (v *RoleUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 1) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfRoleUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfRoleUpdateRequest, seen)
}

var fieldsOfRoleUserSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: false}

func (v *RoleUserSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"username"})
			}
		default:
			r.skipUnknown(&fieldsOfRoleUserSearchQueryRequest)
		}
	}
}

var fieldsOfSecretListRequest = fieldTable{names: []string{}, required: 0x0, closed: true}

func (v *SecretListRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	for r.nextField() {
		switch string(r.name) {
		default:
			r.skipUnknown(&fieldsOfSecretListRequest)
		}
	}
}

var fieldsOfSecretResolveRequest = fieldTable{names: []string{"references"}, required: 0x1, closed: false}

func (v *SecretResolveRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "references":
			if r.required(&seen, 0) {
				v.References = readList(r, &listRule13, readString)
			}
		default:
			r.skipUnknown(&fieldsOfSecretResolveRequest)
		}
	}
	r.checkRequired(&fieldsOfSecretResolveRequest, seen)
}

var fieldsOfSessionFilter = fieldTable{names: []string{"username", "ipAddress"}, required: 0x0, closed: true}

func (v *SessionFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "username":
			if r.optional(&seen, 0) {
				v.Username = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "ipAddress":
			if r.optional(&seen, 1) {
				v.IPAddress = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfSessionFilter)
		}
	}
}

var fieldsOfSessionSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *SessionSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"username", "creationDate"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(SessionFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfSessionSearchQuery)
		}
	}
}

var fieldsOfSetVariableRequest = fieldTable{names: []string{"variables", "local", "operationReference"}, required: 0x1, closed: true}

func (v *SetVariableRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "variables":
			if r.required(&seen, 0) {
				v.Variables = r.rawObject()
			}
		case "local":
			if r.optional(&seen, 1) {
				v.Local = r.bool()
			}
		case "operationReference":
			if r.optional(&seen, 2) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfSetVariableRequest)
		}
	}
	r.checkRequired(&fieldsOfSetVariableRequest, seen)
}

var fieldsOfSignalBroadcastRequest = fieldTable{names: []string{"signalName", "variables", "tenantId"}, required: 0x1, closed: true}

func (v *SignalBroadcastRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "signalName":
			if r.required(&seen, 0) {
				v.SignalName = r.string(nil)
			}
		case "variables":
			if r.optional(&seen, 1) {
				v.Variables = r.rawObject()
			}
		case "tenantId":
			if r.optional(&seen, 2) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		default:
			r.skipUnknown(&fieldsOfSignalBroadcastRequest)
		}
	}
	r.checkRequired(&fieldsOfSignalBroadcastRequest, seen)
}

var fieldsOfSourceElementInstruction = fieldTable{names: []string{"sourceType", "sourceElementId", "sourceElementInstanceKey"}, required: 0x0, closed: false}

func (v *SourceElementInstruction) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "sourceType":
			if r.optional(&seen, 0) {
				v.SourceType = Some(r.string(nil))
			}
		case "sourceElementId":
			if r.optional(&seen, 1) {
				v.SourceElementID = Some(r.string(nil))
			}
		case "sourceElementInstanceKey":
			if r.optional(&seen, 2) {
				v.SourceElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		default:
			r.skipUnknown(&fieldsOfSourceElementInstruction)
		}
	}
	if !v.SourceType.IsSet() {
		r.violateAt("sourceType", "is required")
		return
	}
	switch v.SourceType.Value() {
	case "byId":
		r.checkRequired(&fieldTable{names: fieldsOfSourceElementInstruction.names, required: 0x2}, seen)
	case "byKey":
		r.checkRequired(&fieldTable{names: fieldsOfSourceElementInstruction.names, required: 0x4}, seen)
	}
	r.checkVariant("sourceType", v.SourceType.Value(), "byId", "byKey")
}

var fieldsOfSuspendProcessInstanceRequest = fieldTable{names: []string{"operationReference"}, required: 0x0, closed: true}

func (v *SuspendProcessInstanceRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationReference":
			if r.optional(&seen, 0) {
				v.OperationReference = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfSuspendProcessInstanceRequest)
		}
	}
}

var fieldsOfTakeHistoryBackupRequest = fieldTable{names: []string{"backupId"}, required: 0x1, closed: false}

func (v *TakeHistoryBackupRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "backupId":
			if r.required(&seen, 0) {
				v.BackupID = r.integer(1, math.MaxInt64)
			}
		default:
			r.skipUnknown(&fieldsOfTakeHistoryBackupRequest)
		}
	}
	r.checkRequired(&fieldsOfTakeHistoryBackupRequest, seen)
}

var fieldsOfTakeRuntimeBackupRequest = fieldTable{names: []string{"backupId"}, required: 0x0, closed: false}

func (v *TakeRuntimeBackupRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "backupId":
			if r.nullable(&seen, 0, &v.BackupID.state) {
				v.BackupID = Some(r.integer(1, math.MaxInt64))
			}
		default:
			r.skipUnknown(&fieldsOfTakeRuntimeBackupRequest)
		}
	}
}

var fieldsOfTenantClientSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: true}

func (v *TenantClientSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"clientId"})
			}
		default:
			r.skipUnknown(&fieldsOfTenantClientSearchQueryRequest)
		}
	}
}

var fieldsOfTenantCreateRequest = fieldTable{names: []string{"tenantId", "name", "description"}, required: 0x3, closed: true}

func (v *TenantCreateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "tenantId":
			if r.required(&seen, 0) {
				v.TenantID = r.string(&stringRule4)
			}
		case "name":
			if r.required(&seen, 1) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 2) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfTenantCreateRequest)
		}
	}
	r.checkRequired(&fieldsOfTenantCreateRequest, seen)
}

var fieldsOfTenantFilter = fieldTable{names: []string{"tenantId", "name"}, required: 0x0, closed: true}

func (v *TenantFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "tenantId":
			if r.optional(&seen, 0) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfTenantFilter)
		}
	}
}

var fieldsOfTenantGroupSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: true}

func (v *TenantGroupSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"groupId"})
			}
		default:
			r.skipUnknown(&fieldsOfTenantGroupSearchQueryRequest)
		}
	}
}

var fieldsOfTenantSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *TenantSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"key", "name", "tenantId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(TenantFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfTenantSearchQueryRequest)
		}
	}
}

var fieldsOfTenantUpdateRequest = fieldTable{names: []string{"name", "description"}, required: 0x1, closed: true}

func (v *TenantUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "description":
			if r.optional(&seen, 1) {
				v.Description = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfTenantUpdateRequest)
		}
	}
	r.checkRequired(&fieldsOfTenantUpdateRequest, seen)
}

var fieldsOfTenantUserSearchQueryRequest = fieldTable{names: []string{"page", "sort"}, required: 0x0, closed: true}

func (v *TenantUserSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"username"})
			}
		default:
			r.skipUnknown(&fieldsOfTenantUserSearchQueryRequest)
		}
	}
}

var fieldsOfUpdateClusterVariableRequest = fieldTable{names: []string{"value", "metadata"}, required: 0x1, closed: false}

func (v *UpdateClusterVariableRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "value":
			if r.required(&seen, 0) {
				v.Value = r.raw()
			}
		case "metadata":
			if r.optional(&seen, 1) {
				v.Metadata = readMap(r, &listRule11, func(r *reader) JSON { return r.stringOrNumber() })
			}
		default:
			r.skipUnknown(&fieldsOfUpdateClusterVariableRequest)
		}
	}
	r.checkRequired(&fieldsOfUpdateClusterVariableRequest, seen)
}

var fieldsOfUpdateGlobalTaskListenerRequest = fieldTable{names: []string{"type", "retries", "afterNonGlobal", "priority", "eventTypes"}, required: 0x11, closed: false}

func (v *UpdateGlobalTaskListenerRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "type":
			if r.required(&seen, 0) {
				v.Type = r.string(nil)
			}
		case "retries":
			if r.optional(&seen, 1) {
				v.Retries = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "afterNonGlobal":
			if r.optional(&seen, 2) {
				v.AfterNonGlobal = Some(r.bool())
			}
		case "priority":
			if r.optional(&seen, 3) {
				v.Priority = Some(r.int32(math.MinInt32, math.MaxInt32))
			}
		case "eventTypes":
			if r.required(&seen, 4) {
				v.EventTypes = readList(r, nil, func(r *reader) GlobalTaskListenerEventType {
					return GlobalTaskListenerEventType(r.enum(valuesOfGlobalTaskListenerEventType))
				})
			}
		default:
			r.skipUnknown(&fieldsOfUpdateGlobalTaskListenerRequest)
		}
	}
	r.checkRequired(&fieldsOfUpdateGlobalTaskListenerRequest, seen)
}

var fieldsOfUserFilter = fieldTable{names: []string{"username", "name", "email", "$or"}, required: 0x0, closed: true}

func (v *UserFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "username":
			if r.optional(&seen, 0) {
				v.Username = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "email":
			if r.optional(&seen, 2) {
				v.Email = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "$or":
			if r.optional(&seen, 3) {
				v.Or = readList(r, nil, readObject[UserFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfUserFilter)
		}
	}
}

var fieldsOfUserFilterFields = fieldTable{names: []string{"username", "name", "email"}, required: 0x0, closed: true}

func (v *UserFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "username":
			if r.optional(&seen, 0) {
				v.Username = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "email":
			if r.optional(&seen, 2) {
				v.Email = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfUserFilterFields)
		}
	}
}

var fieldsOfUserRequest = fieldTable{names: []string{"password", "username", "name", "email"}, required: 0x3, closed: true}

func (v *UserRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "password":
			if r.required(&seen, 0) {
				v.Password = r.string(nil)
			}
		case "username":
			if r.required(&seen, 1) {
				v.Username = r.string(&stringRule4)
			}
		case "name":
			if r.optional(&seen, 2) {
				v.Name = Some(r.string(nil))
			}
		case "email":
			if r.optional(&seen, 3) {
				v.Email = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfUserRequest)
		}
	}
	r.checkRequired(&fieldsOfUserRequest, seen)
}

var fieldsOfUserSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *UserSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"username", "name", "email"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(UserFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfUserSearchQueryRequest)
		}
	}
}

var fieldsOfUserTaskAssignmentRequest = fieldTable{names: []string{"assignee", "allowOverride", "action"}, required: 0x0, closed: true}

func (v *UserTaskAssignmentRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "assignee":
			if r.optional(&seen, 0) {
				v.Assignee = Some(r.string(nil))
			}
		case "allowOverride":
			if r.nullable(&seen, 1, &v.AllowOverride.state) {
				v.AllowOverride = Some(r.bool())
			}
		case "action":
			if r.nullable(&seen, 2, &v.Action.state) {
				v.Action = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskAssignmentRequest)
		}
	}
}

var fieldsOfUserTaskAuditLogFilter = fieldTable{names: []string{"operationType", "result", "timestamp", "actorType", "actorId"}, required: 0x0, closed: true}

func (v *UserTaskAuditLogFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "operationType":
			if r.optional(&seen, 0) {
				v.OperationType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogOperationType {
					return AuditLogOperationType(r.enum(valuesOfAuditLogOperationType))
				})
			}
		case "result":
			if r.optional(&seen, 1) {
				v.Result = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogResultEnum { return AuditLogResultEnum(r.enum(valuesOfAuditLogResultEnum)) })
			}
		case "timestamp":
			if r.optional(&seen, 2) {
				v.Timestamp = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "actorType":
			if r.optional(&seen, 3) {
				v.ActorType = readFilter(r, basicOps|likeOp, func(r *reader) AuditLogActorType { return AuditLogActorType(r.enum(valuesOfAuditLogActorType)) })
			}
		case "actorId":
			if r.optional(&seen, 4) {
				v.ActorID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskAuditLogFilter)
		}
	}
}

var fieldsOfUserTaskAuditLogSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *UserTaskAuditLogSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"actorId", "actorType", "auditLogKey", "batchOperationKey", "batchOperationType", "category", "decisionDefinitionId", "decisionDefinitionKey", "decisionEvaluationKey", "decisionRequirementsId", "decisionRequirementsKey", "elementInstanceKey", "entityKey", "entityType", "jobKey", "operationType", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "inboundChannelType", "inboundChannelToolName", "result", "tenantId", "timestamp", "userTaskKey"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(UserTaskAuditLogFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskAuditLogSearchQueryRequest)
		}
	}
}

var fieldsOfUserTaskCompletionRequest = fieldTable{names: []string{"variables", "action"}, required: 0x0, closed: true}

func (v *UserTaskCompletionRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "variables":
			if r.optional(&seen, 0) {
				v.Variables = r.rawObject()
			}
		case "action":
			if r.nullable(&seen, 1, &v.Action.state) {
				v.Action = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskCompletionRequest)
		}
	}
}

var fieldsOfUserTaskEffectiveVariableSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *UserTaskEffectiveVariableSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(UserTaskVariableFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskEffectiveVariableSearchQueryRequest)
		}
	}
}

var fieldsOfUserTaskFilter = fieldTable{names: []string{"state", "assignee", "businessId", "priority", "elementId", "name", "candidateGroup", "candidateUser", "tenantId", "processDefinitionId", "creationDate", "completionDate", "followUpDate", "dueDate", "processInstanceVariables", "localVariables", "userTaskKey", "processDefinitionKey", "processInstanceKey", "elementInstanceKey", "tags", "$or"}, required: 0x0, closed: true}

func (v *UserTaskFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "state":
			if r.optional(&seen, 0) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) UserTaskState { return UserTaskState(r.enum(valuesOfUserTaskState)) })
			}
		case "assignee":
			if r.optional(&seen, 1) {
				v.Assignee = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "businessId":
			if r.optional(&seen, 2) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "priority":
			if r.optional(&seen, 3) {
				v.Priority = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "elementId":
			if r.optional(&seen, 4) {
				v.ElementID = Some(r.string(nil))
			}
		case "name":
			if r.optional(&seen, 5) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "candidateGroup":
			if r.optional(&seen, 6) {
				v.CandidateGroup = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "candidateUser":
			if r.optional(&seen, 7) {
				v.CandidateUser = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 8) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionId":
			if r.optional(&seen, 9) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) string { return r.string(&stringRule6) })
			}
		case "creationDate":
			if r.optional(&seen, 10) {
				v.CreationDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "completionDate":
			if r.optional(&seen, 11) {
				v.CompletionDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "followUpDate":
			if r.optional(&seen, 12) {
				v.FollowUpDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "dueDate":
			if r.optional(&seen, 13) {
				v.DueDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "processInstanceVariables":
			if r.optional(&seen, 14) {
				v.ProcessInstanceVariables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "localVariables":
			if r.optional(&seen, 15) {
				v.LocalVariables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "userTaskKey":
			if r.optional(&seen, 16) {
				v.UserTaskKey = Some(UserTaskKey(r.key()))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 17) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 18) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementInstanceKey":
			if r.optional(&seen, 19) {
				v.ElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		case "tags":
			if r.optional(&seen, 20) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		case "$or":
			if r.optional(&seen, 21) {
				v.Or = readList(r, nil, readObject[UserTaskFilterFields])
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskFilter)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfUserTaskFilterFields = fieldTable{names: []string{"state", "assignee", "businessId", "priority", "elementId", "name", "candidateGroup", "candidateUser", "tenantId", "processDefinitionId", "creationDate", "completionDate", "followUpDate", "dueDate", "processInstanceVariables", "localVariables", "userTaskKey", "processDefinitionKey", "processInstanceKey", "elementInstanceKey", "tags"}, required: 0x0, closed: true}

func (v *UserTaskFilterFields) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "state":
			if r.optional(&seen, 0) {
				v.State = readFilter(r, basicOps|likeOp, func(r *reader) UserTaskState { return UserTaskState(r.enum(valuesOfUserTaskState)) })
			}
		case "assignee":
			if r.optional(&seen, 1) {
				v.Assignee = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "businessId":
			if r.optional(&seen, 2) {
				v.BusinessID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "priority":
			if r.optional(&seen, 3) {
				v.Priority = readFilter(r, basicOps|ordinalOps, func(r *reader) int32 { return r.int32(math.MinInt32, math.MaxInt32) })
			}
		case "elementId":
			if r.optional(&seen, 4) {
				v.ElementID = Some(r.string(nil))
			}
		case "name":
			if r.optional(&seen, 5) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "candidateGroup":
			if r.optional(&seen, 6) {
				v.CandidateGroup = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "candidateUser":
			if r.optional(&seen, 7) {
				v.CandidateUser = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 8) {
				v.TenantID = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "processDefinitionId":
			if r.optional(&seen, 9) {
				v.ProcessDefinitionID = readFilter(r, basicOps|notInOp|likeOp, func(r *reader) string { return r.string(&stringRule6) })
			}
		case "creationDate":
			if r.optional(&seen, 10) {
				v.CreationDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "completionDate":
			if r.optional(&seen, 11) {
				v.CompletionDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "followUpDate":
			if r.optional(&seen, 12) {
				v.FollowUpDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "dueDate":
			if r.optional(&seen, 13) {
				v.DueDate = readFilter(r, basicOps|ordinalOps, func(r *reader) time.Time { return r.time() })
			}
		case "processInstanceVariables":
			if r.optional(&seen, 14) {
				v.ProcessInstanceVariables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "localVariables":
			if r.optional(&seen, 15) {
				v.LocalVariables = readList(r, nil, readObject[VariableValueFilterProperty])
			}
		case "userTaskKey":
			if r.optional(&seen, 16) {
				v.UserTaskKey = Some(UserTaskKey(r.key()))
			}
		case "processDefinitionKey":
			if r.optional(&seen, 17) {
				v.ProcessDefinitionKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessDefinitionKey { return ProcessDefinitionKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 18) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		case "elementInstanceKey":
			if r.optional(&seen, 19) {
				v.ElementInstanceKey = Some(ElementInstanceKey(r.key()))
			}
		case "tags":
			if r.optional(&seen, 20) {
				v.Tags = readList(r, &listRule8, func(r *reader) string { return r.string(&stringRule9) })
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskFilterFields)
		}
	}
	checkUnique(r, v.Tags, "tags")
}

var fieldsOfUserTaskSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *UserTaskSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"creationDate", "completionDate", "followUpDate", "dueDate", "priority", "name", "businessId"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(UserTaskFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskSearchQuery)
		}
	}
}

var fieldsOfUserTaskUpdateRequest = fieldTable{names: []string{"changeset", "action"}, required: 0x0, closed: true}

func (v *UserTaskUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "changeset":
			if r.optional(&seen, 0) {
				v.Changeset = new(Changeset)
				v.Changeset.decode(r)
			}
		case "action":
			if r.nullable(&seen, 1, &v.Action.state) {
				v.Action = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskUpdateRequest)
		}
	}
}

var fieldsOfUserTaskVariableFilter = fieldTable{names: []string{"name"}, required: 0x0, closed: true}

func (v *UserTaskVariableFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.optional(&seen, 0) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskVariableFilter)
		}
	}
}

var fieldsOfUserTaskVariableSearchQueryRequest = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *UserTaskVariableSearchQueryRequest) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(UserTaskVariableFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfUserTaskVariableSearchQueryRequest)
		}
	}
}

var fieldsOfUserUpdateRequest = fieldTable{names: []string{"password", "name", "email"}, required: 0x0, closed: false}

func (v *UserUpdateRequest) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "password":
			if r.optional(&seen, 0) {
				v.Password = Some(r.string(nil))
			}
		case "name":
			if r.optional(&seen, 1) {
				v.Name = Some(r.string(nil))
			}
		case "email":
			if r.optional(&seen, 2) {
				v.Email = Some(r.string(nil))
			}
		default:
			r.skipUnknown(&fieldsOfUserUpdateRequest)
		}
	}
}

var fieldsOfVariableFilter = fieldTable{names: []string{"name", "value", "tenantId", "isTruncated", "variableKey", "scopeKey", "processInstanceKey"}, required: 0x0, closed: true}

func (v *VariableFilter) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.optional(&seen, 0) {
				v.Name = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "value":
			if r.optional(&seen, 1) {
				v.Value = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		case "tenantId":
			if r.optional(&seen, 2) {
				v.TenantID = Some(r.string(&stringRule4))
			}
		case "isTruncated":
			if r.optional(&seen, 3) {
				v.IsTruncated = Some(r.bool())
			}
		case "variableKey":
			if r.optional(&seen, 4) {
				v.VariableKey = readFilter(r, basicOps|notInOp, func(r *reader) VariableKey { return VariableKey(r.key()) })
			}
		case "scopeKey":
			if r.optional(&seen, 5) {
				v.ScopeKey = readFilter(r, basicOps|notInOp, func(r *reader) ScopeKey { return ScopeKey(r.key()) })
			}
		case "processInstanceKey":
			if r.optional(&seen, 6) {
				v.ProcessInstanceKey = readFilter(r, basicOps|notInOp, func(r *reader) ProcessInstanceKey { return ProcessInstanceKey(r.key()) })
			}
		default:
			r.skipUnknown(&fieldsOfVariableFilter)
		}
	}
}

var fieldsOfVariableSearchQuery = fieldTable{names: []string{"page", "sort", "filter"}, required: 0x0, closed: true}

func (v *VariableSearchQuery) decode(r *reader) {
	v.Page = Page{Limit: defaultLimit}
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "page":
			if r.optional(&seen, 0) {
				v.Page = r.page(pageFrom | pageAfter | pageBefore)
			}
		case "sort":
			if r.optional(&seen, 1) {
				v.Sort = r.sort([]string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"})
			}
		case "filter":
			if r.optional(&seen, 2) {
				v.Filter = new(VariableFilter)
				v.Filter.decode(r)
			}
		default:
			r.skipUnknown(&fieldsOfVariableSearchQuery)
		}
	}
}

var fieldsOfVariableValueFilterProperty = fieldTable{names: []string{"name", "value"}, required: 0x3, closed: true}

func (v *VariableValueFilterProperty) decode(r *reader) {
	if !r.openObject() {
		return
	}
	var seen uint64
	for r.nextField() {
		switch string(r.name) {
		case "name":
			if r.required(&seen, 0) {
				v.Name = r.string(nil)
			}
		case "value":
			if r.required(&seen, 1) {
				v.Value = readFilter(r, basicOps|notInOp|likeOp, readString)
			}
		default:
			r.skipUnknown(&fieldsOfVariableValueFilterProperty)
		}
	}
	r.checkRequired(&fieldsOfVariableValueFilterProperty, seen)
}

var _ time.Time
