package exporter

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/stream"
)

const (
	defaultTopic        = "tutti-events"
	maxFlushRecords     = 8192
	maxFlushBytes       = 4 << 20
	recordOverheadBytes = 1024 // allowance for the key, the headers and the record batch
	startupCheckTimeout = 5 * time.Second
)

var (
	topicPattern  = regexp.MustCompile(`^[a-zA-Z0-9._-]{1,249}$`)
	recordHeaders = []kgo.RecordHeader{{Key: "content-type", Value: []byte(eventMediaType)}}
)

// kafka produces events with an idempotent producer that waits for all in-sync replicas.
//
// One call at a time buffers its records and then flushes them, and a failure closes the client. Otherwise a record
// that is buffered just after its predecessors have failed could overtake their retry.
type kafka struct {
	brokers []string
	topic   string
	options []kgo.Opt
	timeout time.Duration

	lock    chan struct{} // guards the following fields
	client  *kgo.Client   // nil while disconnected
	encoder encoder
	buffer  []byte // keys and values of the records in flight
}

// openKafka connects once, and fails only if the broker rejects the credentials or has an untrusted certificate.
func openKafka(ctx context.Context, c config.Exporter, tlsConfig *tls.Config, log *slog.Logger) (*kafka, error) {
	k := &kafka{
		brokers: c.Kafka.Brokers, topic: cmp.Or(c.Kafka.Topic, defaultTopic), timeout: c.Timeout,
		lock: make(chan struct{}, 1), encoder: newEncoder(c),
	}
	if !topicPattern.MatchString(k.topic) || k.topic == "." || k.topic == ".." {
		return nil, fmt.Errorf("kafka.topic: expected up to 249 letters, digits and ._-, except . and .., found %q", k.topic)
	}
	for _, broker := range k.brokers {
		if strings.Contains(broker, "@") { // the error must not quote a password
			return nil, errors.New("kafka.brokers: expected HOST:PORT, found an address with credentials: use kafka.sasl")
		}
		if _, port, _ := net.SplitHostPort(broker); !isValidPort(port) {
			return nil, fmt.Errorf("kafka.brokers: expected addresses such as kafka.example.com:9092, found %q", broker)
		}
	}
	k.options = []kgo.Opt{
		kgo.ClientID("tutti"), kgo.DialTLSConfig(tlsConfig), kgo.DisableClientMetrics(),
		kgo.DefaultProduceTopic(k.topic), kgo.AllowAutoTopicCreation(), kgo.MetadataMinAge(time.Second),
		kgo.ManualFlushing(), kgo.MaxBufferedRecords(maxFlushRecords),
		kgo.ProducerBatchMaxBytes(int32(c.MaxEventSize) + recordOverheadBytes),
	}
	if c.Kafka.SASL != (config.SASL{}) {
		mechanism, err := newMechanism(c.Kafka.SASL)
		if err != nil {
			return nil, err
		}
		k.options = append(k.options, kgo.SASL(mechanism))
	}
	ctx, cancel := context.WithTimeout(ctx, startupCheckTimeout)
	defer cancel()
	if err := k.connect(ctx); isMisconfiguration(err) {
		return nil, fmt.Errorf("check the settings kafka.sasl and tls: %w", err)
	} else if err != nil {
		log.Warn("Cannot connect to Kafka. Events are kept until a retry succeeds.", "error", err)
	}
	return k, nil
}

func newMechanism(c config.SASL) (sasl.Mechanism, error) {
	if c.Username == "" || c.Password == "" {
		return nil, errors.New("kafka.sasl: expected a username and a password")
	}
	switch strings.ToUpper(c.Mechanism) {
	case "PLAIN":
		return plain.Auth{User: c.Username, Pass: c.Password}.AsMechanism(), nil
	case "SCRAM-SHA-256":
		return scram.Auth{User: c.Username, Pass: c.Password}.AsSha256Mechanism(), nil
	case "SCRAM-SHA-512":
		return scram.Auth{User: c.Username, Pass: c.Password}.AsSha512Mechanism(), nil
	}
	return nil, fmt.Errorf("kafka.sasl.mechanism: expected PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512, found %q", c.Mechanism)
}

