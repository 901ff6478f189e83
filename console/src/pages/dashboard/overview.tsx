import { useState } from 'react'
import { Link } from 'wouter'
import { batchOperationTitle, processedCount } from '../../api/batch-operations'
import { type IdleJobs, useIdleJobs } from '../../api/idle-jobs'
import type { Incident } from '../../api/incidents'
import { useInstanceCounts } from '../../api/instance-counts'
import { exactErrorFilter } from '../../api/instance-filter'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { InstanceState } from '../../components/instance-state'
import { canRetryAll, confirmRetryAll } from '../../components/retry'
import { useShortcuts } from '../../components/shortcuts'
import { StartDialog } from '../../components/start-dialog'
import { ActivityStrip, ExpandButton, Timeline } from '../../components/timeline'
import { isExampleRunning, stopExample } from '../../example/order-example'
import { serverNow } from '../../lib/clock'
import {
  describeIncident,
  formatCount,
  formatDateTime,
  formatDueDate,
  formatFullDate,
  formatRoughDuration,
  formatTime,
  plural,
} from '../../lib/format'
import { ProcessTimelines } from './process-timelines'

// Overview is the dashboard of a cluster with deployments: incidents, idle jobs, user tasks and recent activity.
export function Overview() {
  const [starting, setStarting] = useState(false)
  const [open, setOpen] = useState(true)
  useShortcuts({ t: () => setOpen((o) => !o) })
  const errors = useApi('getProcessInstanceStatisticsByError', { body: { page: { limit: 5 } } }).data
  const idle = useIdleJobs()
  const running = useInstanceCounts()

  const problemCount = (errors?.page.totalItems ?? 0) + idle.length
  const active = running ? running().active : 0
  const incidents = useApi('searchIncidents', { body: { filter: { state: 'ACTIVE' }, page: { limit: 1 } } }).data?.page
  const isLoaded = errors && running
  return (
    <>
      <main className="dashboard">
        <div className="lead">
          <div className="grow">
            <h1>
              {!isLoaded || !incidents
                ? ' '
                : incidents.totalItems
                  ? `${incidents.hasMoreTotalItems ? 'More than ' : ''}${plural(incidents.totalItems, 'open incident')}`
                  : 'No open incidents'}
            </h1>
            <p>
              {isLoaded && plural(active, 'active instance')}
              {isLoaded && idle.length > 0 && '. Some jobs have no worker.'}
            </p>
          </div>
          {can('createDeployment') && (
            <button className="btn" onClick={pickFilesToDeploy}>
              Deploy
            </button>
          )}
          {can('createProcessInstance') && (
            <button className={problemCount ? 'btn' : 'btn primary'} onClick={() => setStarting(true)}>
              Start a process
            </button>
          )}
        </div>
        <section aria-label={problemCount ? 'Incidents and waiting jobs' : 'Recent instances'}>
          <ul className="problems">
            {errors?.items.map((e, i) => (
              <IncidentGroup
                key={e.errorHashCode}
                first={!i}
                message={e.errorMessage}
                instances={e.activeInstancesWithErrorCount}
              />
            ))}
            {idle.map((j) => (
              <IdleJobGroup key={j.type} {...j} />
            ))}
          </ul>
          {isLoaded && !problemCount && <RecentInstances />}
          {(errors?.page.totalItems ?? 0) > 5 && (
            <Link className="more-link" href="/incidents">
              {plural(errors!.page.totalItems - 5, 'more error')}
            </Link>
          )}
        </section>
        <aside>
          <OpenUserTasks />
          {can('searchBatchOperations') && <ActiveBatchOperations />}
          {isExampleRunning() && <ExampleStatus />}
        </aside>
      </main>
      <Timeline>
        {open && <ProcessTimelines />}
        <ActivityStrip end={<ExpandButton label="Last hour" open={open} onOpen={setOpen} />} />
      </Timeline>
      {starting && <StartDialog onClose={() => setStarting(false)} />}
    </>
  )
}

// RecentInstances lists the most recently started instances.
function RecentInstances() {
  const { data } = useApi('searchProcessInstances', {
    body: { sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 6 } },
  })
  if (!data?.items.length) return null
  return (
    <div className="recent-instances">
      <h2>
        Recently started <Link href="/instances">all instances</Link>
      </h2>
      <ul>
        {data.items.map((i) => (
          <li key={i.processInstanceKey} data-row>
            <Link href={`/instances/${i.processInstanceKey}`}>
              <InstanceState instance={i} />
              <b className="truncate">{i.businessId || i.processInstanceKey}</b>
              <span className="truncate muted">{i.processDefinitionName || i.processDefinitionId}</span>
              <time title={formatFullDate(i.startDate)}>{formatDateTime(i.startDate)}</time>
            </Link>
          </li>
        ))}
      </ul>
    </div>
  )
}

