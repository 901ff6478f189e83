// Package modification activates, terminates and moves elements of running process instances. A modification first
// builds and validates a plan, and then schedules the steps that apply it.
package modification
