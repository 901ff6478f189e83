package readmodel

import (
	"database/sql/driver"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/jackc/pgx/v5/pgtype"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// escapeMark starts the two characters that represent a byte that PostgreSQL's text type cannot store.
const escapeMark = "\x01"

// escapeText replaces NUL, escapeMark and each byte of invalid UTF-8 with escapeMark and the character whose code is
// the byte plus 1. That is reversible, and it keeps the order of valid strings.
func escapeText(s string) string {
	if strings.IndexByte(s, 0) < 0 && !strings.Contains(s, escapeMark) && utf8.ValidString(s) {
		return s
	}
	var b strings.Builder
	for s != "" {
		r, size := utf8.DecodeRuneInString(s)
		if r <= 1 || r == utf8.RuneError && size == 1 {
			b.WriteString(escapeMark)
			r = rune(s[0]) + 1
		}
		b.WriteRune(r)
		s = s[size:]
	}
	return b.String()
}

// unescapeText reverses escapeText. It drops a final escapeMark, which substr can leave behind.
func unescapeText(s string) string {
	if !strings.Contains(s, escapeMark) {
		return s
	}
	var b strings.Builder
	for s != "" {
		plain, rest, _ := strings.Cut(s, escapeMark)
		b.WriteString(plain)
		r, size := utf8.DecodeRuneInString(rest)
		if size > 0 {
			b.WriteByte(byte(r - 1))
		}
		s = rest[size:]
	}
	return b.String()
}

// columnTypes maps the read model's column types to PostgreSQL's.
var columnTypes = [...]struct {
	ddl           string
	oid, arrayOID uint32
}{
	projection.Integer: {"bigint", pgtype.Int8OID, pgtype.Int8ArrayOID},
	projection.Text:    {`text COLLATE "C"`, pgtype.TextOID, pgtype.TextArrayOID},
	projection.Binary:  {"bytea", pgtype.ByteaOID, pgtype.ByteaArrayOID},
}

// parameter is an encoded value with its type. Explicit types save the round trip that describes a statement.
type parameter struct {
	oid    uint32
	format int16
	data   []byte // nil for NULL
}

func textParameter(oid uint32, s string) parameter {
	return parameter{oid, pgtype.TextFormatCode, []byte(s)}
}

func encodeParameter(value any) (parameter, error) {
	switch v := value.(type) {
	case nil:
		return parameter{}, nil
	case parameter:
		return v, nil
	case int, int32, int64:
		return textParameter(pgtype.Int8OID, fmt.Sprint(v)), nil
	case float64:
		return textParameter(pgtype.NumericOID, strconv.FormatFloat(v, 'g', -1, 64)), nil
	case string:
		return textParameter(pgtype.TextOID, escapeText(v)), nil
	case []byte:
		return parameter{pgtype.ByteaOID, pgtype.BinaryFormatCode, v}, nil
	case sqlite.Pattern:
		return textParameter(pgtype.TextOID, patternToRegexp(string(v), false)), nil
	case sqlite.PatternPrefix:
		return textParameter(pgtype.TextOID, patternToRegexp(string(v), true)), nil
	case sqlite.List[int64]:
		return encodeArray(projection.Integer, v, 1)
	case sqlite.List[string]:
		return encodeArray(projection.Text, v, 1)
	}
	return parameter{}, fmt.Errorf("a parameter has the unsupported type %T", value)
}

// encodeArray encodes every stride-th value, starting with the first, in PostgreSQL's binary array format.
func encodeArray[T any](of projection.ColumnType, values []T, stride int) (parameter, error) {
	const dimensions, mayHaveNulls, lowerBound, nullLength = 1, 1, 1, 1<<32 - 1
	order, length := binary.BigEndian, (len(values)+stride-1)/stride
	data := make([]byte, 0, 20+12*length)
	for _, field := range [...]uint32{dimensions, mayHaveNulls, columnTypes[of].oid, uint32(length), lowerBound} {
		data = order.AppendUint32(data, field)
	}
	for i := 0; i < len(values); i += stride {
		switch v := any(values[i]).(type) {
		case nil:
			data = order.AppendUint32(data, nullLength)
		case int64:
			data = order.AppendUint64(order.AppendUint32(data, 8), uint64(v))
		case string:
			v = escapeText(v)
			data = append(order.AppendUint32(data, uint32(len(v))), v...)
		case []byte:
			data = append(order.AppendUint32(data, uint32(len(v))), v...)
		default:
			return parameter{}, fmt.Errorf("an array element has the unsupported type %T", values[i])
		}
	}
	return parameter{columnTypes[of].arrayOID, pgtype.BinaryFormatCode, data}, nil
}

// decodeValue converts a result in text format. Package sql parses the other numeric types from strings.
func decodeValue(oid uint32, data []byte) (driver.Value, error) {
	if data == nil {
		return nil, nil
	}
	switch oid {
	case pgtype.Int8OID, pgtype.Int4OID:
		return strconv.ParseInt(string(data), 10, 64)
	case pgtype.BoolOID:
		return data[0] == 't', nil
	case pgtype.ByteaOID:
		return hex.AppendDecode(nil, data[len(`\x`):])
	}
	return unescapeText(string(data)), nil
}
