package packaging

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"text/template"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/internal/config"
)

// yamlMap is a decoded YAML mapping.
type yamlMap = map[string]any

func valueAt(t *testing.T, v any, path ...any) any {
	t.Helper()
	for _, step := range path {
		switch step := step.(type) {
		case string:
			v = v.(yamlMap)[step]
		case int:
			v = v.([]any)[step]
		}
	}
	return v
}

func parseYAML(t *testing.T, name string, data []byte) (documents []yamlMap) {
	t.Helper()
	for d := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document yamlMap
		if err := d.Decode(&document); err != nil {
			if err.Error() == "EOF" {
				return documents
			}
			t.Fatalf("%s: %v\n%s", name, err, data)
		}
		if document != nil {
			documents = append(documents, document)
		}
	}
}

// helmFunctions implements the Helm template functions that the chart uses.
func helmFunctions(all *template.Template) template.FuncMap {
	toYAML := func(v any) string {
		data, err := yaml.Marshal(v)
		if err != nil {
			panic(err)
		}
		return strings.TrimSuffix(string(data), "\n")
	}
	return template.FuncMap{
		"include": func(name string, data any) (string, error) {
			var out strings.Builder
			err := all.ExecuteTemplate(&out, name, data)
			return out.String(), err
		},
		"toYaml": toYAML,
		"nindent": func(n int, s string) string {
			return "\n" + strings.Repeat(" ", n) + strings.ReplaceAll(s, "\n", "\n"+strings.Repeat(" ", n))
		},
		"quote":     func(v any) string { return fmt.Sprintf("%q", fmt.Sprint(v)) },
		"contains":  func(part, s string) bool { return strings.Contains(s, part) },
		"replace":   func(old, to, s string) string { return strings.ReplaceAll(s, old, to) },
		"int":       func(v any) int { return int(reflect.ValueOf(v).Int()) },
		"list":      func(v ...any) []any { return v },
		"sha256sum": func(s string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(s))) },
		"fail":      func(message string) (string, error) { return "", errors.New(message) },
		"default": func(otherwise, v any) any {
			if v == nil || reflect.ValueOf(v).IsZero() {
				return otherwise
			}
			return v
		},
	}
}

