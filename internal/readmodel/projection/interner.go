package projection

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// interner assigns numbers to strings, processes, definitions and elements within the writer's transaction.
type interner struct {
	exec  func(query string, args ...any) error
	err   error // the first failed write; if set, the transaction must not commit
	dict  Dictionary
	dirty bool
	*reverseIndex
	bucket   int64 // the value index bucket for new variables
	inBucket int
}

// variablesPerBucket bounds how many variables share a bucket of the value index; see entity_variable.go.
const variablesPerBucket = 16384

// load replaces the in-memory dictionary with the one in the database.
func (in *interner) load(ctx context.Context, conn *sql.Conn) (err error) {
	in.err, in.dirty, in.reverseIndex = nil, false, newReverseIndex()
	in.dict = Dictionary{
		texts:       []string{""},
		processes:   []Process{{}},
		definitions: []record.Definition{{}},
		processOf:   []int64{0},
		elements:    []Element{{}},
		reverse:     in.reverseIndex,
	}
	read := func(query string, scan func(*sql.Rows) error) {
		if err == nil {
			err = forEachRow(ctx, conn, query, scan)
		}
	}
	read("SELECT value FROM text ORDER BY id", func(rows *sql.Rows) error {
		var value string
		err := rows.Scan(&value)
		in.addString(value)
		return err
	})
	read("SELECT ifnull(tenant, ''), ifnull(process_id, '') FROM process ORDER BY id", func(rows *sql.Rows) error {
		var p Process
		err := rows.Scan(&p.Tenant, &p.ID)
		in.addProcess(p)
		return err
	})
	read("SELECT key, ifnull(process_id, ''), ifnull(name, ''), version, ifnull(version_tag, ''), ifnull(process, 0) "+
		"FROM definition ORDER BY id", func(rows *sql.Rows) error {
		var d record.Definition
		var process int64
		err := rows.Scan(&d.Key, &d.ID, &d.Name, &d.Version, &d.VersionTag, &process)
		in.addDefinition(d, process)
		return err
	})
	read("SELECT definition, ifnull(element_id, ''), ifnull(name, '') FROM element ORDER BY id",
		func(rows *sql.Rows) error {
			var e Element
			err := rows.Scan(&e.Definition, &e.ID, &e.Name)
			in.addElement(e)
			return err
		})
	read("SELECT ifnull(max(bucket), 0) FROM variable", func(rows *sql.Rows) error { return rows.Scan(&in.bucket) })
	if err == nil {
		err = conn.QueryRowContext(ctx, "SELECT count(*) FROM variable WHERE bucket = ?", in.bucket).Scan(&in.inBucket)
	}
	if err != nil {
		return fmt.Errorf("cannot read the read model's dictionaries: %w", err)
	}
	return nil
}

// forEachRow runs a query and calls scan for each row.
func forEachRow(ctx context.Context, conn *sql.Conn, query string, scan func(*sql.Rows) error) error {
	rows, err := conn.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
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
		in.err = in.exec(query, args...)
	}
}

// internString returns the number of a string, or nil for the empty string.
func (in *interner) internString(s string) any {
	if s == "" {
		return nil
	}
	id, ok := in.texts[s]
	if !ok {
		id = in.addString(s)
		in.write("INSERT INTO text VALUES (?, ?)", id, s)
	}
	return id
}

// internProcess returns the number of a process.
func (in *interner) internProcess(p Process) int64 {
	id, ok := in.processes[p]
	if !ok {
		id = in.addProcess(p)
		in.write("INSERT INTO process VALUES (?, ?, ?)", id, nullIfEmpty(p.Tenant), nullIfEmpty(p.ID))
	}
	return id
}

// internDefinition returns the number of a process definition. It fills in properties that earlier records lacked.
func (in *interner) internDefinition(d record.Definition, process int64) int64 {
	id, ok := in.definitions[d.Key]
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
	if !ok {
		n = in.addElement(Element{Definition: ref.definition, ID: id, Name: name})
		in.write("INSERT INTO element VALUES (?, ?, ?, ?)", n, ref.definition, nullIfEmpty(id), nullIfEmpty(name))
		return n
	}
	if known := in.dict.elements[n]; name != "" && known.Name == "" {
		known.Name = name
		in.dict.elements = append([]Element(nil), in.dict.elements...)
		in.dict.elements[n] = known
		in.write("UPDATE element SET name = ? WHERE id = ?", name, n)
	}
	return n
}

// nextBucket returns the value index bucket for one more variable.
func (in *interner) nextBucket() int64 {
	if in.inBucket >= variablesPerBucket {
		in.bucket++
		in.inBucket = 0
	}
	in.inBucket++
	return in.bucket
}
