package identity

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Entry is one thing that a directory holds.
type Entry interface {
	codec.Fields
	id() string // among the entries of its type
}

// User is a person whom the cluster knows by a password.
type User struct {
	Username string
	Name     string
	Email    string
	Password []byte // its hash
}

func (u *User) id() string { return u.Username }

// Fields visits the fields.
func (u *User) Fields(c *codec.Codec) {
	c.String(&u.Username)
	c.String(&u.Name)
	c.String(&u.Email)
	c.Bytes(&u.Password)
}

// Type is what somebody or something is, as the API spells it.
type Type string

// The types. Groups, roles and tenants have members; all but tenants can be members.
const (
	IsUser        Type = "USER"
	IsClient      Type = "CLIENT" // a program; nothing is stored of it
	IsGroup       Type = "GROUP"
	IsRole        Type = "ROLE"
	IsTenant      Type = "TENANT"
	IsMappingRule Type = "MAPPING_RULE"
)

// Ref names somebody or something.
type Ref struct {
	Type Type
	ID   string
}

func (r Ref) String() string { return string(r.Type) + " " + r.ID }

func (r Ref) compare(o Ref) int {
	return cmp.Or(cmp.Compare(r.Type, o.Type), cmp.Compare(r.ID, o.ID))
}

func (r *Ref) fields(c *codec.Codec) {
	c.String((*string)(&r.Type))
	c.String(&r.ID)
}

// Body is a group, a role or a tenant: what has members.
type Body struct {
	Ref
	Name        string
	Description string
}

func (b *Body) id() string { return b.String() }

// Fields visits the fields.
func (b *Body) Fields(c *codec.Codec) {
	c.Nested(b.fields)
	c.String(&b.Name)
	c.String(&b.Description)
}

// MappingRule says that whoever has a claim with a value in the token is what the rule is a member of, and may do what the rule may.
type MappingRule struct {
	RuleID     string
	Name       string
	ClaimName  string // a name, or a JSONPath
	ClaimValue string
}

func (r *MappingRule) id() string { return r.RuleID }

// Fields visits the fields.
func (r *MappingRule) Fields(c *codec.Codec) {
	c.String(&r.RuleID)
	c.String(&r.Name)
	c.String(&r.ClaimName)
	c.String(&r.ClaimValue)
}

// Membership says that somebody is in a group or tenant or has a role.
type Membership struct{ Member, Body Ref }

func (m *Membership) id() string { return m.Body.String() + "\x00" + m.Member.String() }

// Fields visits the fields.
func (m *Membership) Fields(c *codec.Codec) {
	c.Nested(m.Member.fields)
	c.Nested(m.Body.fields)
}

// Authorization gives an owner permissions on a resource.
type Authorization struct {
	Key         int64
	Owner       Ref
	Resource    Resource
	ID          string // of the resource; All: of every one
	Property    string // says instead of the id which resources are meant
	Permissions []Permission
}

func (a *Authorization) id() string { return strconv.FormatInt(a.Key, 10) }

// Fields visits the fields.
func (a *Authorization) Fields(c *codec.Codec) {
	c.Int64(&a.Key)
	c.Nested(a.Owner.fields)
	c.String((*string)(&a.Resource))
	c.String(&a.ID)
	c.String(&a.Property)
	codec.Slice(c, &a.Permissions, func(c *codec.Codec, p *Permission) { c.String((*string)(p)) })
}

// The first byte of a row's id says what it holds. The numbers are on disk: never reuse one.
const (
	rowUser          = 1
	rowBody          = 2
	rowMappingRule   = 3
	rowMembership    = 4
	rowAuthorization = 5
	rowSession       = 6
	rowView          = 7
)

// RowID is the id of an entry's row among all rows of a directory.
func RowID(e Entry) []byte {
	var kind byte
	switch e.(type) {
	case *User:
		kind = rowUser
	case *Body:
		kind = rowBody
	case *MappingRule:
		kind = rowMappingRule
	case *Membership:
		kind = rowMembership
	case *Authorization:
		kind = rowAuthorization
	case *Session:
		kind = rowSession
	case *View:
		kind = rowView
	}
	return append([]byte{kind}, e.id()...)
}

// Read reads the entry of a row.
func Read(id, value []byte) (Entry, error) {
	if len(id) == 0 {
		return nil, fmt.Errorf("%w: a row of the directory has no id", codec.ErrCorrupt)
	}
	var e Entry
	switch id[0] {
	case rowUser:
		e = new(User)
	case rowBody:
		e = new(Body)
	case rowMappingRule:
		e = new(MappingRule)
	case rowMembership:
		e = new(Membership)
	case rowAuthorization:
		e = new(Authorization)
	case rowSession:
		e = new(Session)
	case rowView:
		e = new(View)
	default:
		return nil, fmt.Errorf("%w: the directory has a row of unknown kind %d", codec.ErrCorrupt, id[0])
	}
	return e, codec.Decode(value, e)
}
