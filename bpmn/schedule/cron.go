package schedule

import (
	"math/bits"
	"strconv"
	"strings"
)

// Cron is a cron expression of six fields: second, minute, hour, day of month, month, day of week. A time matches
// when every field matches. Times are UTC unless a prefix such as CRON_TZ=Europe/Berlin names a time zone.
//
// Each field takes *, values, ranges (9-17), steps (*/5, 10/5, 0-30/10) and lists of these. Months and
// weekdays may be named (JAN, MON); Sunday is 0 and 7. ? means any day. Day of month also takes L (the
// last), L-3 (the third before the last), 15W (the weekday nearest to the 15th, in the same month) and LW
// (the last weekday). Day of week also takes 5L or FRIL (the last Friday of the month) and FRI#2 (its second
// Friday).
// The macros are @yearly (@annually), @monthly, @weekly, @daily (@midnight) and @hourly.
type Cron struct {
	seconds, minutes, hours uint64
	months                  uint64 // bits 1..12
	days                    []dayRule
	weekdays                []dayRule
	zone                    zone
}

// dayRule decides whether a day matches; a field that lists several matches when one of them does.
type dayRule struct {
	kind dayKind
	bits uint64 // plainDays: days 1..31, plainWeekdays: 0..6
	n    int    // see dayKind
	day  int    // the weekday of lastWeekday and nthWeekday
}

// dayKind is the form of a dayRule.
type dayKind uint8

const (
	plainDays      dayKind = iota // a set of days of the month
	plainWeekdays                 // a set of days of the week
	lastDay                       // L-n: n days before the last day of the month
	lastWorkday                   // LW: the month's last day from Monday to Friday
	nearestWorkday                // nW: the day from Monday to Friday that is nearest to day n
	lastWeekday                   // FRIL: the month's last occurrence of a day of the week
	nthWeekday                    // FRI#n: the month's n-th occurrence of a day of the week
)

var cronMacros = map[string]string{
	"@yearly": "0 0 0 1 1 *", "@annually": "0 0 0 1 1 *", "@monthly": "0 0 0 1 * *", "@weekly": "0 0 0 * * 0",
	"@daily": "0 0 0 * * *", "@midnight": "0 0 0 * * *", "@hourly": "0 0 * * * *",
}

var monthNames = numberNames("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC", 1)
var weekdayNames = numberNames("SUN MON TUE WED THU FRI SAT", 0)

// numberNames maps the space-separated names in list to consecutive numbers, starting at first.
func numberNames(list string, first int) map[string]int {
	m := map[string]int{}
	for i, name := range strings.Fields(list) {
		m[name] = i + first
	}
	return m
}

// field describes the valid values of a cron field.
type field struct {
	name     string
	min, max int
	names    map[string]int
}

var (
	secondField  = field{"second", 0, 59, nil}
	minuteField  = field{"minute", 0, 59, nil}
	hourField    = field{"hour", 0, 23, nil}
	dayField     = field{"day of month", 1, 31, nil}
	monthField   = field{"month", 1, 12, monthNames}
	weekdayField = field{"day of week", 0, 7, weekdayNames}
)

// ParseCron reads a cron expression or macro.
func ParseCron(text string) (*Cron, error) {
	const kind = "cron expression"
	if len(text) > maxInputBytes {
		return nil, parseErrorf(kind, text, "it is longer than %d bytes", maxInputBytes)
	}
	src := strings.TrimSpace(text)
	c := &Cron{}
	if rest, ok := strings.CutPrefix(src, "CRON_TZ="); ok {
		name, fields, _ := strings.Cut(rest, " ")
		z, err := findZone(name)
		if err != nil {
			return nil, parseErrorf(kind, text, "%v", err)
		}
		c.zone, src = z, strings.TrimSpace(fields)
	}
	if m, ok := cronMacros[strings.ToLower(src)]; ok {
		src = m
	}
	f := strings.Fields(src)
	if len(f) != 6 {
		return nil, parseErrorf(kind, text,
			"it has %d fields; expected six: second, minute, hour, day of month, month, day of week", len(f))
	}
	var reason string
	plain := func(i int, fd field, out *uint64) {
		if reason == "" {
			*out, reason = fd.parse(f[i])
		}
	}
	plain(0, secondField, &c.seconds)
	plain(1, minuteField, &c.minutes)
	plain(2, hourField, &c.hours)
	plain(4, monthField, &c.months)
	if reason == "" {
		c.days, reason = parseDays(f[3])
	}
	if reason == "" {
		c.weekdays, reason = parseWeekdays(f[5])
	}
	if reason != "" {
		return nil, parseErrorf(kind, text, "%s", reason)
	}
	return c, nil
}

