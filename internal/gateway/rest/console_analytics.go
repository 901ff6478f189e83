package rest

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// analyticsRequest asks for a report, or with Selection for a page of the instances behind one of its numbers.
type analyticsRequest struct {
	analytics.Options
	Process   string               `json:"process"`
	Filter    json.RawMessage      `json:"filter"` // as in a search for process instances
	Selection *analytics.Selection `json:"selection"`
	After     *analytics.Match     `json:"after"`
}

// computeAnalytics returns the data of the console's Analytics page.
func (a *API) computeAnalytics(ctx context.Context, statistics search.Statistics, body []byte) ([]byte, error) {
	request := analyticsRequest{Filter: json.RawMessage("{}")}
	var instances contract.ProcessInstanceSearchQuery
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(&request)
	if err == nil {
		err = contract.Decode([]byte(`{"filter":`+string(request.Filter)+"}"), &instances)
	}
	if err != nil {
		return nil, problemf(http.StatusBadRequest, TitleBadRequest, "%v", err)
	}
	q, options := search.FromRequest(&instances), request.Options
	options.Now, options.ShowAssignees = a.cluster.Now(), a.options.AnalyticsByAssignee
	if request.Selection != nil {
		page, err := statistics.AnalyzedInstances(ctx, request.Process, q, options, *request.Selection, request.After)
		if err != nil {
			return nil, err
		}
		return json.Marshal(page)
	}
	report, err := statistics.Analyze(ctx, request.Process, q, options)
	if err != nil {
		return nil, err
	}
	var retentions []int64
	for _, age := range a.cluster.Retention().All() {
		retentions = append(retentions, age.Milliseconds())
	}
	return json.Marshal(struct {
		*analytics.Report
		Now            int64   `json:"now"`
		Retention      int64   `json:"retention"`      // milliseconds; 0 means forever
		RootRetentions []int64 `json:"rootRetentions"` // all that can apply to a called instance, ascending
	}{report, options.Now, a.cluster.Retention().Of(request.Process).Milliseconds(), retentions})
}
