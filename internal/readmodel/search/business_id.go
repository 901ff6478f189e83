package search

import (
	"context"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// restrictByBusinessID returns a condition on the keys of the process instances whose business ID matches the query's
// case-insensitive pattern. It scans only the index of business IDs, whereas an ordered search for a rare text would
// read every row. It returns nil if there is no such pattern, or if more than MaxTotal instances match.
func restrictByBusinessID(ctx context.Context, v *View, q Query) (restrict *statement, err error) {
	at := slices.IndexFunc(q.Conditions, func(c Condition) bool {
		if c.Field != "businessId" || c.Op != Like || len(c.Values) != 1 {
			return false
		}
		pattern, _ := c.Values[0].(string)
		return strings.HasPrefix(pattern, sqlite.IgnoreCasePrefix)
	})
	if at < 0 || isNarrow(q.Conditions) {
		return nil, nil
	}
	p, err := processInstances.plan(v.newPlanContext(), q, nil) // validates the pattern
	if err != nil || !p.pc.choose("scan business IDs first", true) {
		return nil, err
	}
	err = v.withoutTransaction(ctx, projection.Scan, "searching business IDs", func(s *snapshot) error {
		keys, err := s.keys(concat("SELECT t.key AS k FROM process_instance t WHERE t.business_id IS NOT NULL AND ",
			compareText("t.business_id", q.Conditions[at]), " LIMIT ", int64(MaxTotal+1)))
		if len(keys) <= MaxTotal {
			byKey := inNumbers("t.key", keys)
			restrict = &byKey
		}
		return err
	})
	return restrict, err
}
