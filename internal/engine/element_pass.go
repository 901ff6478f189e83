package engine

import "github.com/tutti-io/tutti/bpmn"

// Manual and undefined tasks complete immediately.
func init() {
	register(bpmn.ManualTask, elementKind{behavior: passThrough{}, ignoresMappings: true})
	register(bpmn.UndefinedTask, elementKind{behavior: passThrough{}, ignoresMappings: true})
}
