package apigen

// Model holds the operations and types of a contract, independent of the code generated from them.
type Model struct {
	Version    string
	Operations []*Operation
	Objects    []*Object // sorted by name
	Keys       []*Named
	Enums      []*Enum
}

// Named holds the Go name and description of a type.
type Named struct{ Name, Doc string }

// Enum is a string type with a fixed set of values.
type Enum struct {
	Named
	Values []string
}

// Kind classifies a Type.
type Kind uint8

// The comments name the fields of Type that apply to each kind.
const (
	String Kind = iota + 1
	Bool
	Int32
	Int64
	Time
	KeyKind    // Name
	EnumKind   // Enum
	ObjectKind // Object
	List       // Elem
	Map        // Elem; keys are strings
	AnyJSON
	JSONObject
	StringOrNumber
	FilterKind // Elem, Operators
	SortKind   // Fields
	PageKind   // PageModes
	Binary
)

// Type is the type of a field, a parameter or an element.
type Type struct {
	Kind      Kind
	Name      string // of a key
	Semantic  string // x-semantic-type of a string, such as "TenantId"
	Elem      *Type
	Object    *Object
	Enum      *Enum
	Operators []string // of a filter: "$eq" …
	Fields    []string // of a sort
	PageModes []string // of a page: "from", "after", "before"

	// Constraints. Lengths count list items or characters; a MaxLen of 0 is unlimited.
	Pattern        string
	MinLen, MaxLen int
	Min, Max       *int64
	Unique         bool
	// MayBeEmpty allows an empty string for a Time: it clears the field.
	MayBeEmpty bool
}

// declaredName returns the Go name of a key, enum or object type.
func (t *Type) declaredName() string {
	switch t.Kind {
	case EnumKind:
		return t.Enum.Name
	case ObjectKind:
		return t.Object.Name
	}
	return t.Name
}

// Field is a property of an object.
type Field struct {
	Name       string // in JSON
	GoName     string
	Doc        string
	Type       *Type
	Required   bool
	Nullable   bool
	Deprecated bool
	Default    *Node // applied when the field is absent; nil when there is none
}

// Object is a struct type.
type Object struct {
	Named
	Fields []*Field
	// Closed objects reject unknown fields.
	Closed bool
	Filter bool   // it is a search filter or part of one
	Search bool   // it is the request body of a search
	Union  *Union // set for a union of objects; Fields then holds the fields of all variants
	// Whether the object is part of a request or of a response.
	InRequest, InResponse bool
}

// Union describes a oneOf of objects. The field named Discriminator selects the variant; without one, the fields that
// are present do.
type Union struct {
	Discriminator         string
	DiscriminatorRequired bool
	Variants              []*Variant
}

// Variant is one alternative of a Union.
type Variant struct {
	Value        string // of the discriminator
	Object       *Object
	UniqueFields []string // fields that no other variant has
	Required     []string // fields that this variant requires but the union does not
}

// Param is a parameter of an operation.
type Param struct {
	Field
	InPath bool
}

// BodyKind is the encoding of a request body.
type BodyKind uint8

const (
	NoBody BodyKind = iota
	JSONBody
	FormBody
)

// ResultKind is the encoding of a successful response.
type ResultKind uint8

const (
	EmptyResult ResultKind = iota
	JSONResult
	RawResult
)

// Operation is an operation of the contract.
type Operation struct {
	ID, GoName           string
	Summary, Doc         string
	Method, Path, Tag    string
	EventuallyConsistent bool
	Since                string
	Params               []*Param
	BodyKind             BodyKind
	BodyRequired         bool
	Body                 *Object // of a JSONBody
	Form                 *Object // of a FormBody
	Statuses             []int
	Success              []int // success statuses, the usual one first
	StatusDocs           map[int]string
	ResultKind           ResultKind
	Result               *Type // of a JSONResult: an object or a list
	RawType              string
	ErrorsHaveResult     bool   // some error statuses have Result as their body, not a problem detail
	FullPath             string // Path with its prefix /v2, which the paths below /cluster/v2 and /tutti/v1 lack
}

// isResponseUnion reports whether o is a union that occurs only in responses.
func (o *Object) isResponseUnion() bool { return o.Union != nil && !o.InRequest }

// walk calls visit for o and each object reachable from it that is not in seen.
func (o *Object) walk(seen map[*Object]bool, visit func(*Object)) {
	if o == nil || seen[o] {
		return
	}
	seen[o] = true
	visit(o)
	for _, f := range o.Fields {
		f.Type.walk(seen, visit)
	}
}

func (t *Type) walk(seen map[*Object]bool, visit func(*Object)) {
	for ; t != nil; t = t.Elem {
		t.Object.walk(seen, visit)
	}
}
