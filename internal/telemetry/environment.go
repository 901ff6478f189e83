package telemetry

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// FromEnvironment reads the standard OTEL_* variables. It returns nil if tracing is disabled or has no endpoint, and an
// error that names the variable if a value is unsupported.
func FromEnvironment(environ []string) (*Options, error) {
	env := map[string]string{}
	for _, variable := range environ {
		if name, text, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "OTEL_") {
			env[name] = strings.TrimSpace(text)
		}
	}
	setting := func(name string) string { // trace-specific variables take precedence
		if text := env["OTEL_EXPORTER_OTLP_TRACES_"+name]; text != "" {
			return text
		}
		return env["OTEL_EXPORTER_OTLP_"+name]
	}
	endpoint := env["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"]
	if all := env["OTEL_EXPORTER_OTLP_ENDPOINT"]; endpoint == "" && all != "" {
		endpoint = strings.TrimSuffix(all, "/") + "/v1/traces"
	}
	exporters := strings.Fields(strings.ReplaceAll(cmp.Or(env["OTEL_TRACES_EXPORTER"], "otlp"), ",", " "))
	if endpoint == "" || strings.EqualFold(env["OTEL_SDK_DISABLED"], "true") || !slices.Contains(exporters, "otlp") {
		return nil, nil
	}
	if to, err := url.Parse(endpoint); err != nil || to.Host == "" || to.Scheme != "http" && to.Scheme != "https" {
		return nil, fmt.Errorf("OTEL_EXPORTER_OTLP_ENDPOINT: expected an address such as http://localhost:4318, found %q",
			redactURL(endpoint))
	}
	if protocol := setting("PROTOCOL"); protocol == "grpc" {
		return nil, fmt.Errorf("OTEL_EXPORTER_OTLP_PROTOCOL: expected http/json or http/protobuf, found %q: use the "+
			"collector's HTTP endpoint, usually on port 4318", protocol)
	}
	o := &Options{
		Endpoint:   endpoint,
		Headers:    parsePairs(setting("HEADERS")),
		Attributes: parsePairs(env["OTEL_RESOURCE_ATTRIBUTES"]),
		Ratio:      1,
	}
	if name := env["OTEL_SERVICE_NAME"]; name != "" {
		o.Attributes["service.name"] = name
	}
	if o.Attributes["service.name"] == "" {
		o.Attributes["service.name"] = "tutti"
	}
	if text := setting("TIMEOUT"); text != "" {
		millis, err := strconv.ParseUint(text, 10, 31)
		if err != nil {
			return nil, fmt.Errorf("OTEL_EXPORTER_OTLP_TIMEOUT: expected milliseconds, found %q", text)
		}
		o.Timeout = time.Duration(millis) * time.Millisecond
	}
	switch sampler := strings.TrimPrefix(env["OTEL_TRACES_SAMPLER"], "parentbased_"); sampler {
	case "", "always_on":
	case "always_off":
		return nil, nil
	case "traceidratio":
		ratio, err := strconv.ParseFloat(cmp.Or(env["OTEL_TRACES_SAMPLER_ARG"], "1"), 64)
		if err != nil || !(ratio >= 0 && ratio <= 1) {
			return nil, fmt.Errorf("OTEL_TRACES_SAMPLER_ARG: expected a number from 0 to 1, found %q",
				env["OTEL_TRACES_SAMPLER_ARG"])
		}
		o.Ratio = ratio
	default:
		return nil, fmt.Errorf("OTEL_TRACES_SAMPLER: expected always_on, always_off or traceidratio, found %q", sampler)
	}
	return o, nil
}

// redactURL removes credentials from a URL, which need not be valid.
func redactURL(address string) string {
	if at := strings.LastIndex(address, "@"); at >= 0 {
		return "…" + address[at:]
	}
	return address
}

// parsePairs parses a list such as a=b,c=d with percent-encoded values.
func parsePairs(text string) map[string]string {
	all := map[string]string{}
	for pair := range strings.SplitSeq(text, ",") {
		name, quoted, ok := strings.Cut(pair, "=")
		if name = strings.TrimSpace(name); !ok || name == "" {
			continue
		}
		if plain, err := url.PathUnescape(strings.TrimSpace(quoted)); err == nil {
			quoted = plain
		}
		all[name] = quoted
	}
	return all
}
