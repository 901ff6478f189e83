package clientcmd

import (
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/tutti-io/tutti/tuttitest"
)

// Tokens are random and expire by system time, so this test is not a transcript.
func TestCredentialCommands(t *testing.T) {
	server := httptest.NewServer(tuttitest.New(t).Handler())
	defer server.Close()
	shell := &testShell{address: server.URL, other: sourceAddress, profiles: filepath.Join(t.TempDir(), "profiles.json")}
	expect := func(line, pattern string) []string {
		t.Helper()
		output := shell.run(t, line)
		match := regexp.MustCompile(pattern).FindStringSubmatch(output)
		if match == nil {
			t.Fatalf("%s: want %s, got\n%s", line, pattern, output)
		}
		return match
	}
	expect("tutti create user bo --password secret", "bo")
	expect("tutti create api-token ci --permission USER:READ", `expected a value such as .*\n\[status 2]`)
	id := expect("tutti create api-token ci --username bo --days 10 --permission USER:a:b:READ,UPDATE",
		`cannot be shown again.\ntutti_(\w{16})_\w+\n$`)[1]
	expect("tutti list api-tokens", id+` +ci +bo +\d+s ago +in 9d .*USER`)
	expect("tutti get api-token "+id+" --json", `"resourceId": "a:b",\s+"permissionTypes": \[\s+"READ",\s+"UPDATE"`)
	expect("tutti delete api-token "+id, "^Done")
	expect("tutti list api-tokens", "^No api tokens")

	expect("tutti disable user bo", "^Done")
	expect("tutti list disabled-users", `\nbo +\d+s ago`)
	expect("tutti enable user bo", "^Done")
	expect("tutti list disabled-users", "^No disabled users")
	expect("tutti list sessions --username bo", "^No sessions")
	expect("tutti delete session unknown", `\[status 3]`)
	expect("tutti delete user-sessions bo", "^Done")
}
