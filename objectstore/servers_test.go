//go:build integration

package objectstore

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/fsouza/fake-gcs-server/fakestorage"
)

func init() {
	backends["SeaweedFS"] = backend{start: startSeaweedFS, external: true}
	backends["Azurite"] = backend{start: startAzurite, external: true}
	backends["fake-gcs-server"] = backend{start: startFakeGCS}
}

func startSeaweedFS(t *testing.T) Config {
	dir, ports := t.TempDir(), freePorts(t, 8)
	identities := filepath.Join(dir, "s3.json")
	// The second identity has the minimal permissions. An administrator's uploads would create missing buckets.
	must(t, os.WriteFile(identities, []byte(`{"identities":[
		{"name":"admin","credentials":[{"accessKey":"admin","secretKey":"secret"}],"actions":["Admin"]},
		{"name":"tutti","credentials":[{"accessKey":"tutti","secretKey":"secret"}],"actions":["Read","Write","List"]}
	]}`), 0o600))
	args := []string{"server", "-dir=" + dir, "-ip=127.0.0.1", "-s3", "-s3.config=" + identities, "-s3.port.iceberg=0",
		"-master.volumeSizeLimitMB=512", "-volume.max=30", "-volume.minFreeSpace=0", "-master.telemetry=false"}
	for i, service := range []string{"s3", "master", "volume", "filer"} {
		args = append(args, "-"+service+".port="+ports[2*i], "-"+service+".port.grpc="+ports[2*i+1])
	}
	config := Config{
		Kind: S3, Endpoint: "http://127.0.0.1:" + ports[0], Bucket: "documents", AccessKey: "admin", SecretKey: "secret",
	}
	bucket, err := s3Provider{}.open(config)
	must(t, err)
	var client *s3.Client
	bucket.As(&client)
	startServer(t, "weed", args, func() error {
		_, _ = client.CreateBucket(t.Context(), &s3.CreateBucketInput{Bucket: &config.Bucket})
		return bucket.WriteAll(t.Context(), "ready", []byte("ready"), nil)
	})
	config.AccessKey = "tutti"
	return config
}

func startAzurite(t *testing.T) Config {
	port := freePorts(t, 1)[0]
	t.Setenv("AZURITE_ACCOUNTS", "tutti:c2VjcmV0")
	config := Config{
		Kind: Azure, Endpoint: "http://127.0.0.1:" + port + "/tutti", Bucket: "documents",
		Connection: "AccountName=tutti;AccountKey=c2VjcmV0",
	}
	bucket, err := azureProvider{}.open(config)
	must(t, err)
	var client *container.Client
	bucket.As(&client)
	args := []string{"--blobPort", port, "--location", t.TempDir(), "--skipApiVersionCheck", "--disableTelemetry",
		"--silent"}
	startServer(t, "azurite-blob", args, func() error {
		_, err := client.Create(t.Context(), nil)
		return err
	})
	return config
}

func startFakeGCS(t *testing.T) Config {
	server, err := fakestorage.NewServerWithOptions(fakestorage.Options{
		Scheme: "http", Host: "127.0.0.1", PublicHost: "127.0.0.1",
	})
	must(t, err)
	t.Cleanup(server.Stop)
	server.CreateBucketWithOpts(fakestorage.CreateBucketOpts{Name: "documents"})
	tokens := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"access_token":"token","token_type":"Bearer"}`)
	}))
	t.Cleanup(tokens.Close)
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	must(t, err)
	account, err := json.Marshal(map[string]string{
		"type": "service_account", "client_email": "tutti@example.com", "token_uri": tokens.URL,
		"private_key": string(pem.EncodeToMemory(&pem.Block{
			Type:  "RSA PRIVATE KEY",
			Bytes: x509.MarshalPKCS1PrivateKey(key),
		})),
	})
	must(t, err)
	keyFile := filepath.Join(t.TempDir(), "account.json")
	must(t, os.WriteFile(keyFile, account, 0o600))
	return Config{Kind: GCS, Endpoint: server.URL(), Bucket: "documents", KeyFile: keyFile}
}

// startServer runs a program until the test ends, and polls it until ready succeeds.
func startServer(t *testing.T, program string, args []string, ready func() error) {
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("%s is not on the PATH; make test-integration installs it", program)
	}
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	defer log.Close()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stdout, cmd.Stderr = log, log
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	poll, timeout := time.Tick(200*time.Millisecond), time.After(3*time.Minute)
	for err := ready(); err != nil; err = ready() {
		select {
		case <-poll:
		case <-timeout:
			output, _ := os.ReadFile(log.Name())
			t.Fatalf("%s did not start: %v\n%s", program, err, output)
		}
	}
}

func freePorts(t *testing.T, n int) (ports []string) {
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		defer listener.Close()
		ports = append(ports, strconv.Itoa(listener.Addr().(*net.TCPAddr).Port))
	}
	return ports
}
