package search

import (
	"context"
	"errors"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// maxDepth bounds the traversal of scopes and calls. The engine allows no deeper nesting.
const maxDepth = 1100

// CallHierarchy returns the process instances from the root down to the given one, or ErrNotFound. It omits ancestors
// that the caller may not read, and ends below an ancestor that was deleted.
func (v *View) CallHierarchy(ctx context.Context, processInstanceKey int64) ([]record.ProcessInstance, error) {
	instance, err := v.ProcessInstance(ctx, processInstanceKey)
	if err != nil {
		return nil, err
	}
	chain := []record.ProcessInstance{*instance}
	for depth := 0; instance.ParentKey != 0 && depth < maxDepth; depth++ {
		if instance, err = v.unrestricted().ProcessInstance(ctx, instance.ParentKey); errors.Is(err, ErrNotFound) {
			break
		} else if err != nil {
			return nil, err
		}
		if v.access.authorize(ReadProcessInstance, projection.ProcessInstances.Owner(instance)) == nil {
			chain = append(chain, *instance)
		}
	}
	slices.Reverse(chain)
	return chain, nil
}

// ProcessInstanceIncidents searches the incidents of a process instance and all its descendants. It returns ErrNotFound
// if the instance does not exist.
func (v *View) ProcessInstanceIncidents(ctx context.Context, key int64, q Query) (Result[record.Incident], error) {
	if _, err := v.ProcessInstance(ctx, key); err != nil {
		return Result[record.Incident]{}, err
	}
	return find(ctx, v, incidents, q, &statement{"t.process_instance IN (WITH RECURSIVE called(k) AS (SELECT ? UNION " +
		"SELECT p.key FROM called CROSS JOIN process_instance p ON p.parent = called.k) SELECT k FROM called)", []any{key}})
}

// ElementInstanceIncidents searches the incidents of an element instance, its nested elements and the process instances
// that they call. It returns ErrNotFound if the element instance does not exist.
func (v *View) ElementInstanceIncidents(ctx context.Context, key int64, q Query) (Result[record.Incident], error) {
	element, err := v.ElementInstance(ctx, key)
	if err != nil {
		return Result[record.Incident]{}, err
	}
	return find(ctx, v, incidents, q, &statement{`t.key IN (WITH RECURSIVE
		inside(k) AS (SELECT ? UNION SELECT key FROM element_instance WHERE process_instance = ?
			UNION SELECT e.key FROM inside CROSS JOIN element_instance e ON e.scope = inside.k),
		called(k) AS (SELECT p.key FROM inside CROSS JOIN process_instance p ON p.parent_element = inside.k
			UNION SELECT p.key FROM called CROSS JOIN process_instance p ON p.parent = called.k)
		SELECT i.key FROM incident i WHERE i.process_instance = ? AND i.element_instance IN (SELECT k FROM inside)
		UNION ALL SELECT i.key FROM called CROSS JOIN incident i ON i.process_instance = called.k)`,
		[]any{key, key, element.ProcessInstance}})
}

// taskScopes returns the scope keys from a user task's element instance up to its process instance, or ErrNotFound.
func (v *View) taskScopes(ctx context.Context, taskKey int64) ([]int64, error) {
	task, err := v.UserTask(ctx, taskKey)
	if err != nil {
		return nil, err
	}
	return enclosingScopes(ctx, v, task.ElementInstance)
}

// enclosingScopes returns the scope keys from an element instance up to its process instance.
func enclosingScopes(ctx context.Context, v *View, elementInstance int64) ([]int64, error) {
	return v.keys(ctx,
		"WITH RECURSIVE up(k, depth) AS (SELECT ?, 0 UNION ALL SELECT ifnull(e.scope,e.process_instance), depth+1 "+
			"FROM up CROSS JOIN element_instance e ON e.key = up.k WHERE depth < ?) SELECT k FROM up ORDER BY depth",
		elementInstance, maxDepth)
}

// UserTaskVariables searches the variables in all scopes of a user task, including shadowed ones.
func (v *View) UserTaskVariables(ctx context.Context, taskKey int64, q Query) (Result[record.Variable], error) {
	scopes, err := v.taskScopes(ctx, taskKey)
	if err != nil {
		return Result[record.Variable]{}, err
	}
	list := sqlite.EncodeList(scopes)
	return find(ctx, v.unrestricted(), variables, q, &statement{"(t.scope" + sqlite.InList +
		" OR t.scope IS NULL AND t.process_instance" + sqlite.InList + ")", []any{list, list}})
}

// EffectiveVariables searches the variables of a user task, taking each name from its innermost scope.
func (v *View) EffectiveVariables(ctx context.Context, taskKey int64, q Query) (Result[record.Variable], error) {
	scopes, err := v.taskScopes(ctx, taskKey)
	if err != nil {
		return Result[record.Variable]{}, err
	}
	list := sqlite.EncodeList(scopes) // innermost scope first, so the smallest index wins
	keys, err := v.keys(ctx, "SELECT key FROM (SELECT key, row_number() OVER (PARTITION BY name ORDER BY depth) AS n "+
		"FROM (SELECT v.key, v.name, s.key AS depth FROM "+sqlite.ListTable+
		" s CROSS JOIN variable v ON v.scope = s.value "+
		"UNION ALL SELECT v.key, v.name, s.key FROM "+sqlite.ListTable+
		" s CROSS JOIN variable v ON v.process_instance = s.value AND v.scope IS NULL) scoped"+
		") ranked WHERE n = 1", list, list)
	if err != nil {
		return Result[record.Variable]{}, err
	}
	return find(ctx, v.unrestricted(), variables, q, &statement{"t.key" + sqlite.InList, []any{sqlite.EncodeList(keys)}})
}

// keys runs a query with one integer column and returns its values in order.
func (v *View) keys(ctx context.Context, query string, args ...any) (keys []int64, err error) {
	b := builder{args: args}
	b.WriteString(query)
	err = v.rows(ctx, projection.Lookup, "reading keys", &b, func(scan func(...any) error) error {
		var key int64
		err := scan(&key)
		keys = append(keys, key)
		return err
	})
	return keys, err
}
