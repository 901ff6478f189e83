package projection

import (
	"encoding/json"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Kind is what the values of a column are.
type Kind uint8

// The kinds of columns.
const (
	IsKey             Kind = iota // of an entity
	IsNumber                      // a whole number
	IsTime                        // Unix milliseconds
	IsFlag                        // 0 or 1
	IsText                        // NULL where it is empty
	IsWord                        // a text of which there are few: its number
	IsDefinition                  // the number of a process definition
	IsElement                     // the number of an element of a process definition
	IsElementInstance             // the key of an element instance in the process instance that the row belongs to
	IsProcess                     // the number of a tenant and the id of a process or decision there
	IsLabels                      // no column: any number of texts in the table label
	isBytes
)

// Column is what a list of columns says of one.
type Column struct {
	Name  string // in the table; empty for labels
	Field string // in the API; empty where nobody asks for it
	Kind  Kind
	Null  bool   // there can be no value
	Else  string // the column whose value it has where it is NULL
	Label int    // which kind of labels
	read  string // what is selected to read it; empty where it follows from the others
}

// columns visits what one record puts into its row, as codec.Codec visits its fields: one list describes the table, writes
// rows and reads them.
type columns struct {
	doing   doing
	in      *interner   // writing
	args    []any       // writing: values; reading: where they go
	labels  []label     // writing
	process int64       // writing: where the row belongs
	belongs Process     // asking
	names   *Names      // naming
	numbers []int64     // reading: of what is interned; it has room for all of a row
	more    []byte      // reading: the column of Rest
	err     error       // naming
	list    []Column    // describing
	of      map[any]int // describing: which column has a field
	fixed   int         // describing: how many columns never change once the row is made; 0: all
	relabel bool        // describing: labels can change
}

type doing uint8

const (
	describing doing = iota
	writing
	reading // hands out where the values go
	naming  // has the values, and turns numbers into what they stand for
	asking  // only where the record belongs
)

type label struct {
	kind  int
	value string
}

func (c *columns) describe(field any, column Column) {
	if field != nil {
		c.of[field] = len(c.list)
	}
	c.list = append(c.list, column)
}

// Changing says that what was listed until here never changes once the row is made: an update leaves it alone.
func (c *columns) Changing() {
	if c.doing == describing {
		c.fixed = len(c.list)
	}
}

// Key is a key, or NULL where it is 0. The first one is the row's own.
func (c *columns) Key(name, field string, v *int64) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsKey, Null: len(c.list) > 0, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, number(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// KeyElse is a key that is mostly another one of the record, and NULL then.
func (c *columns) KeyElse(name, field string, v, usual *int64) {
	switch c.doing {
	case describing:
		other := c.list[c.of[usual]].Name
		c.describe(v, Column{Name: name, Field: field, Kind: IsKey, Null: true, Else: other, read: "coalesce(t." + name + ",t." + other + ",0)"})
	case writing:
		if *v == *usual {
			c.args = append(c.args, nil)
		} else {
			c.args = append(c.args, number(*v))
		}
	case reading:
		c.args = append(c.args, v)
	}
}

// ElementInstance is the key of an element instance, or of the process instance itself, in a row of that process instance.
func (c *columns) ElementInstance(v *int64) {
	if c.doing == describing {
		c.describe(v, Column{Name: "element_instance", Field: "elementInstanceKey", Kind: IsElementInstance, Null: true, read: "ifnull(t.element_instance,0)"})
		return
	}
	c.Key("element_instance", "elementInstanceKey", v)
}

// Time is one that every row has.
func (c *columns) Time(name, field string, v *int64) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsTime, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, *v)
	case reading:
		c.args = append(c.args, v)
	}
}

// TimeOrNone is a time, or NULL where it is 0.
func (c *columns) TimeOrNone(name, field string, v *int64) {
	if c.doing == describing {
		c.describe(v, Column{Name: name, Field: field, Kind: IsTime, Null: true, read: "ifnull(t." + name + ",0)"})
		return
	}
	c.Key(name, field, v)
}

// Number is a whole number.
func (c *columns) Number(name, field string, v *int32) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsNumber, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, int64(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Flag is true or false.
func (c *columns) Flag(name, field string, v *bool) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsFlag, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, flag(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Text is a text, or NULL where it is empty: an empty text is no value.
func (c *columns) Text(name, field string, v *string) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsText, Null: true, read: "ifnull(t." + name + ",'')"})
	case writing:
		c.args = append(c.args, text(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Word is a text of which there are few, kept as a number.
func (c *columns) Word(name, field string, v *string) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsWord, Null: true, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, c.in.text(*v))
	case reading:
		c.numbered()
	case naming:
		*v = c.names.Text(c.next())
	}
}

// JSON is a text that is long, and never nobody's business: what the record has, also where that is empty.
func (c *columns) JSON(name, field string, v *[]byte) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: IsText, read: "t." + name})
	case writing:
		c.args = append(c.args, string(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Bytes are kept as they are.
func (c *columns) Bytes(name string, v *[]byte) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Kind: isBytes, read: "t." + name})
	case writing:
		c.args = append(c.args, *v)
	case reading:
		c.args = append(c.args, v)
	}
}

