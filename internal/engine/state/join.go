package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Joins stores the tokens that wait at joining gateways.
type Joins struct{ tx *Tx }

// Join counts the tokens that wait at one incoming flow of a gateway.
type Join struct{ Tokens int32 }

// Fields implements codec.Fields.
func (j *Join) Fields(c *codec.Codec) { c.Int32(&j.Tokens) }

func (js *Joins) key(scope int64, gateway, flow int32) []byte {
	k := appendKey(js.tx.prefix(tableJoin), scope)
	return appendKey(appendKey(k, int64(gateway)), int64(flow))
}

// Tokens returns the number of tokens that wait at an incoming flow of a gateway.
func (js *Joins) Tokens(scope int64, gateway, flow int32) int32 {
	var j Join
	js.tx.get(js.key(scope, gateway, flow), &j)
	return j.Tokens
}

// SetTokens writes the number of tokens that wait at an incoming flow of a gateway.
func (js *Joins) SetTokens(scope int64, gateway, flow, tokens int32) {
	if k := js.key(scope, gateway, flow); tokens == 0 {
		js.tx.delete(k)
	} else {
		js.tx.put(k, &Join{tokens})
	}
}

// Each visits every flow of a scope at which tokens wait.
func (js *Joins) Each(scope int64, visit func(gateway, flow, tokens int32)) {
	js.tx.scan(appendKey(js.tx.prefix(tableJoin), scope), func(k, v []byte) bool {
		var j Join
		mustDecode(v, &j)
		visit(int32(keyAt(k, 11)), int32(keyAt(k, 19)), j.Tokens)
		return true
	})
}

// Next returns the first gateway with an index of at least from at which tokens wait, and the flows that have them.
func (js *Joins) Next(scope int64, from int32) (gateway int32, flows []int32) {
	js.tx.scanFrom(appendKey(js.tx.prefix(tableJoin), scope), int64(from), func(k, _ []byte) bool {
		at := int32(keyAt(k, 11))
		if len(flows) > 0 && at != gateway {
			return false
		}
		gateway, flows = at, append(flows, int32(keyAt(k, 19)))
		return true
	})
	return gateway, flows
}

// Clear removes all waiting tokens of a scope and returns their number.
func (js *Joins) Clear(scope int64) (dropped int32) {
	var keys [][]byte
	js.tx.scan(appendKey(js.tx.prefix(tableJoin), scope), func(k, v []byte) bool {
		var j Join
		mustDecode(v, &j)
		dropped += j.Tokens
		keys = append(keys, append([]byte(nil), k...))
		return true
	})
	for _, k := range keys {
		js.tx.kv.Delete(k)
	}
	return dropped
}
