package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/tutti-io/tutti/internal/gateway/local"
)

// inspectionTools are the fixed tools of the processes endpoint.
var inspectionTools = []string{"getProcessInstance", "searchVariables", "searchIncidents"}

// NewProcessesHandler returns the MCP endpoint that offers each message start event with a tool name as a tool. It
// looks the tools up for every request, with the caller's permissions.
func NewProcessesHandler(api http.Handler, version string) http.Handler {
	fixed := slices.DeleteFunc(slices.Clone(tools), func(t tool) bool { return !slices.Contains(inspectionTools, t.name) })
	server := newServer(api, version, fixed, "Tools that start business processes. Each returns the key of the new "+
		"process instance without waiting for it. Use that key to read its state, variables and incidents.")
	server.AddReceivingMiddleware(func(next mcp.MethodHandler) mcp.MethodHandler {
		return func(ctx context.Context, method string, request mcp.Request) (mcp.Result, error) {
			switch r := request.(type) {
			case *mcp.ListToolsRequest:
				return (&call{ctx, api, r.Extra.Header}).listTools(r, next)
			case *mcp.CallToolRequest:
				if !slices.Contains(inspectionTools, r.Params.Name) {
					return (&call{ctx, api, r.Extra.Header}).startProcess(r.Params.Name, r.Params.Arguments), nil
				}
			}
			return next(ctx, method, request)
		}
	})
	return newHTTPHandler(api, server)
}

// processTool is the subscription of a message start event that has a tool name.
type processTool struct {
	MessageSubscriptionKey, MessageName, TenantID, ProcessDefinitionID, ToolName string

	ProcessDefinitionKey int64 `json:",string"`
	ToolProperties       map[string]string
}

// MCP restricts tool names, and clients may reject a whole list because of one invalid name.
const maxToolNameLength = 128

var invalidNameCharacter = regexp.MustCompile(`[^\w.-]`)

// name returns a valid tool name that ends with the subscription key.
func (t *processTool) name() string {
	name, suffix := invalidNameCharacter.ReplaceAllString(t.ToolName, "_"), "_"+t.MessageSubscriptionKey
	return name[:min(len(name), maxToolNameLength-len(suffix))] + suffix
}

func (t *processTool) description() string {
	var paragraphs []string
	for _, part := range []struct{ property, label string }{
		{"purpose", ""}, {"inputs", "Inputs: "}, {"when_to_use", "When to use: "},
		{"when_not_to_use", "When not to use: "}, {"results", "Results: "},
	} {
		if text := t.ToolProperties["io.camunda.tool:"+part.property]; text != "" {
			paragraphs = append(paragraphs, part.label+text)
		}
	}
	if paragraphs == nil {
		return "Starts the process " + t.ProcessDefinitionID + "."
	}
	return strings.Join(paragraphs, "\n\n")
}

// toolsPerPage is large because some clients read only the first page of tools.
const toolsPerPage = 1000

// searchProcessTools returns a page of the current process tools that match a filter, and the cursor of the next page.
func (c *call) searchProcessTools(filter map[string]any, after string) (found []processTool, next string, err error) {
	filter["messageSubscriptionType"], filter["messageSubscriptionState"] = "START_EVENT", "CREATED"
	filter["toolName"] = map[string]bool{"$exists": true}
	page := map[string]any{"limit": toolsPerPage}
	if after != "" {
		page["after"] = after
	}
	var result struct {
		Items []processTool
		Page  struct{ EndCursor string }
	}
	_, err = c.post("/message-subscriptions/search", map[string]any{"filter": filter, "page": page}, &result)
	if len(result.Items) == toolsPerPage {
		next = result.Page.EndCursor
	}
	return result.Items, next, err
}

// post calls a REST operation and decodes its response. An error status is returned together with an error.
func (c *call) post(path string, request, result any) (status int, err error) {
	body, err := json.Marshal(request)
	if err != nil {
		return 0, err
	}
	response, err := c.send(http.MethodPost, path, body)
	if err != nil {
		return 0, err
	}
	if response.Code >= 300 {
		return response.Code, errors.New(responseText(response))
	}
	return response.Code, json.Unmarshal(response.Body.Bytes(), result)
}

// listTools returns a page of process tools. The first page starts with the tools that listFixed returns.
func (c *call) listTools(r *mcp.ListToolsRequest, listFixed mcp.MethodHandler) (mcp.Result, error) {
	cursor := ""
	if r.Params != nil {
		cursor, r.Params.Cursor = r.Params.Cursor, ""
	}
	found, next, err := c.searchProcessTools(map[string]any{}, cursor)
	if err != nil {
		return nil, err
	}
	result, err := listFixed(c.ctx, "tools/list", r)
	if err != nil {
		return nil, err
	}
	list := result.(*mcp.ListToolsResult)
	if cursor != "" {
		list.Tools = []*mcp.Tool{}
	}
	list.NextCursor, list.CacheScope = next, "private" // the list depends on the caller
	for _, t := range found {
		list.Tools = append(list.Tools, &mcp.Tool{Name: t.name(), Title: t.ToolName, Description: t.description(),
			InputSchema: map[string]any{"type": "object", "properties": struct{}{}, "additionalProperties": true}})
	}
	return list, nil
}

// startProcess starts the process of a tool with the arguments as variables, and returns the instance's key.
func (c *call) startProcess(name string, arguments json.RawMessage) *mcp.CallToolResult {
	unknown := textResult(fmt.Sprintf("The tool %.200q is not available. Its process may have been replaced or deleted. "+
		"Nothing was started; list the tools again.", name), true)
	key := name[strings.LastIndexByte(name, '_')+1:]
	if _, err := strconv.ParseUint(key, 10, 63); err != nil {
		return unknown
	}
	found, _, err := c.searchProcessTools(map[string]any{"messageSubscriptionKey": key}, "")
	if err != nil {
		return textResult(err.Error(), true)
	}
	if len(found) == 0 || found[0].name() != name {
		return unknown
	}
	t := found[0]
	c.ctx = local.WithToolCall(c.ctx, local.ToolCall{Name: t.ToolName, StartDefinition: t.ProcessDefinitionKey})
	var started struct{ ProcessInstanceKey string }
	status, err := c.post("/messages/correlation",
		map[string]any{"name": t.MessageName, "tenantId": t.TenantID, "variables": arguments}, &started)
	if status == http.StatusNotFound {
		return unknown
	}
	if err != nil {
		return textResult(err.Error(), true)
	}
	return textResult(fmt.Sprintf(`{"processInstanceKey":%q}`, started.ProcessInstanceKey), false)
}
