package schedule

import (
	"fmt"
	"strings"
	"sync"
	"time"
	_ "time/tzdata" // for hosts without a time zone database
)

// zone is a time zone: a region with daylight saving rules, or a fixed offset. The zero value is UTC.
type zone struct {
	region *time.Location
	offset int64 // milliseconds east of UTC, if region is nil
}

// regions caches *time.Location by name. The time zone database bounds its size.
var regions sync.Map

// findZone looks up a region (Europe/Berlin) or parses an offset (+01:00, UTC+01:00).
func findZone(name string) (zone, error) {
	if region, ok := regions.Load(name); ok {
		return zone{region: region.(*time.Location)}, nil
	}
	for _, prefix := range []string{"UTC", "GMT", "UT"} {
		p := scanner{strings.TrimPrefix(name, prefix), true}
		if offset := p.offset(); p.ok && p.rest == "" {
			return zone{offset: offset}, nil
		}
	}
	if name != "" && name != "Local" && !strings.Contains(name, ".") && !strings.Contains(name, "//") {
		if region, err := time.LoadLocation(name); err == nil {
			regions.Store(name, region)
			return zone{region: region}, nil
		}
	}
	return zone{}, fmt.Errorf("the time zone '%s' is unknown; expected a name such as Europe/Berlin", name)
}

// offsetAt returns the zone's offset from UTC at an instant, in milliseconds.
func (z zone) offsetAt(at int64) int64 {
	if z.region == nil {
		return z.offset
	}
	_, seconds := time.UnixMilli(at).In(z.region).Zone()
	return int64(seconds) * second
}

// toLocal converts an instant to the zone's wall-clock time.
func (z zone) toLocal(at int64) int64 { return at + z.offsetAt(at) }

// toInstant converts a wall-clock time to an instant. A time that occurs twice means its first occurrence. A time that
// is skipped moves forward by the length of the gap.
func (z zone) toInstant(local int64) int64 {
	before, after := local-z.offsetAt(local-day), local-z.offsetAt(local+day)
	if z.toLocal(before) != local && z.toLocal(after) == local {
		return after
	}
	return before
}
