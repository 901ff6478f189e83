package engine

import (
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Definitions loads, caches and stores deployed processes, decisions and resources.
type Definitions struct{ tx *Tx }

// latest returns the latest version of a process, or nil.
func (ds *Definitions) latest(tenant, id string) *Model { return ds.Model(ds.latestKey(tenant, id)) }

// latestKey returns the definition key of the latest version of a process, or 0.
func (ds *Definitions) latestKey(tenant, id string) int64 {
	name := tenant + "\x00" + id
	if key, ok := ds.tx.engine.latestVersions[name]; ok {
		return key
	}
	def := ds.tx.State.Deployments.DefinitionVersion(tenant, id, -1)
	if def == nil {
		return 0
	}
	evictIfFull(ds.tx.engine.latestVersions, ds.tx.engine.tuning.CacheEntries)
	ds.tx.engine.latestVersions[name] = def.Key
	return def.Key
}

// Model returns the model of a process definition, or nil. It panics if the model cannot be parsed.
func (ds *Definitions) Model(key int64) *Model {
	m := ds.modelOrPlaceholder(key)
	if m != nil && m.parseErr != nil {
		panic(m.parseErr)
	}
	return m
}

// modelOrPlaceholder is like Model, but returns a placeholder with only element ids if parsing fails.
func (ds *Definitions) modelOrPlaceholder(key int64) *Model {
	if m := ds.tx.engine.models.get(key); m != nil {
		return m
	}
	def := ds.tx.State.Deployments.Definition(key)
	if def == nil {
		return nil
	}
	m, bytes := ds.load(def)
	ds.tx.engine.models.put(key, m, bytes)
	return m
}

// CacheModel caches a process model that was parsed from a file of the given size.
func (ds *Definitions) CacheModel(m *Model, fileBytes int) {
	ds.tx.engine.models.put(m.Definition.Key, m, fileBytes)
}

// CacheDecisions caches the model that was parsed from a DMN resource of the given size.
func (ds *Definitions) CacheDecisions(resource int64, m *dmn.Requirements, fileBytes int) {
	ds.tx.engine.decisions.put(resource, m, fileBytes)
}

// ReadableModel is like Model, but returns nil if parsing fails.
func (ds *Definitions) ReadableModel(key int64) *Model {
	if m := ds.modelOrPlaceholder(key); m != nil && m.parseErr == nil {
		return m
	}
	return nil
}

// load parses the model of a definition and returns it with its source size. It returns a placeholder if parsing fails.
func (ds *Definitions) load(def *state.Definition) (m *Model, bytes int) {
	file := ds.tx.State.Deployments.Resource(def.ResourceKey)
	m, err := ParseModel(def, file)
	if err != nil {
		return placeholderModel(def, err), len(def.EncodedIndexes)
	}
	return m, len(file.Content)
}

// ParseModel parses a deployed definition and numbers its elements as they were numbered at deployment.
func ParseModel(def *state.Definition, file *state.Resource) (*Model, error) {
	if file == nil {
		return nil, fmt.Errorf("definition %d has no file %d", def.Key, def.ResourceKey)
	}
	d, err := bpmn.Parse(file.Name, file.Content, bpmn.Options{Supported: SupportsElement, SkipValidation: true})
	if err != nil {
		return nil, fmt.Errorf("definition %d cannot be parsed: %w", def.Key, err)
	}
	for _, p := range d.Processes {
		if p.ID != def.ID {
			continue
		}
		numbers, err := def.Indexes()
		if err != nil {
			return nil, err
		}
		if err := p.RestoreIndexes(bpmn.IndexTable(numbers)); err != nil {
			return nil, fmt.Errorf("definition %d: %w", def.Key, err)
		}
		return &Model{Definition: def, Process: p}, nil
	}
	return nil, fmt.Errorf("definition %d is not in its file", def.Key)
}

// unreadableType is the type of the elements of a placeholder model.
const unreadableType bpmn.ElementType = 255

// placeholderModel returns a model with only the element ids of a definition that cannot be parsed. Every element is
// treated as if it could wait for every event, so that termination closes all subscriptions.
func placeholderModel(def *state.Definition, problem error) *Model {
	numbers, err := def.Indexes()
	if err != nil {
		panic(err)
	}
	p := &bpmn.Process{ID: def.ID, Name: def.Name, Root: &bpmn.Element{ID: def.ID, Type: bpmn.ProcessType}}
	p.Elements = append(p.Elements, p.Root)
	for i, name := range numbers.Elements[1:] {
		p.Elements = append(p.Elements, &bpmn.Element{
			Index: i + 1,
			ID:    strings.TrimSuffix(name, "#inner"),
			Type:  unreadableType,
			Event: bpmn.MessageEvent,
			Scope: p.Root,
		})
	}
	for _, el := range p.Elements {
		el.Boundaries = p.Elements[1:]
	}
	return &Model{Definition: def, Process: p, parseErr: problem}
}

// FormRecord returns the read model record of a form resource.
func FormRecord(r *state.Resource) *record.Form {
	return &record.Form{
		Key:           r.Key,
		ID:            r.ID,
		Version:       r.Version,
		VersionTag:    r.VersionTag,
		ResourceName:  r.Name,
		ResourceKey:   r.Key,
		DeploymentKey: r.DeploymentKey,
		TenantID:      r.TenantID,
		Schema:        string(r.Content),
		Deleted:       r.Deleted,
	}
}

// PutProcess stores and emits a process definition.
func (ds *Definitions) PutProcess(d *state.Definition) {
	ds.tx.State.Deployments.PutDefinition(d)
	clear(ds.tx.engine.latestVersions)
	ds.emitProcess(d)
}

func (ds *Definitions) emitProcess(d *state.Definition) {
	if ds.tx.isFirstPartition() {
		snapshot := d.ProcessDefinition
		ds.tx.Emit(&snapshot)
		for _, agent := range d.Agents {
			ds.tx.Emit(&agent)
		}
	}
}

// PutDecision stores and emits a decision definition.
func (ds *Definitions) PutDecision(d *state.Decision) {
	ds.tx.State.Deployments.PutDecision(d)
	ds.emitDecision(d)
}

func (ds *Definitions) emitDecision(d *state.Decision) {
	if ds.tx.isFirstPartition() {
		snapshot := d.DecisionDefinition
		ds.tx.Emit(&snapshot)
	}
}

// EmitResource emits a resource and the form or decision requirements that it contains.
func (ds *Definitions) EmitResource(r *state.Resource) {
	if !ds.tx.isFirstPartition() {
		return
	}
	snapshot := r.Resource
	ds.tx.Emit(&snapshot)
	switch r.Type {
	case record.ResourceForm:
		ds.tx.Emit(FormRecord(r))
	case record.ResourceDMN:
		ds.tx.Emit(RequirementsRecord(r, ds.decisionModel(r.Key).Name))
	}
}

// releaseFileIfUnused removes the file of a removed definition unless other definitions share it. The read model keeps
// its copy.
func (ds *Definitions) releaseFileIfUnused(d *state.Definition) {
	if r := ds.tx.State.Deployments.Resource(d.ResourceKey); r != nil &&
		!ds.tx.State.Deployments.FileInUse(d.ResourceKey) {
		ds.tx.State.Deployments.DeleteResource(r)
	}
}

// decisionModel returns the parsed model of a DMN resource.
func (ds *Definitions) decisionModel(resource int64) *dmn.Requirements {
	if m := ds.tx.engine.decisions.get(resource); m != nil {
		return m
	}
	r := ds.tx.State.Deployments.Resource(resource)
	m, err := dmn.Parse(r.Name, r.Content)
	if err != nil {
		panic(err) // the file was validated at deployment
	}
	ds.CacheDecisions(resource, m, len(r.Content))
	return m
}

// RequirementsRecord returns the decision requirements record of a DMN resource. Both have the same key.
func RequirementsRecord(r *state.Resource, name string) *record.DecisionRequirements {
	return &record.DecisionRequirements{Key: r.Key, ID: r.ID, Name: name, Version: r.Version, ResourceName: r.Name,
		ResourceKey: r.Key, DeploymentKey: r.DeploymentKey, TenantID: r.TenantID, Deleted: r.Deleted}
}

// DeleteDecisions deletes the decisions of a DMN resource. Their previous versions become the latest.
func (ds *Definitions) DeleteDecisions(r *state.Resource) {
	for _, d := range ds.decisionsOf(r) {
		newest := d.Latest
		ds.tx.State.Deployments.DeleteDecision(d)
		d.Deleted, d.Latest = true, false
		ds.emitDecision(d)
		if before := ds.tx.State.Deployments.DecisionVersion(d.TenantID, d.ID, -1); newest && before != nil {
			before.Latest = true
			ds.PutDecision(before)
		}
	}
	ds.tx.engine.decisions.remove(r.Key)
}

func (ds *Definitions) decisionsOf(r *state.Resource) (out []*state.Decision) {
	model, err := dmn.Parse(r.Name, r.Content)
	if err != nil {
		return nil
	}
	for _, d := range model.Decisions() {
		if def := ds.decisionOfDeployment(r.TenantID, d.ID, r.DeploymentKey); def != nil {
			out = append(out, def)
		}
	}
	return out
}
