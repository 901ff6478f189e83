package dataexport

import (
	"context"
	"encoding/csv"
	"io"
	"slices"
	"strconv"
)

// InstanceList describes the CSV export of process instances that are given by key.
type InstanceList struct {
	NextKeys           func(context.Context) ([]int64, error) // returns no keys at the end
	Columns, Variables []string                               // as in List
}

// Write writes a header and the instances that still exist, in the order of NextKeys.
func (l InstanceList) Write(ctx context.Context, api API, w io.Writer) error {
	out, list := csvWriter{csv.NewWriter(w)}, List{Columns: l.Columns, Variables: l.Variables}
	if err := list.writeHeader(out); err != nil {
		return err
	}
	for {
		page, err := l.NextKeys(ctx)
		if err != nil {
			return err
		}
		if len(page) == 0 {
			return out.close()
		}
		for keys := range slices.Chunk(page, instancesPerChunk) {
			items, err := loadInstances(ctx, api, keys)
			if err == nil {
				err = list.writeItems(ctx, api, out, items)
			}
			if err != nil {
				return err
			}
		}
	}
}

// loadInstances returns the existing instances in the order of keys.
func loadInstances(ctx context.Context, api API, keys []int64) ([]listItem, error) {
	texts, items := make([]string, len(keys)), make([]listItem, len(keys))
	for n, key := range keys {
		texts[n] = strconv.FormatInt(key, 10)
	}
	q := Query{Filter: object{"processInstanceKey": object{"$in": texts}}}
	for page, err := range pages[listItem](ctx, api, "/process-instances/search", q) {
		if err != nil {
			return nil, err
		}
		for _, item := range page {
			items[slices.Index(texts, item.instanceKey())] = item
		}
	}
	return slices.DeleteFunc(items, func(item listItem) bool { return item == nil }), nil
}
