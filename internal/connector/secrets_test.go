package connector

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secretstore"
)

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
		secrets := &secretResolver{secrets: secretstore.Map{"KEY": "hunter2", "OTHER": "4711"}}
		m := bpmn.Mapping{Source: bpmn.Expression{Source: source}, Target: []string{"url"}, RawTarget: "url"}
		got, err := secrets.resolveInputs([]bpmn.Mapping{m}, vars)
		if text, _ := entry(got, "url").AsString(); err != nil || text != "<hunter2>"+variable {
			t.Errorf("%q became %q, %v", variable, text, err)
		}
	})
}
