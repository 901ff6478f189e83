// Package commands assembles the engine from its packages and holds the table of all commands: how each is routed, what
// its caller needs permission for, and what the audit log records. To add a command, implement engine.Command and add a
// row in table.go.
package commands
