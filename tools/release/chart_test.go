package release

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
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

// A tree is a part of a YAML document.
type tree = map[string]any

func at(t *testing.T, v any, path ...any) any {
	t.Helper()
	for _, step := range path {
		switch step := step.(type) {
		case string:
			v = v.(tree)[step]
		case int:
			v = v.([]any)[step]
		}
	}
	return v
}

func parsed(t *testing.T, name string, data []byte) (documents []tree) {
	t.Helper()
	for d := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document tree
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

// functions are those of Helm that the chart uses, with Helm's meaning.
func functions(all *template.Template) template.FuncMap {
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
		"quote":        func(v any) string { return fmt.Sprintf("%q", fmt.Sprint(v)) },
		"contains":     func(part, s string) bool { return strings.Contains(s, part) },
		"replace":      func(old, to, s string) string { return strings.ReplaceAll(s, old, to) },
		"int":          func(v any) int { return int(reflect.ValueOf(v).Int()) },
		"list":         func(v ...any) []any { return v },
		"b64enc":       func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) },
		"sha256sum":    func(s string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(s))) },
		"randAlphaNum": func(n int) string { return strings.Repeat("r", n) },
		"lookup":       func(...string) tree { return nil },
		"default": func(otherwise, v any) any {
			if v == nil || reflect.ValueOf(v).IsZero() {
				return otherwise
			}
			return v
		},
		"until": func(n int) (all []int) {
			for i := range n {
				all = append(all, i)
			}
			return all
		},
	}
}

