package rest

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/dataexport"
	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/service"
)

const (
	maxDownloads         = 4 // per node
	downloadWriteTimeout = time.Minute
	// A page is tried once a second. A long export should survive a failover, and wait longer for its share of a quota.
	downloadPageAttempts, refusedPageAttempts = 5, 120
	csvContentType                            = "text/csv; charset=utf-8"
)

// download is a file that is produced while it is sent.
type download struct {
	fileName, contentType string
	write                 func(context.Context, dataexport.API, io.Writer) error
}

// Downloads serves GET path/list, path/event-log and path/analyzed-instances, which docs/guides/exporting-data.md
// describes. next must serve the REST API.
func Downloads(a *API, path string, next http.Handler) http.Handler {
	slots := fairshare.NewSlots[identity.Ref](maxDownloads)
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, name string,
	) *Problem {
		caller := callerAPI{a, r, next}
		file, problem := parseDownload(caller, name)
		if problem != nil {
			return problem
		}
		if !slots.Acquire(principal.Ref) {
			return problemf(http.StatusServiceUnavailable, TitleResourceExhausted,
				"you have used up your share of %d concurrent exports; try again when one has finished", maxDownloads)
		}
		defer slots.Release(principal.Ref)
		out := &downloadWriter{w: w, file: file}
		err := file.write(r.Context(), caller.call, out)
		if err != nil && out.hasStarted { // the browser must not keep an incomplete file
			a.options.Logger.Warn("An export was aborted.", "file", file.fileName, "error", err)
			panic(http.ErrAbortHandler)
		}
		if err != nil && !errors.As(err, &problem) {
			return problemf(http.StatusInternalServerError, TitleInternal, "%v", err)
		}
		return problem
	})
}

func parseDownload(caller callerAPI, name string) (download, *Problem) {
	r := caller.original
	query, err := url.ParseQuery(r.URL.RawQuery)
	switch {
	case err != nil:
		return download{}, problemf(http.StatusBadRequest, TitleBadRequest, "the query string is invalid: %v", err)
	case len(query["variable"]) > dataexport.MaxVariables:
		return download{}, problemf(http.StatusBadRequest, TitleInvalidArgument, "expected at most %d variables, found %d",
			dataexport.MaxVariables, len(query["variable"]))
	case r.Method == http.MethodGet && name == "/list":
		return listDownload(query)
	case r.Method == http.MethodGet && name == "/event-log":
		return eventLogDownload(caller, query)
	case r.Method == http.MethodGet && name == "/analyzed-instances":
		return analyzedInstancesDownload(caller, query)
	}
	return download{}, problemf(http.StatusNotFound, TitleNotFound,
		"expected GET …/list, …/event-log or …/analyzed-instances")
}

func invalidParameter(name, reason string) *Problem {
	return problemf(http.StatusBadRequest, TitleInvalidArgument, "the parameter %s %s", name, reason)
}

// checkParameters rejects unknown and repeated parameters, because ignoring a filter would export too much. names
// lists the parameters that a download has besides the common ones.
func checkParameters(query url.Values, names ...string) *Problem {
	names = append(names, "tenant", "variable")
	for name, values := range query {
		if !slices.Contains(names, name) {
			return invalidParameter(name, "is unknown; expected one of "+strings.Join(names, ", "))
		}
		if len(values) > 1 && name != "variable" && name != "like" {
			return invalidParameter(name, "must not be repeated")
		}
	}
	return nil
}

// decodeParameter decodes a JSON query parameter, if it is present.
func decodeParameter(query url.Values, name string, into any) *Problem {
	decoder := json.NewDecoder(strings.NewReader(cmp.Or(query.Get(name), "null")))
	decoder.UseNumber()
	if err := decoder.Decode(into); err != nil {
		return invalidParameter(name, "is not the expected JSON: "+err.Error())
	}
	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return invalidParameter(name, "has text after its JSON value")
	}
	return nil
}

func eventLogDownload(caller callerAPI, query url.Values) (download, *Problem) {
	var filter map[string]any
	problem := cmp.Or(checkParameters(query, "process", "format", "filter"), decodeParameter(query, "filter", &filter))
	if problem != nil {
		return download{}, problem
	}
	process := query.Get("process")
	if process == "" {
		return download{}, invalidParameter("process", "must be the ID of a process")
	}
	if filter == nil {
		filter = map[string]any{}
	}
	filter["processDefinitionId"] = process
	log := dataexport.EventLog{Filter: filter, Variables: query["variable"]}
	switch query.Get("format") {
	case "csv":
		return download{process + "-events.csv", csvContentType, log.WriteCSV}, caller.checkProcess(process)
	case "xes":
		write := func(ctx context.Context, api dataexport.API, w io.Writer) error {
			compressed := gzip.NewWriter(w)
			if err := log.WriteXES(ctx, api, compressed); err != nil {
				return err
			}
			return compressed.Close()
		}
		return download{process + ".xes.gz", "application/gzip", write}, caller.checkProcess(process)
	}
	return download{}, invalidParameter("format", "must be csv or xes")
}

