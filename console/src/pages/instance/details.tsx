import { useState } from 'react'
import type { ElementInstance } from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import type { Model } from '../../api/process-model'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { useTimers } from '../../api/timers'
import { ExpressionDialog } from '../../components/expression-dialog'
import { Tabs } from '../../components/tabs'
import { capitalize, formatCount, formatDateTime, formatDuration, formatEnum, formatFullDate } from '../../lib/format'
import { Mappings, TimersAndMessages } from './subscriptions'
import { Variables } from './variables'

interface DetailsProps {
  instance: Instance
  elementId?: string // the selected element
  elementInstance?: ElementInstance // latest instance of the selected element
  elementInstances: ElementInstance[]
  model?: Model
  name: (element: string) => string
  onDeselect: () => void
}

// Details shows the variables, jobs, subscriptions and audit log of the instance or its selected element.
export function Details({
  instance,
  elementId,
  elementInstance,
  elementInstances,
  model,
  name,
  onDeselect,
}: DetailsProps) {
  const [tab, setTab] = useState('Variables')
  const [adding, setAdding] = useState(false)
  const [isEvaluating, setEvaluating] = useState(false)
  const key = instance.processInstanceKey
  const jobs = useApi('searchJobs', {
    body: {
      filter: { processInstanceKey: key, elementId: elementId },
      sort: [{ field: 'jobKey', order: 'DESC' }],
      page: { limit: 100 },
    },
  }).data
  const subscriptions = useApi('searchMessageSubscriptions', {
    body: { filter: { processInstanceKey: key, elementId: elementId }, page: { limit: 100 } },
  }).data
  const timers = useTimers(key).filter(
    (t) => !elementId || [t.of, t.element, model?.parents[t.element]].includes(elementId),
  )
  const scopes = elementInstance && [
    key,
    ...enclosingScopes(model, elementInstances, elementInstance),
    elementInstance.elementInstanceKey,
  ]
  const log = useApi(
    'searchAuditLogs',
    {
      body: {
        filter: { processInstanceKey: key },
        sort: [{ field: 'timestamp', order: 'DESC' }],
        page: { limit: 100 },
      },
    },
    { enabled: can('searchAuditLogs') },
  ).data
  const tabs: Record<string, number | undefined> = {
    Variables: 0,
    Jobs: jobs?.page.totalItems,
    'Timers and messages': timers.length + (subscriptions?.page.totalItems ?? 0),
  }
  if (can('searchAuditLogs')) tabs['Audit log'] = log?.page.totalItems
  return (
    <section className="card details-panel" aria-label="Details">
      {elementId && (
        <div className="selected-element flex-row">
          <span className="grow truncate">
            <b>{name(elementId)}</b>{' '}
            {elementInstance && (
              <span className="muted" title={formatFullDate(elementInstance.startDate)}>
                {formatEnum(elementInstance.type)},{' '}
                {elementInstance.endDate
                  ? 'took ' +
                    formatDuration(Date.parse(elementInstance.endDate) - Date.parse(elementInstance.startDate))
                  : `since ${formatDateTime(elementInstance.startDate)}`}
              </span>
            )}
          </span>
          <button className="btn small plain" onClick={onDeselect}>
            Whole instance
          </button>
        </div>
      )}
      <Tabs
        label="Details"
        tabs={Object.keys(tabs)}
        selected={tab}
        onSelect={setTab}
        renderLabel={(t) => (
          <>
            {t} {!!tabs[t] && formatCount(tabs[t])}
          </>
        )}
      />
      <div className="body" role="tabpanel" tabIndex={0} aria-label={tab}>
        {tab === 'Variables' && elementId && !elementInstance && (
          <p className="none muted">This element has not been activated.</p>
        )}
        {tab === 'Variables' && (!elementId || elementInstance) && (
          <Variables
            key={elementInstance?.elementInstanceKey}
            instance={instance}
            elementInstance={elementId ? elementInstance : undefined}
            name={name}
            adding={adding}
            onAdded={() => setAdding(false)}
          />
        )}
        {tab === 'Variables' && elementId && model?.mappings[elementId] && (
          <Mappings mappings={model.mappings[elementId]} />
        )}
        {tab === 'Jobs' && (
          <ul className="detail-list">
            {jobs?.items.map((j) => (
              <li key={j.jobKey}>
                <b className="truncate">{j.type}</b>
                <span className={j.state === 'FAILED' || j.state === 'ERROR_THROWN' ? 'error' : 'muted'}>
                  {formatEnum(j.state)}
                  {j.worker && ` by ${j.worker}`}
                </span>
                <small>
                  {name(j.elementId ?? '')}, {j.retries} {j.retries === 1 ? 'retry' : 'retries'} left
                  {j.state === 'CREATED' && j.deadline ? `, activated until ${formatDateTime(j.deadline)}` : ''}
                  {j.errorMessage && `: ${j.errorMessage}`}
                </small>
              </li>
            ))}
            {jobs && !jobs.items.length && (
              <li className="muted">No jobs{elementId ? ' for this element' : ' yet'}.</li>
            )}
          </ul>
        )}
        {tab === 'Timers and messages' && (
          <TimersAndMessages
            timers={timers}
            messages={subscriptions}
            tenant={instance.tenantId}
            isElementSelected={!!elementId}
            name={name}
          />
        )}
        {tab === 'Audit log' && (
          <ul className="detail-list">
            {log?.items.map((l) => (
              <li key={l.auditLogKey}>
                <b className="truncate">
                  {capitalize(formatEnum(l.operationType))} {formatEnum(l.entityType)}
                </b>
                <span className="muted">{l.actorId ?? 'anonymous'}</span>
                <small title={formatFullDate(l.timestamp)}>{formatDateTime(l.timestamp)}</small>
              </li>
            ))}
          </ul>
        )}
      </div>
      {tab === 'Variables' && (!elementId || elementInstance) && (
        <div className="variable-actions">
          {can('evaluateExpression') && (
            <button className="btn small plain" onClick={() => setEvaluating(true)}>
              Evaluate expression
            </button>
          )}
          {!elementInstance?.endDate && instance.state === 'ACTIVE' && can('createElementInstanceVariables') && (
            <button className="btn small plain" onClick={() => setAdding(true)}>
              Add variable
            </button>
          )}
        </div>
      )}
      {isEvaluating && (
        <ExpressionDialog
          process={instance.processDefinitionId}
          instance={key}
          scopes={elementId ? scopes : undefined}
          scopeName={elementId && name(elementId)}
          onClose={() => setEvaluating(false)}
        />
      )}
    </section>
  )
}

// enclosingScopes returns the keys of the sub-processes and multi-instance bodies around an element, outermost first.
function enclosingScopes(
  model: Model | undefined,
  elementInstances: ElementInstance[],
  elementInstance: ElementInstance,
): string[] {
  const before = elementInstances.filter(
    (s) => BigInt(s.elementInstanceKey) < BigInt(elementInstance.elementInstanceKey),
  )
  const all: string[] = []
  for (let id: string | undefined = elementInstance.elementId; id; id = model?.parents[id]) {
    const candidates = before.filter((s) => s.elementId === id)
    const run = id !== elementInstance.elementId && candidates.findLast((s) => s.type !== 'MULTI_INSTANCE_BODY')
    const body = candidates.findLast((s) => s.type === 'MULTI_INSTANCE_BODY')
    all.unshift(...[body, run].flatMap((s) => (s ? [s.elementInstanceKey] : [])))
  }
  return all
}
