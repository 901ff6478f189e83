import { canRetry, type Incident, retryIncident } from '../../api/incidents'
import { exactErrorFilter } from '../../api/instance-filter'
import type { Model } from '../../api/process-model'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { canRetryAll, confirmRetryAll } from '../../components/retry'
import { capitalize, describeIncident, formatDateTime, formatFullDate, formatTime, plural } from '../../lib/format'
import type { TokenChange } from './modification'

interface IncidentCardProps {
  incident: Incident
  otherIncidentCount: number
  noun: string
  model?: Model
  name: (element: string) => string
  onPlan: (change: TokenChange) => void
}

// IncidentCard shows an incident, the number of similar incidents, and actions to resolve them.
export function IncidentCard({ incident, otherIncidentCount, noun, model, name, onPlan }: IncidentCardProps) {
  const { title, details } = describeIncident(incident.errorType, incident.errorMessage)
  const { elementId, processDefinitionId, errorMessage, tenantId } = incident
  const sameErrorFilter = { elementId, processDefinitionId, errorMessage, tenantId }
  const sameErrorCount =
    useApi('searchIncidents', { body: { filter: { ...sameErrorFilter, state: 'ACTIVE' }, page: { limit: 1 } } }).data
      ?.page.totalItems ?? 1
  const lastCompleted = useApi('searchElementInstances', {
    body: {
      filter: {
        processDefinitionKey: incident.processDefinitionKey,
        elementId: incident.elementId,
        state: 'COMPLETED',
        endDate: { $gt: incident.creationTime },
      },
      sort: [{ field: 'endDate', order: 'DESC' }],
      page: { limit: 1 },
    },
  }).data?.items[0]
  const retry = useCommand(() => retryIncident(incident), 'Retrying.')
  const retryAll = () =>
    confirmRetryAll({ ...sameErrorFilter, ...exactErrorFilter(errorMessage), hasElementInstanceIncident: true }, noun)
  const next = model?.flows.filter((f) => f.from === incident.elementId)
  const isJob = incident.errorType.endsWith('NO_RETRIES')
  return (
    <section className="card incident-card" aria-label="Incident">
      <h2>{title}</h2>
      <p title={formatFullDate(incident.creationTime)}>
        {name(incident.elementId)} {isJob ? 'failed and has no retries left' : 'has an incident'},{' '}
        {formatDateTime(incident.creationTime)}
      </p>
      {details && (
        <code className="mono cause" tabIndex={0}>
          {details}
        </code>
      )}
      <p className="related">
        {sameErrorCount > 1 &&
          `${sameErrorCount - 1} more ${sameErrorCount === 2 ? noun : noun + 's'} failed here with the same error. `}
        {lastCompleted?.endDate &&
          `Another instance completed this element at ${formatTime(lastCompleted.endDate)}, so a retry may succeed. `}
        {otherIncidentCount > 0 && `${capitalize(plural(otherIncidentCount, 'other incident'))} in this ${noun}.`}
      </p>
      <div className="out">
        {canRetry() && (
          <button className="btn primary" disabled={retry.isPending} onClick={() => retry.mutate()}>
            Retry
          </button>
        )}
        {next?.length === 1 && can('modifyProcessInstance') && (
          <button className="btn" onClick={() => onPlan({ from: elementId, to: next[0].to })}>
            Skip element
          </button>
        )}
        {sameErrorCount > 1 && canRetryAll() && (
          <button className="btn" onClick={retryAll}>
            Retry all {sameErrorCount}
          </button>
        )}
      </div>
    </section>
  )
}
