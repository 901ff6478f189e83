package apigen

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// readOnlyOperations lists the operations without side effects, other than searches and GET requests.
var readOnlyOperations = []string{"evaluateExpression", "listSecrets", "resolveSecrets"}

// unthrottledOperations lists the operations that the client never delays, because they reduce the server's load.
var unthrottledOperations = []string{"completeJob", "failJob", "throwJobError", "updateJob"}

func (c *clientGenerator) emitOperations() *emitter {
	e := newFile("client", "context", "net/http", "strconv", "time")
	for _, op := range c.model.Operations {
		c.emitParamsType(e, op)
		c.emitDescriptor(e, op)
		c.emitMethod(e, op)
	}
	e.line("var _ time.Time")
	e.line("")
	e.line("// operations are all operations of the contract, in its order.")
	e.line("var operations = [...]*operation{")
	for _, op := range c.model.Operations {
		e.line("&op%s,", op.GoName)
	}
	e.line("}")
	return e
}

// optionParams lists the rarely used query parameters that are set by hand-written call options.
var optionParams = []string{"truncateValues", "storeId", "documentId", "contentHash"}

func isOption(p *Param) bool {
	return !p.InPath && !p.Required && slices.Contains(optionParams, p.Name)
}

// queryParams returns the query parameters that belong in the Params struct of op.
func queryParams(op *Operation) []*Param {
	return slices.DeleteFunc(slices.Clone(op.Params), func(p *Param) bool { return p.InPath || isOption(p) })
}

// queryOptions returns the quoted names of the query parameters that are set by call options.
func queryOptions(op *Operation) []string {
	var names []string
	for _, p := range op.Params {
		if isOption(p) {
			names = append(names, strconv.Quote(p.Name))
		}
	}
	return names
}

// emitParamsType emits the struct of op's query parameters, if it has any.
func (c *clientGenerator) emitParamsType(e *emitter, op *Operation) {
	query := queryParams(op)
	if len(query) == 0 {
		return
	}
	name := c.declare(op.GoName+"Params", "parameters")
	e.comment("", fmt.Sprintf("%s holds the query parameters of [Client.%s].", name, op.GoName))
	e.line("type %s struct {", name)
	for _, p := range query {
		e.comment("\t", p.Doc)
		e.line("\t%s %s", p.GoName, c.fieldType(nil, &p.Field))
	}
	e.line("}")
	e.line("")
}

// emitDescriptor emits the variable with op's static metadata.
func (c *clientGenerator) emitDescriptor(e *emitter, op *Operation) {
	e.line("var op%s = operation{", op.GoName)
	e.line("id: %q, phrase: %q, method: %s, path: %q,", op.ID, phrase(op.ID), httpMethod(op.Method), op.Path)
	e.line("safe: %t, free: %t, eventual: %t,", op.Method == "GET" || op.EventuallyConsistent ||
		slices.Contains(readOnlyOperations, op.ID), slices.Contains(unthrottledOperations, op.ID), op.EventuallyConsistent)
	if names := queryOptions(op); len(names) > 0 {
		e.line("query: []string{%s},", strings.Join(names, ", "))
	}
	if list := errorStatuses(op); len(list) > 0 {
		e.line("failures: []int{%s},", joinInts(list))
		e.line("failure: func(f APIError) error { return &%s{f} },", errorType(op))
	}
	e.line("}")
	e.line("")
}

// httpMethod returns the Go constant for a method, such as "http.MethodGet" for GET.
func httpMethod(method string) string {
	return "http.Method" + method[:1] + strings.ToLower(method[1:])
}

