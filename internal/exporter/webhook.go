package exporter

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
	"unicode"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/stream"
)

const (
	defaultBatchSize  = 100
	typicalEventBytes = 680
	maxResponseBytes  = 64 << 10 // read and discarded, so that the connection can be reused
	maxRetryAfter     = 5 * time.Minute
)

// webhook posts events to a URL with the headers of Standard Webhooks. Its errors never contain the URL's path or
// query, which often hold a credential.
type webhook struct {
	url           *url.URL
	authorization string
	keys          [][]byte
	batchSize     int
	encoder       encoder
	client        *http.Client
	notBefore     atomic.Int64 // Unix milliseconds, from Retry-After
}

func newWebhook(c config.Exporter, tlsConfig *tls.Config, log *slog.Logger) (*webhook, error) {
	u, err := url.Parse(c.Webhook.URL)
	switch {
	case err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https":
		return nil, errors.New("expected a webhook URL such as https://example.com/events")
	case u.Port() != "" && !isValidPort(u.Port()):
		return nil, errors.New("expected a port from 1 to 65535 in the webhook URL")
	case tlsConfig != nil && u.Scheme != "https":
		return nil, errors.New("the tls settings require a webhook URL that starts with https://")
	case strings.ContainsFunc(c.Webhook.Authorization, unicode.IsControl):
		return nil, errors.New("webhook.authorization: expected one line of text")
	}
	w := &webhook{
		url: u, authorization: c.Webhook.Authorization, batchSize: cmp.Or(c.Webhook.BatchSize, defaultBatchSize),
		encoder: newEncoder(c),
		client: &http.Client{
			Timeout: c.Timeout,
			Transport: &http.Transport{
				Proxy: http.ProxyFromEnvironment, TLSClientConfig: tlsConfig, TLSHandshakeTimeout: c.Timeout,
				MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute, WriteBufferSize: 96 << 10,
			},
			// A redirect can turn the request into a GET, whose success would lose the events.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}
	for _, secret := range c.Webhook.Secrets {
		key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
		if err != nil || len(key) < 24 || len(key) > 64 {
			return nil, errors.New("expected the webhook secret to be whsec_ followed by 24 to 64 bytes in base64: " +
				`create one with echo "whsec_$(openssl rand -base64 32)"`)
		}
		w.keys = append(w.keys, key)
	}
	if len(w.keys) == 0 {
		log.Warn("The webhook has no secret, so its requests are not signed.")
	}
	return w, nil
}

func isValidPort(text string) bool {
	port, err := strconv.ParseUint(text, 10, 16)
	return err == nil && port > 0
}

func (w *webhook) target() string { return w.url.Scheme + "://" + w.url.Host }

func (w *webhook) close() { w.client.CloseIdleConnections() }

// Export implements stream.Sink. It sends one request.
func (w *webhook) Export(ctx context.Context, events []stream.Event) (int, error) {
	if wait := time.Until(time.UnixMilli(w.notBefore.Load())); wait > 0 {
		return 0, fmt.Errorf("the webhook requested a delay with Retry-After, which ends in %s", wait.Round(time.Second))
	}
	body, mediaType, n := w.encode(events[:min(len(events), w.batchSize)])
	id := appendID(nil, &events[0])
	if n > 1 {
		id = appendID(append(id, '_'), &events[n-1])
	}
	if err := w.post(ctx, string(id), mediaType, body); err != nil {
		return 0, err
	}
	return n, nil
}

// encode returns a body with the first n events. The size limit of an event also applies to a batch.
func (w *webhook) encode(events []stream.Event) (body []byte, mediaType string, n int) {
	enc := w.encoder
	body = make([]byte, 0, len(events)*typicalEventBytes)
	if w.batchSize == 1 {
		return enc.append(body, &events[0]), eventMediaType, 1
	}
	body = enc.append(append(body, '['), &events[0])
	for n = 1; n < len(events); n++ {
		longer := enc.append(append(body, ','), &events[n])
		if len(longer) >= enc.maxBytes {
			break
		}
		body = longer
	}
	return append(body, ']'), batchMediaType, n
}

func (w *webhook) post(ctx context.Context, id, mediaType string, body []byte) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, w.url.String(), bytes.NewReader(body))
	if err != nil {
		return withoutURL(err)
	}
	timestamp := strconv.FormatInt(time.Now().Unix(), 10)
	request.Header = http.Header{
		"Content-Type": {mediaType}, "User-Agent": {"tutti"}, "Webhook-Id": {id}, "Webhook-Timestamp": {timestamp},
	}
	if len(w.keys) > 0 {
		request.Header.Set("Webhook-Signature", w.sign(id, timestamp, body))
	}
	if w.authorization != "" {
		request.Header.Set("Authorization", w.authorization)
	}
	response, err := w.client.Do(request)
	if err != nil {
		return withoutURL(err)
	}
	defer response.Body.Close()
	_, _ = io.CopyN(io.Discard, response.Body, maxResponseBytes)
	if response.StatusCode/100 == 2 {
		return nil
	}
	if delay := parseRetryAfter(response.Header.Get("Retry-After")); delay > 0 {
		w.notBefore.Store(time.Now().Add(min(delay, maxRetryAfter)).UnixMilli())
	}
	return fmt.Errorf("the webhook responded with %d %s", response.StatusCode, http.StatusText(response.StatusCode))
}

// sign returns one signature per key, which lets a receiver change keys without downtime.
func (w *webhook) sign(id, timestamp string, body []byte) string {
	signatures := make([]string, len(w.keys))
	for i, key := range w.keys {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(id + "." + timestamp + "."))
		mac.Write(body)
		signatures[i] = "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
	}
	return strings.Join(signatures, " ")
}

// parseRetryAfter returns the delay of a Retry-After header, or 0 if the header is absent or invalid.
func parseRetryAfter(value string) time.Duration {
	if at, err := http.ParseTime(value); err == nil {
		return time.Until(at)
	}
	seconds, _ := strconv.ParseUint(value, 10, 32)
	return time.Duration(seconds) * time.Second
}

func withoutURL(err error) error {
	if withURL, ok := errors.AsType[*url.Error](err); ok {
		return withURL.Err
	}
	return err
}
