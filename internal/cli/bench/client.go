package bench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"
)

const (
	jobsPerActivation = 64
	longPoll          = 5 * time.Second
	jobTimeout        = time.Minute
	messageTTL        = 30 * time.Second // the subscription may not be open yet
)

// errBackpressure means that the server asks for the request to be repeated later.
var errBackpressure = errors.New("the server is overloaded")

// job is an activated job. Its element and order are set only if it has the variable orderId.
type job struct{ key, element, orderID string }

// apiClient sends the requests of the scenarios with tasks over one connection. It is not safe for concurrent use.
type apiClient interface {
	createInstance(ctx context.Context, definition, variables []byte) error
	activateJobs(ctx context.Context, jobType string) ([]job, error)
	completeJob(ctx context.Context, key, variables string) error
	publishMessage(ctx context.Context, name, correlationKey string) error
	close()
}

// restClient implements apiClient for the REST API.
type restClient struct {
	*connection
	request []byte // reused for request bodies
}

// post sends a formatted JSON body. The response body is valid until the next request.
func (c *restClient) post(ctx context.Context, path string, want int, format string, args ...any) ([]byte, error) {
	c.request = fmt.Appendf(c.request[:0], format, args...)
	status, response, err := c.do(ctx, "POST", path, "application/json", c.request)
	switch {
	case err != nil || status == want:
		return response, err
	case status == http.StatusServiceUnavailable || status == http.StatusTooManyRequests:
		return nil, errBackpressure
	}
	return nil, fmt.Errorf("POST %s: expected %d, found %d: %.300s", path, want, status, response)
}

func (c *restClient) createInstance(ctx context.Context, definition, variables []byte) error {
	_, err := c.post(ctx, "/v2/process-instances", http.StatusOK,
		`{"processDefinitionKey":%s,"variables":%s}`, definition, variables)
	return err
}

func (c *restClient) createAndAwait(ctx context.Context, definition []byte) error {
	_, err := c.post(ctx, "/v2/process-instances", http.StatusOK,
		`{"processDefinitionKey":%s,"variables":%s,"awaitCompletion":true,"requestTimeout":30000}`,
		definition, smallVariables)
	return err
}

func (c *restClient) activateJobs(ctx context.Context, jobType string) ([]job, error) {
	response, err := c.post(ctx, "/v2/jobs/activation", http.StatusOK,
		`{"type":%q,"worker":"bench","timeout":%d,"maxJobsToActivate":%d,"requestTimeout":%d}`,
		jobType, jobTimeout.Milliseconds(), jobsPerActivation, longPoll.Milliseconds())
	keys := scanValues(response, "jobKey")
	if len(keys) == 0 {
		keys = scanValues(response, "key")
	}
	jobs := make([]job, len(keys))
	for i, key := range keys {
		jobs[i].key = key
	}
	if orders := scanValues(response, "orderId"); len(orders) > 0 {
		elements := scanValues(response, "elementId")
		if len(orders) != len(jobs) || len(elements) != len(jobs) {
			return nil, fmt.Errorf("expected an elementId and an orderId in each job, found %.300s", response)
		}
		for i := range jobs {
			jobs[i].element, jobs[i].orderID = elements[i], orders[i]
		}
	}
	return jobs, err
}

func (c *restClient) completeJob(ctx context.Context, key, variables string) error {
	_, err := c.post(ctx, "/v2/jobs/"+key+"/completion", http.StatusNoContent, `{"variables":%s}`, variables)
	return err
}

func (c *restClient) publishMessage(ctx context.Context, name, correlationKey string) error {
	_, err := c.post(ctx, "/v2/messages/publication", http.StatusOK,
		`{"name":%q,"correlationKey":%q,"timeToLive":%d,"variables":%s}`,
		name, correlationKey, messageTTL.Milliseconds(), messageVariables)
	return err
}
