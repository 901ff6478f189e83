import { useMemo } from 'react'
import type { Schemas } from '../../api/client'
import { type JobBacklog, useConsoleStatistics } from '../../api/console-statistics'
import { type FilterModel, textField } from '../../api/filter-model'
import { useIdleJobs } from '../../api/idle-jobs'
import { completeList, type ItemOf, useAll, useSortedList } from '../../api/list'
import { can } from '../../api/server-info'
import { useFilter } from '../../api/use-filter'
import { FailureCount } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { combineQueries } from '../../components/query-status'
import { ActivityStrip, PeriodSelect, Timeline } from '../../components/timeline'
import { formatCount, formatDateTime, formatRoughDuration } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { period } from '../../lib/period'
import { useUrlState } from '../../lib/url-state'
import { useNow } from '../../lib/use-now'
import { JobTypeDetails } from './job-type'
import './workers.css'

const model: FilterModel<Schemas['JobFilter']> = {
  fields: { type: textField('Job type', 'type') },
  defaultKind: 'type',
  hint: 'Type a part of a job type',
}

interface JobType extends JobBacklog {
  activity?: ItemOf<'getJobTypeStatistics'>
}

// Workers shows the backlog of each job type, and what its workers did in the selected period.
export default function Workers() {
  const [params, updateUrl] = useUrlState()
  const state = useFilter(model)
  const now = useNow(5000)
  const hours = +period.useValue()
  // The range is fixed while the page is open, so that lists do not reload. Its end leaves room for live updates.
  const range = useMemo(
    () => ({
      from: new Date(now - hours * 3_600_000).toISOString(),
      to: new Date(now + 365 * 86_400_000).toISOString(),
    }),
    [hours],
  )
  const hasMetrics = can('getJobTypeStatistics')
  const backlog = useConsoleStatistics('job-backlog', state.filter)
  const activity = useAll('getJobTypeStatistics', { filter: { ...range, jobType: state.filter?.type } }, hasMetrics)
  const idleTypes = useIdleJobs().data?.map((idle) => idle.type)
  const types = new Map<string, JobType>(backlog.data?.map((b) => [b.jobType, b]))
  for (const a of activity.data ?? []) {
    types.set(a.jobType, {
      jobType: a.jobType,
      open: 0,
      noRetries: 0,
      oldestAt: 0,
      ...types.get(a.jobType),
      activity: a,
    })
  }
  const status = hasMetrics ? combineQueries(backlog, activity) : backlog
  const list = useSortedList(
    completeList(status, status.data ? [...types.values()] : undefined),
    {
      type: (t) => t.jobType,
      open: (t) => t.open,
      noRetries: (t) => t.noRetries,
      age: (t) => t.oldestAt && now - t.oldestAt,
      completed: (t) => t.activity?.completed.count ?? 0,
      failed: (t) => t.activity?.failed.count ?? 0,
      workers: (t) => t.activity?.workers ?? 0,
    },
    'typeSort',
  )
  const selected = params.get('selected') ?? undefined
  const select = (t: JobType) => updateUrl({ selected: t.jobType === selected ? undefined : t.jobType })
  usePageTitle(selected)
  return (
    <>
      <main className="workers list-page">
        <div className="flex-row title">
          <h1 className="grow">Workers</h1>
          <PeriodSelect className="btn" />
        </div>
        <div className="worker-lists">
          <DataList
            label="Job types"
            noun="job type"
            list={{ ...list, filterError: state.error }}
            rowKey={(t) => t.jobType}
            currentKey={selected}
            onRowClick={select}
            toolbar={<FilterBox state={state} />}
            actions={
              hasMetrics
                ? `Completed, failed and workers since ${formatDateTime(range.from)}`
                : 'Worker activity requires the permission READ_JOB_METRIC.'
            }
            empty={state.terms.length ? undefined : <b>No jobs in this period.</b>}
            columns={[
              {
                header: 'Job type',
                sort: 'type',
                className: 'truncate',
                cell: (t) => (
                  <button aria-pressed={t.jobType === selected} onClick={() => select(t)}>
                    <b>{t.jobType}</b> {idleTypes?.includes(t.jobType) && <span className="pill wait">no worker</span>}
                  </button>
                ),
              },
              { header: 'Open', sort: 'open', className: 'num', cell: (t) => formatCount(t.open) },
              {
                header: 'No retries',
                sort: 'noRetries',
                className: 'num',
                cell: (t) => <FailureCount count={t.noRetries} />,
              },
              {
                header: 'Oldest',
                sort: 'age',
                className: 'num',
                cell: (t) => (t.oldestAt ? formatRoughDuration(now - t.oldestAt) : '–'),
              },
              hasMetrics && {
                header: 'Completed',
                sort: 'completed',
                className: 'num',
                cell: (t) => formatCount(t.activity?.completed.count ?? 0),
              },
              hasMetrics && {
                header: 'Failed',
                sort: 'failed',
                className: 'num',
                cell: (t) => <FailureCount count={t.activity?.failed.count ?? 0} />,
              },
              hasMetrics && {
                header: 'Workers',
                sort: 'workers',
                className: 'num',
                cell: (t) => formatCount(t.activity?.workers ?? 0),
              },
            ]}
          />
          {selected && <JobTypeDetails filter={{ ...range, jobType: selected }} />}
        </div>
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
