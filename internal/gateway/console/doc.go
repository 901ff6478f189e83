// Package console serves the web console: the built application from the repository's console directory, and a few
// endpoints under /console/.
//
// The application uses the public API wherever possible, so permissions are checked in one place. The endpoints here
// provide what that API lacks: change notifications, activity time series, job types without workers, an instance's
// timers, the cluster time, server information and simulations.
//
// The built files are committed as console.zip, so building the server does not need Node. "make console" rebuilds it.
// The build tag noconsole omits it.
//
// Invariants:
//   - A slow browser never blocks the cluster. An event stream keeps only a position and coalesces changes.
//   - Pages load nothing from other origins and run only scripts from the zip.
package console
