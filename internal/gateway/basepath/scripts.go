package basepath

import "net/http"

// ScriptPolicy returns a Content Security Policy that allows only the scripts at the given paths of this server. A path
// that ends with a slash covers a directory. "script-src 'self'" alone would also allow uploaded documents and webhook
// responses.
//
// The policy allows any host, because a proxy may have replaced the Host header. Send it together with a policy that
// has "script-src 'self'": a browser enforces both.
func ScriptPolicy(r *http.Request, paths ...string) string {
	policy := "script-src"
	for _, path := range paths {
		policy += " *:*" + Of(r) + path
	}
	return policy
}
