import { useState } from 'react'
import { Link } from 'wouter'
import { batchOperationTitle, processedCount } from '../../api/batch-operations'
import { type IncidentGroup, useConsoleStatistics } from '../../api/console-statistics'
import { type IdleJobs, useIdleJobs } from '../../api/idle-jobs'
import { causeUrl, describeCause } from '../../api/incident-filter'
import { useInstanceCounts } from '../../api/instance-counts'
import { useApi } from '../../api/query'
import { sum } from '../../api/series'
import { can } from '../../api/server-info'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { InstanceState } from '../../components/instance-state'
import { combineQueries, QueryStatus } from '../../components/query-status'
import { canRetryAll, confirmRetryIncidents } from '../../components/retry'
import { useShortcuts } from '../../components/shortcuts'
import { StartDialog } from '../../components/start-dialog'
import { ActivityStrip, ExpandButton, isWideScreen, Timeline } from '../../components/timeline'
import { isExampleRunning, stopExample } from '../../example/order-example'
import { serverNow } from '../../lib/clock'
import {
  formatCount,
  formatDateTime,
  formatDay,
  formatDueDate,
  formatFullDate,
  formatRoughDuration,
  formatTime,
  formatTotal,
  plural,
} from '../../lib/format'
import { ProcessTimelines } from './process-timelines'

const maxCauses = 5
const maxIdleTypes = 3

// Overview is the dashboard of a cluster with deployments: incidents, idle jobs, user tasks and recent activity.
export function Overview() {
  const [starting, setStarting] = useState(false)
  const [open, setOpen] = useState(isWideScreen)
  useShortcuts({ t: () => setOpen((o) => !o) })
  const groups = useConsoleStatistics('incident-groups', { state: 'ACTIVE' })
  const idleJobs = useIdleJobs()
  const running = useInstanceCounts()
  const status = combineQueries(groups, idleJobs, running)
  const causes = groups.data ?? []
  const idle = (groups.data && idleJobs.data) || [] // shown after the causes, so that its buttons do not move
  const problemCount = causes.length + idle.length
  const incidents = sum(causes.map((g) => g.incidents))
  const isLoaded = !!status.data && !status.error && can('searchIncidents')
  return (
    <>
      <main className="dashboard">
        <div className="lead">
          <div className="grow">
            <h1>{incidents ? plural(incidents, 'open incident') : isLoaded ? 'No open incidents' : 'Dashboard'}</h1>
            <p>
              {running.data && can('searchProcessInstances') && plural(running.data().active, 'active instance')}
              {!!running.data?.().suspended && `, ${formatCount(running.data().suspended)} suspended`}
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
            {causes.slice(0, maxCauses).map((g, i) => (
              <CauseSummary key={causeUrl(g)} group={g} isLargest={!i} />
            ))}
            {idle.slice(0, maxIdleTypes).map((j) => (
              <IdleJobGroup key={j.type} {...j} />
            ))}
          </ul>
          {isLoaded && !problemCount && <RecentInstances />}
          <QueryStatus query={status} subject="incidents and jobs" />
          <p className="flex-row">
            {causes.length > maxCauses && (
              <Link className="more-link" href="/incidents">
                {plural(causes.length - maxCauses, 'more cause')}
              </Link>
            )}
            {idle.length > maxIdleTypes && (
              <Link className="more-link" href="/workers">
                {plural(idle.length - maxIdleTypes, 'more job type')} without a worker
              </Link>
            )}
          </p>
        </section>
        <aside>
          {can('searchUserTasks') && <OpenUserTasks />}
          {can('searchBatchOperations') && <ActiveBatchOperations />}
          {isExampleRunning() && <ExampleStatus />}
        </aside>
      </main>
      <Timeline>
        {open && <ProcessTimelines />}
        <ActivityStrip end={<ExpandButton label="Activity by process" open={open} onOpen={setOpen} />} />
      </Timeline>
      {starting && <StartDialog onClose={() => setStarting(false)} />}
    </>
  )
}

// RecentInstances lists the most recently started instances.
function RecentInstances() {
  const query = useApi('searchProcessInstances', {
    body: { sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 6 } },
  })
  const { data } = query
  if (!data?.items.length) return <QueryStatus query={query} subject="recent instances" compact />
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

// CauseSummary summarizes the open incidents that have the same process, element and error type.
function CauseSummary({ group, isLargest }: { group: IncidentGroup; isLargest: boolean }) {
  const { title, place, details } = describeCause(group)
  const { processDefinitionId, tenantId, elementId, errorType } = group
  return (
    <li>
      <i />
      <div>
        <h2 className="truncate" title={title}>
          <Link href={causeUrl(group)}>{title}</Link>
        </h2>
        <p className="truncate">
          {place}
          <span className="mono cause">{details}</span>
        </p>
      </div>
      <span className="since" title={formatFullDate(group.oldestAt)}>
        since {sinceText(group.oldestAt)}
      </span>
      <b className="count">{formatCount(group.incidents)}</b>
      <span className="actions">
        {errorType.endsWith('NO_RETRIES') && group.incidents > 1 && canRetryAll() ? (
          <button
            className={isLargest ? 'btn primary' : 'btn'}
            onClick={() => confirmRetryIncidents({ processDefinitionId, tenantId, elementId, errorType })}
          >
            Retry all {formatCount(group.incidents)}
          </button>
        ) : (
          <Link className="btn" href={causeUrl(group)}>
            Show incidents
          </Link>
        )}
      </span>
    </li>
  )
}

// sinceText formats a time, or its day if it is at least 20 hours ago.
const sinceText = (time: number) => (serverNow() - time < 20 * 3_600_000 ? formatTime(time) : formatDay(time))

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
  const { data, error } = useApi('searchUserTasks', {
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
      <h2>Open user tasks {total > 0 && <Link href="/tasks?view=open">all {formatTotal(data!.page)}</Link>}</h2>
      <ul>
        {data?.items.map((t) => (
          <li key={t.userTaskKey}>
            <Link href={`/tasks/${t.userTaskKey}`} className="truncate">
              {t.name || t.elementId}
              <small className="truncate">
                {[t.businessId, t.processName || t.processDefinitionId].filter(Boolean).join(' · ')}
              </small>
            </Link>
            {t.dueDate && (
              <time className={Date.parse(t.dueDate) < serverNow() ? 'error' : ''} title={formatFullDate(t.dueDate)}>
                {formatDueDate(t.dueDate)}
              </time>
            )}
          </li>
        ))}
      </ul>
      <QueryStatus query={{ data, error }} subject="tasks" empty={!total && 'No open tasks.'} compact />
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
