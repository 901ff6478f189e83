package projection

import (
	"encoding/json"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Kind is the logical type of a column.
type Kind uint8

// The kinds of columns.
const (
	KindKey             Kind = iota // an entity key
	KindNumber                      // an integer
	KindTime                        // Unix milliseconds
	KindBool                        // 0 or 1
	KindString                      // a string; NULL if empty
	KindInterned                    // the number of an interned string
	KindDefinition                  // the number of an interned process definition
	KindElement                     // the number of an interned element
	KindElementInstance             // the key of an element instance in the row's process instance
	KindOwner                       // the number of an interned Process
	KindLabels                      // a set of strings, stored in the table label
	KindExpression                  // a string that is not stored; the name of the column is its SQL expression
	kindBytes
)

// Column describes one entry of an entity's column list.
type Column struct {
	Name       string // the SQL name; empty for labels
	Field      string // the API name; empty if the column is not searchable
	Kind       Kind
	Nullable   bool   // the value can be missing
	Fallback   string // the column that supplies the value if this one is NULL
	Label      int    // the label kind, for KindLabels
	selectExpr string // the SELECT expression; empty for a computed column
}

// columns is the visitor for an entity's column list, as codec.Codec is for a record's fields. Depending on the mode,
// the same list describes the table, writes a row or reads a row. Each field's comment names the mode that uses it.
type columns struct {
	mode             visitMode
	interner         *interner   // writing
	args             []any       // writing: the values; reading: the scan destinations
	labels           []label     // writing
	process          int64       // writing: the number of the row's Process
	owner            Process     // findingOwner
	dict             *Dictionary // resolving
	numbers          []int64     // reading: interned numbers; must have capacity for a whole row
	encoded          []byte      // reading: the value of the Extra or List column
	err              error       // resolving
	list             []Column    // describing
	indexOf          map[any]int // describing: the index in list for each field pointer
	immutable        int         // describing: the number of leading immutable columns; 0 means all
	hasMutableLabels bool        // describing: labels can change
}

// visitMode selects the operation that a visit of a column list performs.
type visitMode uint8

const (
	describing visitMode = iota
	writing
	reading      // collects the scan destinations
	resolving    // after the scan, replaces interned numbers with their values
	findingOwner // only extracts the record's Process
)

// label is one element of a multi-valued field, such as a tag.
type label struct {
	kind  int
	value string
}

func (c *columns) describe(field any, column Column) {
	if field != nil {
		c.indexOf[field] = len(c.list)
	}
	c.list = append(c.list, column)
}

// BeginMutable marks the following columns as mutable. An update does not touch the preceding columns.
func (c *columns) BeginMutable() {
	if c.mode == describing {
		c.immutable = len(c.list)
	}
}

// Key declares a key column, which stores 0 as NULL. The first column of a table is its primary key.
func (c *columns) Key(name, field string, v *int64) {
	switch c.mode {
	case describing:
		c.describe(v, Column{
			Name:       name,
			Field:      field,
			Kind:       KindKey,
			Nullable:   len(c.list) > 0,
			selectExpr: "ifnull(t." + name + ",0)",
		})
	case writing:
		c.args = append(c.args, nullIfZero(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// KeyWithFallback declares a key that usually equals another key of the record, and is then stored as NULL.
func (c *columns) KeyWithFallback(name, field string, v, fallback *int64) {
	switch c.mode {
	case describing:
		other := c.list[c.indexOf[fallback]].Name
		c.describe(v, Column{
			Name:       name,
			Field:      field,
			Kind:       KindKey,
			Nullable:   true,
			Fallback:   other,
			selectExpr: "coalesce(t." + name + ",t." + other + ",0)",
		})
	case writing:
		if *v == *fallback {
			c.args = append(c.args, nil)
		} else {
			c.args = append(c.args, nullIfZero(*v))
		}
	case reading:
		c.args = append(c.args, v)
	}
}

// ElementInstance declares the key of an element instance, or of the row's process instance itself.
func (c *columns) ElementInstance(v *int64) {
	if c.mode == describing {
		c.describe(v, Column{
			Name:       "element_instance",
			Field:      "elementInstanceKey",
			Kind:       KindElementInstance,
			Nullable:   true,
			selectExpr: "ifnull(t.element_instance,0)",
		})
		return
	}
	c.Key("element_instance", "elementInstanceKey", v)
}

// Time declares a required timestamp.
func (c *columns) Time(name, field string, v *int64) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: KindTime, selectExpr: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, *v)
	case reading:
		c.args = append(c.args, v)
	}
}

// OptionalTime declares a timestamp that stores 0 as NULL.
func (c *columns) OptionalTime(name, field string, v *int64) {
	if c.mode == describing {
		c.describe(v, Column{
			Name:       name,
			Field:      field,
			Kind:       KindTime,
			Nullable:   true,
			selectExpr: "ifnull(t." + name + ",0)",
		})
		return
	}
	c.Key(name, field, v)
}

// Number declares an integer column.
func (c *columns) Number(name, field string, v *int32) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: KindNumber, selectExpr: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, int64(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Bool declares a boolean column.
func (c *columns) Bool(name, field string, v *bool) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: KindBool, selectExpr: "ifnull(t." + name + ",0)"})
	case writing:
		c.args = append(c.args, boolToInt(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// String declares a string column, which stores "" as NULL.
func (c *columns) String(name, field string, v *string) {
	switch c.mode {
	case describing:
		c.describe(v, Column{
			Name:       name,
			Field:      field,
			Kind:       KindString,
			Nullable:   true,
			selectExpr: "ifnull(t." + name + ",'')",
		})
	case writing:
		c.args = append(c.args, nullIfEmpty(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Interned declares a string column with few distinct values, which are stored as numbers. They are never deleted, so
// they must come from an enumeration, a deployed model or a tenant, and not from the data of an instance.
func (c *columns) Interned(name, field string, v *string) {
	switch c.mode {
	case describing:
		c.describe(v, Column{
			Name:       name,
			Field:      field,
			Kind:       KindInterned,
			Nullable:   true,
			selectExpr: "ifnull(t." + name + ",0)",
		})
	case writing:
		c.args = append(c.args, c.interner.internString(*v))
	case reading:
		c.scanInterned()
	case resolving:
		*v = c.dict.Text(c.nextInterned())
	}
}

// JSON declares a column of JSON text that is never NULL.
func (c *columns) JSON(name, field string, v *[]byte) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Field: field, Kind: KindString, selectExpr: "t." + name})
	case writing:
		c.args = append(c.args, string(*v))
	case reading:
		c.args = append(c.args, v)
	}
}

// Bytes declares a binary column.
func (c *columns) Bytes(name string, v *[]byte) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Kind: kindBytes, selectExpr: "t." + name})
	case writing:
		c.args = append(c.args, *v)
	case reading:
		c.args = append(c.args, v)
	}
}