func isMisconfiguration(err error) bool {
	return errors.Is(err, kerr.SaslAuthenticationFailed) || errors.Is(err, kerr.UnsupportedSaslMechanism) ||
		errors.Is(err, kerr.IllegalSaslState) || errors.As(err, new(*tls.CertificateVerificationError))
}

// connect contacts all brokers at once and keeps the client of the first that responds. A single client would try them
// in order, so a silent broker would use up the time limit. Producing would hide connection errors behind a timeout.
func (k *kafka) connect(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	clients, failures := make([]*kgo.Client, len(k.brokers)), make([]error, len(k.brokers))
	var attempts sync.WaitGroup
	for i, broker := range k.brokers {
		attempts.Go(func() {
			if clients[i], failures[i] = k.connectThrough(ctx, broker); failures[i] == nil {
				cancel()
			}
		})
	}
	attempts.Wait()
	for _, client := range clients {
		if k.client == nil {
			k.client = client
		} else if client != nil {
			client.Close()
		}
	}
	if k.client == nil {
		return fmt.Errorf("connect to Kafka: %w", errors.Join(failures...))
	}
	return nil
}

// connectThrough returns a client that has discovered the cluster through one broker.
func (k *kafka) connectThrough(ctx context.Context, broker string) (*kgo.Client, error) {
	client, err := kgo.NewClient(append(slices.Clip(k.options), kgo.SeedBrokers(broker))...)
	if err != nil {
		return nil, err
	}
	if err := client.Ping(ctx); err != nil {
		client.Close()
		return nil, fmt.Errorf("broker %s: %w", broker, err)
	}
	return client, nil
}

func (k *kafka) target() string { return "kafka://" + strings.Join(k.brokers, ",") + "/" + k.topic }

func (k *kafka) close() {
	k.lock <- struct{}{}
	defer func() { <-k.lock }()
	k.disconnect()
}

func (k *kafka) disconnect() {
	if k.client != nil {
		k.client.Close()
	}
	k.client, k.buffer = nil, nil // a closing connection may still read the buffer
}

// Export implements stream.Sink.
func (k *kafka) Export(ctx context.Context, events []stream.Event) (int, error) {
	select {
	case k.lock <- struct{}{}:
		defer func() { <-k.lock }()
	case <-ctx.Done():
		return 0, ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, k.timeout)
	defer cancel()
	if k.client == nil {
		if err := k.connect(ctx); err != nil {
			return 0, err
		}
	}
	records := k.encode(events[:min(len(events), maxFlushRecords)])
	if err := k.produce(ctx, records); err != nil {
		k.disconnect()
		return 0, fmt.Errorf("produce to the topic %s: %w", k.topic, err)
	}
	return len(records), nil
}

// encode converts a prefix of events to records. Their key keeps a call hierarchy in one Kafka partition.
func (k *kafka) encode(events []stream.Event) []kgo.Record {
	records, b, now := make([]kgo.Record, 0, len(events)), k.buffer[:0], time.Now()
	for i := 0; i < len(events) && len(b) < maxFlushBytes; i++ {
		keyStart := len(b)
		b = strconv.AppendInt(b, originOf(events[i].Entity).rootInstance, 10)
		valueStart := len(b)
		b = k.encoder.append(b, &events[i])
		records = append(records,
			kgo.Record{Key: b[keyStart:valueStart], Value: b[valueStart:], Headers: recordHeaders, Timestamp: now})
	}
	k.buffer = b
	return records
}

// produce returns nil if the brokers have acknowledged all records.
func (k *kafka) produce(ctx context.Context, records []kgo.Record) error {
	result := make(chan error, 1) // the first failure, or nil after the last acknowledgment
	var acknowledged atomic.Int64
	onResult := func(_ *kgo.Record, err error) {
		if err != nil || acknowledged.Add(1) == int64(len(records)) {
			select {
			case result <- err:
			default:
			}
		}
	}
	for i := 0; i < len(records) && len(result) == 0; i++ {
		k.client.Produce(ctx, &records[i], onResult)
	}
	if len(result) == 0 {
		if err := k.client.Flush(ctx); err != nil {
			return fmt.Errorf("no acknowledgment within %s: %w", k.timeout, err)
		}
	}
	return <-result
}
