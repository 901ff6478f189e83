// Package schedule computes when timers fire, from ISO 8601 durations, dates, repeating intervals and cron expressions.
//
// Instants are Unix milliseconds. No function reads the clock. Calendar arithmetic uses the proleptic Gregorian
// calendar in the cycle's time zone, or UTC. Adding months clamps the day: January 31 plus one month is February 28 or
// 29.
//
// Input is limited to 1,000 bytes, durations to [MaxYears] and the search for a cron match to a century.
package schedule

import "fmt"

// MaxYears bounds durations and the instants reached by adding them.
const MaxYears = 100_000

const maxInputBytes = 1_000

// Units of time in milliseconds.
const (
	second = int64(1000)
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

// maxMillis is about MaxYears years on either side of 1970.
const maxMillis = MaxYears * 365 * day

func parseErrorf(kind, text, format string, args ...any) error {
	if len(text) > 200 {
		text = text[:200] + "…"
	}
	return fmt.Errorf("'%s' is not a valid %s: %s", text, kind, fmt.Sprintf(format, args...))
}
