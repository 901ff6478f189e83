package identity

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Entry is an item in a Directory, such as a user or a membership.
type Entry interface {
	codec.Fields
	id() string // unique among entries of the same type
}

// User is a local user who logs in with a password.
type User struct {
	Username string
	Name     string
	Email    string
	Password []byte // bcrypt hash
}

func (u *User) id() string { return u.Username }

// Fields implements codec.Fields.
func (u *User) Fields(c *codec.Codec) {
	c.String(&u.Username)
	c.String(&u.Name)
	c.String(&u.Email)
	c.Bytes(&u.Password)
}

// Type is the type of a member, owner or container, spelled as in the API.
type Type string

// Groups, roles and tenants have members. All types except tenants can be members.
const (
	TypeUser        Type = "USER"
	TypeClient      Type = "CLIENT" // an application; clients have no entry of their own
	TypeGroup       Type = "GROUP"
	TypeRole        Type = "ROLE"
	TypeTenant      Type = "TENANT"
	TypeMappingRule Type = "MAPPING_RULE"
)

// Ref identifies a user, client, group, role, tenant or mapping rule.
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

// Container is an entry that has members: a group, role or tenant.
type Container struct {
	Ref
	Name        string
	Description string
	Number      int64 // orders tenants by their creation; 0 for the default tenant, groups and roles
}

func (b *Container) id() string { return b.String() }

// Fields implements codec.Fields.
func (b *Container) Fields(c *codec.Codec) {
	c.Nested(b.fields)
	c.String(&b.Name)
	c.String(&b.Description)
	c.Int64(&b.Number)
}

// MappingRule passes its memberships and authorizations on to callers whose token has a given claim value.
type MappingRule struct {
	RuleID     string
	Name       string
	ClaimName  string // a name, or a JSONPath
	ClaimValue string
}

func (r *MappingRule) id() string { return r.RuleID }

// Fields implements codec.Fields.
func (r *MappingRule) Fields(c *codec.Codec) {
	c.String(&r.RuleID)
	c.String(&r.Name)
	c.String(&r.ClaimName)
	c.String(&r.ClaimValue)
}

// Membership assigns a member to a group, role or tenant.
type Membership struct{ Member, Container Ref }

func (m *Membership) id() string { return m.Container.String() + "\x00" + m.Member.String() }

// Fields implements codec.Fields.
func (m *Membership) Fields(c *codec.Codec) {
	c.Nested(m.Member.fields)
	c.Nested(m.Container.fields)
}

// Authorization gives an owner permissions on a resource.
type Authorization struct {
	Key         int64
	Owner       Ref
	Resource    Resource
	ID          string // resource id, or All
	Property    string // task property that selects the resources; used instead of ID
	Permissions []Permission
}

func (a *Authorization) id() string { return strconv.FormatInt(a.Key, 10) }

// Fields implements codec.Fields.
func (a *Authorization) Fields(c *codec.Codec) {
	c.Int64(&a.Key)
	c.Nested(a.Owner.fields)
	c.String((*string)(&a.Resource))
	c.String(&a.ID)
	c.String(&a.Property)
	codec.Slice(c, &a.Permissions, func(c *codec.Codec, p *Permission) { c.String((*string)(p)) })
}

// The first byte of a row id is the entry type. These numbers are stored on disk and must never be reused.
const (
	rowUser          = 1
	rowContainer     = 2
	rowMappingRule   = 3
	rowMembership    = 4
	rowAuthorization = 5
	rowSession       = 6
	rowView          = 7
	rowAPIToken      = 8
	rowDisabledUser  = 9
)

// RowID returns the storage id of e, which is unique across all entry types.
func RowID(e Entry) []byte {
	var kind byte
	switch e.(type) {
	case *User:
		kind = rowUser
	case *Container:
		kind = rowContainer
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
	case *APIToken:
		kind = rowAPIToken
	case *DisabledUser:
		kind = rowDisabledUser
	}
	return append([]byte{kind}, e.id()...)
}

// DecodeRow decodes a stored entry. Errors wrap codec.ErrCorrupt.
func DecodeRow(id, value []byte) (Entry, error) {
	if len(id) == 0 {
		return nil, fmt.Errorf("%w: identity row has no id", codec.ErrCorrupt)
	}
	var e Entry
	switch id[0] {
	case rowUser:
		e = new(User)
	case rowContainer:
		e = new(Container)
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
	case rowAPIToken:
		e = new(APIToken)
	case rowDisabledUser:
		e = new(DisabledUser)
	default:
		return nil, fmt.Errorf("%w: identity row has unknown type %d", codec.ErrCorrupt, id[0])
	}
	return e, codec.Decode(value, e)
}
