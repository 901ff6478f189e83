// Package migration moves running process instances to another process definition. A migration first builds and
// validates a plan, and then applies it: within the command for a small instance, or incrementally for a large one.
package migration
