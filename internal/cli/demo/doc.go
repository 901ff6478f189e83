// Package demo deploys a model, starts an instance, completes its jobs and user tasks, and prints its progress. It uses
// only the public REST API. It polls the instance for display, which real job workers do not need to do.
package demo
