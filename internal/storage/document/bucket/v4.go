package bucket

import (
	"context"
	"crypto"
	"crypto/hmac"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/tutti-io/tutti/internal/storage/document"
)

const sevenDays = 7 * 24 * time.Hour // is what S3 and Google give a signature at most

// v4 is the signature that S3 and Google have in common, but for names.
type v4 struct {
	algorithm string
	prefix    string // of its parameters
	scope     string // what follows the day: the region, the service and the version
}

// sign adds a signature to the address of a request. It covers all headers that the request has by then, and not its content.
func (v v4) sign(r *http.Request, at time.Time, life time.Duration, key, token string, signature func(day, text string) ([]byte, error)) error {
	headers := map[string]string{"host": r.Host}
	for name, values := range r.Header {
		headers[strings.ToLower(name)] = strings.Join(values, ",")
	}
	var names []string
	for name := range headers {
		names = append(names, name)
	}
	slices.Sort(names)
	day := at.Format("20060102")
	query := r.URL.Query()
	query.Set(v.prefix+"Algorithm", v.algorithm)
	query.Set(v.prefix+"Credential", key+"/"+day+"/"+v.scope)
	query.Set(v.prefix+"Date", at.Format("20060102T150405Z"))
	query.Set(v.prefix+"Expires", strconv.FormatInt(int64(life/time.Second), 10))
	query.Set(v.prefix+"SignedHeaders", strings.Join(names, ";"))
	if token != "" {
		query.Set(v.prefix+"Security-Token", token)
	}
	r.URL.RawQuery = strings.ReplaceAll(query.Encode(), "+", "%20")
	var text strings.Builder
	fmt.Fprintf(&text, "%s\n%s\n%s\n", r.Method, r.URL.EscapedPath(), r.URL.RawQuery)
	for _, name := range names {
		fmt.Fprintf(&text, "%s:%s\n", name, headers[name])
	}
	fmt.Fprintf(&text, "\n%s\nUNSIGNED-PAYLOAD", strings.Join(names, ";"))
	sum := sha256.Sum256([]byte(text.String()))
	signed, err := signature(day, strings.Join([]string{v.algorithm, at.Format("20060102T150405Z"), day + "/" + v.scope, hex.EncodeToString(sum[:])}, "\n"))
	if err != nil {
		return err
	}
	r.URL.RawQuery += "&" + v.prefix + "Signature=" + hex.EncodeToString(signed)
	return nil
}

func mac(key []byte, text string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

// amazonKey is the key of a day and a region.
func amazonKey(secret, day, region string) []byte {
	return mac(mac(mac(mac([]byte("AWS4"+secret), day), region), "s3"), "aws4_request")
}

// s3 is the storage of Amazon, and of all that speak like it.
func s3(o *Options, base url.URL) cloud {
	keys := credentials.NewChainCredentials([]credentials.Provider{&credentials.EnvAWS{}, &credentials.FileAWSCredentials{}, &credentials.IAM{Region: o.Region}})
	if o.AccessKey != "" {
		keys = credentials.NewStaticV4(o.AccessKey, o.SecretKey, "")
	}
	client := &http.Client{Timeout: 10 * time.Second}
	v := v4{algorithm: "AWS4-HMAC-SHA256", prefix: "X-Amz-", scope: o.Region + "/s3/aws4_request"}
	return cloud{base: base, known: "X-Amz-Meta-", disposition: "Content-Disposition", longest: sevenDays, condition: byETag,
		sign: func(ctx context.Context, r *http.Request, at time.Time, life time.Duration) error {
			k, err := keys.GetWithContext(&credentials.CredContext{Client: client, Context: ctx})
			if err == nil && k.AccessKeyID == "" {
				err = fmt.Errorf("expected AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a file with credentials, or a role of this machine; found none of them")
			}
			if err != nil {
				return fmt.Errorf("%w: no credentials for the bucket '%s': %w", document.ErrStorage, o.Bucket, err)
			}
			return v.sign(r, at, life, k.AccessKeyID, k.SessionToken, func(day, text string) ([]byte, error) {
				return mac(amazonKey(k.SecretAccessKey, day, o.Region), text), nil
			})
		}}
}

var google = v4{algorithm: "GOOG4-RSA-SHA256", prefix: "X-Goog-", scope: "auto/storage/goog4_request"}

// gcs is the storage of Google, which speaks like S3 with names of its own.
func gcs(base url.URL, account string, key *rsa.PrivateKey) cloud {
	return cloud{base: base, known: "X-Goog-Meta-", disposition: "Content-Disposition", longest: sevenDays,
		condition: func(there http.Header) (name, value string) {
			if there == nil {
				return "X-Goog-If-Generation-Match", "0"
			}
			return "X-Goog-If-Generation-Match", there.Get("X-Goog-Generation")
		},
		sign: func(_ context.Context, r *http.Request, at time.Time, life time.Duration) error {
			return google.sign(r, at, life, account, "", func(_, text string) ([]byte, error) {
				sum := sha256.Sum256([]byte(text))
				return rsa.SignPKCS1v15(nil, key, crypto.SHA256, sum[:])
			})
		}}
}