// IncidentGroup summarizes the open incidents that have the same error message.
function IncidentGroup({ message, instances, first: main }: { message: string; instances: number; first: boolean }) {
  const filter = { state: 'ACTIVE', errorMessage: message } as const
  const { data } = useApi('searchIncidents', {
    body: { filter, sort: [{ field: 'creationTime', order: 'ASC' }], page: { limit: 1 } },
  })
  const first: Incident | undefined = data?.items[0]
  const names = useElementLabel(first?.processDefinitionKey, first?.elementId)
  if (!first) return <li className="soon" />
  const { title, details } = describeIncident(first.errorType, message)
  const isJob = first.errorType.endsWith('NO_RETRIES')
  return (
    <li>
      <i />
      <div>
        <h2 className="truncate" title={title}>
          {title}
        </h2>
        <p className="truncate">
          {names}
          <span className="mono cause">{details.split('\n')[0]}</span>
        </p>
      </div>
      <span className="since" title={formatFullDate(first.creationTime)}>
        since {sinceText(first.creationTime)}
      </span>
      <b className="count">{formatCount(instances)}</b>
      <span className="actions">
        {isJob && instances > 1 && canRetryAll() ? (
          <button className={main ? 'btn primary' : 'btn'} onClick={() => confirmRetryAll(exactErrorFilter(message))}>
            Retry all {formatCount(instances)}
          </button>
        ) : instances > 1 ? (
          <Link className="btn" href={`/incidents?reason=${encodeURIComponent(message)}`}>
            Show instances
          </Link>
        ) : (
          <Link className="btn" href={`/instances/${first.processInstanceKey}`}>
            Open instance
          </Link>
        )}
      </span>
    </li>
  )
}

// sinceText formats a time, including the date if it is at least 20 hours ago.
const sinceText = (time: string) =>
  serverNow() - Date.parse(time) < 20 * 3_600_000 ? formatTime(time) : formatDateTime(time)

// useElementLabel returns a label made of the process name and the element name.
function useElementLabel(definition?: string, element?: string): string {
  const { data: process } = useApi(
    'getProcessDefinition',
    { path: { processDefinitionKey: definition ?? '' } },
    { enabled: !!definition, immutable: true },
  )
  const { data: results } = useApi(
    'searchElementInstances',
    { body: { filter: { processDefinitionKey: definition, elementId: element }, page: { limit: 1 } } },
    { enabled: !!definition && !!element, immutable: true },
  )
  return [results?.items[0]?.elementName || element, process?.name || process?.processDefinitionId]
    .filter(Boolean)
    .join(', ')
}

// IdleJobGroup warns about a job type that has waiting jobs but no worker.
function IdleJobGroup({ type, jobs, more, since, process, definition, element }: IdleJobs) {
  const names = useElementLabel(definition, element)
  return (
    <li>
      <i className="wait" />
      <div>
        <h2 className="truncate">No worker for {type}</h2>
        <p className="truncate">{names && `${names}. `}Connect a worker for this type.</p>
      </div>
      <span className="since" title={formatFullDate(since)}>
        for {formatRoughDuration(serverNow() - since)}
      </span>
      <b className="count">
        {formatCount(jobs)}
        {more && '+'}
      </b>
      <span className="actions">
        <Link className="btn" href={`/processes/${encodeURIComponent(process)}?at=${encodeURIComponent(element)}`}>
          Show instances
        </Link>
      </span>
    </li>
  )
}

function OpenUserTasks() {
  const { data } = useApi('searchUserTasks', {
    body: {
      filter: { state: 'CREATED' },
      sort: [
        { field: 'dueDate', order: 'ASC' },
        { field: 'priority', order: 'DESC' },
      ],
      page: { limit: 3 },
    },
  })
  const total = data?.page.totalItems ?? 0
  return (
    <section className="summary-list">
      <h2>
        Open user tasks{' '}
        {total > 0 && (
          <Link href="/tasks">
            all {formatCount(total)}
            {data?.page.hasMoreTotalItems && '+'}
          </Link>
        )}
      </h2>
      <ul>
        {data?.items.map((t) => (
          <li key={t.userTaskKey}>
            <Link href={`/tasks/${t.userTaskKey}`} className="truncate">
              {t.name || t.elementId}
              <small className="truncate">{t.processName || t.processDefinitionId}</small>
            </Link>
            {t.dueDate && (
              <time className={Date.parse(t.dueDate) < serverNow() ? 'error' : ''} title={formatFullDate(t.dueDate)}>
                {formatDueDate(t.dueDate)}
              </time>
            )}
          </li>
        ))}
        {data && !total && <li className="muted">No open tasks.</li>}
      </ul>
    </section>
  )
}

function ActiveBatchOperations() {
  const { data } = useApi('searchBatchOperations', { body: { filter: { state: 'ACTIVE' }, page: { limit: 3 } } })
  if (!data?.items.length) return null
  return (
    <section>
      <h2>
        In progress <Link href="/batches">all batch operations</Link>
      </h2>
      {data.items.map((b) => {
        const done = processedCount(b)
        return (
          <Link key={b.batchOperationKey} href={`/batches/${b.batchOperationKey}`}>
            <p className="flex-row">
              <span className="grow">{batchOperationTitle(b)}</span>
              <span className="muted">
                {formatCount(done)} of {formatCount(b.operationsTotalCount)}
              </span>
            </p>
            <div className="meter">
              <i style={{ width: `${(100 * done) / Math.max(1, b.operationsTotalCount)}%` }} />
            </div>
          </Link>
        )
      })}
    </section>
  )
}

// ExampleStatus shows that the order example is running, with a button to stop it.
function ExampleStatus() {
  const [isStopped, setStopped] = useState(false)
  if (isStopped) return null
  return (
    <section className="summary-list">
      <h2>The order example is running</h2>
      <p className="flex-row muted">
        <span className="grow">This browser starts orders and completes their jobs.</span>
        <button
          className="btn small"
          onClick={() => {
            stopExample()
            setStopped(true)
          }}
        >
          Stop
        </button>
      </p>
    </section>
  )
}