// Computed declares a column that is derived from other fields and not read back. A time of 0 is stored as NULL.
func (c *columns) Computed(name, field string, kind Kind, value func() int64) {
	switch c.mode {
	case describing:
		c.describe(nil, Column{Name: name, Field: field, Kind: kind, Nullable: kind == KindTime})
	case writing:
		if v := value(); kind == KindTime {
			c.args = append(c.args, nullIfZero(v))
		} else {
			c.args = append(c.args, v)
		}
	}
}

// Expression declares a string that an SQL expression computes. It is valid only in column lists that are not written.
func (c *columns) Expression(expr, field string, v *string) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: expr, Field: field, Kind: KindExpression, selectExpr: expr})
	case reading:
		c.args = append(c.args, v)
	}
}

// OwnedBy declares the row's owner, which determines the permission needed to read the row. It stores the tenant and
// the process or decision ID as one interned number. It must precede the Definition and Element columns.
func (c *columns) OwnedBy(name, field string, tenant, id *string) {
	switch c.mode {
	case describing:
		c.describe(id, Column{Name: name, Field: field, Kind: KindOwner, selectExpr: "ifnull(t." + name + ",0)"})
	case writing:
		c.process = c.interner.internProcess(Process{*tenant, *id})
		c.args = append(c.args, c.process)
	case reading:
		c.scanInterned()
	case resolving:
		p := c.dict.Process(c.nextInterned())
		*tenant, *id = p.Tenant, p.ID
	case findingOwner:
		c.owner = Process{*tenant, *id}
	}
}

// Definition declares the row's interned process definition. The record may know only some of its properties.
func (c *columns) Definition(d *record.Definition) {
	switch c.mode {
	case describing:
		c.describe(d, Column{Name: "definition", Kind: KindDefinition, Nullable: true, selectExpr: "ifnull(t.definition,0)"})
	case writing:
		c.args = append(c.args, c.interner.internDefinition(*d, c.process))
	case reading:
		c.scanInterned()
	case resolving:
		*d = c.dict.Definition(c.nextInterned())
	}
}

