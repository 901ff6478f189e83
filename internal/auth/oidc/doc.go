// Package oidc asks a provider of OpenID Connect who somebody is.
//
// A Provider answers with the claims of a token, once it knows that the provider signed it, for this cluster, and that its time has
// not run out. What the claims mean here is for internal/auth/identity to say.
//
//   - Verify takes the access token that a program sends with each request.
//   - Begin and Finish let a person log in by the browser: authorization code with PKCE.
//
// Nothing is asked of the provider before it is needed. Its keys are kept and read again every few minutes, and when a token names
// one that is not known, but then once a minute at the most: strangers can send any number of such tokens. While the provider
// cannot be reached, the keys stay good for a day.
package oidc
