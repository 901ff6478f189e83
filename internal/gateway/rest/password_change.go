package rest

import (
	"encoding/json"
	"net/http"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// hasPassword reports whether a principal logs in with a password that this cluster stores.
func (ih identityHandlers) hasPassword(principal identity.Principal) bool {
	return ih.api.options.Provider == nil && principal.Type == identity.TypeUser && principal.APITokenID == ""
}

// changeOwnPassword sets the caller's password and ends the caller's other sessions. Wrong current passwords count
// towards the login lockout.
func (ih identityHandlers) changeOwnPassword(
	w http.ResponseWriter, r *http.Request, principal identity.Principal,
) *Problem {
	if !ih.hasPassword(principal) {
		return problemf(http.StatusForbidden, TitleForbidden,
			"only users who logged in with a password can change it here; with OIDC, change it at the identity provider")
	}
	var given struct{ CurrentPassword, NewPassword string }
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, maxLoginBody)).Decode(&given) != nil ||
		isBlank(given.NewPassword) {
		return problemf(http.StatusBadRequest, TitleBadRequest,
			`expected {"currentPassword": …, "newPassword": …} of at most %d bytes, with a non-blank new password`,
			maxLoginBody)
	}
	user, problem := ih.api.passwords.verify(r, principal, principal.ID, given.CurrentPassword)
	if problem != nil {
		if problem.Status != http.StatusUnauthorized {
			return problem
		}
		// The status is not 401, because the session is still valid.
		if problem.Detail == lockoutDetail {
			return problemf(http.StatusTooManyRequests, "TOO_MANY_ATTEMPTS", lockoutDetail)
		}
		return problemf(http.StatusForbidden, "WRONG_PASSWORD", "the current password is wrong")
	}
	hash, problem := ih.hashNewPassword("new password", given.NewPassword)
	if problem != nil {
		return problem
	}
	cmd := &globaltables.ChangePassword{Username: user.Username, VerifiedHash: user.Password, NewHash: hash}
	if session, ok := r.Context().Value(sessionKey{}).(*identity.Session); ok {
		cmd.SessionID = session.ID
	}
	if problem := ih.api.executeAs(r, principal, cmd); problem != nil {
		return problem
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}
