package feel

import (
	"encoding/json"
	"strings"

	"github.com/tutti-io/tutti/internal/jsontext"
)

var conversionFunctions = map[string][]builtin{
	"date": {
		fn("from", "*", dateFrom),
		fn("year,month,day", "nnn", func(_ *evaluation, a []Value) Value {
			year, month, day := a[0].truncateInt32(), a[1].truncateInt32(), a[2].truncateInt32()
			if !validDate(int64(year), month, day) {
				return failuref("there is no day %d of month %d in year %d", day, month, year)
			}
			return date(epochDay(int64(year), month, day))
		}),
	},
	"date and time": {
		fn("from", "s", parserBuiltin("a date and time", ParseDateTime)),
		fn("date,time", "**", dateAndTime),
	},
	"time": {
		fn("from", "*", timeFrom),
		fn("hour,minute,second", "nnn", func(_ *evaluation, a []Value) Value { return timeOf(a, Null) }),
		fn("hour,minute,second,offset", "nnn*", func(_ *evaluation, a []Value) Value {
			if a[3].kind != KindDayTimeDuration && a[3].kind != KindNull {
				return invalidArguments(a)
			}
			return timeOf(a, a[3])
		}),
	},
	"number": {
		fn("from", "s", func(_ *evaluation, a []Value) Value { return parseNumber(a[0].text()) }),
		fn("from,grouping separator", "s*", func(_ *evaluation, a []Value) Value {
			return parseNumberWithSeparators(a, a[1], Null)
		}),
		fn("from,grouping separator,decimal separator", "s**", func(_ *evaluation, a []Value) Value {
			return parseNumberWithSeparators(a, a[1], a[2])
		}),
	},
	"string": {fn("from", "*", func(ev *evaluation, a []Value) Value {
		switch a[0].kind {
		case KindNull, KindString:
			return a[0]
		}
		ev.checkSize(a[0])
		t := textWriter{limit: int(ev.bytes)}
		t.value(a[0])
		ev.chargeSteps(len(t.dst) >> 4)
		return ev.newString(string(t.dst))
	})},
	"duration":                  {fn("from", "s", parserBuiltin("a duration", ParseDuration))},
	"years and months duration": {fn("from,to", "dd", monthsBetween)},
	"from json": {fn("json", "*", func(ev *evaluation, a []Value) Value {
		if a[0].kind != KindString {
			return nullOrInvalid(a)
		}
		ev.chargeSteps(len(a[0].text()) >> 4)
		ev.chargeBytes(len(a[0].text()))
		raw := []byte(a[0].text())
		if json.Valid(raw) {
			if v, err := FromJSON(jsontext.Normalize(raw)); err == nil {
				return v
			}
		}
		return failuref("'%s' is not valid JSON", abbreviate(a[0]))
	})},
	"to json": {fn("value", "*", func(ev *evaluation, a []Value) Value {
		ev.checkSize(a[0])
		w := jsonTextWriter{limit: int(ev.bytes)}
		w.value(a[0])
		ev.chargeSteps(len(w.dst) >> 4)
		return ev.newString(string(w.dst))
	})},
}

func parserBuiltin(what string, parse func(string) (Value, bool)) func(*evaluation, []Value) Value {
	return func(ev *evaluation, a []Value) Value { return parseArgument(ev, what, parse, a[0]) }
}

// nullOrInvalid returns null if the first argument is null, and a failure otherwise.
func nullOrInvalid(a []Value) Value {
	if a[0].kind == KindNull {
		return Null
	}
	return invalidArguments(a)
}

const zoneSteps = 500 // cost of a time zone lookup

func parseArgument(ev *evaluation, what string, parse func(string) (Value, bool), from Value) Value {
	if strings.ContainsAny(from.text(), "@[") {
		ev.chargeSteps(zoneSteps)
	}
	v, ok := parse(from.text())
	if !ok {
		return failuref("%s cannot be read from '%s'", what, abbreviate(from))
	}
	return v
}

func dateFrom(ev *evaluation, a []Value) Value {
	switch a[0].kind {
	case KindString:
		return parseArgument(ev, "a date", ParseDate, a[0])
	case KindDate, KindDateTime:
		return date(a[0].localDay())
	}
	return invalidArguments(a)
}

