package client

import "encoding/json"

// UnknownVariant is a variant of a union, such as [WaitStateDetails], that a newer server sent and this package has no
// type for.
type UnknownVariant struct {
	Type string          // the value of the union's discriminator field
	JSON json.RawMessage // the complete object
}

// MarshalJSON returns the object as it was received.
func (v UnknownVariant) MarshalJSON() ([]byte, error) { return v.JSON.MarshalJSON() }

// readVariant reads the discriminator field of a union.
func readVariant(data json.RawMessage, discriminator string) (UnknownVariant, error) {
	v := UnknownVariant{JSON: data}
	fields, err := decodeAs[map[string]json.RawMessage](data)
	if value := fields[discriminator]; value != nil {
		err = json.Unmarshal(value, &v.Type)
	}
	return v, err
}

func decodeAs[T any](data []byte) (T, error) {
	var v T
	err := json.Unmarshal(data, &v)
	return v, err
}

// fieldDecoder adapts a function to json.Unmarshaler. The function is not called for null.
type fieldDecoder func(data []byte) error

func (d fieldDecoder) UnmarshalJSON(data []byte) error {
	if string(data) == "null" {
		return nil
	}
	return d(data)
}

// unionDecoder returns a decoder that stores a union in target.
func unionDecoder[T any](target *T, decode func(json.RawMessage) (T, error)) fieldDecoder {
	return func(data []byte) (err error) {
		*target, err = decode(append(json.RawMessage(nil), data...))
		return err
	}
}

// unionListDecoder returns a decoder that stores a list of unions in target.
func unionListDecoder[T any](target *[]T, decode func(json.RawMessage) (T, error)) fieldDecoder {
	return func(data []byte) error {
		items, err := decodeAs[[]json.RawMessage](data)
		*target = make([]T, len(items))
		for i := 0; i < len(items) && err == nil; i++ {
			(*target)[i], err = decode(items[i])
		}
		return err
	}
}
