package quota

import (
	"strconv"
	"testing"
	"time"
)

func TestBucketsAreBoundedAndKeepActiveOwners(t *testing.T) {
	r, now := NewRates(&Config{Caller: Limits{RequestRate: 1}}), time.Unix(1, 0)
	r.Take(now, General, User("flood"), nil)
	for i := range 2*maxBuckets + 1 {
		r.Take(now, General, Client(strconv.Itoa(i)), nil)
		if i%1000 == 0 && r.Take(now, General, User("flood"), nil) == nil {
			t.Fatalf("the empty bucket was forgotten after %d other callers", i)
		}
	}
	if n := len(r.current) + len(r.previous); n > 2*maxBuckets {
		t.Errorf("there are %d buckets", n)
	}
}

func TestRefusalByTenantDoesNotCountAgainstCaller(t *testing.T) {
	r, now := NewRates(&Config{Caller: Limits{RequestRate: 2}, Tenant: Limits{RequestRate: 1}}), time.Unix(1, 0)
	for i, step := range []struct {
		tenant    string
		refusedBy Owner
	}{{"red", ""}, {"red", Tenant("red")}, {"blue", ""}, {"green", User("ada")}} {
		var got Owner
		if refusal := r.Take(now, General, User("ada"), []string{step.tenant}); refusal != nil {
			got = refusal.Owner
		}
		if got != step.refusedBy {
			t.Errorf("request %d was refused by %q, want %q", i, got, step.refusedBy)
		}
	}
}
