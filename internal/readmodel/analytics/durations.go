package analytics

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"github.com/HdrHistogram/hdrhistogram-go"
)

const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour

	maxExactValues = 2000
	maxDuration    = 100 * 365 * day // longer durations count as this in percentiles
)

// Durations is a distribution. Percentiles are exact up to maxExactValues, and within 1 % for more.
type Durations struct {
	Count int64
	Total float64

	zeros     int64 // most events and gateways take no time, and then need no memory
	exact     []int64
	histogram *hdrhistogram.Histogram
}

// Add records a duration unless it is Unknown.
func (d *Durations) Add(millis int64) {
	if millis < 0 {
		return
	}
	if d.Count++; millis == 0 {
		d.zeros++
		return
	}
	d.Total += float64(millis)
	if d.exact = append(d.exact, min(millis, maxDuration)); len(d.exact) > maxExactValues {
		d.flush()
	}
}

// flush moves the exact values into the histogram. Doing that in batches keeps the histogram in the CPU's cache.
func (d *Durations) flush() {
	if d.histogram == nil {
		d.histogram = hdrhistogram.New(1, maxDuration, 2)
	}
	for _, v := range d.exact {
		_ = d.histogram.RecordValue(v) // fails only outside of the range
	}
	d.exact = d.exact[:0]
}

// byteSize returns the memory that the recorded values use.
func (d *Durations) byteSize() int {
	size := 8 * cap(d.exact)
	if d.histogram != nil {
		size += d.histogram.ByteSize()
	}
	return size
}

// buckets returns the non-empty ranges of values in ascending order.
func (d *Durations) buckets() []hdrhistogram.Bar {
	bars := []hdrhistogram.Bar{{Count: d.zeros}}
	if d.histogram != nil {
		d.flush()
		bars = append(bars, d.histogram.Distribution()...)
	}
	slices.Sort(d.exact)
	for _, v := range d.exact {
		if bars[len(bars)-1].From != v {
			bars = append(bars, hdrhistogram.Bar{From: v, To: v})
		}
		bars[len(bars)-1].Count++
	}
	return slices.DeleteFunc(bars, func(b hdrhistogram.Bar) bool { return b.Count == 0 })
}

// Percentile returns the smallest duration that the given percentage does not exceed, or 0 if there are none.
func (d *Durations) Percentile(percent int64) int64 { return d.percentileOf(d.buckets(), percent) }

func (d *Durations) percentileOf(buckets []hdrhistogram.Bar, percent int64) int64 {
	rank := (d.Count*percent + 99) / 100
	for _, b := range buckets {
		if rank -= b.Count; rank <= 0 {
			return (b.From + b.To) / 2
		}
	}
	return 0
}

// slowestTenth returns the duration from which about 10 % of the values start. Equal values are never separated.
func (d *Durations) slowestTenth() (from int64) {
	count, best := int64(0), math.Inf(1)
	for _, b := range slices.Backward(d.buckets()) {
		count += b.Count
		if distance := math.Abs(math.Log(10 * float64(count) / float64(d.Count))); distance < best &&
			(count < d.Count || count == b.Count) {
			from, best = b.From, distance
		}
	}
	return from
}

// countFrom counts the values from a limit. It is exact for a limit from slowestTenth of a superset.
func (d *Durations) countFrom(limit int64) (count int64) {
	for _, b := range d.buckets() {
		if b.From >= limit {
			count += b.Count
		}
	}
	return count
}

// MarshalJSON writes the count and total, and the percentiles p50 and p90 if there are any values.
func (d *Durations) MarshalJSON() ([]byte, error) {
	summary := map[string]any{"count": d.Count, "total": d.Total}
	if buckets := d.buckets(); d.Count > 0 {
		summary["p50"], summary["p90"] = d.percentileOf(buckets, 50), d.percentileOf(buckets, 90)
	}
	return json.Marshal(summary)
}

// binStarts holds the lower bounds of a Histogram's bins: round durations on a roughly logarithmic scale.
var binStarts = [...]int64{0, 1, 2, 5, 10, 20, 50, 100, 200, 500,
	second, 2 * second, 4 * second, 8 * second, 15 * second, 30 * second,
	minute, 2 * minute, 4 * minute, 8 * minute, 15 * minute, 30 * minute, hour, 2 * hour, 3 * hour, 6 * hour, 12 * hour,
	day, 2 * day, 4 * day, 7 * day, 14 * day, 30 * day, 60 * day, 120 * day, 240 * day, 480 * day}

// Histogram counts durations exactly, in bins for display.
type Histogram [len(binStarts)]int64

func (h *Histogram) add(millis int64) { h[intervalOf(binStarts[:], max(0, millis))]++ }

// intervalOf returns the index of the last bound that is at most value, or -1.
func intervalOf(bounds []int64, value int64) int {
	at, _ := slices.BinarySearch(bounds, value+1)
	return at - 1
}

// MarshalJSON writes the bins from the first to the last that is not empty.
func (h *Histogram) MarshalJSON() ([]byte, error) {
	type bin struct {
		Range
		Count int64 `json:"count"`
	}
	bins, length := []bin{}, 0
	for n, count := range h {
		b := bin{Range{From: binStarts[n]}, count}
		if n+1 < len(binStarts) {
			b.To = binStarts[n+1]
		}
		if count > 0 || length > 0 {
			bins = append(bins, b)
		}
		if count > 0 {
			length = len(bins)
		}
	}
	return json.Marshal(bins[:length])
}

// Range includes From and excludes To. A To of 0 means that there is no upper limit.
type Range struct {
	From int64 `json:"from"`
	To   int64 `json:"to,omitempty"`
}

func (r Range) contains(value int64) bool { return value >= r.From && (value < r.To || r.To == 0) }

func (r Range) validate() error {
	if r.From < 0 || r.To != 0 && r.To <= r.From {
		return fmt.Errorf("has the range from %d to %d, but expected 0 <= from < to", r.From, r.To)
	}
	return nil
}
