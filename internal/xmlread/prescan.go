package xmlread

import (
	"bytes"
	"fmt"
)

// checkTags rejects tags with too many attributes, without allocating. encoding/xml buffers a whole tag, which can take
// a hundred times its size in memory. Other errors are left to the reader.
func checkTags(data []byte) error {
	for pos := 0; pos < len(data); {
		open := bytes.IndexByte(data[pos:], '<')
		if open < 0 {
			return nil
		}
		pos += open
		rest := data[pos:]
		switch {
		case bytes.HasPrefix(rest, []byte("<!--")):
			pos += skipPast(rest, "-->")
		case bytes.HasPrefix(rest, []byte("<![CDATA[")):
			pos += skipPast(rest, "]]>")
		case bytes.HasPrefix(rest, []byte("<?")):
			pos += skipPast(rest, "?>")
		default:
			n, attributes := tagLength(rest)
			if attributes > maxAttributes {
				return &Error{1 + bytes.Count(data[:pos], []byte("\n")), fmt.Sprintf("a tag has more than %d attributes",
					maxAttributes)}
			}
			pos += n
		}
	}
	return nil
}

// skipPast returns the offset after the first mark in data, or len(data) if there is none.
func skipPast(data []byte, mark string) int {
	if i := bytes.Index(data, []byte(mark)); i >= 0 {
		return i + len(mark)
	}
	return len(data)
}

// tagLength returns the length of the tag that data begins with and the number of its quoted values. It stops early
// when there are too many.
func tagLength(data []byte) (length, values int) {
	for i := 1; i < len(data); i++ {
		switch c := data[i]; c {
		case '>':
			return i + 1, values
		case '"', '\'':
			end := bytes.IndexByte(data[i+1:], c)
			if end < 0 {
				return len(data), values
			}
			i += end + 1
			if values++; values > maxAttributes {
				return i, values
			}
		}
	}
	return len(data), values
}
