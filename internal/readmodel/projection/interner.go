package projection

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// dictionaryTables describes the stored dictionary. SQLite creates these tables with createBaseTables.
var dictionaryTables = []*TableSchema{
	{Name: "text", KeyLength: 1, Columns: slices.Concat(integers(Keep, "id"), texts("value")),
		Indexes: []IndexSchema{{Name: "text_value", Columns: "value"}}},
	{Name: "process", KeyLength: 1, Columns: slices.Concat(integers(Keep, "id"), texts("tenant", "process_id"))},
	{Name: "definition", KeyLength: 1,
		Columns: slices.Concat(integers(Keep, "id", "key", "process", "version"), texts("process_id", "name", "version_tag")),
		Indexes: []IndexSchema{{Name: "definition_key", Columns: "key"}}},
	{Name: "element", KeyLength: 1,
		Columns: slices.Concat(integers(Keep, "id", "definition"), texts("element_id", "name")),
		Indexes: []IndexSchema{
			{Name: "element_definition", Columns: "definition"}, {Name: "element_id", Columns: "element_id"},
		}},
}

// interner assigns numbers to strings, processes, definitions and elements within the writer's transaction.
type interner struct {
	db   Conn
	dict Dictionary
	*reverseIndex
	bucket    int64 // the value index bucket for new variables
	inBucket  int
	hasBucket bool

	// The remaining fields belong to the current transaction.
	ctx        context.Context
	err        error // the first failure; if set, the transaction must not commit
	dirty      bool
	amendments int64 // the number of changes to existing entries
	needsLock  bool
}

// begin prepares the interner for a transaction.
func (in *interner) begin(ctx context.Context, isShared bool) {
	in.ctx, in.err, in.dirty, in.amendments, in.needsLock = ctx, nil, false, 0, isShared
}

// variablesPerBucket bounds how many variables share a bucket of the value index; see entity_variable.go.
const variablesPerBucket = 16384

// load replaces the in-memory dictionary with the one in the database.
func (in *interner) load(ctx context.Context) error {
	in.reset()
	return in.loadNewEntries(ctx, in.db.Query)
}

// reset empties the in-memory dictionary.
func (in *interner) reset() {
	in.reverseIndex = newReverseIndex()
	in.dict = Dictionary{
		texts:       []string{""},
		processes:   []Process{{}},
		definitions: []record.Definition{{}},
		processOf:   []int64{0},
		elements:    []Element{{}},
		reverse:     in.reverseIndex,
	}
}

// loadNewEntries appends the stored entries that are not in memory. Numbers have no gaps.
func (in *interner) loadNewEntries(ctx context.Context, query queryFunc) (err error) {
	read := func(source string, from int, add func(), dest ...any) {
		if err != nil {
			return
		}
		err = query(ctx, "SELECT "+source+" WHERE id >= ? ORDER BY id", []any{from}, func(scan func(...any) error) error {
			err := scan(dest...)
			add()
			return err
		})
	}
	var value string
	read("value FROM text", len(in.dict.texts), func() { in.addString(value) }, &value)
	var p Process
	read("ifnull(tenant, ''), ifnull(process_id, '') FROM process",
		len(in.dict.processes), func() { in.addProcess(p) }, &p.Tenant, &p.ID)
	var d record.Definition
	var process int64
	read("key, ifnull(process_id, ''), ifnull(name, ''), version, ifnull(version_tag, ''), ifnull(process, 0) "+
		"FROM definition", len(in.dict.definitions), func() { in.addDefinition(d, process) },
		&d.Key, &d.ID, &d.Name, &d.Version, &d.VersionTag, &process)
	var e Element
	read("definition, ifnull(element_id, ''), ifnull(name, '') FROM element",
		len(in.dict.elements), func() { in.addElement(e) }, &e.Definition, &e.ID, &e.Name)
	if err != nil {
		return fmt.Errorf("cannot read the read model's dictionaries: %w", err)
	}
	return nil
}

func (in *interner) addString(s string) (number int64) {
	in.mu.Lock()
	defer in.mu.Unlock()
	number = int64(len(in.dict.texts))
	in.dict.texts, in.texts[s] = append(in.dict.texts, s), number
	return number
}

func (in *interner) addProcess(p Process) (number int64) {
	in.mu.Lock()
	defer in.mu.Unlock()
	number = int64(len(in.dict.processes))
	in.dict.processes, in.processes[p] = append(in.dict.processes, p), number
	in.byProcess[p.ID] = append(in.byProcess[p.ID], number)
	return number
}

func (in *interner) addDefinition(d record.Definition, process int64) (number int64) {
	in.mu.Lock()
	defer in.mu.Unlock()
	number = int64(len(in.dict.definitions))
	in.dict.definitions, in.dict.processOf, in.definitions[d.Key] = append(in.dict.definitions, d),
		append(in.dict.processOf, process), number
	return number
}

