package connector_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/connector"
)

// stalledBody is the end of a request body that never arrives. Read calls onStall and blocks until resume is closed.
type stalledBody struct {
	onStall func()
	resume  chan struct{}
}

func (b stalledBody) Read([]byte) (int, error) {
	b.onStall()
	<-b.resume
	return 0, io.ErrUnexpectedEOF
}

func TestSlowSendersDoNotBlockOtherWebhookRequests(t *testing.T) {
	const limit = 4 << 20
	w := open(t, func(o *connector.Options) { o.Limit = limit })
	w.deployWebhook("p", "inbound.context = p")
	post := func(address string, length int64, body io.Reader) int {
		r, response := httptest.NewRequest("POST", "/inbound/p", body), httptest.NewRecorder()
		r.RemoteAddr, r.ContentLength = address+":1", length
		w.connectors.Webhooks().ServeHTTP(response, r)
		return response.Code
	}
	var senders sync.WaitGroup
	resume := make(chan struct{})
	stall := func(address, sent string) {
		stalled := make(chan struct{})
		onStall := sync.OnceFunc(func() { close(stalled) })
		senders.Go(func() {
			defer onStall()
			post(address, limit, io.MultiReader(strings.NewReader(sent), stalledBody{onStall, resume}))
		})
		<-stalled
	}
	expect := func(when, address string, want int) {
		t.Helper()
		if got := post(address, 2, strings.NewReader("{}")); got != want {
			t.Errorf("%s, %s gets %d, want %d", when, address, got, want)
		}
	}
	for range 32 {
		stall("10.0.0.1", "")
	}
	expect("while bodies are only announced", "10.0.0.1", 200)
	full := strings.Repeat("x", limit)
	stall("[2001:db8::1]", full)
	stall("[2001:db8::2]", full)
	expect("while one network holds 8 MiB", "[2001:db8::3]", 503)
	expect("while one network holds 8 MiB", "10.0.0.1", 200)
	for i := range 14 {
		stall(fmt.Sprint("10.0.1.", i), full)
	}
	expect("while 64 MiB are held", "10.0.0.1", 503)
	close(resume)
	senders.Wait()
	expect("after the senders have left", "[2001:db8::3]", 200)
}

func TestWebhookWorkIsLinearInTheNumberOfFields(t *testing.T) {
	w := open(t, func(o *connector.Options) { o.Limit = 1 << 20 })
	o := w.webhookClient(t)
	w.deployWebhook("p", "inbound.context = p\ninbound.shouldValidateHmac = enabled\ninbound.hmacSecret = s\n"+
		"inbound.hmacHeader = X-Signature\ninbound.hmacAlgorithm = sha_256\ninbound.hmacScopes = =[\"URL\", \"BODY\"]")
	mac := hmac.New(sha256.New, []byte("s"))
	mac.Write([]byte(o.at + "pa1bx"))
	o.expect("POST p", `{"b": "x", "a": 1}`, "200", "X-Signature", hex.EncodeToString(mac.Sum(nil)))

	var body strings.Builder
	for i := range 10_000 {
		fmt.Fprintf(&body, `,"k%06d":"vvvvvvvvvvvv"`, i)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	o.expect("POST p", "{"+body.String()[1:]+"}", "401")
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 200*uint64(body.Len()) {
		t.Errorf("a body of %d bytes caused allocations of %d bytes", body.Len(), allocated)
	}
}
