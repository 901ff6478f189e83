// Package connector implements two of Camunda 8's connectors: the outbound HTTP connector (job type
// io.camunda:http-json:1) and the inbound webhook connector (inbound.type io.camunda:webhook:1).
//
// It uses only the public API and has no persistent state, so it can run on every node. HTTP requests are sent at least
// once: a crash before the job is completed repeats the request.
//
// # Security
//
//   - Secrets are substituted only where the deployed model references them, never in variables (see secretResolver).
//   - A model gets only the secrets of its tenant, and sends them only to their allowed hosts. The engine withholds a
//     job with secrets if its inputs were overwritten.
//   - Input expressions are evaluated over markers, never over the values of secrets.
//   - Secrets are redacted from job failures, incidents and logs, even if the remote server echoes them.
//   - A request is built only from its element's input mappings, not from process variables with the same names.
//   - EgressPolicy checks the resolved address of every connection, so DNS names and redirects cannot bypass it.
//   - A webhook authenticates the caller before it triggers anything, and redacts the credentials from variables.
//   - A webhook's expressions never see cookies or the server's own credentials (see visibleHeaders), and browsers
//     cannot use its response as a script or as a page of the console's origin.
//   - All body sizes and waits are bounded.
package connector
