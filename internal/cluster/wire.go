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

// RPCs are encoded as CBOR with field names, so that different versions interoperate during a rolling upgrade.
var (
	wireEncoder = must(cbor.EncOptions{}.EncMode())
	wireDecoder = must(cbor.DecOptions{
		MaxArrayElements: 1 << 24,
		MaxMapPairs:      1 << 24,
		MaxNestedLevels:  64,
		UTF8:             cbor.UTF8DecodeInvalid, // a forwarded command must behave like a local one
	}.DecMode())
)

func must[M any](mode M, err error) M {
	if err != nil {
		panic(err)
	}
	return mode
}

// wirePrincipal keeps a token without groups apart from a caller whose groups are in the directory. CBOR encodes a nil
// pointer and a pointer to a nil slice alike.
func wirePrincipal(p identity.Principal) identity.Principal {
	if p.Groups != nil && *p.Groups == nil {
		p.Groups = &[]string{}
	}
	return p
}

// commandRequest is the wire form of a partitionRequest.
type commandRequest struct {
	Partition int32
	Caller    identity.Principal
	Checks    identity.Checks // those of the node that received the command; none for its own commands
	Name      string          // Go type of Command; empty for a wait
	Command   cbor.RawMessage
	Awaited   uint64
}

func encodeRequest(number int32, r partitionRequest) (request commandRequest, err error) {
	request = commandRequest{Partition: number, Caller: wirePrincipal(r.caller.Principal), Awaited: r.awaited}
	if r.command != nil {
		request.Name, request.Command, err = encodeValue(commandTypes, r.command)
	}
	return request, err
}

// decode is the inverse of encodeRequest, except that it leaves the caller's permissions to the receiver.
func (r *commandRequest) decode() (partitionRequest, error) {
	request := partitionRequest{caller: engine.Caller{Principal: r.Caller}, awaited: r.Awaited}
	if r.Name == "" {
		return request, nil
	}
	command, err := decodeValue(commandTypes, r.Name, r.Command)
	request.command, _ = command.(engine.Command)
	return request, err
}

// commandResponse is the result of a commandRequest.
type commandResponse struct {
	Name        string // Go type of Value; empty for a nil response
	Value       cbor.RawMessage
	Rejection   *engine.Rejection
	IsNotLeader bool   // the request was not executed
	Awaited     uint64 // if not 0, the result is a partition.Moved with Value as the held response

	CreationRate uint32 // see creationRouter
}

// responseTypes lists the types of non-nil command responses by name.
var responseTypes = typesByName(reflect.TypeFor[int64](), reflect.TypeFor[[]string](), reflect.TypeFor[[]byte](),
	reflect.TypeFor[*engine.Created](), reflect.TypeFor[*deployment.Deployed](), reflect.TypeFor[*engine.Published](),
	reflect.TypeFor[*engine.Correlated](), reflect.TypeFor[*engine.ScopeSnapshot](),
	reflect.TypeFor[*engine.AgentReported](),
	reflect.TypeFor[*engine.SignalBroadcast](), reflect.TypeFor[*engine.Evaluated](), reflect.TypeFor[*engine.Activated](),
	reflect.TypeFor[*engine.IdleStatus](), reflect.TypeFor[*batchop.IncidentsResolved](),
	reflect.TypeFor[*engine.Ticked](), reflect.TypeFor[*engine.ConditionalsEvaluated](),
	reflect.TypeFor[*state.GlobalListener](), reflect.TypeFor[*record.ClusterVariable](),
	reflect.TypeFor[*identity.User](), reflect.TypeFor[*identity.Container](), reflect.TypeFor[*identity.MappingRule](),
	reflect.TypeFor[*identity.Authorization]())

var commandTypes = typesByName(commands.Types()...)

func typesByName(types ...reflect.Type) map[string]reflect.Type {
	all := make(map[string]reflect.Type, len(types))
	for _, t := range types {
		all[t.String()] = t
	}
	return all
}

