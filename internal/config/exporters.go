package config

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Exporter configures one destination of lifecycle events. Exactly one of Webhook and Kafka is set.
type Exporter struct {
	Webhook Webhook
	Kafka   Kafka
	TLS     ExporterTLS

	Types, Processes, Tenants, Variables []string // filters; "*" matches everything

	Source       string // the CloudEvents attribute
	Timeout      time.Duration
	MaxEventSize int64
	MaxBacklog   int64  // bytes per partition
	OnOverflow   string // "skip" or Backpressure
}

// Backpressure is the value of Exporter.OnOverflow that refuses new work instead of skipping events.
const Backpressure = "backpressure"

// Webhook configures an exporter that sends HTTP requests.
type Webhook struct {
	URL           string
	Secrets       []string
	Authorization string // value of the header
	BatchSize     int    // 0 means the default
}

// Kafka configures an exporter that produces to a topic.
type Kafka struct {
	Brokers []string
	Topic   string // "" means the default
	SASL    SASL
}

// SASL holds the credentials for Kafka.
type SASL struct{ Mechanism, Username, Password string }

// ExporterTLS configures the client side of TLS. Any field that is set enables it.
type ExporterTLS struct {
	Enabled              bool
	CA, Certificate, Key string // paths of PEM files
}

// DefaultExporter returns the default settings of an exporter, without a destination.
func DefaultExporter() Exporter {
	all := []string{"*"}
	return Exporter{
		Types: all, Processes: all, Tenants: all, Source: "/tutti", Timeout: 15 * time.Second,
		MaxEventSize: 900 << 10, MaxBacklog: 1 << 30, OnOverflow: "skip",
	}
}

const maxExporters = 16

var exporterNamePattern = regexp.MustCompile(`^[a-z0-9_]{1,64}$`)

// exporterFilterPattern matches the keys whose default is to export everything. Unlike for other keys, an empty YAML
// value must not select that default.
var exporterFilterPattern = regexp.MustCompile(`^tutti\.exporters\.[^.]+\.(types|processes|tenants)$`)

// exportSettings are shortcuts for the exporter named "webhook". applyExporterKey parses all other settings.
var exportSettings = []setting{
	{
		name: "export.webhook", flag: "export-webhook",
		usage: "URL that receives the lifecycle events of instances, elements, user tasks and incidents",
		set:   webhookShortcut("webhook.url"),
	},
	{
		name:  "export.webhook-secret",
		usage: "secret that signs the requests to that URL, in the format whsec_BASE64",
		set:   webhookShortcut("webhook.secret"),
	},
}

func webhookShortcut(field string) func(*Config, string) error {
	return func(c *Config, value string) error {
		if value == "" {
			return nil
		}
		return c.setExporterField("webhook", field, value)
	}
}

// setters returns the setters of e's fields by name. They ignore their Config.
func (e *Exporter) setters() map[string]func(*Config, string) error {
	return map[string]func(*Config, string) error{
		"webhook.url":           stringSetter(fieldAt(&e.Webhook.URL)),
		"webhook.secret":        requiredListSetter(&e.Webhook.Secrets),
		"webhook.authorization": stringSetter(fieldAt(&e.Webhook.Authorization)),
		"webhook.batch-size":    intSetter(fieldAt(&e.Webhook.BatchSize), 1, 1000),
		"kafka.brokers":         requiredListSetter(&e.Kafka.Brokers),
		"kafka.topic":           stringSetter(fieldAt(&e.Kafka.Topic)),
		"kafka.sasl.mechanism":  stringSetter(fieldAt(&e.Kafka.SASL.Mechanism)),
		"kafka.sasl.username":   stringSetter(fieldAt(&e.Kafka.SASL.Username)),
		"kafka.sasl.password":   stringSetter(fieldAt(&e.Kafka.SASL.Password)),
		"tls.enabled":           boolSetter(fieldAt(&e.TLS.Enabled)),
		"tls.ca":                stringSetter(fieldAt(&e.TLS.CA)),
		"tls.certificate":       stringSetter(fieldAt(&e.TLS.Certificate)),
		"tls.key":               stringSetter(fieldAt(&e.TLS.Key)),
		"types":                 requiredListSetter(&e.Types),
		"processes":             requiredListSetter(&e.Processes),
		"tenants":               requiredListSetter(&e.Tenants),
		"variables":             requiredListSetter(&e.Variables),
		"source":                stringSetter(fieldAt(&e.Source)),
		"timeout":               durationSetter(fieldAt((*Duration)(&e.Timeout)), false),
		"max-event-size":        boundedSizeSetter(fieldAt(&e.MaxEventSize), "64MB"),
		"max-backlog":           boundedSizeSetter(fieldAt(&e.MaxBacklog), "1024GB"),
		"on-overflow":           enumSetter(fieldAt(&e.OnOverflow), "skip", Backpressure),
	}
}

