package apigen

import (
	"fmt"
	"slices"
	"strings"
)

// statusPredicate describes the method of a typed error that tests for one HTTP status.
type statusPredicate struct {
	status  int
	name    string
	meaning string
}

var statusPredicates = []statusPredicate{
	{400, "IsInvalid", "the request is invalid"},
	{401, "IsUnauthorized", "the caller is not authenticated"},
	{403, "IsForbidden", "the caller lacks permission"},
	{404, "IsNotFound", "the entity does not exist"},
	{406, "IsNotAcceptable", "the content is not available in this form"},
	{409, "IsConflict", "the entity's state does not allow the operation"},
	{415, "IsUnsupportedMediaType", "the content type is not supported"},
	{500, "IsInternal", "an internal server error occurred"},
	{502, "IsBadGateway", "another node could not be reached"},
	{503, "IsUnavailable", "the cluster is unavailable; nothing was executed"},
	{504, "IsTimeout", "the cluster timed out; the outcome is unknown"},
}

// errorStatuses returns the documented error statuses of op.
func errorStatuses(op *Operation) []int {
	return slices.DeleteFunc(slices.Clone(op.Statuses), func(status int) bool { return status < 400 })
}

func errorType(op *Operation) string { return op.GoName + "Error" }

func (c *clientGenerator) emitErrors() *emitter {
	e := newFile("client")
	for _, op := range c.model.Operations {
		if len(errorStatuses(op)) > 0 {
			c.emitErrorType(e, op)
		}
	}
	return e
}

func (c *clientGenerator) emitErrorType(e *emitter, op *Operation) {
	name := c.declare(errorType(op), "the error of "+op.ID)
	e.comment("", fmt.Sprintf("%s is the error of [Client.%s]. It has a predicate for each documented status.",
		name, op.GoName))
	e.line("type %s struct{ APIError }", name)
	e.line("")
	for _, status := range errorStatuses(op) {
		i := slices.IndexFunc(statusPredicates, func(p statusPredicate) bool { return p.status == status })
		if i < 0 {
			panic(fmt.Sprintf("%s: no name for the status %d", op.ID, status))
		}
		p := statusPredicates[i]
		e.comment("", fmt.Sprintf("%s reports whether the status is %d: %s", p.name, status, statusDoc(op, p)))
		e.line("func (e *%s) %s() bool { return e.Status == %d }", name, p.name, status)
		e.line("")
	}
}

// statusDoc returns the meaning of a status for op, starting in lower case.
func statusDoc(op *Operation, p statusPredicate) string {
	doc := op.StatusDocs[p.status]
	if doc == "" {
		return p.meaning + "."
	}
	return strings.ToLower(doc[:1]) + doc[1:]
}
