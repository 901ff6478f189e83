package engine

import (
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/internal/quota"
)

// Rejection explains why a command was not executed. A rejected command changes nothing.
type Rejection struct {
	Code        Code
	Message     string
	Quota       *quota.Refusal // set if a quota is the reason
	otherTenant bool           // the entity reported as missing belongs to another tenant
}

// Code classifies a Rejection. The API returns it as the title of the problem details.
type Code string

// Rejection codes.
const (
	InvalidArgument   Code = "INVALID_ARGUMENT"
	NotFound          Code = "NOT_FOUND"
	InvalidState      Code = "INVALID_STATE"
	AlreadyExists     Code = "ALREADY_EXISTS"
	ProcessingError   Code = "PROCESSING_ERROR"
	ResourceExhausted Code = "RESOURCE_EXHAUSTED"
	DeadlineExceeded  Code = "DEADLINE_EXCEEDED"
	Unavailable       Code = "UNAVAILABLE"
	Forbidden         Code = "FORBIDDEN"
)

func (r *Rejection) Error() string { return string(r.Code) + ": " + r.Message }

// IsDenial reports whether the caller lacked access, including when another tenant's entity was reported as missing.
func (r *Rejection) IsDenial() bool { return r.Code == Forbidden || r.otherTenant }

// Reject returns a Rejection with a formatted message.
func Reject(code Code, format string, args ...any) *Rejection {
	return &Rejection{Code: code, Message: fmt.Sprintf(format, args...)}
}

// RejectForQuota returns the Rejection of a command that would exceed a quota.
func RejectForQuota(r *quota.Refusal) *Rejection {
	return &Rejection{Code: ResourceExhausted, Message: r.Message(), Quota: r}
}

// QuotaRefusalOf returns the quota because of which a command failed with err, or nil.
func QuotaRefusalOf(err error) *quota.Refusal {
	if r, ok := errors.AsType[*Rejection](err); ok {
		return r.Quota
	}
	return nil
}

// TruncateMessage shortens s to maxMessageBytes and appends an ellipsis if it was longer.
func TruncateMessage(s string) string {
	if len(s) <= maxMessageBytes {
		return s
	}
	end := maxMessageBytes
	for end > 0 && s[end]&0xc0 == 0x80 { // not in the middle of a rune
		end--
	}
	return s[:end] + "..."
}
