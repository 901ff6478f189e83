package config

import (
	"reflect"
	"strings"
	"testing"
)

func TestDocumentStoreSettings(t *testing.T) {
	amazon := DocumentStore{Kind: "aws", Bucket: "b", Prefix: "p/", Region: "eu-central-1", KeepDays: 30}
	for name, tc := range map[string]struct {
		yaml string
		env  []string
		id   string
		want DocumentStore
	}{
		"variables": {"", []string{"DOCUMENT_DEFAULT_STORE_ID=AWS",
			"DOCUMENT_STORE_AWS_CLASS=io.camunda.document.store.aws.AwsDocumentStoreProvider", "DOCUMENT_STORE_AWS_BUCKET=b",
			"DOCUMENT_STORE_AWS_BUCKET_PATH=p/", "DOCUMENT_STORE_AWS_BUCKET_TTL=30", "AWS_REGION=eu-central-1",
			"DOCUMENT_THREAD_POOL_SIZE=5"}, "AWS", amazon},
		"properties": {
			"camunda.document: {default-store-id: my-files, aws.my-files: {bucket-name: b, bucket-path: p/, bucket-ttl: 30}}",
			[]string{"AWS_REGION=eu-central-1"}, "my-files", amazon},
		"our names": {
			"tutti.documents: {store: files, stores.files: {kind: aws, bucket: b, prefix: p/, region: eu-central-1, ttl: 30}}",
			[]string{"AWS_REGION=elsewhere"}, "files", amazon},
		"Google": {"tutti.documents.store: gcp", []string{
			"DOCUMENT_STORE_GCP_CLASS=io.camunda.document.store.gcp.GcpDocumentStoreProvider", "DOCUMENT_STORE_GCP_BUCKET=b",
			"GOOGLE_APPLICATION_CREDENTIALS=/key.json"}, "gcp", DocumentStore{Kind: "gcp", Bucket: "b", KeyFile: "/key.json"}},
		"Azure": {"camunda.document: {default-store-id: a, azure.a: {container-name: b, container-path: p, " +
			"connection-string: AccountName=n;AccountKey=a2V5}}", nil, "a",
			DocumentStore{Kind: "azure", Bucket: "b", Prefix: "p", Connection: "AccountName=n;AccountKey=a2V5"}},
		"a server like Amazon's": {"tutti.documents: {store: s, stores.s: {kind: aws, bucket: b, endpoint: " +
			"'https://s.example.com', access-key: a, secret-key: '${SECRET}'}}", []string{"SECRET=x"}, "s",
			DocumentStore{Kind: "aws", Bucket: "b", Endpoint: "https://s.example.com", AccessKey: "a", SecretKey: "x"}},
		"the cluster's own": {"", []string{"DOCUMENT_DEFAULT_STORE_ID=inmemory",
			"DOCUMENT_STORE_INMEMORY_CLASS=io.camunda.document.store.inmemory.InMemoryDocumentStoreProvider"}, "inmemory",
			DocumentStore{}},
	} {
		t.Run(name, func(t *testing.T) {
			c, warnings, err := load(t, tc.yaml, tc.env, nil)
			if err != nil || len(warnings) > 0 {
				t.Fatal(warnings, err)
			}
			if got, exists := c.DocumentStores[normalize(tc.id)]; !exists || !reflect.DeepEqual(got, tc.want) ||
				c.DocumentStore != tc.id {
				t.Errorf("got %+v, default %s", c.DocumentStores, c.DocumentStore)
			}
		})
	}
}

func TestInvalidDocumentStores(t *testing.T) {
	for yaml, want := range map[string]string{
		"tutti.documents.stores.a.kind: ftp":                           "expected aws, gcp, azure",
		"tutti.documents.stores.a.bucket: b":                           "tutti.documents.stores.a.kind",
		"tutti.documents.stores.a: {kind: aws, buckets: b}":            "expected kind, bucket",
		"tutti.documents.stores.a: {kind: aws, bucket: b, ttl: month}": "number of days",
		"tutti.documents: {store: b, stores.a.kind: aws}":              `a, local, found "b"`,
	} {
		if _, _, err := load(t, yaml, nil, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", yaml, err, want)
		}
	}
	_, warnings, err := load(t, "", []string{"DOCUMENT_STORE_LOCAL_CLASS=a.LocalStorageDocumentStoreProvider",
		"DOCUMENT_STORE_LOCAL_PATH=/files"}, nil)
	if err != nil || len(warnings) != 1 || !strings.Contains(warnings[0].Text, "data directory") {
		t.Errorf("local store path: %v, %v", warnings, err)
	}
}