func (c *clientGenerator) emitMethod(e *emitter, op *Operation) {
	c.emitMethodDoc(e, op)
	var args []string
	for _, p := range op.Params {
		if p.InPath {
			args = append(args, parameterName(p.Name)+" "+c.valueType(p.Type))
		}
	}
	switch {
	case op.Body != nil:
		args = append(args, "body "+op.Body.Name)
	case op.Form != nil:
		args = append(args, "form "+op.Form.Name)
	}
	if len(queryParams(op)) > 0 {
		args = append(args, "params "+op.GoName+"Params")
	}
	result := c.resultType(op)
	returns := "error"
	if result != "" {
		returns = "(" + result + ", error)"
	}
	e.line("func (c *Client) %s(ctx context.Context, %s) %s {",
		op.GoName, strings.Join(append(args, "opts ...CallOption"), ", "), returns)
	e.line("r := c.request(&op%s, opts)", op.GoName)
	for _, p := range op.Params {
		if p.InPath && p.Type.Kind == Int64 {
			e.line("r.segment(%q, strconv.FormatInt(%s, 10))", p.Name, parameterName(p.Name))
		} else if p.InPath {
			e.line("r.segment(%q, string(%s))", p.Name, parameterName(p.Name))
		}
	}
	for _, p := range queryParams(op) {
		c.emitQueryParam(e, p)
	}
	switch {
	case op.Body != nil:
		c.emitDefaultTenant(e, op.Body, "body")
		e.line("r.json(body)")
	case op.Form != nil:
		c.emitDefaultTenant(e, op.Form, "form")
		e.line("r.form(form)")
	}
	e.line("return %s", c.sendExpr(op, result))
	e.line("}")
	e.line("")
}

// emitDefaultTenant emits code that fills in the client's default tenant if the variable name has none.
func (c *clientGenerator) emitDefaultTenant(e *emitter, o *Object, name string) {
	switch tenants := findField(o, "tenantIds"); {
	case o.Name == "APITokenRequest": // its tenants are a restriction, which must be explicit
	case hasTenant(o) && o.Union != nil:
		e.line("if %s != nil {\n%s = %s.inTenant(c)\n}", name, name, name)
	case hasTenant(o):
		e.line("%s.TenantID = c.tenant(%s.TenantID)", name, name)
	case tenants != nil && tenants.Type.Kind == List && !tenants.Required && !o.Search:
		e.line("%s.TenantIDs = c.tenants(%s.TenantIDs)", name, name)
	}
}

// parameterName converts a path parameter to a Go parameter name: "tenantId" becomes "tenantID".
func parameterName(name string) string {
	if exported := goName(name); len(name) > 2 && strings.HasSuffix(exported, "ID") {
		return strings.TrimSuffix(name, "Id") + "ID"
	}
	return name
}

func (c *clientGenerator) emitQueryParam(e *emitter, p *Param) {
	value := "params." + p.GoName
	if strings.HasPrefix(c.fieldType(nil, &p.Field), "Opt[") {
		e.line("if value, ok := %s.Get(); ok {", value)
		value = "value"
	} else if !p.Required {
		e.line("if %s {", map[Kind]string{String: value + ` != ""`, Bool: value}[p.Type.Kind])
	}
	switch p.Type.Kind {
	case String, EnumKind:
		e.line("r.query(%q, string(%s))", p.Name, value)
	case Bool:
		e.line("r.queryBool(%q, %s)", p.Name, value)
	case Time:
		e.line("r.queryTime(%q, %s)", p.Name, value)
	default:
		panic(fmt.Sprintf("query parameter %s has unsupported kind %d", p.Name, p.Type.Kind))
	}
	if !p.Required {
		e.line("}")
	}
}

// resultType returns the Go result type of op's method, or "" if it returns only an error. An optional response body is
// an Opt, so that a successful call never returns nil.
func (c *clientGenerator) resultType(op *Operation) string {
	maybe := slices.Contains(op.Success, 204) && len(op.Success) > 1
	t := ""
	switch {
	case op.ResultKind == JSONResult && op.Result.Kind == ObjectKind:
		t = "*" + op.Result.Object.Name
	case op.ResultKind == JSONResult:
		t = c.valueType(op.Result)
	case op.ResultKind == RawResult && op.RawType == "application/octet-stream":
		return "*Download"
	case op.ResultKind == RawResult:
		t = "[]byte"
	}
	if maybe && t != "" {
		return "Opt[" + strings.TrimPrefix(t, "*") + "]"
	}
	return t
}

