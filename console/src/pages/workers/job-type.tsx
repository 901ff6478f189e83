import { useState } from 'react'
import { Link } from 'wouter'
import { elementInstanceUrl } from '../../api/instances'
import { completeList, useAll, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { FailureCount, Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { Tabs } from '../../components/tabs'
import { formatCount, formatEnum } from '../../lib/format'

interface Props {
  filter: { jobType: string; from: string; to: string }
}

// JobTypeDetails shows the workers, errors and unfinished jobs of one job type.
export function JobTypeDetails({ filter }: Props) {
  const views = {
    ...(can('getJobWorkerStatistics') && { Workers: WorkerList }),
    'Unfinished jobs': JobList,
    Errors: ErrorList,
  }
  const [tab, setTab] = useState(Object.keys(views)[0])
  const View = views[tab as keyof typeof views]!
  return (
    <div className="card list">
      <Tabs label="Job type" tabs={Object.keys(views)} selected={tab} onSelect={setTab}>
        <h2 className="truncate">{filter.jobType}</h2>
      </Tabs>
      <View filter={filter} />
    </div>
  )
}

function WorkerList({ filter }: Props) {
  const query = useAll('getJobWorkerStatistics', { filter })
  // The statistics count created jobs under an empty worker name.
  const workers = query.data?.filter((w) => w.completed.count + w.failed.count > 0)
  return (
    <DataList
      label="Workers"
      noun="worker"
      className=""
      list={completeList(query, workers)}
      rowKey={(w) => w.worker}
      empty="No worker completed or failed a job in this period."
      columns={[
        { header: 'Worker', className: 'truncate', cell: (w) => <b>{w.worker || 'unnamed'}</b> },
        { header: 'Completed', className: 'num', cell: (w) => formatCount(w.completed.count) },
        { header: 'Last completion', cell: (w) => <Timestamp time={w.completed.lastUpdatedAt} /> },
        { header: 'Failed', className: 'num', cell: (w) => <FailureCount count={w.failed.count} /> },
        { header: 'Last failure', cell: (w) => <Timestamp time={w.failed.lastUpdatedAt} /> },
      ]}
    />
  )
}

const ErrorList = ({ filter }: Props) => (
  <DataList
    label="Errors"
    noun="error"
    className=""
    list={useList('getJobErrorStatistics', { filter })}
    rowKey={(e) => `${e.errorCode} ${e.errorMessage}`}
    empty="No errors in this period."
    columns={[
      {
        header: 'Error message',
        className: 'truncate fill',
        cell: (e) => <span title={e.errorMessage}>{e.errorMessage}</span>,
      },
      { header: 'Error code', className: 'truncate', cell: (e) => e.errorCode },
      { header: 'Workers', className: 'num', cell: (e) => formatCount(e.workers) },
    ]}
  />
)

function JobList({ filter }: Props) {
  const list = useList('searchJobs', {
    filter: { type: filter.jobType, endTime: { $exists: false }, state: { $neq: 'ERROR_THROWN' } },
    sortParam: 'sort-jobs',
  })
  return (
    <DataList
      label="Unfinished jobs"
      noun="job"
      className=""
      list={list}
      rowKey={(j) => j.jobKey}
      rowHref={elementInstanceUrl}
      empty="No unfinished jobs."
      columns={[
        {
          header: 'Instance',
          sort: 'processInstanceKey',
          className: 'mono',
          cell: (j) => <Link href={elementInstanceUrl(j)}>{j.processInstanceKey}</Link>,
        },
        { header: 'Process', sort: 'processDefinitionId', className: 'truncate', cell: (j) => j.processDefinitionId },
        { header: 'State', sort: 'state', cell: (j) => formatEnum(j.state) },
        { header: 'Last worker', sort: 'worker', className: 'truncate', cell: (j) => j.worker },
        { header: 'Retries', sort: 'retries', className: 'num', cell: (j) => j.retries },
        { header: 'Created', sort: 'creationTime', cell: (j) => <Timestamp time={j.creationTime} /> },
      ]}
    />
  )
}
