package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// maxMatchingKeys bounds the keys that leadingKeysByStart holds in memory.
const maxMatchingKeys = 250_000

// blockBound is the start time in a block (see projection.BlockBits) that comes first in reading order.
type blockBound struct{ block, start int64 }

// leadingKeysByStart is a lookup of process instances in the order of their start dates. It takes the matching keys
// from the index alone, and reads only the rows in those blocks that can reach the page.
func (a *adaptiveSearch[T]) leadingKeysByStart(f *indexedFilter) ([]int64, error) {
	matches, err := a.keys(concat("SELECT ", f.instanceKeys()))
	if err != nil {
		return nil, err
	}
	slices.Sort(matches)
	rest, err := a.otherConditions(f)
	if err != nil {
		return nil, err
	}
	blocks, precedes, err := a.blocksInOrder(matches)
	if err != nil {
		return nil, err
	}
	var candidates []int64
	for wanted, limit := a.plan.pc.rows, 2*a.plan.pc.rows; ; limit *= 4 {
		for ; len(blocks) > 0 && int64(len(candidates)) < limit; blocks = blocks[1:] {
			from, _ := slices.BinarySearch(matches, blocks[0].block<<projection.BlockBits)
			to, _ := slices.BinarySearch(matches, (blocks[0].block+1)<<projection.BlockBits)
			candidates = append(candidates, matches[from:to]...)
		}
		where := concat(" WHERE ", inNumbers("t.key", candidates), unindexed(rest))
		if len(blocks) > 0 { // later rows could be preceded by rows of the remaining blocks
			where = concat(where, " AND t.started_at"+precedes, blocks[0].start)
		}
		keys, err := a.keys(a.plan.selectKeys(source{
			from:  "process_instance t" + sqlite.UsePrimaryKey,
			where: where,
		}, wanted))
		if err != nil || len(blocks) == 0 || int64(len(keys)) == wanted {
			return keys, err
		}
	}
}

// blocksInOrder returns the blocks of sorted instance keys in reading order, without those before the cursor, and the
// SQL operator that means "is read before".
func (a *adaptiveSearch[T]) blocksInOrder(instances []int64) (blocks []blockBound, precedes string, err error) {
	ids := make([]int64, len(instances))
	for i, key := range instances {
		ids[i] = key >> projection.BlockBits
	}
	first, last, precedes, direction := "first_start", "last_start", " < ", ""
	if a.plan.order.desc[0] != a.plan.backwards {
		first, last, precedes, direction = last, first, " > ", " DESC"
	}
	query := concat("SELECT id, "+first+" FROM block WHERE ", inNumbers("id", slices.Compact(ids)))
	if c := a.plan.cursor; c != nil {
		query = concat(query, statement{" AND NOT " + last + precedes + "?", c.values[:1]})
	}
	err = a.rows(query.sql+" ORDER BY 2"+direction, query.args, func(scan func(...any) error) error {
		var b blockBound
		err := scan(&b.block, &b.start)
		blocks = append(blocks, b)
		return err
	})
	return blocks, precedes, err
}
