package apigen

import (
	"fmt"
	"strings"
)

// emitOperations emits the inputs, the handlers and the table of operations.
func (s *serverGenerator) emitOperations() *emitter {
	e := newFile("contract", "context", "math", "mime/multipart", "time")
	for _, op := range s.model.Operations {
		s.emitInputType(e, op)
	}
	s.emitHandlers(e)
	s.emitOperationTable(e)
	e.line("var _ time.Time")
	return e
}

func (s *serverGenerator) emitInputType(e *emitter, op *Operation) {
	e.line("// %sInput is a request of %s.", op.GoName, op.ID)
	e.line("type %sInput struct {", op.GoName)
	for _, p := range op.Params {
		e.line("%s %s", p.GoName, s.fieldType(&p.Field))
	}
	switch {
	case op.Body != nil:
		e.line("Body %s", op.Body.Name)
	case op.BodyKind == FormBody:
		e.line("Form *multipart.Reader // its parts: %s", formParts(op.Form))
	}
	e.line("}")
	e.line("")
	e.line("func (in *%sInput) decode(q *Request) error {", op.GoName)
	e.line("p := params{q: q}")
	for _, p := range op.Params {
		s.emitParamDecoding(e, p)
	}
	switch {
	case op.Body != nil:
		e.line("p.body(&in.Body, %t)", op.BodyRequired)
	case op.BodyKind == FormBody:
		e.line("in.Form = q.Form")
	}
	e.line("return p.err()\n}")
	e.line("")
}

func formParts(o *Object) string {
	var names []string
	for _, f := range o.Fields {
		names = append(names, f.Name)
	}
	return strings.Join(names, ", ")
}

func (s *serverGenerator) emitParamDecoding(e *emitter, p *Param) {
	target := "in." + p.GoName
	if p.InPath {
		switch p.Type.Kind {
		case KeyKind:
			e.line("%s = %s(p.pathKey(%q))", target, p.Type.Name, p.Name)
		case Int64:
			low, high := numberBounds(p.Type)
			e.line("%s = p.pathInteger(%q, %s, %s)", target, p.Name, low, high)
		default:
			e.line("%s = p.pathString(%q, %s)", target, p.Name, s.stringRule(p.Type))
		}
		return
	}
	var read string
	switch p.Type.Kind {
	case String:
		read = fmt.Sprintf("p.queryString(%q, %t, %s)", p.Name, p.Required, s.stringRule(p.Type))
	case EnumKind:
		read = fmt.Sprintf("queryEnum[%s](&p, %q, %t, %s)", s.goType(p.Type), p.Name, p.Required, enumValuesName(p.Type.Enum))
	case Bool:
		read = fmt.Sprintf("p.queryBool(%q, %t)", p.Name, p.Required)
	case Time:
		read = fmt.Sprintf("p.queryTime(%q, %t)", p.Name, p.Required)
	default:
		panic(fmt.Sprintf("query parameter %s has unsupported kind %d", p.Name, p.Type.Kind))
	}
	switch {
	case isOptional(&p.Field):
		e.line("%s = %s", target, read)
	case p.Default != nil:
		e.line("%s = %s.Or(%s)", target, read, p.Default.Append(nil, ""))
	default:
		e.line("%s = %s.Value()", target, read)
	}
}

// resultType returns the Go result type of op's handler, or "" if it returns only an error.
func (s *serverGenerator) resultType(op *Operation) string {
	switch op.ResultKind {
	case RawResult:
		return "*Raw"
	case JSONResult:
		t := "*" + op.GoName + "Result"
		if op.Result.Kind == ObjectKind {
			t = "*" + op.Result.Object.Name
		}
		if choosesStatus(op) {
			t = "*WithStatus[" + t[1:] + "]"
		}
		return t
	}
	return ""
}

// choosesStatus reports whether the result of op can be sent with more than one status.
func choosesStatus(op *Operation) bool {
	n := 0
	for _, status := range op.Success {
		if status != 204 {
			n++
		}
	}
	return n > 1 || op.ErrorsHaveResult
}

func (s *serverGenerator) emitHandlers(e *emitter) {
	e.line("// Handlers holds a function for every operation. A nil function means not implemented.")
	e.line("type Handlers struct {")
	for _, op := range s.model.Operations {
		doc := docSentence(op.GoName, op.Doc, op.Summary, true)
		e.comment("\t", doc)
		result := "error"
		if t := s.resultType(op); t != "" {
			result = "(" + t + ", error)"
		}
		e.line("\t%s func(ctx context.Context, in *%sInput) %s", op.GoName, op.GoName, result)
	}
	e.line("}")
	e.line("")
}

func (s *serverGenerator) emitOperationTable(e *emitter) {
	e.line("// Operations are all operations of the contract, in its order.")
	e.line("var Operations = [...]Operation{")
	for _, op := range s.model.Operations {
		e.line("{")
		e.line("ID: %q, Method: %q, Path: %q, FullPath: %q,", op.ID, op.Method, op.Path, op.FullPath)
		e.line("Tag: %q, Summary: %q, Since: %q,", op.Tag, op.Summary, op.Since)
		switch op.BodyKind {
		case JSONBody:
			e.line("RequestType: jsonType, BodyRequired: %t,", op.BodyRequired)
		case FormBody:
			e.line("RequestType: %q, BodyRequired: %t,", "multipart/form-data", op.BodyRequired)
		}
		e.line("Statuses: []int{%s}, Success: %d, EventuallyConsistent: %t,",
			joinInts(op.Statuses), op.Success[0], op.EventuallyConsistent)
		e.line("isImplemented: func(h *Handlers) bool { return h.%s != nil },", op.GoName)
		e.line("serve: func(ctx context.Context, h *Handlers, q *Request) (Response, error) {\nreturn %s\n},",
			s.handlerCallExpr(op))
		e.line("},")
	}
	e.line("}")
}

func (s *serverGenerator) handlerCallExpr(op *Operation) string {
	allowsNoContent := op.Success[len(op.Success)-1] == 204
	switch {
	case op.ResultKind == RawResult:
		return fmt.Sprintf("serveRaw(ctx, q, %d, %t, h.%s)", op.Success[0], allowsNoContent, op.GoName)
	case op.ResultKind == JSONResult && choosesStatus(op):
		return fmt.Sprintf("serveWithStatus(ctx, q, %d, h.%s)", op.Success[0], op.GoName)
	case op.ResultKind == JSONResult:
		return fmt.Sprintf("serveJSON(ctx, q, %d, %t, h.%s)", op.Success[0], allowsNoContent, op.GoName)
	}
	return fmt.Sprintf("serveEmpty(ctx, q, %d, h.%s)", op.Success[0], op.GoName)
}

func joinInts(list []int) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(list), " ", ", "), "[]")
}