func timeFrom(ev *evaluation, a []Value) Value {
	switch a[0].kind {
	case KindString:
		return parseArgument(ev, "a time", ParseTime, a[0])
	case KindDate:
		return zonedTime(0, zoneUTC)
	case KindDateTime:
		if z := a[0].zone(); z != nil {
			return zonedTime(a[0].nanoOfDay(), &zone{name: z.name, region: z.region, offset: z.offsetAt(a[0].n)})
		}
		return localTime(a[0].nanoOfDay())
	}
	return invalidArguments(a)
}

// dateAndTime joins a date with a time of day, or moves a date-time into a zone.
func dateAndTime(ev *evaluation, a []Value) Value {
	d, t := a[0], a[1]
	switch {
	case (d.kind == KindDate || d.kind == KindDateTime) && t.kind == KindTime:
		return combineDateTime(d.localDay(), t)
	case d.kind == KindDateTime && t.kind == KindString:
		ev.chargeSteps(zoneSteps)
		z, ok := findZone(t.text())
		if !ok {
			return failuref("there is no time zone '%s'", abbreviate(t))
		}
		if d.zone() != nil {
			return zonedDateTime(d.n, d.aux, z)
		}
		return zonedDateTime(z.instant(d.n), d.aux, z)
	}
	return invalidArguments(a)
}

func timeOf(a []Value, offset Value) Value {
	hour, minute, second := a[0].truncateInt32(), a[1].truncateInt32(), a[2].truncateInt32()
	fraction, ok := remainder(a[2], Int(1))
	if !ok || hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 59 || fraction.sign() < 0 {
		return failuref("there is no time %d:%d:%s", hour, minute, abbreviate(a[2]))
	}
	nanos := int64(hour*3600+minute*60+second) * nanosPerSecond
	if offset.kind == KindNull {
		if len(a) == 4 {
			return localTime(nanos)
		}
		return localTime(nanos + nanosOf(fraction))
	}
	if offset.n > maxOffset || offset.n < -maxOffset {
		return failuref("the offset '%s' is beyond 18 hours", abbreviate(offset))
	}
	return zonedTime(nanos+nanosOf(fraction), offsetZone(int(offset.n)))
}

// nanosOf returns a fraction of a second in nanoseconds, rounded down.
func nanosOf(fraction Value) int64 {
	v, ok := multiplyNumbers(fraction, Int(nanosPerSecond))
	if !ok {
		return 0
	}
	n, _ := integerPart(v)
	return n
}

func parseNumber(s string) Value {
	v, err := ParseNumber(strings.TrimPrefix(s, "+"))
	if err != nil || strings.HasPrefix(s, "+-") {
		return failuref("'%s' is not a number", abbreviate(String(s)))
	}
	return v
}

func parseNumberWithSeparators(a []Value, grouping, decimal Value) Value {
	s := a[0].text()
	if grouping.kind == KindNull && decimal.kind == KindNull {
		return invalidArguments(a)
	}
	for i, sep := range [...]Value{grouping, decimal} {
		if sep.kind == KindNull {
			continue
		}
		if sep.kind != KindString {
			return invalidArguments(a)
		}
		if t := sep.text(); t != "," && t != "." && (t != " " || i > 0) {
			return failuref("a separator is one of ' ' (for groups only), ',' and '.', but found '%s'", abbreviate(sep))
		}
	}
	if grouping.kind == KindString && decimal.kind == KindString && grouping.text() == decimal.text() {
		return failure("the separators of groups and decimals must differ")
	}
	if grouping.kind == KindString {
		s = strings.ReplaceAll(s, grouping.text(), "")
	}
	if decimal.kind == KindString {
		s = strings.ReplaceAll(s, decimal.text(), ".")
	}
	return parseNumber(s)
}

// monthsBetween counts the full months from one date to another.
func monthsBetween(_ *evaluation, a []Value) Value {
	from, to := a[0].localDay(), a[1].localDay()
	y1, m1, d1 := civilDate(from)
	y2, m2, d2 := civilDate(to)
	months := (y2-y1)*12 + int64(m2-m1)
	switch {
	case months > 0 && d2 < d1:
		months--
	case months < 0 && d2 > d1:
		months++
	}
	return yearMonth(months)
}
