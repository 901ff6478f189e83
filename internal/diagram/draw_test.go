package diagram

import (
	"encoding/xml"
	"io"
	"io/fs"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
)

func TestDrawLabelsAllElements(t *testing.T) {
	for _, folder := range []string{"elements", "guides"} {
		names, err := fs.Glob(docs.Files, folder+"/*.bpmn")
		if err != nil || len(names) == 0 {
			t.Fatalf("%v, %v", names, err)
		}
		for _, name := range names {
			model, err := fs.ReadFile(docs.Files, name)
			if err != nil {
				t.Fatal(err)
			}
			drawn, err := Draw(model, nil)
			if err != nil {
				t.Errorf("%s: %v", name, err)
			}
			shown := texts(t, drawn)
			p, err := parseLayout(model)
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range p.Shapes {
				if e := p.elements[s.Element]; e == nil || !strings.Contains(shown, strings.Join(strings.Fields(e.name), " ")) {
					t.Errorf("%s: %s is not in the picture", name, s.Element)
				}
			}
		}
	}
}

func TestDrawPoolAndTooltip(t *testing.T) {
	const model = `<definitions><collaboration><participant id="shop" name="The shop"/></collaboration><process id="p"><task id="pack" name="Pack"/></process>
<BPMNDiagram><BPMNPlane><BPMNShape bpmnElement="pack"><Bounds x="80" y="30" width="100" height="80"/></BPMNShape>
<BPMNShape bpmnElement="shop"><Bounds x="0" y="0" width="300" height="140"/></BPMNShape></BPMNPlane></BPMNDiagram></definitions>`
	drawn, err := Draw([]byte(model), func(id string) (string, string) {
		if id == "pack" {
			return "yes", "done <twice>"
		}
		return "", ""
	})
	if err != nil {
		t.Fatal(err)
	}
	if shown := texts(t, drawn); !strings.HasPrefix(shown, "The shop done <twice> Pack") {
		t.Errorf("the picture says %q", shown)
	}
	if !strings.Contains(drawn, `<g class="yes"><title>`) {
		t.Errorf("nothing is marked in\n%s", drawn)
	}
}

// texts parses the SVG and returns its text content.
func texts(t *testing.T, drawn string) string {
	t.Helper()
	var all []string
	for d := xml.NewDecoder(strings.NewReader(drawn)); ; {
		token, err := d.Token()
		if err == io.EOF {
			return strings.Join(all, " ")
		}
		if err != nil {
			t.Fatalf("%v in\n%s", err, drawn)
		}
		if text, ok := token.(xml.CharData); ok {
			all = append(all, string(text))
		}
	}
}
