package contract

// EncodeEach encodes each object of a request as JSON, so that it can be stored and returned later.
func EncodeEach[T any, P encodable[T]](objects []T) []string {
	texts := make([]string, len(objects))
	for i := range objects {
		texts[i] = string(P(&objects[i]).AppendJSON(nil))
	}
	return texts
}

// MustDecodeEach reverses EncodeEach. It panics if a text was not produced by it.
func MustDecodeEach[T any, P interface {
	*T
	decodable
}](texts ...string) []T {
	objects := make([]T, len(texts))
	for i, text := range texts {
		if err := Decode([]byte(text), P(&objects[i])); err != nil {
			panic("corrupt stored object: " + err.Error())
		}
	}
	return objects
}
