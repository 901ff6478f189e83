package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// APIToken is a credential with which a program acts as a user.
type APIToken struct {
	ID       string // part of the token's text, but not secret
	Digest   []byte // SHA-256 of the token's text
	Name     string
	Username string // the owner
	// Issuer is the identity provider of the owner, or empty for a local user. A user of the same name from elsewhere
	// may be another person.
	Issuer    string
	CreatedAt int64 // Unix milliseconds of system time
	ExpiresAt int64

	// Scopes and Tenants restrict the owner's permissions and tenants. An empty list restricts nothing.
	Scopes  []Scope
	Tenants []string
}

// Scope names permissions that an API token may use, provided that its owner has them.
type Scope struct {
	Resource    Resource
	ID          string // resource id, or All
	Permissions []Permission
}

func (t *APIToken) id() string { return t.ID }

// Fields implements codec.Fields.
func (t *APIToken) Fields(c *codec.Codec) {
	c.String(&t.ID)
	c.Bytes(&t.Digest)
	c.String(&t.Name)
	c.String(&t.Username)
	c.String(&t.Issuer)
	c.Int64(&t.CreatedAt)
	c.Int64(&t.ExpiresAt)
	codec.Slice(c, &t.Scopes, func(c *codec.Codec, s *Scope) { c.Nested(s.fields) })
	codec.Slice(c, &t.Tenants, (*codec.Codec).String)
}

func (s *Scope) fields(c *codec.Codec) {
	c.String((*string)(&s.Resource))
	c.String(&s.ID)
	codec.Slice(c, &s.Permissions, func(c *codec.Codec, p *Permission) { c.String((*string)(p)) })
}

// apiTokenPattern matches the text of a token: a prefix for secret scanners, the id, and at least 128 random bits.
var apiTokenPattern = regexp.MustCompile(`^tutti_([a-z2-7]{16})_[A-Z2-7]{26,}$`)

// Generate sets the id and digest of a new token, and returns its text, which is not stored.
func (t *APIToken) Generate() (text string) {
	t.ID = strings.ToLower(rand.Text()[:16])
	text = "tutti_" + t.ID + "_" + rand.Text()
	digest := sha256.Sum256([]byte(text))
	t.Digest = digest[:]
	return text
}

// APITokenID returns the id in the text of an API token, or "" if text has another format.
func APITokenID(text string) string {
	if match := apiTokenPattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// Matches reports whether text is the token's text. The text is random, so a fast hash is sufficient.
func (t *APIToken) Matches(text string) bool {
	digest := sha256.Sum256([]byte(text))
	return subtle.ConstantTimeCompare(digest[:], t.Digest) == 1
}

// IsRestricted reports whether the token has fewer permissions or tenants than its owner. t may be nil.
func (t *APIToken) IsRestricted() bool { return t != nil && len(t.Scopes)+len(t.Tenants) > 0 }

// Restrict returns the part of an authorization that is within s, or nil if there is none.
func (s Scope) Restrict(a *Authorization) *Authorization {
	// An authorization on a task property has no id, so only a scope on all tasks includes it.
	if a.Resource != s.Resource || s.ID != All && a.ID != All && a.ID != s.ID {
		return nil
	}
	part := *a
	if a.ID == All {
		part.ID = s.ID
	}
	part.Permissions = slices.DeleteFunc(slices.Clone(a.Permissions), func(p Permission) bool {
		return !slices.Contains(s.Permissions, p)
	})
	if len(part.Permissions) == 0 {
		return nil
	}
	return &part
}

// APIToken returns the token with an id, or nil.
func (d *Directory) APIToken(id string) *APIToken { t, _ := d.tokens.get(id); return t }

// APITokens iterates over all API tokens.
func (d *Directory) APITokens() iter.Seq[*APIToken] { return d.tokens.values() }
