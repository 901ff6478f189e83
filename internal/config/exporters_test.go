package config

import (
	"os"
	"reflect"
	"strings"
	"testing"
)

func TestExporterSettings(t *testing.T) {
	c, warnings, err := load(t, `
tutti.exporters.audit-log:
  kafka: {brokers: [a:9092, b:9092], sasl: {mechanism: PLAIN, username: u}}
  types: [incident.*, user-task.created]
  on-overflow: backpressure`,
		[]string{"TUTTI_EXPORTERS_AUDITLOG_KAFKA_SASL_PASSWORD=p", "TUTTI_EXPORTERS_AUDITLOG_MAX_BACKLOG=20GB",
			"TUTTI_EXPORT_WEBHOOK_SECRET=s"}, map[string]string{"export-webhook": "http://h"})
	audit, webhook := DefaultExporter(), DefaultExporter()
	audit.Kafka = Kafka{Brokers: []string{"a:9092", "b:9092"}, SASL: SASL{"PLAIN", "u", "p"}}
	audit.Types, audit.OnOverflow, audit.MaxBacklog = []string{"incident.*", "user-task.created"}, Backpressure, 20<<30
	webhook.Webhook = Webhook{URL: "http://h", Secrets: []string{"s"}}
	if want := map[string]Exporter{"auditlog": audit, "webhook": webhook}; !reflect.DeepEqual(c.Exporters, want) ||
		len(warnings) > 0 {
		t.Errorf("got %+v with warnings %v and error %v, want %+v", c.Exporters, warnings, err, want)
	}
}

func TestInvalidExporterSettings(t *testing.T) {
	for yaml, want := range map[string]string{
		"{a: {types: x}}":                        "either webhook.url or kafka.brokers",
		"{a: {webhook.url: u, kafka.topic: t}}":  "either webhook.url or kafka.brokers",
		"{a: {webhook.url: u, tenant: t}}":       `found "tenant"`,
		"{a: {webhook.url: u, tenants: ''}}":     "an empty one",
		"{a: {webhook.url: u, tenants: []}}":     "an empty one",
		"{a: {webhook.url: u, processes: null}}": "an empty one",
		"{a: {webhook.url: u, types: {}}}":       "an empty one",
		"{a: {webhook.url: u, source: a b}}":     "expected a URI",
		"{a: {webhook.url: u, max-backlog: 1}}":  "from 1KB to 1024GB",
		"{a: {webhook.url: u, on-overflow: no}}": "skip or backpressure",
		"[{webhook.url: u}]":                     "exporters by name",
	} {
		if _, _, err := load(t, "tutti.exporters: "+yaml, nil, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", yaml, err, want)
		}
	}
}

func TestWebhookSecretWithoutURL(t *testing.T) {
	_, _, err := load(t, "tutti.exporters.alerts.webhook.url: u", []string{"TUTTI_EXPORT_WEBHOOK_SECRET=s"}, nil)
	if err == nil || !strings.Contains(err.Error(), "TUTTI_EXPORT_WEBHOOK_SECRET") {
		t.Errorf("got %v, want an error that names the variable", err)
	}
}

func TestDocsListEveryExporterSetting(t *testing.T) {
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for name := range new(Exporter).setters() {
		if !strings.Contains(string(text), "`"+name+"`") {
			t.Errorf("%s lacks the exporter setting %s", page, name)
		}
	}
}
