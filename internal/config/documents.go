package config

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// DocumentStore configures a document store in object storage.
type DocumentStore struct {
	Kind   string // aws, gcp or azure; empty for an alias of the built-in store
	Bucket string
	Prefix string // object name prefix

	Endpoint string // overrides the provider's default URL
	Region   string // aws

	AccessKey, SecretKey string // aws
	KeyFile              string // gcp: path of a service account key
	Connection           string // azure: connection string of the account

	KeepDays int // aws: expiration of the bucket's lifecycle rule
}

// documentSettings selects the default store. applyDocumentStoreKey parses the stores themselves.
var documentSettings = []setting{
	{
		name: "documents.store", flag: "document-store", defaultValue: "local",
		aliases: []string{"camunda.document.default-store-id", "document.default.store.id"},
		usage:   `default document store; "local" is the built-in store in the data directory`,
		set:     stringSetter(func(c *Config) *string { return &c.DocumentStore }),
	},
}

const maxDocumentStores = 100

// storeKinds maps kind names and Camunda 8 provider classes to DocumentStore.Kind.
var storeKinds = map[string]string{
	"aws": "aws", "gcp": "gcp", "azure": "azure", "inmemory": "", "local": "",
	"awsdocumentstoreprovider": "aws", "gcpdocumentstoreprovider": "gcp", "azureblobdocumentstoreprovider": "azure",
	"inmemorydocumentstoreprovider": "", "localstoragedocumentstoreprovider": "",
}

// storeFields maps Tutti's and Camunda 8's property names to the string fields of a store.
var storeFields = map[string]func(*DocumentStore) *string{
	"bucket": bucketField, "bucketname": bucketField, "container": bucketField, "containername": bucketField,
	"prefix": prefixField, "bucketpath": prefixField, "containerpath": prefixField,
	"endpoint":         func(o *DocumentStore) *string { return &o.Endpoint },
	"region":           func(o *DocumentStore) *string { return &o.Region },
	"accesskey":        func(o *DocumentStore) *string { return &o.AccessKey },
	"secretkey":        func(o *DocumentStore) *string { return &o.SecretKey },
	"keyfile":          func(o *DocumentStore) *string { return &o.KeyFile },
	"connectionstring": func(o *DocumentStore) *string { return &o.Connection },
}

func bucketField(o *DocumentStore) *string { return &o.Bucket }
func prefixField(o *DocumentStore) *string { return &o.Prefix }

// parseStoreKey splits a document store key into the store's name, its kind (if the key includes it) and the field.
func parseStoreKey(normalized string) (name, kind, field string, ok bool) {
	if rest, isTutti := strings.CutPrefix(normalized, "tutti.documents.stores."); isTutti {
		name, field, ok = strings.Cut(rest, ".")
		return name, "", field, ok
	}
	if rest, variable := strings.CutPrefix(normalized, "document.store."); variable { // DOCUMENT_STORE_AWS_BUCKET_PATH
		name, field, ok = strings.Cut(rest, ".")
		return name, "", strings.ReplaceAll(field, ".", ""), ok
	}
	if rest, isCamunda := strings.CutPrefix(normalized, "camunda.document."); isCamunda {
		kind, rest, _ = strings.Cut(rest, ".")
		name, field, _ = strings.Cut(rest, ".")
		_, ok = storeKinds[kind]
		return name, kind, field, ok && name != ""
	}
	return "", "", "", false
}

// applyDocumentStoreKey applies k if it configures a document store, and reports whether it does.
func (c *Config) applyDocumentStoreKey(k key) (handled bool, warning string, err error) {
	name, kind, field, ok := parseStoreKey(k.normalized)
	if !ok {
		return false, "", nil
	}
	o, exists := c.DocumentStores[name]
	if !exists && len(c.DocumentStores) == maxDocumentStores {
		return true, "", fmt.Errorf("expected at most %d document stores", maxDocumentStores)
	}
	if c.DocumentStores == nil {
		c.DocumentStores = map[string]DocumentStore{}
	}
	if kind != "" {
		o.Kind = storeKinds[kind]
	}
	value := strings.TrimSpace(k.value)
	switch set := storeFields[field]; {
	case set != nil:
		*set(&o) = value
	case field == "kind" || field == "class":
		word := normalize(value[strings.LastIndex(value, ".")+1:])
		if o.Kind, ok = storeKinds[word]; !ok {
			return true, "", fmt.Errorf("expected aws, gcp, azure or local, found %q", shorten(value))
		}
	case field == "ttl" || field == "bucketttl":
		if o.KeepDays, err = strconv.Atoi(value); err != nil || o.KeepDays < 0 {
			return true, "", fmt.Errorf("expected a number of days, found %q", shorten(value))
		}
	case field == "path":
		warning = "ignored: local documents are stored in the data directory"
	case field == "forcepathstyle" || field == "chunkedencodingenabled":
		warning = "ignored: path-style addressing is used whenever an endpoint is set, and the upload encoding is not " +
			"configurable"
	case field == "" && kind != "": // a store without properties
	case isTuttiKey(k.normalized):
		return true, "", fmt.Errorf("expected kind, bucket, prefix, endpoint, region, access-key, secret-key, key-file, "+
			"connection-string or ttl, found %q", shorten(field))
	default:
		return true, "unknown key", nil
	}
	c.DocumentStores[name] = o
	return true, warning, nil
}

// completeStores fills in defaults from the cloud providers' environment variables and validates the stores.
func (c *Config) completeStores(env map[string]string) error {
	for name, o := range c.DocumentStores {
		switch {
		case o.Kind == "aws":
			o.Region = cmp.Or(o.Region, env["AWS_REGION"], env["AWS_DEFAULT_REGION"])
			o.Endpoint = cmp.Or(o.Endpoint, env["AWS_ENDPOINT_URL_S3"], env["AWS_ENDPOINT_URL"])
		case o.Kind == "gcp":
			o.KeyFile = cmp.Or(o.KeyFile, env["GOOGLE_APPLICATION_CREDENTIALS"])
		case o.Kind == "" && o != (DocumentStore{}):
			return errors.New("the document store '" + name + "' has no kind: expected tutti.documents.stores." + name +
				".kind to be aws, gcp or azure")
		}
		c.DocumentStores[name] = o
	}
	if name := normalize(c.DocumentStore); name != "local" && name != "inmemory" {
		if _, exists := c.DocumentStores[name]; !exists {
			names := []string{"local"}
			for other := range c.DocumentStores {
				names = append(names, other)
			}
			slices.Sort(names)
			return fmt.Errorf("expected tutti.documents.store to be one of %s, found %q",
				strings.Join(slices.Compact(names), ", "), c.DocumentStore)
		}
	}
	return nil
}
