package rest

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// logout ends the session. It responds with 204, or with 200 and {"url": …} if the browser must go to that URL to end
// its session at the identity provider too.
func (s *Sessions) logout(w http.ResponseWriter, r *http.Request) {
	if p := s.checkSessionUse(r); p != nil {
		s.reject(w, r, p)
		return
	}
	found, ok := s.findSession(r)
	if ok {
		if p := s.api.executeAs(r, identity.Principal{}, &globaltables.LogOut{ID: found.ID}); p != nil {
			s.reject(w, r, p)
			return
		}
		_ = s.api.logins.recordLoginOrLogout(r, audit.Logout, found.Username) // the session has ended in any case
	}
	http.SetCookie(w, newCookie(r, sessionCookie, "", -1))
	if provider := s.api.options.Provider; provider != nil {
		http.SetCookie(w, newCookie(r, attemptCookie, loggedOutMarker, int(loginTimeout.Seconds())))
		address, err := provider.LogoutURL(r.Context(), decryptIDToken(r, found), externalURL(r).String())
		if err != nil {
			s.api.logProviderOutage("A user could not be logged out at the identity provider.", err)
		}
		if address != "" {
			setSecurityHeaders(w.Header())
			_ = writeBody(w, http.StatusOK, jsonContentType, append(contract.AppendString([]byte(`{"url":`), address), '}'))
			return
		}
	}
	w.WriteHeader(http.StatusNoContent)
}

// sessionCipher encrypts the ID token of a session, which some services accept as a credential. Its key derives from
// the session cookie, which the server does not store.
func sessionCipher(cookie string) cipher.AEAD {
	key := sha256.Sum256([]byte("id token " + cookie))
	block, _ := aes.NewCipher(key[:]) // neither call fails for a 32-byte AES key
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// decryptIDToken returns the ID token of the request's session, or "". session may be nil.
func decryptIDToken(r *http.Request, session *identity.Session) string {
	cookie, err := r.Cookie(sessionCookie)
	if session == nil || err != nil {
		return ""
	}
	token, _ := sessionCipher(cookie.Value).Open(nil, nil, session.IDToken, nil)
	return string(token)
}