// parse converts a field to a bit set. The second result is an error message, or "".
func (fd field) parse(text string) (uint64, string) {
	var set uint64
	for _, part := range strings.Split(text, ",") {
		b, reason := fd.parsePart(part)
		if reason != "" {
			return 0, reason
		}
		set |= b
	}
	return set, ""
}

// invalidPart returns the error message for an invalid list entry.
func (fd field) invalidPart(part, expected string) string {
	return "the field " + fd.name + " holds '" + part + "'; expected " + expected
}

// parsePart parses one list entry: a value or range with an optional step.
func (fd field) parsePart(part string) (uint64, string) {
	span, stepText, stepped := strings.Cut(part, "/")
	from, to := fd.min, fd.max
	if fd.isWeekday() {
		to = 6 // every weekday once
	}
	if span != "*" {
		first, last, ranged := strings.Cut(span, "-")
		var ok bool
		if from, ok = fd.parseValue(first); !ok {
			return 0, fd.invalidPart(part, fd.rangeText())
		}
		switch {
		case ranged:
			if to, ok = fd.parseValue(last); !ok {
				return 0, fd.invalidPart(part, fd.rangeText())
			}
			if fd.isWeekday() && from > to {
				to += 7 // over the week's end, such as FRI-MON
			}
		case !stepped:
			to = from
		}
	}
	if from > to {
		return 0, fd.invalidPart(part, "a range from the smaller to the larger value")
	}
	step := 1
	if stepped {
		n, err := strconv.Atoi(stepText)
		if err != nil || n < 1 || n > fd.max {
			return 0, fd.invalidPart(part, "a step from 1 to "+strconv.Itoa(fd.max))
		}
		step = n
	}
	var set uint64
	for v := from; v <= to; v += step {
		if fd.isWeekday() {
			set |= 1 << (v % 7)
			continue
		}
		set |= 1 << v
	}
	return set, ""
}

// isWeekday reports whether fd is the day-of-week field, in which 0 and 7 are both Sunday.
func (fd field) isWeekday() bool { return fd.max == 7 }

// rangeText describes the valid values for an error message.
func (fd field) rangeText() string {
	return "a value from " + strconv.Itoa(fd.min) + " to " + strconv.Itoa(fd.max)
}

// parseValue parses a number or a name such as JAN, and reports whether it is valid for the field.
func (fd field) parseValue(text string) (int, bool) {
	if v, ok := fd.names[strings.ToUpper(text)]; ok {
		return v, true
	}
	if text == "" || len(text) > 2 || strings.Trim(text, "0123456789") != "" {
		return 0, false
	}
	v, err := strconv.Atoi(text)
	return v, err == nil && v >= fd.min && v <= fd.max
}

// parseDays parses the day-of-month field. The second result is an error message, or "".
func parseDays(text string) ([]dayRule, string) {
	if text == "?" {
		text = "*"
	}
	var rules []dayRule
	plain := dayRule{kind: plainDays}
	for _, part := range strings.Split(text, ",") {
		up := strings.ToUpper(part)
		switch {
		case up == "LW":
			rules = append(rules, dayRule{kind: lastWorkday})
		case up == "L":
			rules = append(rules, dayRule{kind: lastDay})
		case strings.HasPrefix(up, "L-"):
			n, err := strconv.Atoi(up[2:])
			if err != nil || n < 0 || n > 30 {
				return nil, dayField.invalidPart(part, "L- and a number of days from 0 to 30")
			}
			rules = append(rules, dayRule{kind: lastDay, n: n})
		case strings.HasSuffix(up, "W"):
			n, ok := dayField.parseValue(up[:len(up)-1])
			if !ok {
				return nil, dayField.invalidPart(part, "a day from 1 to 31 before the W")
			}
			rules = append(rules, dayRule{kind: nearestWorkday, n: n})
		default:
			b, reason := dayField.parsePart(part)
			if reason != "" {
				return nil, reason
			}
			plain.bits |= b
		}
	}
	if plain.bits != 0 {
		rules = append(rules, plain)
	}
	return rules, ""
}

// parseWeekdays parses the day-of-week field. The second result is an error message, or "".
func parseWeekdays(text string) ([]dayRule, string) {
	if text == "?" {
		text = "*"
	}
	var rules []dayRule
	plain := dayRule{kind: plainWeekdays}
	for _, part := range strings.Split(text, ",") {
		up := strings.ToUpper(part)
		name, nth, hash := strings.Cut(up, "#")
		switch {
		case hash:
			d, ok := weekdayField.parseValue(name)
			n, err := strconv.Atoi(nth)
			if !ok || err != nil || n < 1 || n > 5 {
				return nil, weekdayField.invalidPart(part, "a weekday, # and a number from 1 to 5, such as MON#1")
			}
			rules = append(rules, dayRule{kind: nthWeekday, day: d % 7, n: n})
		case len(up) > 1 && strings.HasSuffix(up, "L"):
			d, ok := weekdayField.parseValue(up[:len(up)-1])
			if !ok {
				return nil, weekdayField.invalidPart(part, "a weekday before the L, such as FRIL")
			}
			rules = append(rules, dayRule{kind: lastWeekday, day: d % 7})
		default:
			b, reason := weekdayField.parsePart(part)
			if reason != "" {
				return nil, reason
			}
			plain.bits |= b
		}
	}
	if plain.bits != 0 {
		rules = append(rules, plain)
	}
	return rules, ""
}

