package contract

// ProblemType is the content type of a ProblemDetail.
const ProblemType = "application/problem+json"

// ProblemDetail is the body of an error response (RFC 9457).
type ProblemDetail struct {
	Type     string // a URI, "about:blank" when empty
	Title    string // the stable code, such as "NOT_FOUND"
	Status   int32
	Detail   string // human-readable explanation
	Instance string // the path of the request
}

// AppendJSON appends the value as JSON.
func (p *ProblemDetail) AppendJSON(b []byte) []byte {
	kind := p.Type
	if kind == "" {
		kind = "about:blank"
	}
	b = appendString(append(b, `{"type":`...), kind)
	b = appendString(append(b, `,"title":`...), p.Title)
	b = appendInt(append(b, `,"status":`...), p.Status)
	b = appendString(append(b, `,"detail":`...), p.Detail)
	b = appendString(append(b, `,"instance":`...), p.Instance)
	return append(b, '}')
}
