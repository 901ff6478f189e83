//go:build integration

package export

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	cryptorand "crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/rand/v2"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	libraries       = "../../bin/kafka/*"
	topicPartitions = 3
)

const brokerProperties = `process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://%[1]s,SASL_SSL://%[2]s,CONTROLLER://%[3]s
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT
controller.listener.names=CONTROLLER
controller.quorum.voters=1@%[3]s
log.dirs=%[4]s
num.partitions=%[5]d
log.cleaner.enable=false
broker.heartbeat.interval.ms=500
broker.session.timeout.ms=4000
ssl.keystore.type=PEM
ssl.keystore.location=%[6]s
ssl.truststore.type=PEM
ssl.truststore.location=%[6]s
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
%[7]s.ssl.client.auth=required
%[7]s.plain.sasl.jaas.config=%[8]s.plain.PlainLoginModule required user_tutti="right";
%[7]s.scram-sha-256.sasl.jaas.config=%[8]s.scram.ScramLoginModule required;
%[7]s.scram-sha-512.sasl.jaas.config=%[8]s.scram.ScramLoginModule required;
`

// broker is a single Kafka node. Its secure address requires TLS, a client certificate and SASL as tutti:right.
type broker struct {
	*process
	owner                  testing.TB // a restarted broker must outlive the subtest that restarts it
	address, secureAddress string
	keyPair                string // PEM file with the key and the self-signed certificate of both broker and clients
	properties             string
}

func javaCommand(args ...string) []string {
	return append([]string{"java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", libraries,
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info",
	}, args...)
}

func startBroker(t testing.TB) *broker {
	jars, _ := filepath.Glob(libraries)
	if _, err := exec.LookPath("java"); err != nil || len(jars) == 0 {
		t.Skip("SKIPPED: Kafka needs Java and make test-servers")
	}
	b := &broker{owner: t, keyPair: writeKeyPair(t)}
	for range 5 {
		// The ports must survive a restart, so they are below the range that the kernel assigns to other sockets.
		port := 10_000 + rand.IntN(15_000)
		address := func(offset int) string { return fmt.Sprint("127.0.0.1:", port+offset) }
		b.address, b.secureAddress = address(0), address(1)
		b.properties = writeFile(t, fmt.Sprintf(brokerProperties, b.address, b.secureAddress, address(2), t.TempDir(),
			topicPartitions, b.keyPair, "listener.name.sasl_ssl", "org.apache.kafka.common.security"))
		format := javaCommand("kafka.tools.StorageTool", "format", "-t", "dHV0dGktdGVzdC1rYWZrYQ", "-c", b.properties,
			"-S", "SCRAM-SHA-256=[name=tutti,password=right]", "-S", "SCRAM-SHA-512=[name=tutti,password=right]")
		if out, err := exec.Command(format[0], format[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("format Kafka's storage: %v\n%s", err, out)
		}
		if b.tryStart() {
			return b
		}
	}
	t.Fatal("found no free ports for Kafka")
	return nil
}

// tryStart starts the broker, and returns false if one of its ports is in use.
func (b *broker) tryStart() bool {
	var ready []string
	b.process, ready = startProcess(b.owner, "Kafka Server started", javaCommand("kafka.Kafka", b.properties)...)
	if ready == nil && !strings.Contains(b.output(), "BindException") {
		b.owner.Fatal("Kafka exited")
	}
	return ready != nil
}

func writeKeyPair(t testing.TB) string {
	key, err := ecdsa.GenerateKey(elliptic.P256(), cryptorand.Reader)
	check(t, err)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: "test"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour)}
	certificate, err := x509.CreateCertificate(cryptorand.Reader, template, template, &key.PublicKey, key)
	check(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	check(t, err)
	return writeFile(t, string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))+
		string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})))
}

// readTopic returns all records of a topic. It appends an empty record to each partition to recognize the end.
func (b *broker) readTopic(t testing.TB, topic string) (records []*kgo.Record) {
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	client, err := kgo.NewClient(kgo.SeedBrokers(b.address), kgo.ConsumeTopics(topic), kgo.DisableClientMetrics(),
		kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.FetchMaxWait(100*time.Millisecond))
	check(t, err)
	defer client.Close()
	for p := range int32(topicPartitions) {
		check(t, client.ProduceSync(ctx, &kgo.Record{Topic: topic, Partition: p}).FirstErr())
	}
	for ended := 0; ended < topicPartitions; check(t, ctx.Err()) {
		for _, r := range client.PollFetches(ctx).Records() {
			if r.Value == nil {
				ended++
			} else {
				records = append(records, r)
			}
		}
	}
	return records
}
