package schedule

import (
	"strconv"
	"strings"
)

// Forever is the number of repetitions of a cycle without end.
const Forever = -1

// Cycle is a repeating schedule: an ISO-8601 repeating interval or a cron expression.
type Cycle struct {
	Repetitions int      // how often it fires; Forever for no end; 0 fires once, like 1
	Interval    Duration // between two firings; zero for a cron expression
	HasStart    bool
	Start       int64 // the first firing, when HasStart
	Cron        *Cron // nil for an interval
	zone        zone  // of Start; days and months are added in this zone
}

// ParseCycle reads a repeating interval (R/PT10M, R3/PT1H, R5/2026-03-01T09:30:00Z/P1D) or, when the text does not
// begin with R, a cron expression (0 0 9 * * MON-FRI).
func ParseCycle(text string) (Cycle, error) {
	if len(text) > maxInputBytes {
		return Cycle{}, parseErrorf("timer cycle", text, "it is longer than %d bytes", maxInputBytes)
	}
	if !strings.HasPrefix(text, "R") {
		cron, err := ParseCron(text)
		if err != nil {
			return Cycle{}, err
		}
		if _, ok := cron.Next(0); !ok {
			return Cycle{}, parseErrorf("timer cycle", text, "no date matches the cron expression, so it would never fire")
		}
		return Cycle{Repetitions: Forever, Cron: cron}, nil
	}
	const kind = "repeating interval"
	parts := strings.Split(text, "/")
	if len(parts) < 2 {
		return Cycle{}, parseErrorf(kind, text, "expected R, a count if there is one, and a duration, such as R3/PT1H")
	}
	c := Cycle{Repetitions: Forever}
	if count := parts[0][1:]; count != "" {
		n, err := strconv.Atoi(count)
		if err != nil || n < Forever || n > 1<<31-1 {
			return Cycle{}, parseErrorf(kind, text, "the count '%s' is not an integer", count)
		}
		c.Repetitions = n
	}
	if date := strings.Join(parts[1:len(parts)-1], "/"); date != "" { // a region's name contains slashes
		start, z, err := parseZonedDate(date)
		if err != nil {
			return Cycle{}, parseErrorf(kind, text, "its start %v", err)
		}
		c.HasStart, c.Start, c.zone = true, start, z
	}
	interval, err := ParseDuration(parts[len(parts)-1])
	if err != nil {
		return Cycle{}, parseErrorf(kind, text, "its interval %v", err)
	}
	if !interval.Positive() {
		return Cycle{}, parseErrorf(kind, text, "its interval must be longer than zero")
	}
	c.Interval = interval
	return c, nil
}

// First returns the first firing of a timer created at now: the later of the start date and now or, without a start
// date, one interval from now. ok is false if the cycle never fires.
func (c Cycle) First(now int64) (at int64, ok bool) {
	if c.HasStart {
		return max(c.Start, now), true
	}
	return c.Next(now)
}

// Next returns the firing that follows the one due at the given instant. The caller counts repetitions.
func (c Cycle) Next(due int64) (at int64, ok bool) { return c.After(due, due) }

// After returns the first firing later than now, for a timer that was due at the given instant and fired at now.
// Firings missed in between are skipped, and a late firing does not shift the schedule.
func (c Cycle) After(due, now int64) (at int64, ok bool) {
	now = max(due, now)
	if c.Cron != nil {
		return c.Cron.Next(now)
	}
	// Counting from the start restores the day after a short month, and the time after a daylight saving gap.
	origin := due
	if c.HasStart {
		origin = c.Start
	}
	return c.firstAfter(origin, now)
}

// firstAfter returns the first instant later than limit that is one or more whole intervals after origin.
func (c Cycle) firstAfter(origin, limit int64) (at int64, ok bool) {
	if origin < -maxMillis || limit > maxMillis || !c.Interval.Positive() {
		return 0, false
	}
	isLater := func(n int64) bool {
		at, ok := c.addIntervals(origin, n)
		return !ok || at > limit
	}
	low, high := int64(0), int64(1)
	for !isLater(high) {
		low, high = high, high*2
	}
	for high-low > 1 {
		if middle := (low + high) / 2; isLater(middle) {
			high = middle
		} else {
			low = middle
		}
	}
	return c.addIntervals(origin, high)
}

// addIntervals adds n intervals: months and days on the zone's calendar, smaller units as elapsed time.
func (c Cycle) addIntervals(from, n int64) (at int64, ok bool) {
	days := min(max(c.Interval.days, 0), c.Interval.Millis/day) // the units can have different signs
	calendar := Duration{Months: n * c.Interval.Months, Millis: n * days * day}
	if !calendar.IsZero() {
		local, ok := calendar.AddTo(c.zone.toLocal(from))
		if !ok {
			return 0, false
		}
		from = c.zone.toInstant(local)
	}
	return Duration{Millis: n*c.Interval.Millis - calendar.Millis}.AddTo(from)
}
