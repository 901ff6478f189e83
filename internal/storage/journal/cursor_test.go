package journal

import (
	"errors"
	"testing"
)

func TestWritersAndExtentFollowTheLog(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	j, err := Open(Options{})
	check(err)
	defer j.Close()
	ids := map[int64]uint64{}
	for position := int64(1); position <= 3; position++ {
		w, err := j.RotateWriter(1, position-1)
		b := j.Begin()
		check(errors.Join(err, b.Apply(1, position, 100*position, nil), b.Wait()))
		ids[position] = w.At(position)
	}
	check(j.Trim(1, 1))
	for range 2 {
		w, err := j.RotateWriter(1, 3)
		check(err)
		if len(w) != 3 || w.At(2) != ids[2] || w.At(3) != ids[3] || w.At(4) == ids[3] || w.At(4) == ids[4] {
			t.Errorf("got writers %v after %v", w, ids)
		}
		ids[4] = w.At(4)
	}
	got, err := j.Extent(1, 1)
	check(err)
	if want := (LogExtent{First: 2, FirstTime: 200, Bytes: 16}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