// encodeValue returns the type name and encoding of v, whose type must be in known.
func encodeValue(known map[string]reflect.Type, v any) (name string, bytes []byte, err error) {
	name = reflect.TypeOf(v).String()
	if known[name] == nil {
		return "", nil, fmt.Errorf("%s cannot be sent between nodes", name)
	}
	switch c := v.(type) {
	case *deployment.Deploy:
		wire := wireDeployment{Tenant: c.Tenant}
		for _, f := range c.Files {
			wire.Files = append(wire.Files, wireFile{Name: f.Name, Content: f.Content})
		}
		v = wire
	case *globaltables.SeedIdentity:
		v = wireSeedIdentity{Entries: rowsOf(c.Entries), ExternalTypes: c.ExternalTypes}
	}
	bytes, err = wireEncoder.Marshal(v)
	return name, bytes, err
}

// decodeValue is the inverse of encodeValue.
func decodeValue(known map[string]reflect.Type, name string, bytes []byte) (any, error) {
	t := known[name]
	if t == nil {
		return nil, fmt.Errorf("another node sent type %q, which this version does not know", name)
	}
	switch t {
	case reflect.TypeFor[*deployment.Deploy]():
		return commandOf[wireDeployment](bytes)
	case reflect.TypeFor[*globaltables.SeedIdentity]():
		return commandOf[wireSeedIdentity](bytes)
	}
	v := reflect.New(t)
	err := wireDecoder.Unmarshal(bytes, v.Interface())
	return v.Elem().Interface(), err
}

func commandOf[T interface {
	command() (engine.Command, error)
}](bytes []byte) (any, error) {
	var v T
	if err := wireDecoder.Unmarshal(bytes, &v); err != nil {
		return nil, err
	}
	return v.command()
}

// wireDeployment is the wire form of a deployment. The receiver parses the files again.
type wireDeployment struct {
	Tenant string
	Files  []wireFile
}

// wireFile is a deployment file without its parsed model, which is cyclic and cannot be encoded.
type wireFile struct {
	Name    string
	Content []byte
}

func (s wireDeployment) command() (engine.Command, error) {
	files := make([]*deployment.File, len(s.Files))
	for i, f := range s.Files {
		files[i] = &deployment.File{Name: f.Name, Content: f.Content}
	}
	d, rejection := deployment.Prepare(s.Tenant, files)
	if rejection != nil {
		return nil, rejection
	}
	return d, nil
}

// wireSeedIdentity is the wire form of SeedIdentity, with entries in their storage encoding.
type wireSeedIdentity struct {
	Entries       []wireRow
	ExternalTypes []identity.Type
}

type wireRow struct{ ID, Value []byte }

func rowsOf(entries []identity.Entry) []wireRow {
	rows := make([]wireRow, len(entries))
	for i, e := range entries {
		rows[i] = wireRow{identity.RowID(e), codec.Encode(e)}
	}
	return rows
}

func (i wireSeedIdentity) command() (engine.Command, error) {
	c := &globaltables.SeedIdentity{ExternalTypes: i.ExternalTypes}
	for _, r := range i.Entries {
		e, err := identity.DecodeRow(r.ID, r.Value)
		if err != nil {
			return nil, err
		}
		c.Entries = append(c.Entries, e)
	}
	return c, nil
}

// encodeResponse converts the result of a command. It passes unexpected errors through.
func encodeResponse(v any, err error) (r commandResponse, _ error) {
	if moved, ok := errors.AsType[*partition.Moved](err); ok {
		r.Awaited, v, err = moved.Request, moved.Held, nil
	}
	switch {
	case errors.Is(err, partition.ErrStopped):
		return commandResponse{IsNotLeader: true}, nil
	case errors.As(err, &r.Rejection):
		return r, nil
	case err == nil && v != nil:
		r.Name, r.Value, err = encodeValue(responseTypes, v)
	}
	return r, err
}

// decode is the inverse of encodeResponse.
func (r *commandResponse) decode() (v any, err error) {
	switch {
	case r.IsNotLeader:
		return nil, partition.ErrStopped
	case r.Rejection != nil:
		return nil, r.Rejection
	case r.Name != "":
		v, err = decodeValue(responseTypes, r.Name, r.Value)
	}
	if err == nil && r.Awaited != 0 {
		return nil, &partition.Moved{Request: r.Awaited, Held: v}
	}
	return v, err
}
