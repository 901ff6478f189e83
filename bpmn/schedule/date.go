package schedule

import (
	"strings"
	"time"
)

// ParseDate returns the instant of an ISO-8601 date-time with offset (2026-03-01T09:30:00Z, 2026-03-01T09:30+01:00,
// 2026-03-01T09:30:00.5+01:00[Europe/Berlin]) or of a date-time as FEEL prints it (2026-03-01T09:30:00@Europe/Berlin).
// If both an offset and a zone name are present, the offset determines the instant.
func ParseDate(text string) (int64, error) {
	at, _, err := parseZonedDate(text)
	return at, err
}

// NormalizeDate converts a date-time that ParseDate accepts to a form that ISO-8601 parsers read. Text that already has
// such a form is returned unchanged.
func NormalizeDate(text string) (string, error) {
	at, z, err := parseZonedDate(text)
	if err != nil {
		return "", err
	}
	withoutRegion, _, _ := strings.Cut(text, "[")
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if _, err := time.Parse(layout, withoutRegion); err == nil {
			return text, nil
		}
	}
	offset := time.FixedZone("", int(z.offsetAt(at)/minute)*60) // RFC 3339 offsets have no seconds
	return time.UnixMilli(at).In(offset).Format(time.RFC3339Nano), nil
}

// parseZonedDate parses an ISO 8601 date-time and returns its Unix milliseconds and time zone.
func parseZonedDate(text string) (int64, zone, error) {
	const kind = "ISO-8601 date-time with offset"
	if len(text) > maxInputBytes {
		return 0, zone{}, parseErrorf(kind, text, "it is longer than %d bytes", maxInputBytes)
	}
	p := scanner{text, true}
	year := p.year()
	p.expectLiteral("-")
	month := p.digits(2, 1, 12)
	p.expectLiteral("-")
	dayOfMonth := p.digits(2, 1, 31)
	if !p.accept('T') {
		p.expectLiteral("t")
	}
	h := p.digits(2, 0, 23)
	p.expectLiteral(":")
	m := p.digits(2, 0, 59)
	var s, milli int64
	if p.accept(':') {
		s = p.digits(2, 0, 59)
		if p.accept('.') || p.accept(',') {
			milli = p.fraction()
		}
	}
	if p.ok && (p.rest == "" || p.rest[0] == '[') {
		return 0, zone{}, parseErrorf(kind, text, "the offset is missing; add Z or one such as +01:00")
	}
	offset, hasOffset, zoneName := p.zoneSuffix()
	if !p.ok || p.rest != "" {
		return 0, zone{}, parseErrorf(kind, text, "expected a form like 2026-03-01T09:30:00+01:00")
	}
	if int(dayOfMonth) > monthDays(year, int(month)) {
		return 0, zone{}, parseErrorf(kind, text, "the month has only %d days", monthDays(year, int(month)))
	}
	days := civil{year, int(month), int(dayOfMonth)}.dayNumber()
	local := days*day + h*hour + m*minute + s*second + milli
	if zoneName == "" {
		return local - offset, zone{offset: offset}, nil
	}
	z, err := findZone(zoneName)
	if err != nil {
		return 0, zone{}, parseErrorf(kind, text, "%v", err)
	}
	if hasOffset {
		return local - offset, z, nil
	}
	return z.toInstant(local), z, nil
}

// scanner parses fixed formats. ok becomes false at the first mismatch.
type scanner struct {
	rest string
	ok   bool
}

// accept consumes c if it is the next byte.
func (p *scanner) accept(c byte) bool {
	if p.ok && p.rest != "" && p.rest[0] == c {
		p.rest = p.rest[1:]
		return true
	}
	return false
}

// expectLiteral consumes s, or marks the scan as failed.
func (p *scanner) expectLiteral(s string) {
	if !p.ok || !strings.HasPrefix(p.rest, s) {
		p.ok = false
		return
	}
	p.rest = p.rest[len(s):]
}

// digits scans exactly n digits whose value is within the bounds.
func (p *scanner) digits(n int, lowest, highest int64) int64 {
	if !p.ok || len(p.rest) < n {
		p.ok = false
		return 0
	}
	var v int64
	for _, c := range []byte(p.rest[:n]) {
		if c < '0' || c > '9' {
			p.ok = false
			return 0
		}
		v = v*10 + int64(c-'0')
	}
	p.rest = p.rest[n:]
	p.ok = v >= lowest && v <= highest
	return v
}

// year scans four digits, or with a sign five at most.
func (p *scanner) year() int64 {
	sign, width := int64(1), 4
	if p.accept('-') {
		sign = -1
	} else if p.accept('+') {
		width = 5
	}
	return sign * p.digits(width, 0, MaxYears-1)
}

// fraction scans up to nine digits of a second and returns milliseconds.
func (p *scanner) fraction() int64 {
	var milli int64
	scale, n := int64(100), 0
	for ; n < len(p.rest) && p.rest[n] >= '0' && p.rest[n] <= '9'; n++ {
		milli += int64(p.rest[n]-'0') * scale
		scale /= 10
	}
	p.ok = p.ok && n >= 1 && n <= 9
	p.rest = p.rest[n:]
	return milli
}

// offset scans Z or hours, minutes and seconds east of UTC and returns milliseconds.
func (p *scanner) offset() int64 {
	if p.accept('Z') || p.accept('z') {
		return 0
	}
	sign := int64(1)
	if p.accept('-') {
		sign = -1
	} else {
		p.expectLiteral("+")
	}
	at := p.digits(2, 0, 18) * hour
	if p.accept(':') {
		at += p.digits(2, 0, 59) * minute
		if p.accept(':') {
			at += p.digits(2, 0, 59) * second
		}
	}
	return sign * at
}

// zoneSuffix scans the end of a date-time: an offset, an offset followed by [name], or @name.
func (p *scanner) zoneSuffix() (offset int64, hasOffset bool, name string) {
	if p.accept('@') {
		name, p.rest, p.ok = p.rest, "", p.rest != ""
		return 0, false, name
	}
	offset = p.offset()
	if p.accept('[') {
		name, p.rest, p.ok = strings.Cut(p.rest, "]")
		p.ok = p.ok && name != ""
	}
	return offset, true, name
}