func (c *clientGenerator) sendExpr(op *Operation, result string) string {
	switch {
	case result == "":
		return "r.send(ctx)"
	case result == "*Download":
		return "r.download(ctx)"
	case result == "[]byte":
		return "r.bytes(ctx)"
	case result == "Opt[[]byte]":
		return "r.bytesOrNothing(ctx)"
	case strings.HasPrefix(result, "Opt["):
		return "sendForOpt" + strings.TrimPrefix(result, "Opt") + "(ctx, r)"
	case strings.HasPrefix(result, "*"):
		return "sendFor[" + result[1:] + "](ctx, r)"
	}
	return "sendForList" + "[" + strings.TrimPrefix(result, "[]") + "](ctx, r)"
}

// emitMethodDoc emits the doc comment of op's method: description, consistency, route and errors.
func (c *clientGenerator) emitMethodDoc(e *emitter, op *Operation) {
	e.comment("", docSentence(op.GoName, op.Doc, op.Summary, true))
	if op.EventuallyConsistent {
		e.line("//")
		e.comment("", "On Camunda 8 the result is eventually consistent; see [Eventually]. On Tutti it is consistent.")
	}
	if slices.Contains(op.Success, 204) && len(op.Success) > 1 {
		e.line("//")
		e.comment("", "The result is unset if the status is 204: "+statusDoc(op, statusPredicate{204, "", "there is none"}))
	}
	e.line("//")
	e.line("//\t%s %s", op.Method, op.FullPath)
	list := errorStatuses(op)
	if len(list) == 0 {
		return
	}
	var names []string
	for _, status := range list {
		i := slices.IndexFunc(statusPredicates, func(p statusPredicate) bool { return p.status == status })
		names = append(names, fmt.Sprintf("%d %s", status, statusPredicates[i].name))
	}
	e.line("//")
	e.comment("", fmt.Sprintf("Documented errors have the type [*%s]: %s.", errorType(op), strings.Join(names, ", ")))
}

// emitIterators emits an iterator over all pages for each search.
func (c *clientGenerator) emitIterators() *emitter {
	e := newFile("client", "context", "iter")
	for _, op := range c.model.Operations {
		if op.Body == nil || !op.Body.Search || op.ResultKind != JSONResult || op.Result.Kind != ObjectKind {
			continue
		}
		items, page := findField(op.Result.Object, "items"), findField(op.Body, "page")
		if items == nil || page == nil || findField(op.Result.Object, "page") == nil {
			continue
		}
		c.emitIterator(e, op, c.valueType(items.Type.Elem), pageTypes[strings.Join(page.Type.PageModes, " ")])
	}
	return e
}

func findField(o *Object, name string) *Field {
	for _, f := range o.Fields {
		if f.Name == name {
			return f
		}
	}
	return nil
}

// iteratorName returns "AllUserTasks" for "SearchUserTasks".
func iteratorName(op *Operation) string {
	return "All" + strings.TrimPrefix(strings.TrimPrefix(op.GoName, "Search"), "Get")
}

func (c *clientGenerator) emitIterator(e *emitter, op *Operation, item, page string) {
	e.comment("", fmt.Sprintf("%s iterates over all pages of [Client.%s]. body.Page.Limit sets the page size. "+
		"Iteration stops after the first error.", iteratorName(op), op.GoName))
	args, pass := []string{}, []string{"ctx"}
	for _, p := range op.Params {
		if p.InPath {
			args = append(args, parameterName(p.Name)+" "+c.valueType(p.Type))
			pass = append(pass, parameterName(p.Name))
		}
	}
	args, pass = append(args, "body "+op.Body.Name), append(pass, "body")
	if len(queryParams(op)) > 0 {
		args, pass = append(args, "params "+op.GoName+"Params"), append(pass, "params")
	}
	e.line("func (c *Client) %s(ctx context.Context, %s) iter.Seq2[%s, error] {",
		iteratorName(op), strings.Join(append(args, "opts ...CallOption"), ", "), item)
	e.line("return pagesOf(body.Page, func(page %s) ([]%s, SearchQueryPageResponse, error) {", page, item)
	e.line("body.Page = page")
	e.line("found, err := c.%s(%s, opts...)", op.GoName, strings.Join(pass, ", "))
	e.line("if err != nil {\nreturn nil, SearchQueryPageResponse{}, err\n}")
	e.line("return found.Items, found.Page, nil")
	e.line("})")
	e.line("}")
	e.line("")
}
