package connector_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestDocumentUploads(t *testing.T) {
	w := open(t, nil)
	variables := tuttitest.Vars{}
	for name, content := range map[string][]byte{"scan": []byte("HELLO"), "large": make([]byte, 1<<20)} {
		file := client.FileOf(name+".txt", content).WithType("text/plain")
		reference, err := w.Client().CreateDocument(t.Context(), client.CreateDocumentRequest{File: file})
		if err != nil {
			t.Fatal(err)
		}
		variables[name] = reference
	}
	asJSON := "method = POST\nurl = " + echoServer(t).URL + "\n# resultExpression = ={seen: response.body.body}\nbody = ="
	w.runRequest(asJSON+"{files: [scan], n: 1}", variables).IsCompleted().
		HasVariable("seen", `{"files":["SEVMTE8="],"n":1}`)
	w.runRequest(asJSON+`{file: context put(scan, "contentHash", "guess")}`, variables).HasIncidentAt("request").
		MessageContains("contentHash")
	w.runRequest(asJSON+"for i in 1..17 return large", variables).HasIncidentAt("request").MessageContains("exceed 16 MiB")
	w.runRequest(asJSON+"for i in 1..101 return scan", variables).HasIncidentAt("request").MessageContains("100 documents")

	listParts := serve(t, func(w http.ResponseWriter, r *http.Request) {
		form, err := r.MultipartReader()
		if err != nil {
			t.Error(err)
			return
		}
		for part, err := form.NextPart(); err == nil; part, err = form.NextPart() {
			content, _ := io.ReadAll(part)
			fmt.Fprintf(w, "%s,%s,%s,%s;", part.FormName(), part.FileName(), part.Header.Get("Content-Type"), content)
		}
	})
	asForm := "method = POST\nurl = " + listParts.URL + "\nheaders = ={\"Content-Type\": \"multipart/form-data\"}\n" +
		"# resultExpression = ={seen: response.body}\nbody = ="
	w.runRequest(asForm+`{file: scan, none: null, note: "hi", pages: 2}`, variables).IsCompleted().
		HasVariable("seen", "file,scan.txt,text/plain,HELLO;note,,,hi;pages,,,2;")
	w.runRequest(asForm+"scan", variables).HasIncidentAt("request").MessageContains("must be a context of fields")
}
