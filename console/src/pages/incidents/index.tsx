import { useLocation, useSearch } from 'wouter'
import type { Incident } from '../../api/incidents'
import { exactErrorFilter } from '../../api/instance-filter'
import { useApi } from '../../api/query'
import { canRetryAll, confirmRetryAll } from '../../components/retry'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { VirtualTable } from '../../components/virtual-table'
import { withBasePath } from '../../lib/base-path'
import { describeIncident, formatCount, formatDateTime, formatFullDate, formatRoughDuration } from '../../lib/format'
import { useNow } from '../../lib/use-now'
import './incidents.css'

// Incidents lists the open incidents and can filter them by error message.
export default function Incidents() {
  const [pathname, navigate] = useLocation()
  const selected = new URLSearchParams(useSearch()).get('reason') ?? undefined
  const now = useNow(5000)
  const errorGroups = useApi('getProcessInstanceStatisticsByError', { body: { page: { limit: 200 } } }).data
  const filter = { state: 'ACTIVE', errorMessage: selected } as const
  const results = useApi('searchIncidents', {
    body: { filter, sort: [{ field: 'creationTime', order: 'DESC' }], page: { limit: 1000 } },
  }).data
  const names = useNames(results?.items ?? [])
  const select = (message?: string) =>
    navigate(
      pathname + (message === undefined || message === selected ? '' : `?reason=${encodeURIComponent(message)}`),
      { replace: true },
    )
  return (
    <>
      <main className="incidents">
        <div className="flex-row title">
          <h1>Incidents</h1>
          <span className="grow" />
          {!!results?.page.totalItems && canRetryAll() && (
            <button
              className="btn primary"
              onClick={() => confirmRetryAll(selected === undefined ? {} : exactErrorFilter(selected))}
            >
              Retry {selected === undefined ? 'all' : 'these'} {formatCount(results.page.totalItems)}
              {results.page.hasMoreTotalItems && '+'}
            </button>
          )}
        </div>
        {results && !results.items.length && !errorGroups?.items.length ? (
          <p className="card empty">
            <b>No open incidents.</b>Failed jobs and expression errors appear here.
          </p>
        ) : (
          <div className="card master-detail">
            <ul className="master-list" aria-label="Error messages">
              {errorGroups?.items.map((r) => {
                const { title, details } = describeIncident('JOB_NO_RETRIES', r.errorMessage)
                return (
                  <li key={r.errorHashCode}>
                    <button aria-pressed={r.errorMessage === selected} onClick={() => select(r.errorMessage)}>
                      <b className="truncate">{title}</b>
                      <span>{formatCount(r.activeInstancesWithErrorCount)}</span>
                      {details && <small className="truncate">{details.split('\n')[0]}</small>}
                    </button>
                  </li>
                )
              })}
            </ul>
            <VirtualTable
              items={results?.items ?? []}
              columns={6}
              head={
                <tr>
                  <th>Instance</th>
                  <th>Process</th>
                  <th>Element</th>
                  <th>Error message</th>
                  <th>Created</th>
                  <th className="num">Age</th>
                </tr>
              }
              row={(i) => {
                const instance = names.instances[i.processInstanceKey]
                return (
                  <tr
                    key={i.incidentKey}
                    data-row
                    onClick={() => navigate(`/instances/${i.processInstanceKey}?at=${encodeURIComponent(i.elementId)}`)}
                  >
                    <td className="truncate">
                      <a
                        className="state"
                        href={withBasePath(`/instances/${i.processInstanceKey}`)}
                        onClick={(e) => e.preventDefault()}
                      >
                        <b className="truncate">{instance?.businessId || i.processInstanceKey}</b>
                      </a>
                    </td>
                    <td className="truncate">{instance?.processDefinitionName || i.processDefinitionId}</td>
                    <td className="truncate">{names.elements[i.elementInstanceKey] || i.elementId}</td>
                    <td className="truncate">
                      <span className="state error">
                        <i />
                        <span className="truncate">{describeIncident(i.errorType, i.errorMessage).title}</span>
                      </span>
                    </td>
                    <td title={formatFullDate(i.creationTime)}>{formatDateTime(i.creationTime)}</td>
                    <td className="num">{formatRoughDuration(now - Date.parse(i.creationTime))}</td>
                  </tr>
                )
              }}
            />
          </div>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}

// useNames loads the process instances and element names for the incidents in two requests.
function useNames(incidents: Incident[]) {
  const keys = [...new Set(incidents.map((i) => i.processInstanceKey))].sort()
  const enabled = keys.length > 0
  const instances = useApi(
    'searchProcessInstances',
    { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: 1000 } } },
    { enabled },
  ).data
  const elements = useApi(
    'searchElementInstances',
    {
      body: {
        filter: { hasIncident: true, state: 'ACTIVE' },
        sort: [{ field: 'elementInstanceKey', order: 'DESC' }],
        page: { limit: 2000 },
      },
    },
    { enabled },
  ).data
  return {
    instances: Object.fromEntries((instances?.items ?? []).map((i) => [i.processInstanceKey, i])),
    elements: Object.fromEntries((elements?.items ?? []).map((e) => [e.elementInstanceKey, e.elementName])),
  }
}
