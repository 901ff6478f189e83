package bucket

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strings"
	"testing"
	"time"
)

// TestSignaturesAreThoseOfTheClouds compares with what they have published: Amazon in the documentation of signed addresses, Google as a suite of
// conformance tests. Google's is compared before the key comes in.
func TestSignaturesAreThoseOfTheClouds(t *testing.T) {
	r, err := http.NewRequest(http.MethodGet, "https://examplebucket.s3.amazonaws.com/test.txt", http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	amazon := v4{algorithm: "AWS4-HMAC-SHA256", prefix: "X-Amz-", scope: "us-east-1/s3/aws4_request"}
	err = amazon.sign(r, time.Date(2013, 5, 24, 0, 0, 0, 0, time.UTC), 24*time.Hour, "AKIAIOSFODNN7EXAMPLE", "", func(day, text string) ([]byte, error) {
		return mac(amazonKey("wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", day, "us-east-1"), text), nil
	})
	if want := "aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404"; err != nil || !strings.HasSuffix(r.URL.RawQuery, "&X-Amz-Signature="+want) {
		t.Errorf("%s, %v", r.URL, err)
	}

	for name, want := range map[string]string{
		"test-object": "00e2fb794ea93d7adb703edaebdd509821fcc7d4f1a79ac5c8d2b394df109320",
		"/path/with/slashes/under_score/amper&sand/file.ext": "63c601ecd6ccfec84f1113fc906609cbdf7651395f4300cecd96ddd2c35164f8",
	} {
		base, err := at("https://storage.googleapis.com", "test-bucket")
		if err != nil {
			t.Fatal(err)
		}
		s := &Store{cloud: cloud{base: base}}
		r, err := s.request(t.Context(), http.MethodGet, name, http.Header{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		err = google.sign(r, time.Date(2019, 2, 1, 9, 0, 0, 0, time.UTC), 10*time.Second, "test-iam-credentials@dummy-project-id.iam.gserviceaccount.com", "",
			func(_, text string) ([]byte, error) {
				if !strings.HasSuffix(text, "\n20190201/auto/storage/goog4_request\n"+want) {
					t.Errorf("%s: %q, want %s", name, text, want)
				}
				sum := sha256.Sum256([]byte(text))
				return sum[:], nil
			})
		if err != nil || len(r.URL.Query().Get("X-Goog-Signature")) != hex.EncodedLen(sha256.Size) {
			t.Errorf("%s, %v", r.URL, err)
		}
	}
}
