package clientcmd

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// migration holds the flags of "tutti migrate".
type migration struct {
	processID string
	version   uint
	mappings  map[string]string
}

func migrateCommand() commandSpec {
	var m migration
	var batch batchFlags
	var mappings []string
	return commandSpec{
		use: "migrate [INSTANCE…]", short: "Migrate process instances to another version",
		long: `Migrate instances to the latest version of their process, or to --to-process and --to-version.
Elements with the same ID and type are mapped to each other. Use --map for the others.

` + batchHelp,
		example: "  tutti migrate 2251799813685255\n  tutti migrate --process order --version 1 --map check=check-stock",
		suggest: suggestInstanceKeys, noDryRun: true,
		flags: func(f *pflag.FlagSet) {
			batch.declare(f)
			f.StringVar(&m.processID, "to-process", "", "target process ID (default: the same process)")
			f.UintVar(&m.version, "to-version", 0, "target version (default: latest)")
			f.StringSliceVar(&mappings, "map", nil, "map an element, as `SOURCE=TARGET` (repeatable)")
		},
		run: func(ctx context.Context, s *session, keys []string) (err error) {
			if m.mappings, err = parseElementPairs("map", mappings); err != nil {
				return err
			}
			return batch.apply(ctx, s, migrateAction, keys,
				func(key string) error { return m.migrateInstance(ctx, s, client.ProcessInstanceKey(key)) },
				func(a *batchAction, filter *instanceFilter) error { return m.prepareBatch(ctx, s, a, filter) })
		},
	}
}

// parseElementPairs returns the targets of SOURCE=TARGET values by source.
func parseElementPairs(flag string, values []string) (map[string]string, error) {
	targets := map[string]string{}
	for _, value := range values {
		source, target, _ := strings.Cut(value, "=")
		if source == "" || target == "" {
			return nil, usageErrorf("--%s: expected two element IDs as SOURCE=TARGET, found %q", flag, value)
		}
		if targets[source] != "" {
			return nil, usageErrorf("--%s: element %q is the source twice", flag, source)
		}
		targets[source] = target
	}
	return targets, nil
}

func (m migration) migrateInstance(ctx context.Context, s *session, key client.ProcessInstanceKey) error {
	instance, err := s.client.GetProcessInstance(ctx, key)
	if err != nil {
		return err
	}
	plan, target, err := m.plan(ctx, s, *instance)
	if err != nil {
		return err
	}
	if err := s.client.MigrateProcessInstance(ctx, key, plan); err != nil {
		return err
	}
	return s.printOutcome(
		map[string]any{"processInstanceKey": key, "processDefinitionKey": plan.TargetProcessDefinitionKey},
		"Migrated %s to %s.", key, target)
}

// prepareBatch adds the migration plan, which is valid for only one source definition.
func (m migration) prepareBatch(ctx context.Context, s *session, a *batchAction, filter *instanceFilter) error {
	found, err := s.searchFirstInstance(ctx, filter.ProcessInstanceFilter)
	if err != nil || len(found.Items) == 0 {
		return cmp.Or(err, errNoMatches)
	}
	source := found.Items[0]
	filter.ProcessDefinitionKey = client.NotEq(source.ProcessDefinitionKey)
	if found, err = s.searchFirstInstance(ctx, filter.ProcessInstanceFilter); err != nil {
		return err
	}
	if len(found.Items) > 0 {
		return usageErrorf("the filter matches several process definitions: add --process, --version or --tenant")
	}
	filter.ProcessDefinitionKey = client.Eq(source.ProcessDefinitionKey)
	plan, target, err := m.plan(ctx, s, source)
	a.details, a.body = " to "+target, map[string]any{"migrationPlan": plan}
	return err
}

