package tutti

import "time"

// SetRateClock replaces the clock of request rates.
func (o *Options) SetRateClock(now func() time.Time) { o.rateClock = now }