// Computed is a column that follows from the others, so it is not read again. A time that is 0 is none.
func (c *columns) Computed(name, field string, kind Kind, value func() int64) {
	switch c.doing {
	case describing:
		c.describe(nil, Column{Name: name, Field: field, Kind: kind, Null: kind == IsTime})
	case writing:
		if v := value(); kind == IsTime {
			c.args = append(c.args, number(v))
		} else {
			c.args = append(c.args, v)
		}
	}
}

// Belongs tells where the row belongs, and so who may see it: the tenant, and the id of its process or decision, as one number.
// It stands before what is a part of that.
func (c *columns) Belongs(name, field string, tenant, id *string) {
	switch c.doing {
	case describing:
		c.describe(id, Column{Name: name, Field: field, Kind: IsProcess, read: "ifnull(t." + name + ",0)"})
	case writing:
		c.process = c.in.process(Process{*tenant, *id})
		c.args = append(c.args, c.process)
	case reading:
		c.numbered()
	case naming:
		p := c.names.Process(c.next())
		*tenant, *id = p.Tenant, p.ID
	case asking:
		c.belongs = Process{*tenant, *id}
	}
}

// Definition is the process definition that the row belongs to, as much of it as the record knows.
func (c *columns) Definition(d *record.Definition) {
	switch c.doing {
	case describing:
		c.describe(d, Column{Name: "definition", Kind: IsDefinition, Null: true, read: "ifnull(t.definition,0)"})
	case writing:
		c.args = append(c.args, c.in.definition(*d, c.process))
	case reading:
		c.numbered()
	case naming:
		*d = c.names.Definition(c.next())
	}
}

// DefinitionOf is the same where the record has only the key and the process id.
func (c *columns) DefinitionOf(key *int64, id *string) {
	switch c.doing {
	case describing:
		c.describe(key, Column{Name: "definition", Kind: IsDefinition, Null: true, read: "ifnull(t.definition,0)"})
	case writing:
		c.args = append(c.args, c.in.definition(record.Definition{Key: *key, ID: *id}, c.process))
	case reading:
		c.numbered()
	case naming:
		d := c.names.Definition(c.next())
		*key, *id = d.Key, d.ID
	}
}

// Element is an element of a process definition. Version and name may be nil, where the record has none.
func (c *columns) Element(key *int64, id *string, version *int32, element, name *string) {
	switch c.doing {
	case describing:
		column := Column{Name: "element", Kind: IsElement, Null: true, read: "ifnull(t.element,0)"}
		if name != nil {
			column.Field = "elementName"
		}
		c.describe(element, column)
	case writing:
		d, called := record.Definition{Key: *key, ID: *id}, ""
		if version != nil {
			d.Version = *version
		}
		if name != nil {
			called = *name
		}
		c.args = append(c.args, c.in.element(d, c.process, *element, called))
	case reading:
		c.numbered()
	case naming:
		e, d := c.names.Element(c.next())
		*key, *id, *element = d.Key, d.ID, e.ID
		if version != nil {
			*version = d.Version
		}
		if name != nil {
			*name = e.Name
		}
	}
}

// Labels are texts of which a record has any number. Those listed behind Changing are replaced when the record is.
func (c *columns) Labels(field string, kind int, values []string) {
	switch c.doing {
	case describing:
		c.describe(nil, Column{Field: field, Kind: IsLabels, Label: kind})
		c.relabel = c.relabel || c.fixed > 0
	case writing:
		for _, v := range values {
			c.labels = append(c.labels, label{kind, v})
		}
	}
}

// List is a list of texts as JSON, or NULL where it is empty.
func (c *columns) List(name string, v *[]string) {
	switch c.doing {
	case describing:
		c.describe(v, Column{Name: name, Kind: IsText, Null: true, read: "t." + name})
	case writing:
		if len(*v) == 0 {
			c.args = append(c.args, nil)
			return
		}
		data, _ := json.Marshal(*v) // a list of strings always has a JSON form
		c.args = append(c.args, string(data))
	case reading:
		c.args = append(c.args, &c.more)
	case naming:
		if c.more != nil {
			c.err = json.Unmarshal(c.more, v)
		}
	}
}

// Rest keeps, as one value, what nobody filters or sorts by; it is NULL where all of it is empty. A row has one of Rest and
// List at most.
func (c *columns) Rest(v codec.Fields) {
	switch c.doing {
	case describing:
		c.describe(nil, Column{Name: "rest", Kind: isBytes, Null: true, read: "t.rest"})
	case writing:
		c.args = append(c.args, rest(v))
	case reading:
		c.args = append(c.args, &c.more)
	case naming:
		c.err = codec.Decode(c.more, v)
	}
}

// rest is the encoded value, or NULL where every field is empty: then every byte is zero.
func rest(v codec.Fields) any {
	data := codec.Encode(v)
	for _, b := range data {
		if b != 0 {
			return data
		}
	}
	return nil
}

// numbered reads the number of something interned.
func (c *columns) numbered() {
	c.numbers = append(c.numbers, 0)
	c.args = append(c.args, &c.numbers[len(c.numbers)-1])
}

// next is the number that was read first of those not yet named.
func (c *columns) next() int64 {
	n := c.numbers[0]
	c.numbers = c.numbers[1:]
	return n
}

// number is v, or NULL where 0 means that there is none (keys and times).
func number(v int64) any {
	if v == 0 {
		return nil
	}
	return v
}

// text is s, or NULL where it is empty.
func text(s string) any {
	if s == "" {
		return nil
	}
	return s
}

func flag(b bool) any {
	if b {
		return int64(1)
	}
	return int64(0)
}
