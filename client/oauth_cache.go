package client

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"os"
	"path/filepath"
	"time"
)

// tokenCache stores a token in a file that only its owner can read. It is best effort: I/O errors count as cache
// misses.
type tokenCache struct {
	path string // empty: no cache
	now  func() time.Time
}

func newTokenCache(o OAuthConfig) *tokenCache {
	if o.CacheDir == "" {
		return &tokenCache{}
	}
	// The hash excludes the secret, so the file name cannot be used to guess it.
	h := sha256.New()
	for _, part := range []string{o.TokenURL, o.ClientID, o.Audience, o.Scope} {
		h.Write([]byte(part))
		h.Write([]byte{0})
	}
	return &tokenCache{path: filepath.Join(o.CacheDir, "token-"+hex.EncodeToString(h.Sum(nil)[:16])+".json"), now: o.now}
}

// load returns the cached token, or nil if it is missing or due for refresh.
func (c *tokenCache) load() *token {
	if c.path == "" {
		return nil
	}
	data, err := os.ReadFile(c.path)
	if err != nil {
		return nil
	}
	var t token
	if json.Unmarshal(data, &t) != nil || !isToken(t.Access) || !c.now().Before(t.Refresh) || t.Expires.Before(t.Refresh) {
		return nil // damaged, or too old
	}
	return &t
}

// save replaces the cache file atomically.
func (c *tokenCache) save(t *token) {
	if c.path == "" {
		return
	}
	data, err := json.Marshal(t)
	if err != nil || os.MkdirAll(filepath.Dir(c.path), 0o700) != nil {
		return
	}
	temporary, err := os.CreateTemp(filepath.Dir(c.path), ".token-*") // 0600
	if err != nil {
		return
	}
	_, err = temporary.Write(data)
	if closed := temporary.Close(); err != nil || closed != nil || os.Rename(temporary.Name(), c.path) != nil {
		_ = os.Remove(temporary.Name())
	}
}

// invalidate removes the cache file if it holds the rejected token.
func (c *tokenCache) invalidate(rejected *token) {
	if t := c.load(); t != nil && t.Access == rejected.Access {
		_ = os.Remove(c.path)
	}
}
