// Package examples embeds the example models. They can also be opened in a modeler and deployed directly.
package examples

import "embed"

// Files holds the models and their tests by the names of their files.
//
//go:embed *.bpmn *.test.yaml
var Files embed.FS
