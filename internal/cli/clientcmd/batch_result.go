package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/schollz/progressbar/v3"

	"github.com/tutti-io/tutti/client"
)

const (
	maxBatchPollInterval = 500 * time.Millisecond
	// maxBatchNotFoundPolls allows about 30 seconds for a new batch operation to appear in Camunda 8's searches.
	maxBatchNotFoundPolls = 60
)

// batchResult is the output of an action by filter.
type batchResult struct {
	Operation   *client.BatchOperationResponse      `json:"batchOperation"` // null if nothing matched
	FailedItems []client.BatchOperationItemResponse `json:"failedItems"`
}

// awaitBatch polls a batch operation until it has ended or is suspended. It shows a progress bar on a terminal.
func awaitBatch(ctx context.Context, s *session, key client.BatchOperationKey) (r batchResult, err error) {
	showProgress := func(*client.BatchOperationResponse) {}
	if s.isTerminal(s.errOut) {
		bar := progressbar.NewOptions(1, progressbar.OptionSetWriter(s.errOut), progressbar.OptionShowCount(),
			progressbar.OptionSetWidth(30))
		defer fmt.Fprintln(s.errOut)
		showProgress = func(op *client.BatchOperationResponse) {
			if total := max(1, op.OperationsTotalCount); total != bar.GetMax() { // grows while items are selected
				bar.Reset()
				bar.ChangeMax(total)
			}
			_ = bar.Set(op.OperationsCompletedCount + op.OperationsFailedCount)
		}
	}
	for polls, interval := 0, 10*time.Millisecond; ; polls, interval = polls+1, min(2*interval, maxBatchPollInterval) {
		if r.Operation, err = s.client.GetBatchOperation(ctx, key); err == nil {
			showProgress(r.Operation)
			if r.Operation.State != client.BatchOperationCreated && r.Operation.State != client.BatchOperationActive {
				break
			}
		} else if !errors.Is(err, client.ErrNotFound) || polls >= maxBatchNotFoundPolls {
			return r, err
		}
		select {
		case <-ctx.Done():
			return r, ctx.Err()
		case <-time.After(interval):
		}
	}
	r.FailedItems, _, err = collect(s.client.AllBatchOperationItems(ctx, client.BatchOperationItemSearchQuery{
		Filter: client.BatchOperationItemFilter{
			BatchOperationKey: client.Eq(string(key)), State: client.Eq(client.BatchOperationItemFailed)}}), 0)
	return r, err
}

// report prints the result with every failed item. It returns an error unless the operation completed without any.
func (r batchResult) report(s *session, a batchAction) error {
	op, noun := r.Operation, "process instance"
	if a.incidentsOnly {
		noun = "incident"
	}
	errs := []error{s.printOutcome(r, "%s %d of %s.",
		a.pastTense, op.OperationsCompletedCount, countOf(op.OperationsTotalCount, noun))}
	if !s.json {
		for _, item := range r.FailedItems {
			s.logf("%s: %s", item.ItemKey, oneLine(item.ErrorMessage.Or("failed")))
		}
	}
	if op.OperationsFailedCount > 0 {
		errs = append(errs, fmt.Errorf("batch operation %s failed for %s",
			op.BatchOperationKey, countOf(op.OperationsFailedCount, noun)))
	}
	if op.State != client.BatchOperationCompleted {
		errs = append(errs, fmt.Errorf("batch operation %s has the state %s", op.BatchOperationKey, op.State))
	}
	for _, e := range op.Errors {
		errs = append(errs, fmt.Errorf("partition %d: %s", e.PartitionID, oneLine(e.Message)))
	}
	return errors.Join(errs...)
}
