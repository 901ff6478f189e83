package cluster

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// What nodes ask of each other is written with the names of its fields, so that nodes of two versions understand each other while one after
// the other is upgraded.
var (
	writing = must(cbor.EncOptions{}.EncMode())
	reading = must(cbor.DecOptions{MaxArrayElements: 1 << 24, MaxMapPairs: 1 << 24, MaxNestedLevels: 64}.DecMode())
)

func must[M any](mode M, err error) M {
	if err != nil {
		panic(err)
	}
	return mode
}

// asked is a command for a partition of another node.
type asked struct {
	Partition int32
	Caller    identity.Principal
	Name      string // of the command's type
	Command   cbor.RawMessage
}

// answered is what came of it.
type answered struct {
	Name    string // of the value's type; empty: there is none
	Value   cbor.RawMessage
	Refused *engine.Rejection
	Moved   bool // it was not executed, as the partition is not there
}

// replies are the types that commands are answered with, beside nothing.
var replies = named(reflect.TypeFor[int64](), reflect.TypeFor[[]string](), reflect.TypeFor[[]byte](),
	reflect.TypeFor[*engine.Created](), reflect.TypeFor[*deployment.Deployed](), reflect.TypeFor[*engine.Published](), reflect.TypeFor[*engine.Correlated](),
	reflect.TypeFor[*engine.SignalBroadcast](), reflect.TypeFor[*engine.Evaluated](), reflect.TypeFor[*engine.Activated](), reflect.TypeFor[*engine.IdleStatus](), reflect.TypeFor[*batchop.IncidentsResolved](),
	reflect.TypeFor[*engine.Ticked](), reflect.TypeFor[*engine.ConditionalsEvaluated](), reflect.TypeFor[*state.GlobalListener](), reflect.TypeFor[*record.ClusterVariable](),
	reflect.TypeFor[*identity.User](), reflect.TypeFor[*identity.Container](), reflect.TypeFor[*identity.MappingRule](), reflect.TypeFor[*identity.Authorization]())

var commandTypes = named(commands.Types()...)

func named(types ...reflect.Type) map[string]reflect.Type {
	all := make(map[string]reflect.Type, len(types))
	for _, t := range types {
		all[t.String()] = t
	}
	return all
}

// encodeValue writes a value with the name of its type.
func encodeValue(known map[string]reflect.Type, v any) (name string, bytes []byte, err error) {
	name = reflect.TypeOf(v).String()
	if known[name] == nil {
		return "", nil, fmt.Errorf("%s cannot travel between nodes", name)
	}
	switch c := v.(type) {
	case *deployment.Deploy:
		v = shipment{Tenant: c.Tenant, Files: c.Files}
	case *globaltables.SeedIdentity:
		v = introduction{Entries: rowsOf(c.Entries), Elsewhere: c.ExternalTypes}
	}
	bytes, err = writing.Marshal(v)
	return name, bytes, err
}

// decodeValue reads what encodeValue wrote.
func decodeValue(known map[string]reflect.Type, name string, bytes []byte) (any, error) {
	t := known[name]
	if t == nil {
		return nil, fmt.Errorf("another node speaks of %q, which this version does not know", name)
	}
	switch t {
	case reflect.TypeFor[*deployment.Deploy]():
		return commandOf[shipment](bytes)
	case reflect.TypeFor[*globaltables.SeedIdentity]():
		return commandOf[introduction](bytes)
	}
	v := reflect.New(t)
	err := reading.Unmarshal(bytes, v.Interface())
	return v.Elem().Interface(), err
}

func commandOf[T interface {
	command() (engine.Command, error)
}](bytes []byte) (any, error) {
	var v T
	if err := reading.Unmarshal(bytes, &v); err != nil {
		return nil, err
	}
	return v.command()
}

// shipment is a deployment on its way: the files are read again where they arrive.
type shipment struct {
	Tenant string
	Files  []*deployment.File
}

func (s shipment) command() (engine.Command, error) {
	d, refused := deployment.Prepare(s.Tenant, s.Files)
	if refused != nil {
		return nil, refused
	}
	return d, nil
}

// introduction has entries as they are stored.
type introduction struct {
	Entries   []row
	Elsewhere []identity.Type
}

type row struct{ ID, Value []byte }

func rowsOf(entries []identity.Entry) []row {
	rows := make([]row, len(entries))
	for i, e := range entries {
		rows[i] = row{identity.RowID(e), codec.Encode(e)}
	}
	return rows
}

func (i introduction) command() (engine.Command, error) {
	c := &globaltables.SeedIdentity{ExternalTypes: i.Elsewhere}
	for _, r := range i.Entries {
		e, err := identity.DecodeRow(r.ID, r.Value)
		if err != nil {
			return nil, err
		}
		c.Entries = append(c.Entries, e)
	}
	return c, nil
}

// packAnswer writes what came of a command.
func packAnswer(v any, err error) ([]byte, error) {
	var a answered
	switch {
	case errors.Is(err, partition.ErrStopped):
		a.Moved = true
	case errors.As(err, &a.Refused):
	case err != nil:
		return nil, err
	case v != nil:
		if a.Name, a.Value, err = encodeValue(replies, v); err != nil {
			return nil, err
		}
	}
	return writing.Marshal(a)
}

// unpackAnswer reads what came of it.
func unpackAnswer(bytes []byte) (any, error) {
	var a answered
	if err := reading.Unmarshal(bytes, &a); err != nil {
		return nil, err
	}
	switch {
	case a.Moved:
		return nil, partition.ErrStopped
	case a.Refused != nil:
		return nil, a.Refused
	case a.Name == "":
		return nil, nil
	}
	return decodeValue(replies, a.Name, a.Value)
}