func listDownload(query url.Values) (download, *Problem) {
	id := query.Get("operation")
	list := dataexport.List{Columns: searchColumns()[id], Variables: query["variable"]}
	if len(list.Columns) == 0 {
		return download{}, invalidParameter("operation", "must be a search, such as searchIncidents")
	}
	if len(list.Variables) > 0 && !slices.Contains(list.Columns, "processInstanceKey") {
		return download{}, invalidParameter("variable", "needs a list whose items belong to process instances")
	}
	i := slices.IndexFunc(contract.Operations[:], func(op contract.Operation) bool { return op.ID == id })
	segments, parameters := strings.Split(contract.Operations[i].Path, "/"), url.Values{"like": query["like"]}
	names := []string{"operation", "filter", "sort", "truncateValues"} // an export always has full values
	if searchesWithLikeParameter.MatchString(id) {
		names = append(names, likeParameter)
	}
	for n, segment := range segments {
		if name := strings.Trim(segment, "{}"); name != segment {
			names = append(names, name)
			if segments[n] = url.PathEscape(query.Get(name)); segments[n] == "" {
				return download{}, invalidParameter(name, "is required")
			}
		}
	}
	if id == "searchClusterVariables" {
		parameters.Set("truncateValues", "false")
	}
	list.Path = strings.Join(segments, "/") + "?" + parameters.Encode()
	problem := cmp.Or(checkParameters(query, names...), decodeParameter(query, "filter", &list.Query.Filter),
		decodeParameter(query, "sort", &list.Query.Sort))
	return download{segments[len(segments)-2] + ".csv", csvContentType, list.Write}, problem
}

// callerAPI calls the REST API in-process with the credentials of a request.
type callerAPI struct {
	api      *API
	original *http.Request
	handler  http.Handler
}

func (c callerAPI) tenant() string {
	return cmp.Or(c.original.URL.Query().Get("tenant"), c.original.Header.Get(tenantHeader))
}

// checkProcess returns the same problem for an unknown process as for one whose instances the caller may not read.
func (c callerAPI) checkProcess(id string) *Problem {
	principal, problem := c.api.requireCaller(c.original)
	if problem != nil {
		return problem
	}
	canRead := false
	ctx, cancel, err := c.api.awaitReadModel(c.original.Context())
	if err == nil {
		defer cancel()
		canRead, err = c.api.viewFor(principal, c.tenant()).CanReadProcess(ctx, id)
	}
	if err == nil && !canRead {
		return problemf(http.StatusNotFound, TitleNotFound,
			"the process %q does not exist, or you lack permission to read its instances", id)
	}
	return consoleQueryProblem(err)
}

func (c callerAPI) call(ctx context.Context, method, path string, body any) (json.RawMessage, error) {
	for attempt := 1; ; attempt++ {
		response, err := c.send(ctx, method, path, body)
		if err != nil || response.Code == http.StatusOK {
			return response.Body.Bytes(), err
		}
		var failure struct{ Title, Detail string }
		_ = json.Unmarshal(response.Body.Bytes(), &failure) // without a problem body, only the status is reported
		attempts := downloadPageAttempts
		if failure.Title == TitleResourceExhausted {
			attempts = refusedPageAttempts
		}
		isTransient := response.Code >= http.StatusServiceUnavailable
		if !isTransient || attempt >= attempts || !service.Sleep(ctx, time.Second) {
			return nil, &Problem{Status: max(response.Code, http.StatusBadRequest), Title: failure.Title, Detail: failure.Detail}
		}
	}
}

func (c callerAPI) send(ctx context.Context, method, path string, body any) (response *local.Response, err error) {
	response = &local.Response{}
	if c.api.CurrentView(c.original) == nil {
		return response, problemf(http.StatusUnauthorized, TitleUnauthorized, "the login has ended during the export")
	}
	var content []byte
	if body != nil {
		if content, err = json.Marshal(body); err != nil {
			return response, err
		}
	}
	r, err := http.NewRequestWithContext(ctx, method, Base+path, bytes.NewReader(content))
	if err != nil {
		return response, err
	}
	r.Host, r.RemoteAddr, r.TLS = c.original.Host, c.original.RemoteAddr, c.original.TLS
	r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": c.original.Header["Authorization"]}
	r.Header.Set(tenantHeader, c.tenant())
	return response, response.Record(c.handler, r)
}

// downloadWriter sends the headers with the first bytes, so that an earlier failure can still be a problem response.
type downloadWriter struct {
	w          http.ResponseWriter
	file       download
	hasStarted bool
}

func (d *downloadWriter) Write(p []byte) (int, error) {
	if !d.hasStarted {
		d.hasStarted = true
		d.w.Header().Set("Content-Type", d.file.contentType)
		d.w.Header().Set("Content-Disposition",
			mime.FormatMediaType("attachment", map[string]string{"filename": d.file.fileName}))
	}
	// A client that stops reading must not keep its slot. Writers without deadlines are in-process.
	control := http.NewResponseController(d.w)
	_ = control.SetWriteDeadline(time.Now().Add(downloadWriteTimeout))
	n, err := d.w.Write(p)
	if err == nil {
		_ = control.SetWriteDeadline(time.Time{})
	}
	return n, err
}
