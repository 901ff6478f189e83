import { type ReactNode, useState } from 'react'
import type { InstanceIncident } from '../../api/incidents'
import type { ElementInstance } from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import type { List } from '../../api/list'
import type { Model } from '../../api/process-model'
import { can } from '../../api/server-info'
import { ExpressionDialog } from '../../components/expression-dialog'
import { Tabs } from '../../components/tabs'
import { formatCount, formatDateTime, formatDuration, formatEnum, formatFullDate } from '../../lib/format'
import { AgentEntries } from './agents'
import { ElementLink } from './element-link'
import type { DetailScope } from './entry-list'
import {
  AuditEntries,
  CalledEntries,
  DecisionEntries,
  IncidentEntries,
  JobEntries,
  TaskEntries,
  WaitStateEntries,
} from './related-lists'
import { Mappings, TimersAndMessages } from './subscriptions'
import { Variables } from './variables'

interface DetailsProps {
  instance: Instance
  elementId?: string // the selected element
  elementInstance?: ElementInstance // the selected instance of that element
  scopePath: string[] // its scopes and its own key, if it was selected in the tree
  incidents: List<InstanceIncident>
  elementInstances: ElementInstance[]
  model?: Model
  name: (element: string) => string
  onDeselect: () => void
}

// Details shows the variables and the related lists of the instance or its selected element.
export function Details({
  instance,
  elementId,
  elementInstance,
  elementInstances,
  model,
  name,
  scopePath,
  incidents,
  onDeselect,
}: DetailsProps) {
  const [tab, setTab] = useState('Variables')
  const [adding, setAdding] = useState(false)
  const [isEvaluating, setEvaluating] = useState(false)
  const key = instance.processInstanceKey
  const scopes = elementInstance && [
    key,
    ...(scopePath.length > 1
      ? scopePath
      : [...enclosingScopes(model, elementInstances, elementInstance), elementInstance.elementInstanceKey]),
  ]
  const scope: DetailScope = {
    filter: { processInstanceKey: key, elementInstanceKey: elementInstance?.elementInstanceKey },
    name,
  }
  const has = (type: ElementInstance['type']) => elementInstances.some((e) => e.type === type)
  const ifActivated = (list: ReactNode) =>
    elementId && !elementInstance ? <p className="none muted">This element has not been activated.</p> : list
  // Tabs that depend on the instance come last, so that the others never move.
  const lists: Record<string, ReactNode> = {
    Incidents: <IncidentEntries {...scope} list={incidents} />,
    'Wait states': ifActivated(<WaitStateEntries {...scope} />),
    Jobs: ifActivated(<JobEntries {...scope} />),
    'Timers and messages': (
      <TimersAndMessages {...scope} tenant={instance.tenantId} elementId={elementId} model={model} />
    ),
    'Audit log': can('searchAuditLogs') && <AuditEntries {...scope} />,
    Tasks: has('USER_TASK') && ifActivated(<TaskEntries {...scope} />),
    Decisions: has('BUSINESS_RULE_TASK') && ifActivated(<DecisionEntries {...scope} />),
    'Called instances': has('CALL_ACTIVITY') && ifActivated(<CalledEntries {...scope} />),
    Agents: /<(\w+:)?agentDefinition\b/.test(model?.xml ?? '') && <AgentEntries {...scope} />,
  }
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
            {elementInstance && (
              <small className="key">
                <span className="mono">{elementInstance.elementInstanceKey}</span>{' '}
                <ElementLink element={elementInstance} />
              </small>
            )}
          </span>
          <button className="btn small plain" onClick={onDeselect}>
            Whole instance
          </button>
        </div>
      )}
      <Tabs
        label="Details"
        tabs={['Variables', ...Object.keys(lists).filter((t) => lists[t])]}
        selected={tab}
        onSelect={setTab}
        renderLabel={(t) =>
          t === 'Incidents' && incidents.items.length ? (
            <span className="error">Incidents {formatCount(incidents.items.length)}</span>
          ) : (
            t
          )
        }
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
            elementInstances={elementInstances}
            onAdded={() => setAdding(false)}
          />
        )}
        {tab === 'Variables' && elementId && model?.mappings[elementId] && (
          <Mappings mappings={model.mappings[elementId]} />
        )}
        {lists[tab]}
      </div>
      {tab === 'Variables' && (!elementId || elementInstance) && (
        <div className="variable-actions">
          {can('evaluateExpression') && (
            <button className="btn small plain" onClick={() => setEvaluating(true)}>
              Evaluate expression
            </button>
          )}
          {!elementInstance?.endDate && !instance.endDate && can('createElementInstanceVariables') && (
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
