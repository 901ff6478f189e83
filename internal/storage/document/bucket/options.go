package bucket

import (
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
)

// The kinds of storage.
const (
	S3    = "aws"
	GCS   = "gcp"
	Azure = "azure"
)

// Options say where a bucket is and who may use it.
type Options struct {
	Kind   string // S3, GCS or Azure
	Bucket string // its name; with Azure that of the container
	Prefix string // of the names of all objects; a slash follows it

	Endpoint string // address of the storage, where it is not the one that the kind is named after
	Region   string // S3: where the bucket lies

	AccessKey, SecretKey string // S3: left out, the environment, a file or a role of the machine has them, as with Amazon's own tools
	KeyFile              string // GCS: the key of a service account, in JSON
	Connection           string // Azure: the connection string of the account, with its key

	// KeepDays is the age in days at which a rule of the S3 bucket removes objects. One that is to live longer is tagged NoAutoDelete=true, for the rule to spare.
	KeepDays int
}

// Open checks the options. It asks the storage for nothing; now is the clock by which documents expire, in Unix milliseconds.
func Open(o Options, now func() int64) (*Store, error) {
	if o.Bucket == "" {
		return nil, errors.New("expected the name of a bucket, found none")
	}
	if o.Prefix != "" && !strings.HasSuffix(o.Prefix, "/") {
		o.Prefix += "/"
	}
	s := &Store{o: o, now: now, client: newClient(), pause: firstPause}
	var err error
	switch o.Kind {
	case S3:
		err = s.openS3()
	case GCS:
		err = s.openGCS()
	case Azure:
		err = s.openAzure()
	default:
		err = fmt.Errorf("expected the kind %s, %s or %s, found %q", S3, GCS, Azure, o.Kind)
	}
	if err != nil {
		return nil, err
	}
	return s, nil
}

// at is the address of a bucket below that of a storage.
func at(endpoint, bucket string) (url.URL, error) {
	u, err := url.Parse(endpoint)
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || u.User != nil || u.RawQuery != "" {
		return url.URL{}, errors.New("expected as endpoint the address of the storage, such as https://storage.example.com, without a user and parameters")
	}
	return url.URL{Scheme: u.Scheme, Host: u.Host, Path: strings.TrimSuffix(u.Path, "/") + "/" + bucket}, nil
}

func (s *Store) openS3() error {
	o := &s.o
	if (o.AccessKey == "") != (o.SecretKey == "") {
		return errors.New("expected an access key and its secret, found one of them")
	}
	if o.Region == "" {
		if o.Endpoint == "" {
			return errors.New("expected the region in which the bucket lies, as AWS_REGION or the store's region, found none")
		}
		o.Region = "us-east-1" // is what storages of others take that have none
	}
	if o.Endpoint != "" {
		base, err := at(o.Endpoint, o.Bucket)
		s.cloud = s3(o, base)
		return err
	}
	domain := "amazonaws.com"
	if strings.HasPrefix(o.Region, "cn-") {
		domain += ".cn"
	}
	base := url.URL{Scheme: "https", Host: o.Bucket + ".s3." + o.Region + "." + domain}
	if strings.Contains(o.Bucket, ".") { // no certificate is for such a name
		base = url.URL{Scheme: "https", Host: "s3." + o.Region + "." + domain, Path: "/" + o.Bucket}
	}
	s.cloud = s3(o, base)
	return nil
}

func (s *Store) openGCS() error {
	const expected = "expected as GOOGLE_APPLICATION_CREDENTIALS, or the store's key file, a file with the key of a service account"
	if s.o.KeyFile == "" {
		return errors.New(expected + ", found none; identities that a machine has without a key are not built")
	}
	text, err := os.ReadFile(s.o.KeyFile)
	if err != nil {
		return fmt.Errorf("%s: %w", expected, err)
	}
	var account struct {
		Email string `json:"client_email"`
		Key   string `json:"private_key"`
	}
	if err := json.Unmarshal(text, &account); err != nil || account.Email == "" {
		return fmt.Errorf("%s, found something else in %s", expected, s.o.KeyFile)
	}
	block, _ := pem.Decode([]byte(account.Key))
	if block == nil {
		return fmt.Errorf("%s, found no private_key in %s", expected, s.o.KeyFile)
	}
	parsed, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	key, ok := parsed.(*rsa.PrivateKey)
	if err != nil || !ok {
		return fmt.Errorf("%s, found a private_key of another form in %s", expected, s.o.KeyFile)
	}
	endpoint := s.o.Endpoint
	if endpoint == "" {
		endpoint = "https://storage.googleapis.com"
	}
	base, err := at(endpoint, s.o.Bucket)
	s.cloud = gcs(base, account.Email, key)
	return err
}

func (s *Store) openAzure() error {
	if s.o.Connection == "" {
		return errors.New("expected the connection string of the storage account, found none; identities that a machine has without a key are not built")
	}
	values := map[string]string{"EndpointSuffix": "core.windows.net", "DefaultEndpointsProtocol": "https"}
	for part := range strings.SplitSeq(s.o.Connection, ";") {
		if name, value, ok := strings.Cut(strings.TrimSpace(part), "="); ok {
			values[name] = value
		}
	}
	key, err := base64.StdEncoding.DecodeString(values["AccountKey"])
	if err != nil || len(key) == 0 || values["AccountName"] == "" {
		return errors.New("expected a connection string with AccountName and AccountKey")
	}
	endpoint := s.o.Endpoint
	if endpoint == "" {
		endpoint = values["BlobEndpoint"]
	}
	if endpoint == "" {
		endpoint = values["DefaultEndpointsProtocol"] + "://" + values["AccountName"] + ".blob." + values["EndpointSuffix"]
	}
	base, err := at(endpoint, s.o.Bucket)
	s.cloud = azure(base, values["AccountName"], key, s.o.Bucket)
	return err
}