// maxCronDays bounds the search for a match; the rarest that exist (29 February on a given weekday) come at least every
// 40 years.
const maxCronDays = 101 * 366

// everyHour is the bit set of an hour field that matches all 24 hours.
const everyHour = 1<<24 - 1

// Next returns the first matching instant after the given one, or false if there is none within a century.
//
// A local time skipped by a daylight saving change moves forward by the length of the gap. A local time that occurs
// twice matches only the first time, unless the expression matches every hour.
func (c *Cron) Next(after int64) (at int64, ok bool) {
	if after > maxMillis || after < -maxMillis {
		return 0, false
	}
	at = after
	for local := c.zone.toLocal(after); at <= after; at = c.zone.toInstant(local) {
		if local, ok = c.nextLocal(local); !ok {
			return 0, false
		}
	}
	if c.hours == everyHour && c.zone.region != nil {
		offset := c.zone.offsetAt(after + day)
		if local, ok := c.nextLocal(after + offset); ok && c.zone.offsetAt(local-offset) == offset {
			at = min(at, local-offset)
		}
	}
	return at, true
}

// nextLocal returns the first matching wall-clock time after the given one.
func (c *Cron) nextLocal(after int64) (local int64, ok bool) {
	from := (floorDiv(after, second) + 1) * second
	number := floorDiv(from, day)
	inDay := (from - number*day) / second
	for last := number + maxCronDays; number <= last; {
		date := civilOf(number)
		if c.months&(1<<date.month) == 0 {
			number = civil{date.year, date.month, 1}.addMonths(1).dayNumber()
			inDay = 0
			continue
		}
		if anyRuleMatches(c.days, date, number) && anyRuleMatches(c.weekdays, date, number) {
			if s, ok := c.nextSecondOfDay(int(inDay)); ok {
				return number*day + int64(s)*second, true
			}
		}
		number++
		inDay = 0
	}
	return 0, false
}

// nextSecondOfDay returns the first matching second of the day at or after from.
func (c *Cron) nextSecondOfDay(from int) (int, bool) {
	h, m, s := from/3600, from/60%60, from%60
	for {
		nh, ok := nextBit(c.hours, h)
		if !ok {
			return 0, false
		}
		if nh > h {
			h, m, s = nh, 0, 0
		}
		nm, ok := nextBit(c.minutes, m)
		if !ok {
			h, m, s = h+1, 0, 0
			continue
		}
		if nm > m {
			m, s = nm, 0
		}
		ns, ok := nextBit(c.seconds, s)
		if !ok {
			m, s = m+1, 0
			continue
		}
		return h*3600 + m*60 + ns, true
	}
}

// nextBit finds the lowest set bit that is not below from.
func nextBit(set uint64, from int) (int, bool) {
	set &= ^uint64(0) << from
	return bits.TrailingZeros64(set), set != 0
}

// anyRuleMatches reports whether any rule matches date. number is the same date in days since 1970-01-01.
func anyRuleMatches(rules []dayRule, date civil, number int64) bool {
	for _, r := range rules {
		if r.matches(date, number) {
			return true
		}
	}
	return false
}

// matches reports whether the rule matches date, whose day number is number.
func (r dayRule) matches(date civil, number int64) bool {
	last := monthDays(date.year, date.month)
	switch r.kind {
	case plainDays:
		return r.bits&(1<<date.day) != 0
	case plainWeekdays:
		return r.bits&(1<<weekday(number)) != 0
	case lastDay:
		return date.day == last-r.n
	case lastWorkday:
		return date.day == closestWorkday(date, number, last)
	case nearestWorkday:
		return r.n <= last && date.day == closestWorkday(date, number, r.n)
	case lastWeekday:
		return weekday(number) == r.day && date.day+7 > last
	}
	return weekday(number) == r.day && (date.day+6)/7 == r.n
}

// closestWorkday returns the Monday to Friday that is closest to day n within date's month.
// number is date in days since 1970-01-01. The result is a day of the month.
func closestWorkday(date civil, number int64, n int) int {
	last := monthDays(date.year, date.month)
	switch weekday(number + int64(n-date.day)) {
	case 6: // Saturday
		if n == 1 {
			return 3
		}
		return n - 1
	case 0: // Sunday
		if n == last {
			return n - 2
		}
		return n + 1
	}
	return n
}
