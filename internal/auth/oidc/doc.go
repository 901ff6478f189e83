// Package oidc authenticates callers with an OpenID Connect provider. It returns verified claims, which package
// identity maps to permissions.
//   - Verify checks the access token of an API request.
//   - Begin and Finish run a browser login, using the authorization code flow with PKCE.
//
// Discovery uses go-oidc, the code flow x/oauth2, and signatures go-jose. The provider is first contacted when it is
// needed.
//
// Signing keys are refreshed every ten minutes, and at most once a minute for tokens with an unknown key id. During a
// provider outage they stay valid for a day. go-oidc's RemoteKeySet is not used, because it never expires revoked keys
// and contacts the provider for every forged token.
package oidc
