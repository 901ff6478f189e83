// Package mcp serves the Model Context Protocol over stateless HTTP. Each tool calls a REST operation with the caller's
// credentials and a simplified input. API errors are returned as tool results, so that the model can correct its call.
package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/tutti-io/tutti/internal/gateway/local"
)

// The URL paths of the MCP endpoints.
const (
	Path          = "/mcp/cluster"
	ProcessesPath = "/mcp/processes"
)

// remoteAddressHeader passes the caller's address to the tools. A value sent by the client is overwritten.
const remoteAddressHeader = "Tutti-Remote-Address"

// NewHandler returns the MCP endpoint for the REST handler api. Large requests and responses use the memory.Process
// budget.
func NewHandler(api http.Handler, version string) http.Handler {
	return newHTTPHandler(api, newServer(api, version, tools, "Tools for a cluster that runs BPMN processes. "+
		"To unblock a process instance, find its incident, read the error message, fix the cause, then "+
		"resolve the incident."))
}

// newServer returns an MCP server with tools for REST operations.
func newServer(api http.Handler, version string, tools []tool, instructions string) *mcp.Server {
	server := mcp.NewServer(&mcp.Implementation{Name: "tutti", Title: "Tutti", Version: version}, &mcp.ServerOptions{
		Instructions: instructions,
		// A stateless server cannot notify clients of changed tools.
		Capabilities: &mcp.ServerCapabilities{Tools: &mcp.ToolCapabilities{}},
	})
	for i := range tools {
		t := &tools[i]
		isReadOnly := strings.HasPrefix(t.name, "get") || strings.HasPrefix(t.name, "search")
		server.AddTool(&mcp.Tool{
			Name:        t.name,
			Description: t.description,
			InputSchema: t.schema(),
			Annotations: &mcp.ToolAnnotations{ReadOnlyHint: isReadOnly},
		},
			func(ctx context.Context, r *mcp.CallToolRequest) (*mcp.CallToolResult, error) {
				ctx = local.WithToolCall(ctx, local.ToolCall{Name: t.name})
				return (&call{ctx, api, r.Extra.Header}).runTool(t, r.Params.Arguments), nil
			})
	}
	return server
}

// newHTTPHandler returns the HTTP handler of an MCP server, with authentication and request limits.
func newHTTPHandler(api http.Handler, server *mcp.Server) http.Handler {
	tools := limitRequests(mcp.NewStreamableHTTPHandler(func(*http.Request) *mcp.Server { return server },
		// The SDK's localhost protection is off because rest.Protect covers all paths.
		&mcp.StreamableHTTPOptions{Stateless: true, JSONResponse: true, DisableLocalhostProtection: true}))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set(remoteAddressHeader, r.RemoteAddr)
		rejection, err := (&call{r.Context(), api, r.Header}).authenticate()
		if err != nil {
			writeRPCError(w, http.StatusInternalServerError, "the credentials could not be checked: "+err.Error())
			return
		}
		if rejection != nil {
			for name, values := range rejection.Header() {
				w.Header()[name] = values
			}
			w.WriteHeader(rejection.Code)
			_, _ = w.Write(rejection.Body.Bytes())
			return
		}
		tools.ServeHTTP(w, r)
	})
}

// call holds the context and headers of one MCP request.
type call struct {
	ctx    context.Context
	api    http.Handler
	header http.Header
}

// send calls the REST handler with the caller's credentials.
func (c *call) send(method, path string, body []byte) (*local.Response, error) {
	r, err := local.NewRequest(c.ctx, method, path, "application/json", body)
	if err != nil {
		return nil, err
	}
	r.RemoteAddr = c.header.Get(remoteAddressHeader)
	r.Header["X-Forwarded-For"] = c.header["X-Forwarded-For"]
	for _, name := range []string{"Authorization", "Cookie", "X-Requested-With"} {
		if value := c.header.Get(name); value != "" {
			r.Header.Set(name, value)
		}
	}
	response := &local.Response{}
	return response, response.Record(c.api, r)
}

// authenticate returns nil if the API accepts the caller's credentials, and otherwise its response. That includes the
// 503 for credentials that cannot be checked at the moment.
func (c *call) authenticate() (rejection *local.Response, err error) {
	probe := call{local.WithCallerResult(c.ctx, new(string)), c.api, c.header}
	response, err := probe.send(http.MethodGet, "/topology", nil)
	if err != nil || response.Code == http.StatusOK || response.Code == http.StatusForbidden {
		return nil, err
	}
	return response, nil
}

// runTool executes a tool and returns its result or error as text.
func (c *call) runTool(t *tool, arguments json.RawMessage) *mcp.CallToolResult {
	method, path, body, err := t.buildRequest(arguments)
	if err != nil {
		return textResult(err.Error(), true)
	}
	if t.name == "resolveIncident" {
		if failure := c.restoreJobRetry(path); failure != "" {
			return textResult(failure, true)
		}
	}
	response, err := c.send(method, path, body)
	if err != nil {
		return textResult(err.Error(), true)
	}
	return textResult(responseText(response), response.Code >= 300)
}

// restoreJobRetry gives the incident's job one retry if it has none, because the incident would otherwise recur. It
// returns an error message or "".
func (c *call) restoreJobRetry(resolution string) (failure string) {
	response, err := c.send(http.MethodGet, strings.TrimSuffix(resolution, "/resolution"), nil)
	if err != nil {
		return err.Error()
	}
	var incident struct {
		ErrorType string
		JobKey    string
	}
	if response.Code >= 300 || json.Unmarshal(response.Body.Bytes(), &incident) != nil {
		return responseText(response)
	}
	if !strings.HasSuffix(incident.ErrorType, "NO_RETRIES") || incident.JobKey == "" {
		return ""
	}
	if response, err = c.send(http.MethodPatch, "/jobs/"+incident.JobKey,
		[]byte(`{"changeset":{"retries":1}}`)); err != nil {
		return err.Error()
	}
	if response.Code >= 300 {
		return responseText(response)
	}
	return ""
}

// responseText formats a REST response as a tool result.
func responseText(a *local.Response) string {
	var problem struct{ Title, Detail string }
	switch {
	case a.Code >= 300 && json.Unmarshal(a.Body.Bytes(), &problem) == nil:
		return problem.Title + ": " + problem.Detail
	case a.Body.Len() == 0:
		return "Done."
	}
	return a.Body.String()
}

func textResult(text string, failed bool) *mcp.CallToolResult {
	return &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: text}}, IsError: failed}
}

func unknownArgumentError(name string, t *tool) error {
	var known []string
	for _, i := range t.fields() {
		known = append(known, i.name)
	}
	return fmt.Errorf("%s has no argument '%s'; its arguments are %s", t.name, name, strings.Join(known, ", "))
}
