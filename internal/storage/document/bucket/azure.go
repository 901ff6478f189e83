package bucket

import (
	"context"
	"encoding/base64"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// azureVersion is that of the signature's form.
const azureVersion = "2020-12-06"

// azure is the storage of Microsoft, with the key of an account.
func azure(base url.URL, account string, key []byte, container string) cloud {
	prefix := strings.TrimSuffix(base.Path, "/"+container) // of storages that have the account in their path
	return cloud{base: base, known: "X-Ms-Meta-", disposition: "X-Ms-Blob-Content-Disposition", longest: 365 * 24 * time.Hour, condition: byETag,
		put: map[string]string{"X-Ms-Blob-Type": "BlockBlob"},
		sign: func(_ context.Context, r *http.Request, at time.Time, life time.Duration) error {
			may := map[string]string{http.MethodPut: "cw", http.MethodDelete: "d"}[r.Method]
			if may == "" {
				may = "r"
			}
			until := at.Add(life).Format("2006-01-02T15:04:05Z")
			// What is allowed, from and until when, to what; a policy, addresses and protocols that there are none of; the version; that it is an object; then
			// a snapshot, an encryption and five headers, of which there are none either.
			text := strings.Join([]string{may, "", until, "/blob/" + account + strings.TrimPrefix(r.URL.Path, prefix), "", "", "", azureVersion, "b", "", "", "", "", "", "", ""}, "\n")
			r.URL.RawQuery = url.Values{"sv": {azureVersion}, "sr": {"b"}, "sp": {may}, "se": {until}, "sig": {base64.StdEncoding.EncodeToString(mac(key, text))}}.Encode()
			return nil
		}}
}
