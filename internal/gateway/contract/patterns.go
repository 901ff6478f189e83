package contract

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// These functions are hand-written equivalents of the contract's regular expressions. A table in tools/apigen maps each
// pattern to its function.

// isXMLName matches ^[\p{L}_][\p{L}\p{N}_\-\.]*$, the ids of processes and decisions.
func isXMLName(text string) bool {
	for i, c := range text {
		switch {
		case c == '_' || unicode.IsLetter(c):
		case i > 0 && (c == '-' || c == '.' || unicode.In(c, unicode.N)):
		default:
			return false
		}
	}
	return text != ""
}

// isIdentityID matches ^[^\x00-\x1F\x7F-\x9F]+$, the ids of users and tenants. It is permissive: identity providers
// choose their own ids, and the pattern for local ids is a setting that the engine checks when it creates an entity.
func isIdentityID(text string) bool {
	return text != "" && utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl)
}

// isASCIIName matches ^[a-zA-Z0-9_~@.+-]+$.
func isASCIIName(text string) bool {
	for i := range len(text) {
		if !isAlphanumeric(text[i]) && strings.IndexByte("_~@.+-", text[i]) < 0 {
			return false
		}
	}
	return text != ""
}

// isNumberPrefix matches ^\d*\*$.
func isNumberPrefix(text string) bool { return strings.TrimLeft(text, "0123456789") == "*" }

// isTag matches ^[A-Za-z][A-Za-z0-9_\-:.]{0,99}$.
func isTag(text string) bool {
	for i := range len(text) {
		switch c := text[i]; {
		case i == 0 && (c < 'A' || c > 'z' || c > 'Z' && c < 'a'):
			return false
		case isAlphanumeric(c), c == '_', c == '-', c == ':', c == '.':
		default:
			return false
		}
	}
	return text != "" && len(text) <= 100
}

// isBase64 matches base64 text. Double padding may be omitted.
func isBase64(text string) bool {
	n := len(text)
	for n > 0 && len(text)-n < 2 && text[n-1] == '=' {
		n--
	}
	for i := range n {
		if c := text[i]; !isAlphanumeric(c) && c != '+' && c != '/' {
			return false
		}
	}
	padding := len(text) - n
	switch n % 4 {
	case 0:
		return padding == 0
	case 2:
		return padding == 0 || padding == 2
	case 3:
		return padding == 1
	}
	return false
}

// isNumberPair matches ^[0-9]+-[0-9]+$, the format of decision evaluation instance keys.
func isNumberPair(text string) bool {
	dash := -1
	for i := range len(text) {
		c := text[i]
		if c == '-' && dash < 0 {
			dash = i
			continue
		}
		if c < '0' || c > '9' {
			return false
		}
	}
	return dash > 0 && dash < len(text)-1
}

func isAlphanumeric(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
}
