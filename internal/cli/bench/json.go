package bench

import (
	"bytes"
	"math"
)

// scanValue returns the raw JSON of the first field named key, and the input after it. It ignores nesting. Quotes are
// kept, because servers before 8.7 use numeric keys and expect them back in that form.
func scanValue(body []byte, key string) (found, rest []byte) {
	quoted := `"` + key + `"`
	at := bytes.Index(body, []byte(quoted))
	if at < 0 {
		return nil, nil
	}
	body = bytes.TrimLeft(body[at+len(quoted):], " \t\r\n:")
	if len(body) > 0 && body[0] == '"' {
		end := bytes.IndexByte(body[1:], '"')
		if end < 0 {
			return nil, nil
		}
		return body[:end+2], body[end+2:]
	}
	end := bytes.IndexAny(body, ",}] \r\n\t")
	if end < 0 {
		return nil, nil
	}
	return body[:end], body[end:]
}

// scanValues returns the unquoted value of every field named key.
func scanValues(body []byte, key string) (values []string) {
	for {
		found, rest := scanValue(body, key)
		if found == nil {
			return values
		}
		values = append(values, trimQuotes(found))
		body = rest
	}
}

func round(f float64, digits int) float64 {
	scale := math.Pow10(digits)
	return math.Round(f*scale) / scale
}
