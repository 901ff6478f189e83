package connector

import (
	"encoding/base64"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// redacted replaces a sensitive value.
const redacted = "***"

// minRedactLength is the minimum length of a redacted value. Redacting shorter ones would garble ordinary text.
const minRedactLength = 4

// redactor removes sensitive values from text. It ignores the case of ASCII letters, which net/http changes in header
// names, schemes and hosts.
//
// Secrets are removed before other values. A model can choose those, and one that overlaps the start of a secret would
// otherwise confirm a guess and leave the rest of the secret visible.
type redactor struct {
	secretForms, otherForms []string // in lower case, longest first
	patterns                []string // what redact replaces, in order; nil if it must be rebuilt
}

// markSecret registers the value of a secret for redaction.
func (r *redactor) markSecret(value string) {
	r.secretForms, r.patterns = addForms(r.secretForms, value), nil
}

// markSensitive registers another credential for redaction. It may contain secrets.
func (r *redactor) markSensitive(value string) {
	r.otherForms, r.patterns = addForms(r.otherForms, value), nil
}

// addForms adds value and its URL, base64 and Go string encodings to forms.
func addForms(forms []string, value string) []string {
	quoted := strconv.Quote(value) // as error messages show it
	for _, form := range []string{value, url.QueryEscape(value), url.PathEscape(value), quoted[1 : len(quoted)-1],
		base64.StdEncoding.EncodeToString([]byte(value))} {
		if form = lowerASCII(form); len(value) >= minRedactLength && !slices.Contains(forms, form) {
			forms = append(forms, form)
		}
	}
	slices.SortFunc(forms, func(a, b string) int { return len(b) - len(a) })
	return forms
}

// redact replaces all sensitive values in text with ***.
func (r *redactor) redact(text string) string {
	if r.patterns == nil {
		r.patterns = slices.Clone(r.secretForms)
		for _, form := range r.otherForms {
			r.patterns = append(r.patterns, maskPatterns(form, r.secretForms))
		}
	}
	return maskPatterns(text, r.patterns)
}

// maskPatterns replaces each of the lower-case patterns in text with ***, one after the other.
func maskPatterns(text string, patterns []string) string {
	lower := lowerASCII(text)
	for _, pattern := range patterns {
		if !strings.Contains(lower, pattern) {
			continue
		}
		parts, at := strings.Split(lower, pattern), 0
		lower = strings.Join(parts, redacted)
		for i, part := range parts {
			parts[i] = text[at : at+len(part)]
			at += len(part) + len(pattern)
		}
		text = strings.Join(parts, redacted)
	}
	return text
}

// lowerASCII converts ASCII letters to lower case. Unlike strings.ToLower, it keeps all byte offsets.
func lowerASCII(text string) string {
	out := []byte(text)
	for i, c := range out {
		if 'A' <= c && c <= 'Z' {
			out[i] = c + 'a' - 'A'
		}
	}
	return string(out)
}
