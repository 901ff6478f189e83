package cluster

import (
	"reflect"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// CBOR silently drops unexported fields and cannot restore the type of an interface value. A command with such a field
// would work on one node and lose data when it is forwarded.
func TestForwardedTypesKeepAllFields(t *testing.T) {
	isChecked := map[reflect.Type]bool{ // these have their own wire forms
		reflect.TypeFor[*deployment.Deploy](): true, reflect.TypeFor[*globaltables.SeedIdentity](): true,
	}
	isLocal := map[string]bool{ // set and read only by the executing partition
		"engine.Rejection.otherTenant":       true,
		"migration.MigrateInstance.item":     true,
		"migration.MigrateInstance.reportTo": true,
	}
	var check func(path string, of reflect.Type)
	check = func(path string, of reflect.Type) {
		if isChecked[of] {
			return
		}
		switch of.Kind() {
		case reflect.Interface, reflect.Func, reflect.Chan:
			t.Errorf("%s has the type %s", path, of)
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
			check(path, of.Elem())
		case reflect.Struct:
			isChecked[of] = true
			for field := range of.Fields() {
				name := of.String() + "." + field.Name
				if (field.IsExported() || field.Anonymous) && field.Tag.Get("json") != "-" {
					check(name, field.Type)
				} else if !isLocal[name] {
					t.Errorf("%s is not encoded", name)
				}
			}
		}
	}
	check("request", reflect.TypeFor[commandRequest]())
	check("response", reflect.TypeFor[commandResponse]())
	for _, types := range []map[string]reflect.Type{commandTypes, responseTypes} {
		for name, of := range types {
			check(name, of)
		}
	}
}

// Nil groups mean that the receiver looks them up, which would grant groups that the caller's token does not have.
func TestForwardedCallerWithoutGroupsGetsNone(t *testing.T) {
	for _, groups := range []*[]string{nil, new([]string)} {
		sent := must(encodeRequest(1, partitionRequest{caller: engine.Caller{Principal: identity.Principal{Groups: groups}}}))
		var received commandRequest
		err := wireDecoder.Unmarshal(must(wireEncoder.Marshal(sent)), &received)
		if err != nil || (received.Caller.Groups == nil) != (groups == nil) {
			t.Errorf("sent the groups %v, received %v, %v", groups, received.Caller.Groups, err)
		}
	}
}
