package bucket

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/document/bucket/storage"
)

// far is a store in a bucket, with the storage behind it and a clock that the test moves.
type far struct {
	*Store
	storage *storage.Server
	drafts  *document.Store
	now     atomic.Int64
}

func options(s *storage.Server, kind string) Options {
	o := Options{Kind: kind, Bucket: storage.Bucket, Endpoint: s.URL, Prefix: "orders"}
	switch kind {
	case S3:
		o.AccessKey, o.SecretKey, o.Region = storage.Account, storage.Secret, storage.Region
	case GCS:
		o.KeyFile = s.KeyFile
	case Azure:
		o.Connection = "AccountName=" + storage.Account + ";AccountKey=" + storage.Secret
	}
	return o
}

func newFar(t *testing.T, kind string, change func(*Options)) *far {
	t.Helper()
	f := &far{storage: storage.New(t, kind)}
	f.now.Store(time.Now().UnixMilli())
	o := options(f.storage, kind)
	if change != nil {
		change(&o)
	}
	var err error
	if f.Store, err = Open(o, f.now.Load); err != nil {
		t.Fatal(err)
	}
	f.pause = time.Microsecond
	if f.drafts, err = document.Open(document.Options{FS: vfs.NewMem(), Dir: "documents", Now: f.now.Load, Full: func() string { return "" }}); err != nil {
		t.Fatal(err)
	}
	return f
}

func (f *far) keep(t *testing.T, content string, about document.Document) error {
	t.Helper()
	draft, err := f.drafts.NewDraft(strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	_, err = f.Keep(t.Context(), draft, about)
	return err
}

func (f *far) get(t *testing.T, id string) (*document.Document, string, error) {
	t.Helper()
	file, err := f.Open(t.Context(), id)
	if err != nil {
		return nil, "", err
	}
	defer file.Close()
	content, err := io.ReadAll(file)
	return &file.Document, string(content), err
}

func everyKind(t *testing.T, test func(t *testing.T, kind string)) {
	for _, kind := range []string{S3, GCS, Azure} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			test(t, kind)
		})
	}
}

// TestTheLifeOfADocument is the same in each storage, whatever its id is.
func TestTheLifeOfADocument(t *testing.T) {
	everyKind(t, func(t *testing.T, kind string) {
		f := newFar(t, kind, nil)
		if err := f.Try(t.Context()); err != nil {
			t.Fatal(err)
		}
		for _, id := range []string{"a", "a b+c&d=e?f#g%2F", "/orders/ü.pdf", "C:\\a", "~*'()!$,;@"} {
			about := document.Document{ID: id, FileName: "Jahr  2026 – ü.pdf", ContentType: "application/pdf", ProcessDefinitionID: "order", ProcessInstanceKey: 1 << 51,
				CustomProperties: json.RawMessage(`{"pages":12345678901234567890}`)}
			if strings.HasPrefix(id, "/") {
				if err := f.keep(t, "x", about); !errors.Is(err, document.ErrUnsupported) {
					t.Errorf("%q: %v", id, err)
				}
				continue
			}
			if err := f.keep(t, "content of "+id, about); err != nil {
				t.Fatalf("%q: %v", id, err)
			}
			if err := f.keep(t, "another", about); !errors.Is(err, document.ErrExists) {
				t.Errorf("%q again: %v", id, err)
			}
			d, content, err := f.get(t, id)
			if err != nil || content != "content of "+id || d.ID != id || d.Size != int64(len(content)) || d.FileName != about.FileName || d.ContentType != about.ContentType ||
				d.ProcessInstanceKey != about.ProcessInstanceKey || string(d.CustomProperties) != string(about.CustomProperties) {
				t.Errorf("%q came back as %+v, %q, %v", id, d, content, err)
			}
			f.follow(t, d, content)
			if err := f.Delete(t.Context(), id); err != nil {
				t.Errorf("deleting %q: %v", id, err)
			}
			if err := f.Delete(t.Context(), id); !errors.Is(err, document.ErrNotFound) {
				t.Errorf("deleting %q again: %v", id, err)
			}
			if _, _, err := f.get(t, id); !errors.Is(err, document.ErrNotFound) {
				t.Errorf("%q is still there: %v", id, err)
			}
		}
		if n := f.storage.Objects(); n != 0 {
			t.Errorf("%d objects are left", n)
		}
		if err := f.keep(t, "", document.Document{ID: "empty"}); err != nil {
			t.Error(err)
		}
		if d, content, err := f.get(t, "empty"); err != nil || content != "" || d.Size != 0 {
			t.Errorf("an empty document: %+v, %q, %v", d, content, err)
		}
	})
}

