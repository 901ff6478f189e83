package engine

import (
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.ServiceTask, elementKind{behavior: jobTask{}})
}

// jobTask is the behavior of elements that a job worker executes.
type jobTask struct{ passThrough }

func (jobTask) begin(tx *Tx, n *Node) (bool, *Failure) {
	j, f := tx.Jobs.prepare(n, n.Element.Job)
	if f != nil {
		return false, f
	}
	if f := linkResources(tx, n, j); f != nil {
		return false, f
	}
	tx.Jobs.create(n, j)
	return true, nil
}

// linkedResource is an entry of the job header "linkedResources".
type linkedResource struct {
	ResourceKey  string `json:"resourceKey"`
	ResourceType string `json:"resourceType"`
	LinkName     string `json:"linkName"`
}

// linkResources resolves the linked resources of n, such as RPA scripts, and adds them to the headers of j.
func linkResources(tx *Tx, n *Node, j *record.Job) *Failure {
	if len(n.Element.Resources) == 0 {
		return nil
	}
	links := make([]linkedResource, len(n.Element.Resources))
	for i, l := range n.Element.Resources {
		id, f := tx.Expressions.evaluateString(l.ResourceID, tx.Variables.InScope(n.Instance.Key))
		if f != nil {
			return f
		}
		r := tx.Definitions.boundResource(n.Model, record.ResourceGeneric, id, l.Binding, l.VersionTag)
		if r == nil {
			return &Failure{
				Type: "RESOURCE_NOT_FOUND",
				Message: fmt.Sprintf("The job of '%s' needs the resource '%s'%s, but no such resource is deployed. "+
					"Deploy it and resolve the incident.",
					n.Element.ID, id, describeBinding(l.Binding, l.VersionTag)),
			}
		}
		links[i] = linkedResource{strconv.FormatInt(r.Key, 10), l.ResourceType, l.LinkName}
	}
	value, err := json.Marshal(links)
	if err != nil {
		panic(err)
	}
	j.Headers = append(j.Headers, record.Header{Name: "linkedResources", Value: string(value)})
	return nil
}
