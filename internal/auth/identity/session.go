package identity

import (
	"bytes"
	"encoding/json"
	"iter"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Session is a browser login, made with a password or through an identity provider.
type Session struct {
	ID        string // hash of the session cookie
	CreatedAt int64  // Unix milliseconds
	Username  string // or client id
	Password  []byte // password hash at login; changing the password ends the session
	Token     []byte // for OIDC logins: the token's claims as JSON
	IDToken   []byte // for OIDC logins: the encrypted ID token, for the logout at the provider
	Address   string // IP address of the browser at login
	UserAgent string
}

func (s *Session) id() string { return s.ID }

// Fields implements codec.Fields.
func (s *Session) Fields(c *codec.Codec) {
	c.String(&s.ID)
	c.Int64(&s.CreatedAt)
	c.String(&s.Username)
	c.Bytes(&s.Password)
	c.Bytes(&s.Token)
	c.Bytes(&s.IDToken)
	c.String(&s.Address)
	c.String(&s.UserAgent)
}

// IsExternal reports whether the user logged in through an identity provider.
func (s *Session) IsExternal() bool { return len(s.Token) > 0 }

// HasOldPassword reports whether s was started with a password that is no longer its user's.
func (d *Directory) HasOldPassword(s *Session) bool {
	user := d.User(s.Username)
	return !s.IsExternal() && (user == nil || !bytes.Equal(user.Password, s.Password))
}

// Claims returns the token's claims, or nil for a password login.
func (s *Session) Claims() (claims Claims) {
	d := json.NewDecoder(bytes.NewReader(s.Token))
	d.UseNumber()
	if d.Decode(&claims) != nil {
		return nil
	}
	return claims
}

// Session returns the session with an id, or nil.
func (d *Directory) Session(id string) *Session { s, _ := d.sessions.get(id); return s }

// Sessions iterates over all sessions.
func (d *Directory) Sessions() iter.Seq[*Session] { return d.sessions.values() }
