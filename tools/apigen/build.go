package apigen

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Build converts an OpenAPI document to a Model. It fails on unsupported schemas and on name collisions.
func Build(document *Node) (*Model, error) {
	m := &Model{Version: document.Get("info", "version").Text()}
	s := &modelBuilder{
		document: document,
		model:    m,
		objects:  map[string]*Object{},
		enums:    map[string]*Enum{},
		keys:     map[string]bool{},
	}
	for _, path := range document.Get("paths").Members {
		for _, method := range path.Value.Members {
			op, err := s.buildOperation(path.Name, method)
			if err != nil {
				return nil, fmt.Errorf("%s %s: %w", strings.ToUpper(method.Name), path.Name, err)
			}
			m.Operations = append(m.Operations, op)
		}
	}
	s.markUsage()
	return m, s.checkNames()
}

func (s *modelBuilder) buildOperation(path string, method Member) (*Operation, error) {
	n := method.Value
	op := &Operation{
		ID: n.Get("operationId").Text(), GoName: goName(n.Get("operationId").Text()),
		Summary: n.Get("summary").Text(), Doc: n.Get("description").Text(),
		Method: strings.ToUpper(method.Name), Path: path,
		EventuallyConsistent: n.Get("x-eventually-consistent").Bool(), Since: n.Get("x-added-in-version").Text(),
	}
	if tags := n.Get("tags").Strings(); len(tags) > 0 {
		op.Tag = tags[0]
	}
	op.FullPath = "/v2" + path
	if n.Get("servers") != nil {
		op.FullPath = path
	}
	op.StatusDocs = map[int]string{}
	s.owner = op.GoName
	if params := n.Get("parameters"); params != nil {
		for _, p := range params.Items {
			param, err := s.buildParam(p)
			if err != nil {
				return nil, err
			}
			op.Params = append(op.Params, param)
		}
	}
	if err := s.setRequestBody(op, n.Get("requestBody")); err != nil {
		return nil, err
	}
	return op, s.setResponses(op, n.Get("responses"))
}

func (s *modelBuilder) buildParam(p *Node) (*Param, error) {
	t, err := s.typeOf(p.Get("schema"), p.Get("name").Text())
	if err != nil {
		return nil, err
	}
	name := p.Get("name").Text()
	return &Param{
		Field: Field{
			Name: name, GoName: goName(name), Doc: p.Get("description").Text(), Type: t, Required: p.Get("required").Bool(),
			Default: p.Get("schema", "default"),
		},
		InPath: p.Get("in").Text() == "path",
	}, nil
}

func (s *modelBuilder) setRequestBody(op *Operation, body *Node) error {
	if body == nil {
		return nil
	}
	op.BodyRequired = body.Get("required").Bool()
	for _, content := range body.Get("content").Members {
		schema := content.Value.Get("schema")
		if schema == nil || len(schema.Members) == 0 {
			return nil // an empty schema counts as no body
		}
		op.BodyKind = JSONBody
		if content.Name != "application/json" {
			op.BodyKind = FormBody
		}
		name, target, err := s.deref(schema)
		if err != nil {
			return err
		}
		if name == "" {
			name = op.GoName + "Request"
		}
		o, err := s.buildObject(name, target)
		if err != nil {
			return err
		}
		if op.BodyKind == JSONBody {
			op.Body = o
		} else {
			op.Form = o
		}
	}
	return nil
}

func (s *modelBuilder) setResponses(op *Operation, responses *Node) error {
	for _, response := range responses.Members {
		status, err := strconv.Atoi(response.Name)
		if err != nil {
			return err
		}
		op.Statuses = append(op.Statuses, status)
		op.StatusDocs[status] = s.responseDoc(response.Value)
		if status >= 400 {
			op.ErrorsHaveResult = op.ErrorsHaveResult || response.Value.Get("content", "application/json") != nil
			continue
		}
		op.Success = append(op.Success, status)
		content := response.Value.Get("content")
		if content == nil || len(content.Members) == 0 || status == 204 {
			continue
		}
		if err := s.setResult(op, content.Members[0]); err != nil {
			return err
		}
	}
	slices.Sort(op.Statuses)
	return nil
}

// responseDoc returns the description of an inline or shared response.
func (s *modelBuilder) responseDoc(response *Node) string {
	if name, ok := strings.CutPrefix(response.Get("$ref").Text(), "#/components/responses/"); ok {
		response = s.document.Get("components", "responses", name)
	}
	return response.Get("description").Text()
}

func (s *modelBuilder) setResult(op *Operation, content Member) error {
	schema := content.Value.Get("schema")
	if content.Name != "application/json" || schema.Get("type").Text() == "string" {
		op.ResultKind, op.RawType = RawResult, content.Name
		return nil
	}
	op.ResultKind = JSONResult
	name, target, err := s.deref(schema)
	if err != nil {
		return err
	}
	if name == "" && target.Get("type").Text() == "object" {
		o, err := s.buildObject(op.GoName+"Result", target)
		op.Result = &Type{Kind: ObjectKind, Object: o}
		return err
	}
	op.Result, err = s.typeOf(schema, "")
	return err
}

// markUsage marks objects as parts of requests, responses or filters, drops unused ones and sorts the model by name.
func (s *modelBuilder) markUsage() {
	inRequest, inResponse := map[*Object]bool{}, map[*Object]bool{}
	for _, op := range s.model.Operations {
		for _, o := range []*Object{op.Body, op.Form} {
			o.walk(inRequest, func(o *Object) {
				o.InRequest = true
				for _, f := range o.Fields {
					if f.Name == "filter" {
						f.Type.walk(map[*Object]bool{}, markFilter)
					}
				}
			})
		}
		op.Result.walk(inResponse, func(o *Object) { o.InResponse = true })
	}
	for _, o := range s.model.Objects {
		if o.InResponse && o.isResponseUnion() {
			for _, v := range o.Union.Variants {
				v.Object.InResponse = true
			}
		}
	}
	// This also drops the variants of request unions, whose fields were merged into the union.
	s.model.Objects = slices.DeleteFunc(s.model.Objects, func(o *Object) bool { return !o.InRequest && !o.InResponse })
	slices.SortFunc(s.model.Objects, func(a, b *Object) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(s.model.Enums, func(a, b *Enum) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(s.model.Keys, func(a, b *Named) int { return strings.Compare(a.Name, b.Name) })
}

func markFilter(o *Object) {
	o.Filter, o.Closed = true, true
}

// checkNames returns an error if two generated types would have the same name.
func (s *modelBuilder) checkNames() error {
	taken := map[string]string{}
	take := func(name, what string) error {
		if other := taken[name]; other != "" {
			return fmt.Errorf("the name %s is used by both %s and %s", name, other, what)
		}
		taken[name] = what
		return nil
	}
	for _, o := range s.model.Objects {
		if err := take(o.Name, "an object"); err != nil {
			return err
		}
	}
	for _, e := range s.model.Enums {
		if err := take(e.Name, "an enum"); err != nil {
			return err
		}
	}
	for _, k := range s.model.Keys {
		if err := take(k.Name, "a key"); err != nil {
			return err
		}
	}
	for _, op := range s.model.Operations {
		if err := take(op.GoName+"Input", "the input of "+op.ID); err != nil {
			return err
		}
	}
	return nil
}
