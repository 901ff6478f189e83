import { Link } from 'wouter'
import { canRetry, type Incident, retryIncident } from '../../api/incidents'
import { exactErrorFilter } from '../../api/instance-filter'
import { elementInstanceUrl, type Instance } from '../../api/instances'
import { elementName, useModel } from '../../api/process-model'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { canRetryAll, confirmRetryAll } from '../../components/retry'
import { capitalize, describeIncident, formatDateTime, formatFullDate, plural } from '../../lib/format'
import type { TokenChange } from './modification'

interface IncidentCardProps {
  incident: Incident
  otherIncidentCount: number
  noun: string
  instance: Instance // the instance on the page, which may have called the instance of the incident
  onPlan: (change: TokenChange) => void
}

// IncidentCard shows an incident, the number of similar incidents, and actions to resolve them.
export function IncidentCard({ incident, otherIncidentCount, noun, instance, onPlan }: IncidentCardProps) {
  const model = useModel(incident.processDefinitionKey, incident.processDefinitionId)
  const isCalled = incident.processInstanceKey !== instance.processInstanceKey
  const isSuspended = !isCalled && instance.state === 'SUSPENDED'
  const { title, details } = describeIncident(incident.errorType, incident.errorMessage)
  const { elementId, processDefinitionId, errorMessage, tenantId } = incident
  const sameErrorFilter = { elementId, processDefinitionId, errorMessage, tenantId }
  // A plain value also matches longer messages. A pattern matches the whole message, but has a limited length.
  const pattern = errorMessage.replace(/[\\*?]/g, '\\$&')
  const wholeMessage = pattern && pattern.length <= 250 ? { $like: pattern } : errorMessage
  const sameErrorCount =
    useApi('searchIncidents', {
      body: { filter: { ...sameErrorFilter, errorMessage: wholeMessage, state: 'ACTIVE' }, page: { limit: 1 } },
    }).data?.page.totalItems ?? 1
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
        {elementName(model, elementId)} {isJob ? 'failed and has no retries left' : 'has an incident'},{' '}
        {formatDateTime(incident.creationTime)}
      </p>
      {isCalled && (
        <p>
          <Link className="link" href={elementInstanceUrl(incident)}>
            In the called instance of {model?.title || processDefinitionId}
          </Link>
        </p>
      )}
      {details && (
        <code className="mono cause" tabIndex={0}>
          {details}
        </code>
      )}

      <div className="out">
        {canRetry() && (
          <button className="btn primary" disabled={retry.isPending || isSuspended} onClick={() => retry.mutate()}>
            Retry
          </button>
        )}
        {!isCalled && can('modifyProcessInstance') && (
          <button
            className="btn"
            disabled={next?.length !== 1 || isSuspended}
            onClick={() => onPlan({ from: elementId, to: next![0].to })}
          >
            Skip element
          </button>
        )}
        {sameErrorCount > 1 && canRetryAll() && (
          <button className="btn" onClick={retryAll}>
            Retry all {sameErrorCount}
          </button>
        )}
      </div>
      <p className="related">
        {isSuspended && `Resume the ${noun} before you retry. `}
        {sameErrorCount > 1 && `${plural(sameErrorCount - 1, 'more incident')} with the same error at this element. `}
        {lastCompleted?.endDate &&
          `Another instance completed it at ${formatDateTime(lastCompleted.endDate)}, so a retry may succeed. `}
        {otherIncidentCount > 0 && `${capitalize(plural(otherIncidentCount, 'other incident'))} in this ${noun}.`}
      </p>
    </section>
  )
}
