// Package peer carries what the nodes of a cluster say to each other. It knows who belongs to the cluster and how to
// reach a node, and nothing of what the messages mean.
//
// # One port, three protocols
//
// A node listens on one port. Each connection is for one of three protocols, named in its TLS handshake (ALPN):
//
//   - raft: a stream of messages in one direction. A pair of nodes has two each way, so that heartbeats pass large
//     entries (lanes.go). Messages may be
//     lost: raft sends again what matters, and would rather have a new message than an old one.
//   - calls: many requests at once over one connection, their answers in any order (call.go for the caller, serve.go
//     for the other side). Large ones
//     travel in pieces and small ones in between (outbox.go). The caller always learns which of three things happened
//     when there is no answer: nothing was
//     done, nobody knows, or the other refused. Deadlines and cancelling travel with the call.
//   - copy: the data of a node as one stream, which is either whole or ends with an error (copy.go).
//
// On all of them frames travel (frame.go), written by one goroutine a connection (line.go).
//
// # Who belongs to the cluster
//
// Whoever knows its secret. Each node derives the same certificate authority from it and signs itself a certificate for
// a key that never leaves the process. Both sides of a connection check the other's, so the secret itself is never
// sent, and there are no files to hand around or renew. After the handshake both say which node they are; all nodes
// trust each other with that (secret.go, greet.go).
//
// # Who is there
//
// Both ends of a connection say something several times within the patience of the cluster, if only that they live. A
// connection on which nothing comes in for that long is closed, whatever the system believes about it, and calls that
// wait on it end (watch.go). Streams connect again with pauses that grow to about the patience, and at once when the
// other node connects by itself (reconnect.go).
//
// # Bounds
//
// Each has its constant at the head of the file that it belongs to: connections, strangers in front of the door,
// messages and bytes that wait, calls under way, copies. Streams drop what is too much, calls wait until their time is
// over, and copies are refused.
package peer
