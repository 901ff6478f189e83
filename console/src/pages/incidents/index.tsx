import { exactErrorFilter } from '../../api/conditions'
import { useLocation, useSearch } from 'wouter'
import type { Incident } from '../../api/incidents'
import { useAsk } from '../../api/query'
import { at, count, exact, reason, roughly } from '../../api/words'
import { useNow } from '../../parts/now'
import { canRetryAll, confirmRetryAll } from '../../parts/retry'
import { Rows } from '../../parts/rows'
import { Score, Strip } from '../../parts/score'
import './incidents.css'

// Incidents lists what stands still, by reason on the left and one by one on the right.
export default function Incidents() {
  const [here, go] = useLocation()
  const chosen = new URLSearchParams(useSearch()).get('reason') ?? undefined
  const now = useNow(5000)
  const reasons = useAsk('getProcessInstanceStatisticsByError', { body: { page: { limit: 200 } } }).data
  const filter = { state: 'ACTIVE', errorMessage: chosen } as const
  const found = useAsk('searchIncidents', { body: { filter, sort: [{ field: 'creationTime', order: 'DESC' }], page: { limit: 1000 } } }).data
  const names = useNames(found?.items ?? [])
  const choose = (message?: string) => go(here + (message === undefined || message === chosen ? '' : `?reason=${encodeURIComponent(message)}`), { replace: true })
  return (
    <>
      <main className="incidents">
        <div className="between title">
          <h1>Incidents</h1>
          <span className="grow" />
          {!!found?.page.totalItems && canRetryAll() && (
            <button className="btn main" onClick={() => confirmRetryAll(chosen === undefined ? {} : exactErrorFilter(chosen))}>
              Retry {chosen === undefined ? 'all' : 'these'} {count(found.page.totalItems)}
              {found.page.hasMoreTotalItems && '+'}
            </button>
          )}
        </div>
        {found && !found.items.length && !reasons?.items.length ? (
          <p className="sheet empty"><b>Nothing stands still.</b>When a worker fails or an expression has no value, it is told here.</p>
        ) : (
          <div className="sheet both">
            <ul className="reasons" aria-label="Reasons">
              {reasons?.items.map((r) => {
                const { title, details } = reason('JOB_NO_RETRIES', r.errorMessage)
                return (
                  <li key={r.errorHashCode}>
                    <button aria-pressed={r.errorMessage === chosen} onClick={() => choose(r.errorMessage)}>
                      <b className="cut">{title}</b><span>{count(r.activeInstancesWithErrorCount)}</span>
                      {details && <small className="cut">{details.split('\n')[0]}</small>}
                    </button>
                  </li>
                )
              })}
            </ul>
            <Rows
              items={found?.items ?? []}
              columns={6}
              head={<tr><th>Instance</th><th>Process</th><th>Stopped at</th><th>Reason</th><th>Since</th><th className="num">For</th></tr>}
              row={(i) => {
                const of = names.instances[i.processInstanceKey]
                return (
                  <tr key={i.incidentKey} data-row onClick={() => go(`/instances/${i.processInstanceKey}?at=${encodeURIComponent(i.elementId)}`)}>
                    <td className="cut"><a className="state" href={`/instances/${i.processInstanceKey}`} onClick={(e) => e.preventDefault()}><b className="cut">{of?.businessId || i.processInstanceKey}</b></a></td>
                    <td className="cut">{of?.processDefinitionName || i.processDefinitionId}</td>
                    <td className="cut">{names.elements[i.elementInstanceKey] || i.elementId}</td>
                    <td className="cut"><span className="state hurt"><i /><span className="cut">{reason(i.errorType, i.errorMessage).title}</span></span></td>
                    <td title={exact(i.creationTime)}>{at(i.creationTime)}</td>
                    <td className="num">{roughly(now - Date.parse(i.creationTime))}</td>
                  </tr>
                )
              }}
            />
          </div>
        )}
      </main>
      <Score><Strip /></Score>
    </>
  )
}

// useNames finds what people call the instances and elements of incidents, with two requests for all of them.
function useNames(incidents: Incident[]) {
  const keys = [...new Set(incidents.map((i) => i.processInstanceKey))].sort()
  const when = keys.length > 0
  const instances = useAsk('searchProcessInstances', { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: 1000 } } }, { when }).data
  const elements = useAsk('searchElementInstances', { body: { filter: { hasIncident: true, state: 'ACTIVE' }, sort: [{ field: 'elementInstanceKey', order: 'DESC' }], page: { limit: 2000 } } }, { when }).data
  return {
    instances: Object.fromEntries((instances?.items ?? []).map((i) => [i.processInstanceKey, i])),
    elements: Object.fromEntries((elements?.items ?? []).map((e) => [e.elementInstanceKey, e.elementName])),
  }
}