func fieldAt[T any](field *T) func(*Config) *T { return func(*Config) *T { return field } }

func requiredListSetter(field *[]string) func(*Config, string) error {
	return func(_ *Config, value string) error {
		*field = nil
		for item := range strings.SplitSeq(value, ",") {
			*field = append(*field, strings.TrimSpace(item))
		}
		if slices.Contains(*field, "") {
			return errors.New("expected a list of values, found an empty one")
		}
		return nil
	}
}

// applyExporterKey applies k if it configures an exporter, and reports whether it does. An unknown field is an error,
// because a misspelled filter would export too much.
func (c *Config) applyExporterKey(k key) (handled bool, err error) {
	rest, ok := strings.CutPrefix(k.normalized, "tutti.exporters.")
	if !ok {
		return false, nil
	}
	name, field, _ := strings.Cut(rest, ".")
	return true, c.setExporterField(name, field, k.value)
}

func (c *Config) setExporterField(name, field, value string) error {
	e, exists := c.Exporters[name]
	switch {
	case !exporterNamePattern.MatchString(name) || strings.Trim(name, "0123456789") == "":
		return fmt.Errorf("expected exporters by name, such as tutti.exporters.audit, found %q", shorten(name))
	case !exists && len(c.Exporters) == maxExporters:
		return fmt.Errorf("expected at most %d exporters", maxExporters)
	case !exists:
		e = DefaultExporter()
	}
	if c.Exporters == nil {
		c.Exporters = map[string]Exporter{}
	}
	// The name of an environment variable does not distinguish dashes from dots.
	letters, setters := strings.NewReplacer("-", "", ".", ""), e.setters()
	for known, set := range setters {
		if letters.Replace(known) == letters.Replace(field) {
			err := set(c, value)
			c.Exporters[name] = e
			return err
		}
	}
	return fmt.Errorf("expected one of %s; found %q", strings.Join(slices.Sorted(maps.Keys(setters)), ", "),
		shorten(field))
}

// validateExporters checks the settings that all sinks share. Package exporter checks the others.
func (c *Config) validateExporters() error {
	for name, e := range c.Exporters {
		if name == "webhook" && e.Webhook.URL == "" && len(e.Webhook.Secrets) > 0 {
			return fmt.Errorf("the exporter %q has a secret but no URL: set --export-webhook, or replace "+
				"TUTTI_EXPORT_WEBHOOK_SECRET with TUTTI_EXPORTERS_NAME_WEBHOOK_SECRET for another exporter", name)
		}
		isWebhook := e.Webhook.URL != "" && reflect.ValueOf(e.Kafka).IsZero()
		isKafka := len(e.Kafka.Brokers) > 0 && reflect.ValueOf(e.Webhook).IsZero()
		if !isWebhook && !isKafka {
			return fmt.Errorf("tutti.exporters.%s: expected either webhook.url or kafka.brokers, "+
				"and no settings of the other", name)
		}
		if _, err := url.Parse(e.Source); err != nil || len(e.Source) > 256 || strings.ContainsAny(e.Source, ` "\`) {
			return fmt.Errorf("tutti.exporters.%s.source: expected a URI of at most 256 bytes, such as /tutti/production, "+
				"found %q", name, shorten(e.Source))
		}
	}
	return nil
}