// plan returns the migration plan for an instance's process definition, and the name of the target for messages.
func (m migration) plan(
	ctx context.Context, s *session, source client.ProcessInstanceResult,
) (plan client.ProcessInstanceMigrationInstruction, name string, err error) {
	target, err := m.findTarget(ctx, s, source)
	if err != nil {
		return plan, "", err
	}
	name = fmt.Sprintf("%s version %d", target.ProcessDefinitionID, target.Version)
	if target.ProcessDefinitionKey == source.ProcessDefinitionKey {
		return plan, "", fmt.Errorf("instance %s already uses %s", source.ProcessInstanceKey, name)
	}
	from, err := fetchProcess(ctx, s, source.ProcessDefinitionKey, source.ProcessDefinitionID)
	if err != nil {
		return plan, "", err
	}
	to, err := fetchProcess(ctx, s, target.ProcessDefinitionKey, target.ProcessDefinitionID)
	if err != nil {
		return plan, "", err
	}
	plan.TargetProcessDefinitionKey = target.ProcessDefinitionKey
	plan.MappingInstructions, err = m.mapElements(from, to)
	return plan, name, err
}

func (m migration) findTarget(
	ctx context.Context, s *session, source client.ProcessInstanceResult,
) (*client.ProcessDefinitionResult, error) {
	id := cmp.Or(m.processID, source.ProcessDefinitionID)
	filter := client.ProcessDefinitionFilter{
		ProcessDefinitionID: client.Eq(id), TenantID: source.TenantID, Version: int(m.version)}
	name := fmt.Sprintf("version %d of process %q", m.version, id)
	if m.version == 0 {
		filter.IsLatestVersion, name = client.Some(true), fmt.Sprintf("process %q", id)
	}
	for target, err := range s.client.AllProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{Filter: filter}) {
		return &target, err
	}
	return nil, &displayError{name + ` is not deployed: see "tutti processes --all"`, client.ErrNotFound}
}

// mapElements returns the mappings of --map, and those of the other elements that keep their ID and type.
func (m migration) mapElements(from, to *bpmn.Process) ([]client.MigrateProcessInstanceMappingInstruction, error) {
	var list []client.MigrateProcessInstanceMappingInstruction
	isExplicitTarget := map[string]bool{}
	for _, source := range slices.Sorted(maps.Keys(m.mappings)) {
		target := m.mappings[source]
		if from.ByID(source) == nil && from.FlowByID(source) == nil {
			return nil, usageErrorf("--map: the source process has no element %q", source)
		}
		if to.ByID(target) == nil && to.FlowByID(target) == nil {
			return nil, usageErrorf("--map: the target process has no element %q", target)
		}
		isExplicitTarget[target] = true
		list = append(list, client.MigrateProcessInstanceMappingInstruction{SourceElementID: source, TargetElementID: target})
	}
	for _, e := range from.Elements {
		same := to.ByID(e.ID)
		switch {
		case e == from.Root, e != from.ByID(e.ID), e.Type == bpmn.AdHocInnerInstance: // mapped implicitly
		case m.mappings[e.ID] != "", same == nil, same.Type != e.Type, same.Event != e.Event:
		case e.AttachedTo != nil &&
			(isExplicitTarget[e.ID] || same.AttachedTo.ID != cmp.Or(m.mappings[e.AttachedTo.ID], e.AttachedTo.ID)):
		default:
			list = append(list, client.MigrateProcessInstanceMappingInstruction{SourceElementID: e.ID, TargetElementID: e.ID})
		}
	}
	if len(list) == 0 {
		return nil, usageErrorf("the processes have no elements in common: map the active elements with --map")
	}
	return list, nil
}

// fetchProcess downloads and parses the model of a process definition.
func fetchProcess(ctx context.Context, s *session, key client.ProcessDefinitionKey, id string) (*bpmn.Process, error) {
	xml, err := s.client.GetProcessDefinitionXML(ctx, key)
	if err != nil {
		return nil, err
	}
	model, err := bpmn.Parse(id, xml.Or(nil), bpmn.Options{SkipValidation: true})
	if err != nil {
		return nil, err
	}
	for _, p := range model.Processes {
		if p.ID == id {
			return p, nil
		}
	}
	return nil, fmt.Errorf("the model of process definition %s has no process %q", key, id)
}