// render renders the chart as Helm does, and returns its objects by kind and name. Other values stand in change.
func render(t *testing.T, change func(values tree)) map[string]tree {
	t.Helper()
	root := filepath.Join("..", "..", "packaging", "helm", "tutti")
	data, err := os.ReadFile(filepath.Join(root, "values.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	values := parsed(t, "values.yaml", data)[0]
	change(values)
	all := template.New("chart").Option("missingkey=zero")
	if _, err := all.Funcs(functions(all)).ParseGlob(filepath.Join(root, "templates", "*")); err != nil {
		t.Fatal(err)
	}
	objects := map[string]tree{}
	for _, each := range all.Templates() {
		if !strings.HasSuffix(each.Name(), ".yaml") {
			continue
		}
		var out bytes.Buffer
		if err := each.Execute(&out, tree{"Values": values, "Release": tree{"Name": "orders", "Namespace": "work", "Service": "Helm"}, "Chart": tree{"Version": "0.2.0", "AppVersion": "v0.2.0"}}); err != nil {
			t.Fatal(err)
		}
		for _, object := range parsed(t, each.Name(), out.Bytes()) {
			objects[fmt.Sprint(object["kind"], " ", at(t, object, "metadata", "name"))] = object
		}
	}
	return objects
}

// settings reads the environment of the chart's container, and the file that it names, as the server will.
func settings(t *testing.T, objects map[string]tree) config.Config {
	t.Helper()
	file := filepath.Join(t.TempDir(), "tutti.yaml")
	if err := os.WriteFile(file, []byte(at(t, objects["Secret orders-tutti"], "stringData", "tutti.yaml").(string)), 0o600); err != nil {
		t.Fatal(err)
	}
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, bytes.Repeat([]byte("s"), 64), 0o600); err != nil {
		t.Fatal(err)
	}
	var environ []string
	for _, v := range at(t, objects["StatefulSet orders-tutti"], "spec", "template", "spec", "containers", 0, "env").([]any) {
		name, value := at(t, v, "name").(string), fmt.Sprint(at(t, v, "value"))
		switch name {
		case "POD_NAME":
			continue
		case "TUTTI_CONFIG":
			value = file
		case "TUTTI_CLUSTER_SECRET_FILE":
			value = secret
		}
		environ = append(environ, name+"="+strings.ReplaceAll(value, "$(POD_NAME)", "orders-tutti-1"))
	}
	c, warnings, err := config.Load(config.Sources{Environ: environ})
	if err != nil || len(warnings) > 0 {
		t.Fatalf("the server does not take the chart's settings: %v %v\n%v", err, warnings, environ)
	}
	return c
}

func TestTheChartIsANode(t *testing.T) {
	objects := render(t, func(tree) {})
	if c := settings(t, objects); len(c.Nodes) > 0 || c.Partitions != 3 || c.Listen != ":8080" {
		t.Errorf("the server would start with %+v", c)
	}
	if len(objects) != 4 {
		t.Errorf("got %d objects, want a stateful set, two services and the configuration", len(objects))
	}
	if image := at(t, objects["StatefulSet orders-tutti"], "spec", "template", "spec", "containers", 0, "image"); image != "tutti:v0.2.0" {
		t.Errorf("the image is %v", image)
	}
}

// TestACommitThatLooksLikeANumber is a version all the same.
func TestACommitThatLooksLikeANumber(t *testing.T) {
	packed := must[[]byte](t)(Source{Folder: "../..", Version: "0123456789", At: moment}.Chart())
	chart := parsed(t, "Chart.yaml", []byte(untar(t, packed)["tutti/Chart.yaml"]))[0]
	if chart["appVersion"] != "0123456789" || chart["version"] != "0.0.0-g0123456789" {
		t.Errorf("Helm takes no chart of version %v with the program %v", chart["version"], chart["appVersion"])
	}
}

func TestTheChartIsACluster(t *testing.T) {
	objects := render(t, func(values tree) {
		values["prometheusServiceMonitor"].(tree)["enabled"] = true
		o := values["orchestration"].(tree)
		o["clusterSize"], o["podLabels"] = 3, tree{"team": "orders"}
		o["security"] = tree{"authorizations": tree{"enabled": false}}
		o["configuration"] = tree{"tutti": tree{"retention": tree{"age": "30d"}}}
		o["env"] = []any{tree{"name": "TUTTI_ADMIN", "value": "ada:lovelace"}}
	})
	c := settings(t, objects)
	if len(c.Nodes) != 3 || !strings.HasPrefix(c.Nodes[1], c.Node+":") || len(c.NodeSecret) == 0 || !c.Unrestricted || c.RetentionAge == 0 {
		t.Errorf("the server would start with %+v", c)
	}
	set := objects["StatefulSet orders-tutti"]
	service := at(t, set, "spec", "serviceName").(string)
	if nodes := objects["Service "+service]; nodes == nil || at(t, nodes, "spec", "publishNotReadyAddresses") != true || !strings.Contains(c.Nodes[0], service+".work.svc") {
		t.Errorf("the nodes %v do not find each other by %v", c.Nodes, nodes)
	}
	for _, name := range []string{"Secret orders-tutti-nodes", "PodDisruptionBudget orders-tutti", "ServiceMonitor orders-tutti"} {
		if objects[name] == nil {
			t.Errorf("there is no %s", name)
		}
	}
	if at(t, set, "spec", "template", "metadata", "labels", "team") != "orders" {
		t.Error("the pods do not have the labels that were asked for")
	}
}

// TestOtherFilesHaveSettingsThatThereAre reads those of the compose file, the service and the image.
func TestOtherFilesHaveSettingsThatThereAre(t *testing.T) {
	packaging := filepath.Join("..", "..", "packaging")
	compose, err := os.ReadFile(filepath.Join(packaging, "compose", "compose.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var environ []string
	for name, value := range at(t, parsed(t, "compose.yaml", compose)[0], "services", "tutti", "environment").(tree) {
		environ = append(environ, fmt.Sprintf("%s=%v", name, value))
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
	environ = append(environ, Container(Source{}, "amd64", nil).Config["Env"].([]string)...)
	if len(environ) < 6 {
		t.Errorf("only these settings were found: %v", environ)
	}
	if _, warnings, err := config.Load(config.Sources{Environ: environ}); err != nil || len(warnings) > 0 {
		t.Errorf("%v %v", err, warnings)
	}
}
