package exporter

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// filter selects the events of one exporter.
type filter struct {
	kinds                         record.KindSet
	actions                       [len(entities)][]string // by kind
	processes, tenants, variables []string
}

func newFilter(c config.Exporter) (*filter, error) {
	f := &filter{processes: c.Processes, tenants: c.Tenants, variables: c.Variables}
	for _, pattern := range c.Types {
		if err := f.addTypes(pattern); err != nil {
			return nil, err
		}
	}
	if len(f.variables) > 0 && !f.kinds.Has(record.KindVariable) {
		return nil, errors.New("variables is set, but types excludes their events: add variable.* to types")
	}
	return f, nil
}

// addTypes selects the event types that match a pattern such as "incident.*". Only a pattern that names the audit
// log selects it.
func (f *filter) addTypes(pattern string) error {
	short := strings.TrimSuffix(strings.TrimPrefix(pattern, typePrefix), typeSuffix)
	err := fmt.Errorf("types: expected an event type such as incident.created or user-task.*, found %q", pattern)
	for kind, entity := range entities {
		for _, action := range entity.actions {
			switch matches, _ := path.Match(short, entity.name+"."+action); { // a malformed pattern matches nothing
			case !matches:
			case record.Kind(kind) == record.KindAudit && !strings.HasPrefix(short, entity.name+"."):
			case record.Kind(kind) != record.KindVariable || len(f.variables) > 0:
				f.kinds, f.actions[kind], err = f.kinds.With(record.Kind(kind)), append(f.actions[kind], action), nil
			case err != nil:
				err = fmt.Errorf(`types: %q needs the setting variables: list the names to export, or "*"`, pattern)
			}
		}
	}
	return err
}

func (f *filter) accepts(e record.Event) bool {
	if kind := e.Entity.Kind(); !f.kinds.Has(kind) || !slices.Contains(f.actions[kind], string(e.Action)) {
		return false
	}
	if v, ok := e.Entity.(*record.Variable); ok && !allows(f.variables, v.Name) {
		return false
	}
	o := originOf(e.Entity)
	return allows(f.processes, o.processID) && allows(f.tenants, o.tenantID)
}

func allows(list []string, value string) bool {
	return slices.Contains(list, "*") || slices.Contains(list, value)
}
