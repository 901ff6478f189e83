package rest

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// updateJobs creates a batch operation that applies a changeset to the open jobs of a filter.
func (bh batchHandlers) updateJobs(
	ctx context.Context, in *contract.UpdateJobsBatchOperationInput,
) (*contract.BatchOperationCreatedResult, error) {
	update, err := jobUpdate(&in.Body.Changeset)
	if err != nil {
		return nil, err
	}
	if update.Retries != nil && *update.Retries < 1 {
		return nil, invalidField("changeset.retries", "must be a positive number")
	}
	q := search.FromRequest(&contract.JobSearchQuery{Filter: &in.Body.Filter})
	return bh.create(ctx, &batchop.Create{Type: record.BatchUpdateJobs, JobUpdate: *update}, q)
}

// isOpenJob matches jobs that have not ended. The state cannot tell: ERROR_THROWN is final only if it was caught.
var isOpenJob = search.Condition{Field: "endTime", Op: search.Exists, Values: []any{false}}

// findOpenJobs is the item finder for jobs.
func (bh batchHandlers) findOpenJobs(
	ctx context.Context, q search.Query, newest int64,
) ([]batchop.Item, string, error) {
	q.Conditions = append(slices.Clip(q.Conditions), isOpenJob)
	if newest != 0 {
		q.Conditions = append(q.Conditions, search.Condition{Field: "creationTime", Op: search.Lte, Values: []any{newest}})
	}
	return searchItemPage(ctx, bh.api, q, bh.api.view(ctx).Jobs, func(r *record.Job) batchop.Item {
		return batchop.Item{
			Key:             r.Key,
			ProcessInstance: r.ProcessInstance,
			RootInstance:    r.RootInstance,
			TenantID:        r.TenantID,
			DefinitionID:    r.DefinitionID,
		}
	})
}

// newestJobTime returns the latest creation time of an open job, in Unix milliseconds.
func (bh batchHandlers) newestJobTime(ctx context.Context) (int64, error) {
	jobs, err := bh.api.unrestricted.Jobs(ctx, search.Query{
		Conditions: []search.Condition{isOpenJob},
		Sort:       []search.SortField{{Field: "creationTime", Desc: true}},
		Page:       search.Page{Limit: 1},
	})
	if err != nil {
		return 0, searchProblem(err)
	}
	if len(jobs.Items) == 0 {
		return 0, nil
	}
	return jobs.Items[0].CreatedAt, nil
}
