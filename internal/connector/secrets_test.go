package connector

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

func TestReadSecrets(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secrets")
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("# keys\n\nSHOP = a=b \nBANK=2\n")
	got, err := ReadSecrets([]string{"SECRET_BANK=1", "SECRET_MAIL=x=y", "SECRET_=none", "PATH=/bin"}, "SECRET_", file)
	if want := (Secrets{"BANK": "2", "MAIL": "x=y", "SHOP": "a=b"}); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, %v", got, err)
	}
	if got, err := ReadSecrets([]string{"PATH=/bin"}, "", ""); err != nil || len(got) > 0 {
		t.Errorf("without a prefix all of the environment is secret: %v, %v", got, err)
	}
	write("BANK=2\nhunter2\n")
	if _, err := ReadSecrets(nil, "", file); err == nil ||
		!strings.Contains(err.Error(), ":2: expected a line NAME=value") || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("a line without a name: %v", err)
	}
}

// FuzzSecretsOfVariables checks that no variable value can cause a secret to be substituted.
func FuzzSecretsOfVariables(f *testing.F) {
	for _, seed := range []string{"", "{{secrets.KEY}}", "secrets.KEY", "{{secrets.KEY", "KEY}}", "}}{{secrets.", "\x00",
		"{{ secrets.OTHER }}"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, variable string) {
		const source = `="<{{secrets.KEY}}>" + x`
		variable = strings.ToValidUTF8(variable, "")
		vars := feel.NewContext().With("x", feel.String(variable)).With("url", feel.String("<{{secrets.KEY}}>"+variable))
		secrets := &secretResolver{secrets: Secrets{"KEY": "hunter2", "OTHER": "4711"}}
		m := bpmn.Mapping{Source: bpmn.Expression{Source: source}, Target: []string{"url"}, RawTarget: "url"}
		got, err := secrets.resolveInputs([]bpmn.Mapping{m}, vars)
		if text, _ := entry(got, "url").AsString(); err != nil || text != "<hunter2>"+variable {
			t.Errorf("%q became %q, %v", variable, text, err)
		}
	})
}