// render renders the chart with the values that change has modified, and returns the objects by kind and name.
func render(t *testing.T, change func(values yamlMap)) map[string]yamlMap {
	t.Helper()
	root := filepath.Join("..", "..", "packaging", "helm", "tutti")
	data, err := os.ReadFile(filepath.Join(root, "values.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	values := parseYAML(t, "values.yaml", data)[0]
	change(values)
	all := template.New("chart").Option("missingkey=zero")
	if _, err := all.Funcs(helmFunctions(all)).ParseGlob(filepath.Join(root, "templates", "*")); err != nil {
		t.Fatal(err)
	}
	objects := map[string]yamlMap{}
	for _, each := range all.Templates() {
		if !strings.HasSuffix(each.Name(), ".yaml") {
			continue
		}
		var out bytes.Buffer
		if err := each.Execute(&out, yamlMap{
			"Values":  values,
			"Release": yamlMap{"Name": "orders", "Namespace": "work", "Service": "Helm"},
			"Chart":   yamlMap{"Version": "0.2.0", "AppVersion": "v0.2.0"},
		}); err != nil {
			t.Fatal(err)
		}
		for _, object := range parseYAML(t, each.Name(), out.Bytes()) {
			objects[fmt.Sprint(object["kind"], " ", valueAt(t, object, "metadata", "name"))] = object
		}
	}
	return objects
}

// loadChartConfig loads the server configuration from the rendered container environment and configuration file.
func loadChartConfig(t *testing.T, objects map[string]yamlMap) config.Config {
	t.Helper()
	file := filepath.Join(t.TempDir(), "tutti.yaml")
	if err := os.WriteFile(file, []byte(valueAt(t, objects["Secret orders-tutti"], "stringData", "tutti.yaml").(string)),
		0o600); err != nil {
		t.Fatal(err)
	}
	workload := objects["StatefulSet orders-tutti"]
	if workload == nil {
		workload = objects["Deployment orders-tutti"]
	}
	var environ []string
	for _, v := range valueAt(t, workload, "spec", "template", "spec", "containers", 0, "env").([]any) {
		name, value := valueAt(t, v, "name").(string), fmt.Sprint(valueAt(t, v, "value"))
		switch name {
		case "POD_IP":
			continue
		case "TUTTI_CONFIG":
			value = file
		case "TUTTI_DATABASE":
			value = fmt.Sprint("postgres://", valueAt(t, v, "valueFrom", "secretKeyRef", "name"))
		}
		environ = append(environ, name+"="+strings.ReplaceAll(value, "$(POD_IP)", "10.0.0.7"))
	}
	c, warnings, err := config.Load(config.Sources{Environ: environ})
	if err != nil || len(warnings) > 0 {
		t.Fatalf("the server does not take the chart's settings: %v %v\n%v", err, warnings, environ)
	}
	return c
}

func TestChartSingleNode(t *testing.T) {
	objects := render(t, func(yamlMap) {})
	if c := loadChartConfig(t, objects); c.Database != "" || c.Listen != ":8080" || c.Auth == config.Off {
		t.Errorf("the server would start with %+v", c)
	}
	if len(objects) != 5 {
		t.Errorf("got %d objects, want a stateful set, two services, a network policy and the configuration", len(objects))
	}
	if image := valueAt(t, objects["StatefulSet orders-tutti"], "spec", "template", "spec", "containers", 0,
		"image"); image != "tutti:v0.2.0" {
		t.Errorf("the image is %v", image)
	}
}

func TestChartNetworkPolicy(t *testing.T) {
	const (
		api   = "map[ports:[map[port:http] map[port:grpc]]]"
		nodes = "map[from:[map[podSelector:map[matchLabels:map[app.kubernetes.io/instance:orders " +
			"app.kubernetes.io/name:tutti]]]] ports:[map[port:nodes]]]"
		management = "map[from:[map[namespaceSelector:map[matchLabels:map[kubernetes.io/metadata.name:monitoring]]]] " +
			"ports:[map[port:management]]]"
	)
	for want, change := range map[string]func(yamlMap){
		fmt.Sprint([]string{api, nodes, management}): func(yamlMap) {},
		fmt.Sprint([]string{api, nodes}): func(values yamlMap) {
			values["networkPolicy"].(yamlMap)["managementFrom"] = []any{}
		},
	} {
		if got := valueAt(t, render(t, change)["NetworkPolicy orders-tutti"], "spec", "ingress"); fmt.Sprint(got) != want {
			t.Errorf("the rules are\n%v, want\n%s", got, want)
		}
	}
}

func TestChartIngress(t *testing.T) {
	objects := render(t, func(values yamlMap) {
		web := valueAt(t, values, "global", "ingress").(yamlMap)
		web["enabled"], web["host"], web["tls"] = true, "apps.bank.com", yamlMap{"enabled": true, "secretName": "apps"}
		valueAt(t, values, "orchestration", "ingress", "grpc").(yamlMap)["enabled"] = true
		values["orchestration"].(yamlMap)["contextPath"] = "/tutti"
	})
	if c := loadChartConfig(t, objects); c.ContextPath != "/tutti" || fmt.Sprint(c.AllowedHosts) != "[apps.bank.com]" {
		t.Errorf("the server would start with %+v", c)
	}
	for port, path := range map[string]string{"http": "/tutti", "grpc": "/"} {
		route := valueAt(t, objects["Ingress orders-tutti-"+port], "spec", "rules", 0, "http", "paths", 0)
		if valueAt(t, route, "path") != path || valueAt(t, route, "backend", "service", "port", "name") != port {
			t.Errorf("the %s route is %v", port, route)
		}
	}
}

func TestChartThreeNodes(t *testing.T) {
	objects := render(t, func(values yamlMap) {
		values["prometheusServiceMonitor"].(yamlMap)["enabled"] = true
		o := values["orchestration"].(yamlMap)
		o["clusterSize"], o["podLabels"] = 3, yamlMap{"team": "orders"}
		o["database"].(yamlMap)["existingSecret"] = "orders-db"
		o["security"] = yamlMap{"authorizations": yamlMap{"enabled": false}}
		o["configuration"] = yamlMap{"tutti": yamlMap{"history": yamlMap{"retention": "30d"}}}
		o["env"] = []any{yamlMap{"name": "TUTTI_ADMIN", "value": "ada:lovelace"}}
	})
	c := loadChartConfig(t, objects)
	if c.Database != "postgres://orders-db" || c.PeerListen != "[10.0.0.7]:26502" ||
		!c.DisableAuthorizations || c.HistoryRetention == 0 {
		t.Errorf("the server would start with %+v", c)
	}
	set := objects["Deployment orders-tutti"]
	if valueAt(t, set, "spec", "template", "spec", "volumes", 2, "emptyDir") == nil {
		t.Error("the cache is not a temporary volume")
	}
	for _, name := range []string{"PodDisruptionBudget orders-tutti", "ServiceMonitor orders-tutti"} {
		if objects[name] == nil {
			t.Errorf("there is no %s", name)
		}
	}
	if valueAt(t, set, "spec", "template", "metadata", "labels", "team") != "orders" {
		t.Error("the pods do not have the labels that were asked for")
	}
}

func TestComposeAndSystemdSettingsAreValid(t *testing.T) {
	packaging := filepath.Join("..", "..", "packaging")
	var environ []string
	for _, file := range []string{"compose.yaml", "compose.cluster.yaml"} {
		compose, err := os.ReadFile(filepath.Join(packaging, "compose", file))
		if err != nil {
			t.Fatal(err)
		}
		for name, value := range valueAt(t, parseYAML(t, file, compose)[0], "services", "tutti", "environment").(yamlMap) {
			environ = append(environ, fmt.Sprintf("%s=%v", name, value))
		}
	}
	service, err := os.ReadFile(filepath.Join(packaging, "tutti.service"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(service)) {
		if set, ok := strings.CutPrefix(strings.TrimSpace(line), "Environment="); ok {
			environ = append(environ, strings.Fields(set)...)
		}
	}
	if len(environ) < 3 {
		t.Errorf("only these settings were found: %v", environ)
	}
	if _, warnings, err := config.Load(config.Sources{Environ: environ}); err != nil || len(warnings) > 0 {
		t.Errorf("%v %v", err, warnings)
	}
}
