package rest

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/tutti-io/tutti/internal/dataexport"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
)

// analyzedInstancesDownload exports the instances behind a number of the Analytics page, slowest first. The parameter
// request is an analyticsRequest with a selection.
func analyzedInstancesDownload(caller callerAPI, query url.Values) (download, *Problem) {
	var request map[string]any
	if problem := cmp.Or(checkParameters(query, "request"), decodeParameter(query, "request", &request)); problem != nil {
		return download{}, problem
	}
	if request["selection"] == nil {
		return download{}, invalidParameter("request", "must have a selection")
	}
	if request["pageSize"] == nil {
		request["pageSize"] = analytics.MaxPageSize
	}
	statistics := callerAPI{caller.api, caller.original, caller.api.ConsoleStatistics(Base, http.NotFoundHandler())}
	nextKeys := func(ctx context.Context) (keys []int64, _ error) {
		var page analytics.Page
		response, err := statistics.call(ctx, http.MethodPost, "/analytics", request)
		if err == nil {
			err = json.Unmarshal(response, &page)
		}
		for _, match := range page.Items {
			keys, request["after"] = append(keys, match.Key), match
		}
		return keys, err
	}
	list := dataexport.InstanceList{
		NextKeys: nextKeys, Columns: searchColumns()["searchProcessInstances"], Variables: query["variable"],
	}
	return download{"process-instances.csv", csvContentType, list.Write}, nil
}
