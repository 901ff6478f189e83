package storage

import (
	"crypto"
	"crypto/hmac"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sort"
	"strings"
	"time"
)

var errSignature = errors.New("the signature is another")

func hmacOf(key []byte, text string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

// canonical makes of a request, as it came over the wire, what S3 and Google sign.
func canonical(r *http.Request, prefix, algorithm string) (text, scope string, err error) {
	path, raw, _ := strings.Cut(r.RequestURI, "?")
	var query []string
	for pair := range strings.SplitSeq(raw, "&") {
		if !strings.HasPrefix(pair, prefix+"Signature=") {
			query = append(query, pair)
		}
	}
	sort.Strings(query)
	given := r.URL.Query()
	at, err := time.Parse("20060102T150405Z", given.Get(prefix+"Date"))
	life, err2 := time.ParseDuration(given.Get(prefix+"Expires") + "s")
	if err != nil || err2 != nil || given.Get(prefix+"Algorithm") != algorithm || time.Now().After(at.Add(life)) || life > 7*24*time.Hour {
		return "", "", fmt.Errorf("it is not signed, or not for now: %v", given)
	}
	var headers strings.Builder
	signed := strings.Split(given.Get(prefix+"SignedHeaders"), ";")
	for _, name := range signed {
		value := strings.Join(r.Header.Values(name), ",")
		if name == "host" {
			value = r.Host
		}
		headers.WriteString(name + ":" + strings.Join(strings.Fields(value), " ") + "\n")
	}
	for name := range r.Header {
		lower := strings.ToLower(name)
		if strings.HasPrefix(lower, strings.ToLower(prefix)) && !strings.Contains(";"+strings.Join(signed, ";")+";", ";"+lower+";") {
			return "", "", errors.New("the header " + name + " is not signed")
		}
	}
	request := strings.Join([]string{r.Method, path, strings.Join(query, "&"), headers.String(), strings.Join(signed, ";"), "UNSIGNED-PAYLOAD"}, "\n")
	sum := sha256.Sum256([]byte(request))
	_, scope, _ = strings.Cut(given.Get(prefix+"Credential"), "/")
	return strings.Join([]string{algorithm, given.Get(prefix + "Date"), scope, hex.EncodeToString(sum[:])}, "\n"), scope, nil
}

func (s *Server) signedS3(r *http.Request) error {
	text, scope, err := canonical(r, "X-Amz-", "AWS4-HMAC-SHA256")
	if err != nil {
		return err
	}
	key := []byte("AWS4" + Secret)
	for part := range strings.SplitSeq(scope, "/") {
		key = hmacOf(key, part)
	}
	given := r.URL.Query()
	if !strings.HasSuffix(scope, "/"+Region+"/s3/aws4_request") || !strings.HasPrefix(given.Get("X-Amz-Credential"), Account+"/") ||
		given.Get("X-Amz-Signature") != hex.EncodeToString(hmacOf(key, text)) {
		return errSignature
	}
	return nil
}

func (s *Server) signedGCS(r *http.Request) error {
	text, _, err := canonical(r, "X-Goog-", "GOOG4-RSA-SHA256")
	if err != nil {
		return err
	}
	signature, err := hex.DecodeString(r.URL.Query().Get("X-Goog-Signature"))
	if err != nil {
		return err
	}
	sum := sha256.Sum256([]byte(text))
	return rsa.VerifyPKCS1v15(&s.key.PublicKey, crypto.SHA256, sum[:], signature)
}

func (s *Server) signedAzure(r *http.Request) error {
	q, key := r.URL.Query(), []byte("secret")
	until, err := time.Parse(time.RFC3339, q.Get("se"))
	needs := map[string]string{http.MethodGet: "r", http.MethodHead: "r", http.MethodPut: "w", http.MethodDelete: "d"}[r.Method]
	if err != nil || time.Now().After(until) || !strings.Contains(q.Get("sp"), needs) {
		return errors.New("it is not signed for this, or not for now")
	}
	path, err := url.PathUnescape(r.URL.EscapedPath())
	if err != nil {
		return err
	}
	lines := []string{q.Get("sp"), q.Get("st"), q.Get("se"), "/blob/" + Account + path, q.Get("si"), q.Get("sip"), q.Get("spr"), q.Get("sv"), q.Get("sr"),
		q.Get("sst"), q.Get("ses"), q.Get("rscc"), q.Get("rscd"), q.Get("rsce"), q.Get("rscl"), q.Get("rsct")}
	if q.Get("sig") != base64.StdEncoding.EncodeToString(hmacOf(key, strings.Join(lines, "\n"))) {
		return errSignature
	}
	return nil
}