// follow opens a link as somebody would who has nothing else, and tries to do more with it than it is for.
func (f *far) follow(t *testing.T, d *document.Document, want string) {
	t.Helper()
	address, until, err := f.Link(t.Context(), d, time.Hour)
	if err != nil || time.Until(until) > time.Hour || time.Until(until) < 50*time.Minute {
		t.Fatalf("a link until %v, %v", until, err)
	}
	get := func(method, address string) (int, string, http.Header) {
		r, err := http.NewRequestWithContext(t.Context(), method, address, http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		defer answer.Body.Close()
		content, err := io.ReadAll(answer.Body)
		if err != nil {
			t.Fatal(err)
		}
		return answer.StatusCode, string(content), answer.Header
	}
	status, content, header := get(http.MethodGet, address)
	if status != http.StatusOK || content != want || !strings.HasPrefix(header.Get("Content-Disposition"), "attachment") {
		t.Errorf("the link gives %d, %q, %v", status, content, header)
	}
	if status, _, _ := get(http.MethodDelete, address); status != http.StatusForbidden {
		t.Errorf("deleting by the link: %d", status)
	}
	if status, _, _ := get(http.MethodGet, strings.Replace(address, "orders/", "others/", 1)); status != http.StatusForbidden {
		t.Errorf("another object by the link: %d", status)
	}
	if _, _, err := f.Link(t.Context(), d, 400*24*time.Hour); !errors.Is(err, document.ErrUnsupported) {
		t.Errorf("a link for more than a year: %v", err)
	}
}

// TestAnExpiredDocument is found by nobody, and gives way to another.
func TestAnExpiredDocument(t *testing.T) {
	everyKind(t, func(t *testing.T, kind string) {
		f := newFar(t, kind, nil)
		soon := document.Document{ID: "a", ExpiresAt: f.now.Load() + 1000}
		for range 2 {
			if err := f.keep(t, "old", soon); err != nil {
				t.Fatal(err)
			}
			f.now.Add(1000)
			soon.ExpiresAt += 1000
		}
		if _, _, err := f.get(t, "a"); !errors.Is(err, document.ErrNotFound) {
			t.Error(err)
		}
		if n := f.storage.Objects(); n != 0 {
			t.Errorf("%d objects are left", n)
		}
		if err := f.keep(t, "late", document.Document{ID: "b", ExpiresAt: f.now.Load()}); !errors.Is(err, document.ErrExpired) {
			t.Error(err)
		}
	})
}

// TestOneOfManyWins who upload a document with one id at the same time.
func TestOneOfManyWins(t *testing.T) {
	everyKind(t, func(t *testing.T, kind string) {
		f := newFar(t, kind, nil)
		var won atomic.Int32
		var all sync.WaitGroup
		for range 8 {
			draft, err := f.drafts.NewDraft(strings.NewReader("content"))
			if err != nil {
				t.Fatal(err)
			}
			all.Go(func() {
				switch _, err := f.Keep(t.Context(), draft, document.Document{ID: "a"}); {
				case err == nil:
					won.Add(1)
				case !errors.Is(err, document.ErrExists):
					t.Error(err)
				}
			})
		}
		all.Wait()
		if won.Load() != 1 {
			t.Errorf("%d have won", won.Load())
		}
	})
}

// TestDocumentsOfTheOriginal are found where it has put them.
func TestDocumentsOfTheOriginal(t *testing.T) {
	headers := map[string]http.Header{
		S3:    {"X-Amz-Meta-Content-Hash": {"1234"}, "X-Amz-Meta-Filename": {"a.txt"}, "X-Amz-Meta-Expires-At": {"2999-01-01T00:00Z"}},
		GCS:   {"X-Goog-Meta-Contenthash": {"1234"}, "X-Goog-Meta-Filename": {"a.txt"}, "X-Goog-Meta-Expiresat": {"2999-01-01T00:00:00Z"}},
		Azure: {"X-Ms-Meta-Contenthash": {"1234"}, "X-Ms-Meta-Filename": {"a.txt"}, "X-Ms-Meta-Expiresat": {"2999-01-01T00:00:00Z"}},
	}
	everyKind(t, func(t *testing.T, kind string) {
		f := newFar(t, kind, nil)
		headers[kind].Set("Content-Type", "text/plain")
		f.storage.Put(t, "orders/a", "hello", headers[kind])
		f.storage.Put(t, "orders/stranger", "no document", http.Header{})
		d, content, err := f.get(t, "a")
		if err != nil || content != "hello" || d.Hash != "1234" || d.FileName != "a.txt" || d.ContentType != "text/plain" || d.Size != 5 || time.UnixMilli(d.ExpiresAt).UTC().Year() != 2999 {
			t.Errorf("%+v, %q, %v", d, content, err)
		}
		if _, _, err := f.get(t, "stranger"); !errors.Is(err, document.ErrNotFound) {
			t.Error(err)
		}
		if err := f.Delete(t.Context(), "stranger"); !errors.Is(err, document.ErrNotFound) || f.storage.Objects() != 2 {
			t.Errorf("somebody else's object was deleted: %v", err)
		}
	})
}

// TestWhatIsWrongIsSaid of settings that only the storage can judge, without telling the address that was signed.
func TestWhatIsWrongIsSaid(t *testing.T) {
	stranger := storage.StrangersKey(t)
	everyKind(t, func(t *testing.T, kind string) {
		for want, change := range map[string]func(*Options){
			"there is no missing": func(o *Options) { o.Bucket = "missing" },
			"403": func(o *Options) {
				o.SecretKey, o.KeyFile = "wrong", stranger
				o.Connection += "d3Jv"
			},
			"does not answer": func(o *Options) { o.Endpoint = "http://127.0.0.1:1" },
		} {
			f := newFar(t, kind, change)
			_, _, reading := f.get(t, "a")
			for what, err := range map[string]error{"at the start": f.Try(t.Context()), "writing": f.keep(t, "a", document.Document{ID: "a"}), "reading": reading} {
				if err == nil || !strings.Contains(err.Error(), want) && what != "writing" || !errors.Is(err, document.ErrStorage) && !errors.Is(err, document.ErrUnavailable) {
					t.Errorf("%s, %s: %v", want, what, err)
				}
				if err != nil && (strings.Contains(err.Error(), "ignature=") || strings.Contains(err.Error(), "sig=")) {
					t.Errorf("it tells a signed address: %v", err)
				}
			}
		}
	})
}

// TestAStorageThatFailsForAMoment is asked again, and an upload whose answer got lost is no other one's.
func TestAStorageThatFailsForAMoment(t *testing.T) {
	everyKind(t, func(t *testing.T, kind string) {
		f := newFar(t, kind, nil)
		var asked atomic.Int32
		f.storage.Before = func(w http.ResponseWriter, r *http.Request) bool {
			switch asked.Add(1) {
			case 1:
				storage.Refuse(w, http.StatusServiceUnavailable, "SlowDown", "later")
				return true
			case 3: // it takes the object, and its answer does not get through
				f.storage.Before = nil
				f.storage.ServeHTTP(discard{http.Header{}}, r)
				panic(http.ErrAbortHandler)
			}
			return false
		}
		if err := f.keep(t, "hello", document.Document{ID: "a"}); err != nil {
			t.Fatal(err)
		}
		f.storage.Before = func(w http.ResponseWriter, _ *http.Request) bool {
			storage.Refuse(w, http.StatusInternalServerError, "InternalError", "broken")
			return true
		}
		if _, _, err := f.get(t, "a"); !errors.Is(err, document.ErrUnavailable) {
			t.Error(err)
		}
	})
}

type discard struct{ header http.Header }

func (d discard) Header() http.Header         { return d.header }
func (d discard) Write(b []byte) (int, error) { return len(b), nil }
func (d discard) WriteHeader(int)             {}

// TestAContentThatBreaksOff is never taken for a whole one.
func TestAContentThatBreaksOff(t *testing.T) {
	f := newFar(t, S3, nil)
	if err := f.keep(t, "hello", document.Document{ID: "a"}); err != nil {
		t.Fatal(err)
	}
	f.storage.Before = func(w http.ResponseWriter, r *http.Request) bool {
		f.storage.Before = nil
		f.storage.ServeHTTP(&half{w}, r)
		panic(http.ErrAbortHandler)
	}
	if _, content, err := f.get(t, "a"); err == nil {
		t.Errorf("it came as %q", content)
	}
}

// half lets through the beginning of a content.
type half struct{ http.ResponseWriter }

func (h *half) Write(b []byte) (int, error) {
	if _, err := h.ResponseWriter.Write(b[:len(b)/2]); err != nil {
		return 0, err
	}
	return len(b), http.NewResponseController(h.ResponseWriter).Flush()
}

// TestWhoGoesAwayWaitsNoLonger for a storage that says nothing.
func TestWhoGoesAwayWaitsNoLonger(t *testing.T) {
	f := newFar(t, S3, nil)
	ctx, cancel := context.WithCancel(t.Context())
	f.storage.Before = func(_ http.ResponseWriter, r *http.Request) bool {
		cancel()
		<-r.Context().Done()
		return true
	}
	if _, err := f.Open(ctx, "a"); !errors.Is(err, document.ErrUnavailable) || !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}

// TestTooMuchToKnow of a document is refused before it is sent: storages have little room for it.
func TestTooMuchToKnow(t *testing.T) {
	f := newFar(t, S3, nil)
	f.storage.Before = func(http.ResponseWriter, *http.Request) bool {
		t.Error("the storage was asked")
		return false
	}
	if err := f.keep(t, "a", document.Document{ID: "a", FileName: strings.Repeat("a", 2000)}); !errors.Is(err, document.ErrUnsupported) {
		t.Error(err)
	}
}
