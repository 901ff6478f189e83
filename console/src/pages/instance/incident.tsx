import { exactErrorFilter } from '../../api/conditions'
import { can } from '../../api/facts'
import { type Incident, canRetry, retry } from '../../api/incidents'
import type { Model } from '../../api/model'
import { useAct, useAsk } from '../../api/query'
import { at, capital, clock, exact, inWords, plural, reason } from '../../api/words'
import { canRetryAll, confirmRetryAll } from '../../parts/retry'
import type { Change } from './modify'

interface IncidentCardProps {
  incident: Incident
  others: number
  noun: string
  model?: Model
  name: (element: string) => string
  onPlan: (change: Change) => void
}

// IncidentCard says what stopped an instance, who else stopped there, and what can be done about it.
export function IncidentCard({ incident, others, noun, model, name, onPlan }: IncidentCardProps) {
  const { title, details } = reason(incident.errorType, incident.errorMessage)
  const { elementId, processDefinitionId, errorMessage, tenantId } = incident
  const alike = { elementId, processDefinitionId, errorMessage, tenantId }
  const same = useAsk('searchIncidents', { body: { filter: { ...alike, state: 'ACTIVE' }, page: { limit: 1 } } }).data?.page.totalItems ?? 1
  const through = useAsk('searchElementInstances', {
    body: {
      filter: { processDefinitionKey: incident.processDefinitionKey, elementId: incident.elementId, state: 'COMPLETED', endDate: { $gt: incident.creationTime } },
      sort: [{ field: 'endDate', order: 'DESC' }], page: { limit: 1 },
    },
  }).data?.items[0]
  const again = useAct(() => retry(incident), 'Trying again.')
  const retryAll = () => confirmRetryAll({ ...alike, ...exactErrorFilter(errorMessage), hasElementInstanceIncident: true }, noun)
  const next = model?.flows.filter((f) => f.from === incident.elementId)
  const isJob = incident.errorType.endsWith('NO_RETRIES')
  return (
    <section className="sheet why" aria-label="Incident">
      <h2>{title}</h2>
      <p title={exact(incident.creationTime)}>{name(incident.elementId)} {isJob ? 'failed and has no retries left' : 'stopped'}, {at(incident.creationTime)}</p>
      {details && <code className="mono cause" tabIndex={0}>{details}</code>}
      <p className="same">
        {same > 1 && `${inWords(same - 1)} more ${same === 2 ? noun : noun + 's'} stopped here for the same reason. `}
        {through?.endDate && `One went through at ${clock(through.endDate)}, so trying again may work. `}
        {others > 0 && `${capital(plural(others, 'other incident'))} in this ${noun}.`}
      </p>
      <div className="out">
        {canRetry() && <button className="btn main" disabled={again.isPending} onClick={() => again.mutate()}>Try again</button>}
        {next?.length === 1 && can('modifyProcessInstance') && (
          <button className="btn" onClick={() => onPlan({ from: elementId, to: next[0].to })}>Skip this step</button>
        )}
        {same > 1 && canRetryAll() && <button className="btn" onClick={retryAll}>Retry all {same}</button>}
      </div>
    </section>
  )
}
