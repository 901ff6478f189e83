package config

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// DocumentStore is a store of documents that lies elsewhere: a bucket and who may use it.
type DocumentStore struct {
	Kind   string // aws, gcp or azure; "": another name of the store that the cluster has anyway
	Bucket string
	Prefix string // of the names of all objects

	Endpoint string // address of the storage, where it is not the one that the kind is named after
	Region   string // aws

	AccessKey, SecretKey string // aws
	KeyFile              string // gcp: JSON with the key of a service account
	Connection           string // azure: connection string of the account

	KeepDays int // aws: age at which a rule of the bucket removes objects
}

// documentSettings name the store that is meant where none is named. The stores themselves are a tree, which documentStore reads.
var documentSettings = []setting{
	{
		name: "documents.store", flag: "document-store", fallback: "local",
		aliases: []string{"camunda.document.default-store-id", "document.default.store.id"},
		usage:   `store that takes documents when none is named; "local" is the cluster's own, in its data folder`,
		set:     text(func(c *Config) *string { return &c.DocumentStore }),
	},
}

// maxStores bounds the stores of documents.
const maxStores = 100

// storeKinds lead from the original's words for a kind of store to ours; an empty one is the store that the cluster has anyway.
var storeKinds = map[string]string{
	"aws": "aws", "gcp": "gcp", "azure": "azure", "inmemory": "", "local": "",
	"awsdocumentstoreprovider": "aws", "gcpdocumentstoreprovider": "gcp", "azureblobdocumentstoreprovider": "azure",
	"inmemorydocumentstoreprovider": "", "localstoragedocumentstoreprovider": "",
}

// storeFields are what a store can be told, by our names and those of the original.
var storeFields = map[string]func(*DocumentStore) *string{
	"bucket": bucketName, "bucketname": bucketName, "container": bucketName, "containername": bucketName,
	"prefix": bucketPrefix, "bucketpath": bucketPrefix, "containerpath": bucketPrefix,
	"endpoint":         func(o *DocumentStore) *string { return &o.Endpoint },
	"region":           func(o *DocumentStore) *string { return &o.Region },
	"accesskey":        func(o *DocumentStore) *string { return &o.AccessKey },
	"secretkey":        func(o *DocumentStore) *string { return &o.SecretKey },
	"keyfile":          func(o *DocumentStore) *string { return &o.KeyFile },
	"connectionstring": func(o *DocumentStore) *string { return &o.Connection },
}

func bucketName(o *DocumentStore) *string   { return &o.Bucket }
func bucketPrefix(o *DocumentStore) *string { return &o.Prefix }

// storeKey tells which store a key is about, and what it says of it. The kind is part of some names.
func storeKey(relaxed string) (name, kind, field string, ok bool) {
	if rest, own := strings.CutPrefix(relaxed, "tutti.documents.stores."); own {
		name, field, ok = strings.Cut(rest, ".")
		return name, "", field, ok
	}
	if rest, variable := strings.CutPrefix(relaxed, "document.store."); variable { // DOCUMENT_STORE_AWS_BUCKET_PATH
		name, field, ok = strings.Cut(rest, ".")
		return name, "", strings.ReplaceAll(field, ".", ""), ok
	}
	if rest, theirs := strings.CutPrefix(relaxed, "camunda.document."); theirs {
		kind, rest, _ = strings.Cut(rest, ".")
		name, field, _ = strings.Cut(rest, ".")
		_, ok = storeKinds[kind]
		return name, kind, field, ok && name != ""
	}
	return "", "", "", false
}

// documentStore takes a key that belongs to a store of documents, and tells whether it does.
func (c *Config) documentStore(k key) (taken bool, warning string, err error) {
	name, kind, field, ok := storeKey(k.relaxed)
	if !ok {
		return false, "", nil
	}
	o, there := c.DocumentStores[name]
	if !there && len(c.DocumentStores) == maxStores {
		return true, "", fmt.Errorf("expected at most %d stores of documents", maxStores)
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
		word := relax(value[strings.LastIndex(value, ".")+1:])
		if o.Kind, ok = storeKinds[word]; !ok {
			return true, "", fmt.Errorf("expected aws, gcp, azure or local, found %q", shorten(value))
		}
	case field == "ttl" || field == "bucketttl":
		if o.KeepDays, err = strconv.Atoi(value); err != nil || o.KeepDays < 0 {
			return true, "", fmt.Errorf("expected a number of days, found %q", shorten(value))
		}
	case field == "path":
		warning = "has no effect: the cluster keeps its own documents in its data folder"
	case field == "forcepathstyle" || field == "chunkedencodingenabled":
		warning = "has no effect: a bucket is part of the path where the store has an endpoint, and contents are sent in one piece"
	case field == "" && kind != "": // a store without anything to say of it
	case isOwn(k.relaxed):
		return true, "", fmt.Errorf("expected kind, bucket, prefix, endpoint, region, access-key, secret-key, key-file, connection-string or ttl, found %q", shorten(field))
	default:
		return true, "nobody knows this key, it has no effect", nil
	}
	c.DocumentStores[name] = o
	return true, warning, nil
}

// completeStores looks in the environment for what the tools of each cloud find there, and for stores of which nobody has said the kind.
func (c *Config) completeStores(env map[string]string) error {
	for name, o := range c.DocumentStores {
		switch {
		case o.Kind == "aws":
			o.Region = cmp.Or(o.Region, env["AWS_REGION"], env["AWS_DEFAULT_REGION"])
			o.Endpoint = cmp.Or(o.Endpoint, env["AWS_ENDPOINT_URL_S3"], env["AWS_ENDPOINT_URL"])
		case o.Kind == "gcp":
			o.KeyFile = cmp.Or(o.KeyFile, env["GOOGLE_APPLICATION_CREDENTIALS"])
		case o.Kind == "" && o != (DocumentStore{}):
			return errors.New("the document store '" + name + "' has a bucket, and nothing says of what kind: expected tutti.documents.stores." + name + ".kind to be aws, gcp or azure")
		}
		c.DocumentStores[name] = o
	}
	if name := relax(c.DocumentStore); name != "local" && name != "inmemory" {
		if _, there := c.DocumentStores[name]; !there {
			names := []string{"local"}
			for other := range c.DocumentStores {
				names = append(names, other)
			}
			slices.Sort(names)
			return fmt.Errorf("expected tutti.documents.store to be one of the stores that there are, %s, found %q", strings.Join(slices.Compact(names), ", "), c.DocumentStore)
		}
	}
	return nil
}
