package identity

import (
	"bytes"
	"encoding/json"
	"iter"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Session is somebody who logged in by a browser: with a password, or at an identity provider.
type Session struct {
	ID       string // a digest of what the browser holds, which nobody else has
	Began    int64  // Unix milliseconds
	Username string // or the name of a program
	Password []byte // the hash at that time: with another one the session is over
	Token    []byte // instead of a password: the claims of the provider's token, as JSON
}

func (s *Session) id() string { return s.ID }

// Fields visits the fields.
func (s *Session) Fields(c *codec.Codec) {
	c.String(&s.ID)
	c.Int64(&s.Began)
	c.String(&s.Username)
	c.Bytes(&s.Password)
	c.Bytes(&s.Token)
}

// Claims are those of the provider's token; nil where there is none.
func (s *Session) Claims() (claims Claims) {
	d := json.NewDecoder(bytes.NewReader(s.Token))
	d.UseNumber()
	if d.Decode(&claims) != nil {
		return nil
	}
	return claims
}

// Session finds a session, nil when there is none.
func (d *Directory) Session(id string) *Session { s, _ := d.sessions.get(id); return s }

// Sessions visits all sessions, in no order.
func (d *Directory) Sessions() iter.Seq[*Session] { return d.sessions.all() }
