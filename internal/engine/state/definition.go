package state

import (
	"math"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Deployments stores the versions of processes, decisions and resources.
type Deployments struct{ tx *Tx }

// versionedTables are the tables of one kind of deployed entity: by key, by id and version, and by id and version tag.
type versionedTables struct{ byKey, byVersion, byTag table }

var (
	processes = versionedTables{tableDefinition, tableDefinitionByVersion, tableDefinitionByTag}
	decisions = versionedTables{tableDecision, tableDecisionByVersion, tableDecisionByTag}
	resources = versionedTables{tableResource, tableResourceByVersion, tableResourceByTag}
)

// versionKey returns an index key that sorts the latest version first.
func (v versionedTables) versionKey(tx *Tx, tenant, id string, version int32) []byte {
	return appendKey(appendString(appendString(tx.prefix(v.byVersion), tenant), id), int64(math.MaxInt32-version))
}

func (v versionedTables) tagKey(tx *Tx, tenant, id, tag string) []byte {
	return appendString(appendString(appendString(tx.prefix(v.byTag), tenant), id), tag)
}

// reference is an index value that holds the key of an entity.
type reference struct{ Key int64 }

func (r *reference) Fields(c *codec.Codec) { c.Int64(&r.Key) }

func (v versionedTables) put(tx *Tx, key int64, tenant, id string, version int32, tag string, value codec.Fields) {
	tx.put(appendKey(tx.prefix(v.byKey), key), value)
	tx.put(v.versionKey(tx, tenant, id, version), &reference{key})
	if tag != "" {
		tx.put(v.tagKey(tx, tenant, id, tag), &reference{key})
	}
}

// remove deletes a version. Its tag then selects the latest other version for which tagOf returns that tag.
func (v versionedTables) remove(
	tx *Tx, key int64, tenant, id string, version int32, tag string, tagOf func(key int64) string,
) {
	tx.delete(appendKey(tx.prefix(v.byKey), key))
	tx.delete(v.versionKey(tx, tenant, id, version))
	if tag != "" && v.keyOfTag(tx, tenant, id, tag) == key {
		tx.delete(v.tagKey(tx, tenant, id, tag))
		tx.scan(appendString(appendString(tx.prefix(v.byVersion), tenant), id), func(_, value []byte) bool {
			var other reference
			if mustDecode(value, &other); tagOf(other.Key) != tag {
				return true
			}
			tx.put(v.tagKey(tx, tenant, id, tag), &other)
			return false
		})
	}
}

// keyOfVersion returns the key of a version, with -1 for the latest, or 0 if it does not exist.
func (v versionedTables) keyOfVersion(tx *Tx, tenant, id string, version int32) int64 {
	var r reference
	if version >= 0 {
		tx.get(v.versionKey(tx, tenant, id, version), &r)
		return r.Key
	}
	tx.scan(appendString(appendString(tx.prefix(v.byVersion), tenant), id), func(_, value []byte) bool {
		mustDecode(value, &r)
		return false
	})
	return r.Key
}

func (v versionedTables) keyOfTag(tx *Tx, tenant, id, tag string) int64 {
	var r reference
	tx.get(v.tagKey(tx, tenant, id, tag), &r)
	return r.Key
}

// Definition is one deployed version of a process. Its model is in the resource.
type Definition struct {
	record.ProcessDefinition
	Checksum       []byte // checksum of the file, to detect unchanged deployments
	EncodedIndexes []byte // ElementIndexes, decoded only when the model is parsed
	Agents         []record.AgentDefinition

	// Partition 1 sets these fields while the definition is draining.
	DrainingPartitions int32 // number of other partitions that may still have instances
	History            HistoryDeletion

	// TimerFirings counts on partition 1 how often the start timers with a limited number of firings have fired. It is
	// indexed by element, and may be shorter than the list of elements.
	TimerFirings []int32
}

// HistoryDeletion describes the batch operation that deletes the history of a definition once it has drained.
type HistoryDeletion struct {
	Batch              int64  // reserved key; 0 if the history is kept
	Search             []byte // opaque initial cursor of its item search
	ActorType, ActorID string
}

func (h *HistoryDeletion) fields(c *codec.Codec) {
	c.Int64(&h.Batch)
	c.Bytes(&h.Search)
	c.String(&h.ActorType)
	c.String(&h.ActorID)
}

// Fields implements codec.Fields.
func (d *Definition) Fields(c *codec.Codec) {
	c.Nested(d.ProcessDefinition.Fields)
	c.Bytes(&d.Checksum)
	c.Bytes(&d.EncodedIndexes)
	c.Nested(d.History.fields)
	c.Int32(&d.DrainingPartitions)
	codec.Slice(c, &d.Agents, func(c *codec.Codec, a *record.AgentDefinition) { a.Fields(c) })
	codec.Slice(c, &d.TimerFirings, (*codec.Codec).Int32)
}

// AgentKey returns the key of an element's agent definition, or 0.
func (d *Definition) AgentKey(elementID string) int64 {
	for i := range d.Agents {
		if d.Agents[i].ElementID == elementID {
			return d.Agents[i].Key
		}
	}
	return 0
}

// ElementIndexes lists the ids of a process's elements and flows by the indexes that instances store.
type ElementIndexes struct{ Elements, Flows []string }

// Fields implements codec.Fields.
func (n *ElementIndexes) Fields(c *codec.Codec) {
	c.Strings(&n.Elements)
	c.Strings(&n.Flows)
}

// Indexes decodes d.EncodedIndexes.
func (d *Definition) Indexes() (n ElementIndexes, err error) {
	err = codec.Decode(d.EncodedIndexes, &n)
	return n, err
}

// Definition returns a process definition, or nil.
func (ds *Deployments) Definition(key int64) *Definition {
	d := new(Definition)
	if key == 0 || !ds.tx.get(appendKey(ds.tx.prefix(processes.byKey), key), d) {
		return nil
	}
	return d
}

// DefinitionVersion returns a version of a process, with -1 for the latest, or nil.
func (ds *Deployments) DefinitionVersion(tenant, id string, version int32) *Definition {
	return ds.Definition(processes.keyOfVersion(ds.tx, tenant, id, version))
}

// DefinitionByTag returns the latest version of a process with a version tag, or nil.
func (ds *Deployments) DefinitionByTag(tenant, id, tag string) *Definition {
	return ds.Definition(processes.keyOfTag(ds.tx, tenant, id, tag))
}

// PutDefinition writes a process definition.
func (ds *Deployments) PutDefinition(d *Definition) {
	processes.put(ds.tx, d.Key, d.TenantID, d.ID, d.Version, d.VersionTag, d)
}

// DeleteDefinition removes a process definition.
func (ds *Deployments) DeleteDefinition(d *Definition) {
	processes.remove(ds.tx, d.Key, d.TenantID, d.ID, d.Version, d.VersionTag,
		func(key int64) string { return ds.Definition(key).VersionTag })
}

// FileInUse reports whether a process definition still refers to a resource. The keys of its definitions directly
// follow the resource's key, so only the next definition is checked.
func (ds *Deployments) FileInUse(file int64) bool {
	used := false
	ds.tx.scanFrom(ds.tx.prefix(processes.byKey), file, func(_, v []byte) bool {
		var next Definition
		mustDecode(v, &next)
		used = next.ResourceKey == file
		return false
	})
	return used
}

// Resource is a deployed file.
type Resource struct {
	record.Resource
	Checksum []byte
}

// Fields implements codec.Fields.
func (r *Resource) Fields(c *codec.Codec) {
	c.Nested(r.Resource.Fields)
	c.Bytes(&r.Checksum)
}

// Resource returns a resource, or nil.
func (ds *Deployments) Resource(key int64) *Resource {
	r := new(Resource)
	if key == 0 || !ds.tx.get(appendKey(ds.tx.prefix(resources.byKey), key), r) {
		return nil
	}
	return r
}

// resourceID qualifies an id with its type, so that ids of different types do not collide.
func resourceID(kind, id string) string { return kind + ":" + id }

// ResourceVersion returns a version of a resource, with -1 for the latest, or nil.
func (ds *Deployments) ResourceVersion(tenant, kind, id string, version int32) *Resource {
	return ds.Resource(resources.keyOfVersion(ds.tx, tenant, resourceID(kind, id), version))
}

// ResourceByTag returns the latest version of a resource with a version tag, or nil.
func (ds *Deployments) ResourceByTag(tenant, kind, id, tag string) *Resource {
	return ds.Resource(resources.keyOfTag(ds.tx, tenant, resourceID(kind, id), tag))
}

// PutResource writes a resource.
func (ds *Deployments) PutResource(r *Resource) {
	resources.put(ds.tx, r.Key, r.TenantID, resourceID(r.Type, r.ID), r.Version, r.VersionTag, r)
}

// DeleteResource removes a resource.
func (ds *Deployments) DeleteResource(r *Resource) {
	resources.remove(ds.tx, r.Key, r.TenantID, resourceID(r.Type, r.ID), r.Version, r.VersionTag,
		func(key int64) string { return ds.Resource(key).VersionTag })
}

// Decision is one deployed version of a decision. Its model is in the resource of its requirements.
type Decision struct {
	record.DecisionDefinition
	ResourceKey int64
}

// Fields implements codec.Fields.
func (d *Decision) Fields(c *codec.Codec) {
	c.Nested(d.DecisionDefinition.Fields)
	c.Int64(&d.ResourceKey)
}

// Decision returns a decision definition, or nil.
func (ds *Deployments) Decision(key int64) *Decision {
	d := new(Decision)
	if key == 0 || !ds.tx.get(appendKey(ds.tx.prefix(decisions.byKey), key), d) {
		return nil
	}
	return d
}

// DecisionVersion returns a version of a decision, with -1 for the latest, or nil.
func (ds *Deployments) DecisionVersion(tenant, id string, version int32) *Decision {
	return ds.Decision(decisions.keyOfVersion(ds.tx, tenant, id, version))
}

// DecisionByTag returns the latest version of a decision with a version tag, or nil.
func (ds *Deployments) DecisionByTag(tenant, id, tag string) *Decision {
	return ds.Decision(decisions.keyOfTag(ds.tx, tenant, id, tag))
}

// PutDecision writes a decision.
func (ds *Deployments) PutDecision(d *Decision) {
	decisions.put(ds.tx, d.Key, d.TenantID, d.ID, d.Version, d.VersionTag, d)
}

// DeleteDecision removes a decision.
func (ds *Deployments) DeleteDecision(d *Decision) {
	decisions.remove(ds.tx, d.Key, d.TenantID, d.ID, d.Version, d.VersionTag,
		func(key int64) string { return ds.Decision(key).VersionTag })
}

// NextVersion allocates the next version number of an id. Numbers are not reused after a deletion.
func (ds *Deployments) NextVersion(tenant, kind, id string) int32 {
	key := appendString(appendString(ds.tx.prefix(tableVersionCounter), tenant), resourceID(kind, id))
	var n counter
	ds.tx.get(key, &n)
	n.N++
	key = appendString(appendString(ds.tx.prefix(tableVersionCounter), tenant), resourceID(kind, id))
	ds.tx.put(key, &n)
	return int32(n.N)
}

// RetainDefinition stores a draining definition by key only, for its running instances.
func (ds *Deployments) RetainDefinition(d *Definition) {
	ds.tx.put(appendKey(ds.tx.prefix(processes.byKey), d.Key), d)
}
