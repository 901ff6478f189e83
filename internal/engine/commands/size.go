package commands

import (
	"reflect"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

// sizeOf returns the approximate number of bytes that cmd occupies while it is queued. It uses reflection, so that
// admission control covers every field of every command.
func sizeOf(cmd engine.Command) int {
	switch c := cmd.(type) {
	case *deployment.Deploy: // its parsed models contain cycles
		return c.Size()
	case *engine.ReturnJobs: // rejecting it would keep the jobs locked until their deadline
		return 0
	}
	return referencedBytes(reflect.ValueOf(cmd))
}

// referencedBytes returns the size of the strings, slices and maps reachable from v, which must not contain cycles.
func referencedBytes(v reflect.Value) (bytes int) {
	switch v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Pointer:
		return referencedBytes(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			bytes += referencedBytes(v.Field(i))
		}
	case reflect.Slice:
		item := v.Type().Elem()
		if item.Kind() == reflect.Uint8 {
			return v.Len()
		}
		for i := range v.Len() {
			bytes += int(item.Size()) + referencedBytes(v.Index(i))
		}
	case reflect.Map:
		for entries := v.MapRange(); entries.Next(); {
			bytes += referencedBytes(entries.Key()) + referencedBytes(entries.Value())
		}
	}
	return bytes
}
