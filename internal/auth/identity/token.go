package identity

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"iter"
	"regexp"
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

	// Permissions and Tenants restrict those of the owner. An empty list restricts nothing.
	Permissions []TokenPermission
	Tenants     []string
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
	codec.Slice(c, &t.Permissions, func(c *codec.Codec, p *TokenPermission) { c.Nested(p.fields) })
	codec.Slice(c, &t.Tenants, (*codec.Codec).String)
}

// apiTokenPattern matches the text of a token: a prefix for secret scanners, the id, and at least 128 random bits.
var apiTokenPattern = regexp.MustCompile(`^tutti_([a-z2-7]{16})_[A-Z2-7]{26,}$`)

// GenerateSecret sets the id and digest of a new token, and returns its text, which is not stored.
func (t *APIToken) GenerateSecret() (text string) {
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

// APIToken returns the token with an id, or nil.
func (d *Directory) APIToken(id string) *APIToken { t, _ := d.tokens.get(id); return t }

// APITokens iterates over all API tokens.
func (d *Directory) APITokens() iter.Seq[*APIToken] { return d.tokens.values() }
