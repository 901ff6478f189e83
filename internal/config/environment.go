package config

import (
	"regexp"
	"slices"
	"sort"
	"strings"
)

// parseEnviron converts the result of os.Environ to a map.
func parseEnviron(list []string) map[string]string {
	env := make(map[string]string, len(list))
	for _, pair := range list {
		if name, value, ok := strings.Cut(pair, "="); ok && name != "" {
			env[name] = value
		}
	}
	return env
}

// envPrefixes lists the prefixes under which unknown variables produce a warning. Other variables are read only if they
// match a setting.
var envPrefixes = []string{"TUTTI_", "CAMUNDA_", "ZEEBE_BROKER_", "ZEEBE_GATEWAY_", "ZEEBE_LOG_", "SERVER_SSL_",
	"DOCUMENT_STORE_"}

// envKeys returns the environment variables that configure the server, sorted by name.
func envKeys(env map[string]string) []key {
	var keys []key
	for name, value := range env {
		normalized := normalizeEnv(name)
		if lookupSetter(normalized) == nil && !hasEnvPrefix(name) || isServiceLink(name, env) {
			continue
		}
		if value == "" {
			continue // empty means unset
		}
		keys = append(keys, key{source: "environment", name: name, normalized: normalized, value: value})
	}
	sort.Slice(keys, func(i, j int) bool { return keys[i].name < keys[j].name })
	return keys
}

// withoutPlaceholderVars drops variables that are not settings but are referenced as ${NAME} in the file.
func withoutPlaceholderVars(environment, file []key) []key {
	return slices.DeleteFunc(environment, func(k key) bool {
		return lookupSetter(k.normalized) == nil && slices.ContainsFunc(file, func(f key) bool {
			return slices.Contains(f.references, k.name)
		})
	})
}

func hasEnvPrefix(name string) bool {
	for _, prefix := range envPrefixes {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

// serviceLink matches the variables that Kubernetes sets for each service in the namespace, and captures its name.
var serviceLink = regexp.MustCompile(
	`^(.+?)_(?:SERVICE_HOST|SERVICE_PORT(?:_.+)?|PORT(?:_\d+_(?:TCP|UDP|SCTP)(?:_PROTO|_PORT|_ADDR)?)?)$`)

// isServiceLink reports whether Kubernetes set a variable, such as TUTTI_PORT=tcp://10.0.0.1:8080.
func isServiceLink(name string, env map[string]string) bool {
	match := serviceLink.FindStringSubmatch(name)
	return match != nil && (strings.Contains(env[match[1]+"_PORT"], "://") ||
		strings.Contains(env[name], "://")) // the service's own name can end in "-service"
}