// DefinitionOf is like Definition for records that contain only the definition key and the process ID.
func (c *columns) DefinitionOf(key *int64, id *string) {
	switch c.mode {
	case describing:
		c.describe(key, Column{
			Name:       "definition",
			Kind:       KindDefinition,
			Nullable:   true,
			selectExpr: "ifnull(t.definition,0)",
		})
	case writing:
		c.args = append(c.args, c.interner.internDefinition(record.Definition{Key: *key, ID: *id}, c.process))
	case reading:
		c.scanInterned()
	case resolving:
		d := c.dict.Definition(c.nextInterned())
		*key, *id = d.Key, d.ID
	}
}

// Element declares an interned BPMN element. version and name are nil if the record has no such fields.
func (c *columns) Element(key *int64, id *string, version *int32, element, name *string) {
	switch c.mode {
	case describing:
		column := Column{Name: "element", Kind: KindElement, Nullable: true, selectExpr: "ifnull(t.element,0)"}
		if name != nil {
			column.Field = "elementName"
		}
		c.describe(element, column)
	case writing:
		d, elementName := record.Definition{Key: *key, ID: *id}, ""
		if version != nil {
			d.Version = *version
		}
		if name != nil {
			elementName = *name
		}
		c.args = append(c.args, c.interner.internElement(d, c.process, *element, elementName))
	case reading:
		c.scanInterned()
	case resolving:
		e, d := c.dict.Element(c.nextInterned())
		*key, *id, *element = d.Key, d.ID, e.ID
		if version != nil {
			*version = d.Version
		}
		if name != nil {
			*name = e.Name
		}
	}
}

// Labels declares a searchable set of strings. An update replaces labels that are declared after BeginMutable.
func (c *columns) Labels(field string, kind int, values []string) {
	switch c.mode {
	case describing:
		c.describe(nil, Column{Field: field, Kind: KindLabels, Label: kind})
		c.hasMutableLabels = c.hasMutableLabels || c.immutable > 0
	case writing:
		for _, v := range values {
			c.labels = append(c.labels, label{kind, v})
		}
	}
}

// List declares a list of strings stored as JSON, or as NULL if it is empty.
func (c *columns) List(name string, v *[]string) {
	switch c.mode {
	case describing:
		c.describe(v, Column{Name: name, Kind: KindString, Nullable: true, selectExpr: "t." + name})
	case writing:
		if len(*v) == 0 {
			c.args = append(c.args, nil)
			return
		}
		data, _ := json.Marshal(*v) // cannot fail for strings
		c.args = append(c.args, string(data))
	case reading:
		c.args = append(c.args, &c.encoded)
	case resolving:
		if c.encoded != nil {
			c.err = json.Unmarshal(c.encoded, v)
		}
	}
}

// Extra declares one binary column for all fields that are not searchable. A table can have at most one Extra or List
// column.
func (c *columns) Extra(v codec.Fields) {
	switch c.mode {
	case describing:
		c.describe(nil, Column{Name: "rest", Kind: kindBytes, Nullable: true, selectExpr: "t.rest"})
	case writing:
		c.args = append(c.args, encodeExtra(v))
	case reading:
		c.args = append(c.args, &c.encoded)
	case resolving:
		c.err = codec.Decode(c.encoded, v)
	}
}

// encodeExtra returns the encoded fields, or nil if all are empty, in which case every encoded byte is zero.
func encodeExtra(v codec.Fields) any {
	data := codec.Encode(v)
	for _, b := range data {
		if b != 0 {
			return data
		}
	}
	return nil
}

// scanInterned adds a scan destination for an interned number.
func (c *columns) scanInterned() {
	c.numbers = append(c.numbers, 0)
	c.args = append(c.args, &c.numbers[len(c.numbers)-1])
}

// nextInterned returns the next scanned number that has not been resolved.
func (c *columns) nextInterned() int64 {
	n := c.numbers[0]
	c.numbers = c.numbers[1:]
	return n
}

func nullIfZero(v int64) any {
	if v == 0 {
		return nil
	}
	return v
}

func nullIfEmpty(s string) any {
	if s == "" {
		return nil
	}
	return s
}

func boolToInt(b bool) any {
	if b {
		return int64(1)
	}
	return int64(0)
}
