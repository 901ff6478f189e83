package schedule

import (
	"strings"
	"testing"
)

// In 2030, Berlin changes to +02:00 on 31 March and back to +01:00 on 27 October, both at 01:00 UTC.
func TestCycleInTimeZone(t *testing.T) {
	for _, c := range []struct{ cycle, now, firings string }{
		{"R/2030-03-30T10:00:00+01:00[Europe/Berlin]/P1D", "01-01T00:00", "03-30T09:00 03-31T08:00 04-01T08:00"},
		{"R/2030-03-30T10:00:00@Europe/Berlin/P1W", "01-01T00:00", "03-30T09:00 04-06T08:00"},
		{"R/2030-03-30T10:00:00@Europe/Berlin/PT24H", "01-01T00:00", "03-30T09:00 03-31T09:00"},
		{"R/2030-03-30T10:00:00+01:00/P1D", "01-01T00:00", "03-30T09:00 03-31T09:00"},
		{"R/2030-03-30T02:30:00@Europe/Berlin/P1D", "01-01T00:00", "03-30T01:30 03-31T01:30 04-01T00:30"},
		{"R/2030-10-26T02:30:00@Europe/Berlin/P1D", "01-01T00:00", "10-26T00:30 10-27T00:30 10-28T01:30"},
		{"R/2020-01-01T10:00:00@Europe/Berlin/P1D", "03-30T12:00", "03-30T12:00 03-31T08:00"},
		{"R/2030-01-01T10:00:00@America/Argentina/Salta/P1D", "01-01T00:00", "01-01T13:00 01-02T13:00"},
		{"R/2030-01-31T10:00:00Z/P1M", "01-01T00:00", "01-31T10:00 02-28T10:00 03-31T10:00"},
		{"R/2030-03-01T00:00:00+01:00/P1M", "01-01T00:00", "02-28T23:00 03-31T23:00"},
		{"CRON_TZ=Europe/Berlin @daily", "03-30T12:00", "03-30T23:00 03-31T22:00"},
		{"CRON_TZ=Europe/Berlin 0 30 2 * * *", "03-30T00:00", "03-30T01:30 03-31T01:30 04-01T00:30"},
		{"CRON_TZ=Europe/Berlin 0 30 2 * * *", "10-27T00:00", "10-27T00:30 10-28T01:30"},
		{"CRON_TZ=Europe/Berlin 0 30 2 * * *", "10-27T01:10", "10-28T01:30"},
		{"CRON_TZ=Europe/Berlin 0 30 * * * *", "03-31T00:00", "03-31T00:30 03-31T01:30 03-31T02:30"},
		{"CRON_TZ=Europe/Berlin 0 */30 * * * *", "10-27T00:00", "10-27T00:30 10-27T01:00 10-27T01:30 10-27T02:00"},
	} {
		cycle, err := ParseCycle(c.cycle)
		if err != nil {
			t.Fatal(err)
		}
		at, ok := cycle.First(millis(t, "2030-"+c.now+":00Z"))
		for _, want := range strings.Fields(c.firings) {
			if !ok || show(at) != "2030-"+want+":00Z" {
				t.Errorf("%s: got %s, want %s", c.cycle, show(at), want)
			}
			at, ok = cycle.Next(at)
		}
	}
}

func TestUnknownTimeZone(t *testing.T) {
	for _, text := range []string{"CRON_TZ=Local @daily", "CRON_TZ= @daily", "R/2030-01-01T10:00Z[Europe/Bern]/P1D"} {
		if _, err := ParseCycle(text); err == nil || !strings.Contains(err.Error(), "time zone") {
			t.Errorf("%s: got %v, want an error about the time zone", text, err)
		}
	}
}

func TestNormalizeDate(t *testing.T) {
	for text, want := range map[string]string{
		"2030-07-01T10:00:00.5@UTC":             "2030-07-01T10:00:00.5Z",
		"2030-07-01T10:00:00@Europe/Berlin":     "2030-07-01T10:00:00+02:00",
		"2030-07-01T10:00:00@GMT+03:00":         "2030-07-01T10:00:00+03:00",
		"2030-07-01T10:00:00+02":                "2030-07-01T10:00:00+02:00",
		"2030-07-01T10:00+02:00[Europe/Berlin]": "2030-07-01T10:00+02:00[Europe/Berlin]",
	} {
		if got, err := NormalizeDate(text); err != nil || got != want {
			t.Errorf("%s: got %s, %v; want %s", text, got, err, want)
		}
	}
}
