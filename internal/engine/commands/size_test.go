package commands

import (
	"reflect"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

func TestSizeCountsEveryPayload(t *testing.T) {
	payload := make([]byte, 100_000)
	text := string(payload)
	activation := modification.Activation{Variables: []modification.ScopedVariables{{Variables: payload}}}
	for i, cmd := range []engine.Command{
		&modification.ModifyInstance{Activate: []modification.Activation{activation}},
		&modification.ModifyInstance{Move: []modification.Movement{{To: activation}}},
		&migration.MigrateInstance{Mapping: []migration.Mapping{{From: text}}},
		&engine.CompleteJob{AdHoc: &engine.AdHocResult{Activate: []engine.Activity{{Variables: payload}}}},
		&engine.FailJob{Message: text},
		&engine.PublishMessage{CorrelationKey: text},
		&engine.ActivateJobs{Fetch: []string{text}},
		&deployment.Deploy{Files: []*deployment.File{{Content: payload}}},
	} {
		if got := TraitsOf(cmd).Size; got < len(payload) || got > len(payload)+1000 {
			t.Errorf("command %d (%T) has the size %d, want about %d", i, cmd, got, len(payload))
		}
	}
}

func TestMeasuredCommandsCannotContainCycles(t *testing.T) {
	var check func(reflect.Type, []reflect.Type)
	check = func(typ reflect.Type, path []reflect.Type) {
		if slices.Contains(path, typ) {
			t.Fatalf("%v contains the recursive type %v: add a case to sizeOf", path[0], typ)
		}
		path = append(path, typ)
		switch typ.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Map:
			check(typ.Elem(), path)
		case reflect.Struct:
			for i := range typ.NumField() {
				check(typ.Field(i).Type, path)
			}
		}
	}
	for _, command := range Types() {
		if command != reflect.TypeFor[*deployment.Deploy]() {
			check(command, nil)
		}
	}
}
