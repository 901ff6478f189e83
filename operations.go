package tutti

import (
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Operation is one operation of the REST API.
type Operation struct {
	ID          string // "createProcessInstance"
	Method      string // "POST"
	Path        string // below /v2, or else from the root: "/process-instances", "/tutti/v1/api-tokens"
	FullPath    string // "/v2/process-instances", "/cluster/v2/status"
	Tag         string // OpenAPI tag: "Process instance"
	Implemented bool   // if false, the operation responds with 501
}

// Operations returns all operations of the REST API in the order of the OpenAPI contract.
func (c *Cluster) Operations() []Operation {
	handlers := c.latest.Load().api.Handlers()
	list := make([]Operation, len(contract.Operations))
	for i := range contract.Operations {
		o := &contract.Operations[i]
		list[i] = Operation{
			ID: o.ID, Method: o.Method, Path: o.Path, FullPath: o.FullPath, Tag: o.Tag,
			Implemented: o.IsImplemented(handlers),
		}
	}
	return list
}
