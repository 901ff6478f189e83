package servercmd

import (
	"bytes"
	"fmt"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// syncBuffer is a log destination that is safe for concurrent writes.
type syncBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (h *syncBuffer) Write(p []byte) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.text.Write(p)
}

func TestSecretsAreNeverLoggedOrStored(t *testing.T) {
	log, before := &syncBuffer{}, slog.Default()
	slog.SetDefault(slog.New(slog.NewJSONHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})))
	t.Cleanup(func() { slog.SetDefault(before) })
	dir := t.TempDir()
	secrets := []string{"c4nary-of-ada", "c4nary-of-bob", "c4nary-guessed", "c4nary-token", "c4nary-cookie",
		"c4nary-changed"}
	s, banner := startTestServer(t, func(c *config.Config) {
		c.Data, c.Auth, c.Admin, c.LogLevel = dir, config.On, "ada:"+secrets[0], "debug"
	})
	at := management.URL(s.apiListener.Addr())
	as := func(method, path, body, password string, header ...string) string {
		t.Helper()
		status, text := doRequest(t, http.DefaultClient, method, at+path, body, "ada", password, header...)
		return fmt.Sprint(status, " ", text)
	}
	as("POST", "/v2/users", `{"username":"bob","password":"`+secrets[1]+`"}`, secrets[0])
	as("PUT", "/v2/users/bob", `{"name":"Bob","email":"","password":"`+secrets[5]+`"}`, secrets[0])
	as("POST", "/v2/users", `{"username":"bob","password":"`+secrets[1]+`","nothing":1}`, secrets[0])
	for i := range 12 {
		as("GET", "/v2/topology", "", fmt.Sprint(secrets[2], i))
	}
	doRequest(t, http.DefaultClient, "GET", at+"/v2/topology", "", "", "", "Authorization", "Bearer "+secrets[3])
	doRequest(t, http.DefaultClient, "GET", at+"/v2/topology", "", "", "", "Cookie", "tutti-session="+secrets[4])
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	browser := &http.Client{Jar: jar}
	if status, text := doRequest(t, browser, "POST", at+"/console/login", `{"username":"bob","password":"`+secrets[5]+`"}`,
		"", ""); status >= 300 {
		t.Errorf("bob cannot log in: %d %s", status, text)
	}
	if status, text := doRequest(t, browser, "GET", at+"/v2/authentication/me", "", "", ""); !strings.Contains(text,
		"bob") {
		t.Errorf("bob is %d %s", status, text)
	}
	r, err := http.NewRequest("GET", at, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range jar.Cookies(r.URL) {
		secrets = append(secrets, c.Value)
	}
	if len(secrets) < 7 {
		t.Error("the browser has no cookie")
	}
	audit := as("POST", "/v2/audit-logs/search", `{}`, secrets[0]) + as("POST", "/v2/users/search", `{}`, secrets[0])
	if err := s.stop(); err != nil {
		t.Fatal(err)
	}
	places := map[string]string{"the log": log.text.String(), "the banner": banner, "the audit log": audit}
	if !strings.Contains(places["the log"], "too many wrong passwords") {
		t.Errorf("the log was not captured: %.300s", places["the log"])
	}
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		places[path] = string(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for place, text := range places {
		for _, secret := range secrets {
			if strings.Contains(text, secret) {
				t.Errorf("%s has %s", place, secret)
			}
		}
	}
}
