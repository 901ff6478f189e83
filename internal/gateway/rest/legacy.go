package rest

import (
	"net/http"
	"strings"
)

// v1Successors maps the resources of the Operate and Tasklist v1 APIs to their replacements below Base.
var v1Successors = map[string]string{
	"decision-definitions": "decision-definitions/search",
	"decision-instances":   "decision-instances/search",
	"drd":                  "decision-requirements/search",
	"flownode-instances":   "element-instances/search",
	"forms":                "user-tasks/{userTaskKey}/form",
	"incidents":            "incidents/search",
	"process-definitions":  "process-definitions/search",
	"process-instances":    "process-instances/search",
	"tasks":                "user-tasks/search",
	"variables":            "variables/search",
}

// v1NotFound returns a 404 problem that names the replacement of a /v1 path, or nil for other paths.
func v1NotFound(path string) *Problem {
	path, isV1 := strings.CutPrefix(path, "/v1/")
	if !isV1 {
		return nil
	}
	resource, _, _ := strings.Cut(path, "/")
	advice := "use the operations"
	if successor := v1Successors[resource]; successor != "" {
		advice = "use " + Base + "/" + successor + " and the related operations"
	}
	return problemf(http.StatusNotFound, TitleNotFound,
		"the Operate and Tasklist v1 APIs are not supported; %s in %s/openapi.json", advice, Base)
}
