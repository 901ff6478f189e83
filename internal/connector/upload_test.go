package connector_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/local"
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

// The connector's role can belong to many tenants, so each of its document requests must select the tenant of the job.
func TestDocumentRequestsSelectTheTenantOfTheJob(t *testing.T) {
	selected := make(chan string, 10)
	c := tuttitest.New(t)
	observer := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/v2/documents") {
			selected <- r.Header.Get("X-Tenant")
		}
		c.Handler().ServeHTTP(w, r)
	})
	cluster, err := client.New(client.WithoutEnvironment(),
		client.WithHTTPClient(&http.Client{Transport: local.Transport{Handler: observer}}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Close() })
	w := openOn(t, c, func(o *connector.Options) { o.Cluster = cluster })
	scan, err := c.Client().CreateDocument(t.Context(), client.CreateDocumentRequest{File: client.FileOf("a", nil)})
	if err != nil {
		t.Fatal(err)
	}
	w.runRequest("method = POST\nurl = "+echoServer(t).URL+"\ndocumentReturnFormat.choice = DOCUMENT\nbody = ={a: scan}",
		tuttitest.Vars{"scan": scan})
	for _, request := range []string{"download", "upload"} {
		if got := <-selected; got != "<default>" {
			t.Errorf("the %s selected the tenant %q", request, got)
		}
	}
}