func (in *interner) addElement(e Element) (number int64) {
	in.mu.Lock()
	defer in.mu.Unlock()
	number = int64(len(in.dict.elements))
	in.dict.elements, in.elements[elementRef{e.Definition, e.ID}] = append(in.dict.elements, e), number
	in.byElement[e.ID] = append(in.byElement[e.ID], number)
	return number
}

// write runs a statement that changes the stored dictionary and remembers the first error.
func (in *interner) write(query string, args ...any) {
	in.dirty = true
	if in.err == nil {
		in.err = in.db.Exec(in.ctx, query, args...)
	}
}

// internString returns the number of a string, or nil for the empty string.
func (in *interner) internString(s string) any {
	if s == "" {
		return nil
	}
	id, ok := in.texts[s]
	if !ok && in.lock() {
		id, ok = in.texts[s]
	}
	if !ok {
		id = in.addString(s)
		in.write("INSERT INTO text VALUES (?, ?)", id, s)
	}
	return id
}

// internProcess returns the number of a process.
func (in *interner) internProcess(p Process) int64 {
	id, ok := in.processes[p]
	if !ok && in.lock() {
		id, ok = in.processes[p]
	}
	if !ok {
		id = in.addProcess(p)
		in.write("INSERT INTO process VALUES (?, ?, ?)", id, nullIfEmpty(p.Tenant), nullIfEmpty(p.ID))
	}
	return id
}

// internDefinition returns the number of a process definition. It fills in properties that earlier records lacked.
func (in *interner) internDefinition(d record.Definition, process int64) int64 {
	id, ok := in.definitions[d.Key]
	if !ok && in.lock() {
		id, ok = in.definitions[d.Key]
	}
	if !ok {
		id = in.addDefinition(d, process)
		in.write(
			"INSERT INTO definition (id, key, process, process_id, name, version, version_tag) VALUES (?, ?, ?, ?, ?, ?, ?)",
			id, d.Key, process, nullIfEmpty(d.ID), nullIfEmpty(d.Name), int64(d.Version), nullIfEmpty(d.VersionTag))
		return id
	}
	known := in.dict.definitions[id]
	if known == d || (d.Version == 0 || known.Version != 0) && (known.Name != "" || d.Name == "") &&
		(known.VersionTag != "" || d.VersionTag == "") {
		return id
	}
	if in.lock() {
		return in.internDefinition(d, process)
	}
	in.amendments++
	if d.Version == 0 {
		d.Version = known.Version
	}
	if d.Name == "" {
		d.Name = known.Name
	}
	if d.VersionTag == "" {
		d.VersionTag = known.VersionTag
	}
	// Readers may hold the old slice, so it is copied, not changed.
	in.dict.definitions = append([]record.Definition(nil), in.dict.definitions...)
	in.dict.definitions[id] = d
	in.write("UPDATE definition SET name = ?, version = ?, version_tag = ? WHERE id = ?", nullIfEmpty(d.Name),
		int64(d.Version), nullIfEmpty(d.VersionTag), id)
	return id
}

// internElement returns the number of an element, or nil if there is neither a definition nor an element ID.
func (in *interner) internElement(d record.Definition, process int64, id, name string) any {
	if d.Key == 0 && id == "" {
		return nil
	}
	ref := elementRef{in.internDefinition(d, process), id}
	n, ok := in.elements[ref]
	gainsName := ok && name != "" && in.dict.elements[n].Name == ""
	if (!ok || gainsName) && in.lock() {
		return in.internElement(d, process, id, name)
	}
	if !ok {
		n = in.addElement(Element{Definition: ref.definition, ID: id, Name: name})
		in.write("INSERT INTO element VALUES (?, ?, ?, ?)", n, ref.definition, nullIfEmpty(id), nullIfEmpty(name))
		return n
	}
	if known := in.dict.elements[n]; gainsName {
		in.amendments++
		known.Name = name
		in.dict.elements = append([]Element(nil), in.dict.elements...)
		in.dict.elements[n] = known
		in.write("UPDATE element SET name = ? WHERE id = ?", name, n)
	}
	return n
}

const selectLastBucket = `SELECT ifnull(max(bucket), 0), count(*) FROM variable
	WHERE bucket = (SELECT max(bucket) FROM variable)`

// nextBucket returns the value index bucket for one more variable. Nodes count independently, so in a shared database
// each of them can add variablesPerBucket variables to a bucket.
func (in *interner) nextBucket() int64 {
	if !in.hasBucket && in.err == nil {
		in.hasBucket = true
		in.err = in.db.Query(in.ctx, selectLastBucket, nil, scanInto(&in.bucket, &in.inBucket))
	}
	if in.inBucket >= variablesPerBucket {
		in.bucket++
		in.inBucket = 0
	}
	in.inBucket++
	return in.bucket
}
