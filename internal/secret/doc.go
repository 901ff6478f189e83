// Package secret tracks references such as camunda.secrets.API_KEY from a model to the job that needs their values.
// It does no I/O; package secretstore reads the values.
//
// A reference evaluates to its own text, the placeholder. User data can contain the same text, so the text alone never
// causes a substitution. When the engine applies an input mapping, a [Tracer] finds the exact positions of the
// placeholders that the mapping itself produced. The engine stores them as a [Binding], and the gateway passes the
// bindings to [Substitute] while it builds the response for a worker.
package secret
