import { useMemo, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { callApi } from '../../api/client'
import { canRetry, type InstanceIncident, retryIncident, useInstanceIncidents } from '../../api/incidents'
import {
  buildHistoryRows,
  diagramMarkers,
  type ElementInstance,
  maxElementInstances,
  useElementInstancesQuery,
  useTakenFlows,
} from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import { completeList } from '../../api/list'
import { elementName, useModel } from '../../api/process-model'
import { isClientError, refetchLiveQueries, useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { tenantQuery, useTenant } from '../../api/tenant'
import { useMigrationTargets } from '../../api/versions'
import { confirmAction } from '../../components/confirm'
import { type Badge, Diagram, ModelStatus } from '../../components/diagram'
import { suspensionEffect } from '../../components/instance-state'
import { LoadingPage, MessagePage } from '../../components/message-page'
import { MigrateDialog } from '../../components/migrate-dialog'
import { usePageActions } from '../../components/page-actions'
import { combineQueries, lookupFailureTitle, QueryStatus } from '../../components/query-status'
import { capitalize, describeIncident, formatCount, formatDuration, formatRoughDuration } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { notify } from '../../lib/toasts'
import { useUrlState } from '../../lib/url-state'
import { useNow } from '../../lib/use-now'
import { Details } from './details'
import { ElementTree } from './element-tree'
import { InstanceHistory } from './history'
import { IncidentCard } from './incident-card'
import { ModificationPanel, useModificationPlan } from './modification'
import './instance.css'

// InstancePage shows the diagram, incidents, details and history of a process instance.
export default function InstancePage({ params }: { params: { key: string } }) {
  const key = params.key
  const [, navigate] = useLocation()
  const [query, updateUrl] = useUrlState()
  const elementId = query.get('at') ?? undefined
  const scopePath = query.getAll('scope') // ends with the key of the selected element instance
  const [until, setUntil] = useState(Infinity)

  const [migrating, setMigrating] = useState(false)
  const now = useNow()
  const tenant = useTenant()

  const {
    data: instance,
    error,
    refetch,
  } = useApi('getProcessInstance', { path: { processInstanceKey: key } }, { discardPrevious: true })
  const model = useModel(instance?.processDefinitionKey, instance?.processDefinitionId)
  const elementsQuery = useElementInstancesQuery(key)
  const elementInstances = elementsQuery.data?.items
  const flows = useTakenFlows(key)
  const incidentsQuery = useInstanceIncidents(key)
  const open = incidentsQuery.data ?? []
  // The diagram and the history also show the incident of a called instance at its call activity.
  const incidents = useMemo(
    () =>
      open.flatMap((i) =>
        i.localKey && i.localKey !== i.elementInstanceKey
          ? [i, { ...i, incidentKey: `${i.incidentKey}-call`, elementInstanceKey: i.localKey }]
          : i,
      ),
    [incidentsQuery.data],
  )
  const { elementInstance, incident } = useSelectedElement(elementId, scopePath.at(-1), elementInstances, open)
  const status = combineQueries({ data: instance, error, refetch }, incidentsQuery, elementsQuery)
  // The history previews one called instance per call activity. The details list all of them.
  const called = useApi(
    'searchProcessInstances',
    {
      body: {
        filter: { parentProcessInstanceKey: key },
        sort: [{ field: 'startDate', order: 'ASC' }],
        page: { limit: 50 },
      },
    },
    { discardPrevious: true },
  ).data?.items
  const path = { processInstanceKey: key }
  const cancel = () =>
    confirmAction({
      title: `Cancel this ${noun}?`,
      action: `Cancel the ${noun}`,
      effect: 'The instance is terminated immediately, with all instances that it called. The history is kept.',
      success: 'Canceled.',
      run: () => callApi('cancelProcessInstance', { path }),
    })
  const remove = () =>
    confirmAction({
      title: `Delete this ${noun}?`,
      action: `Delete the ${noun}`,
      effect: 'The instance is removed from the history, with variables, tasks and incidents. This cannot be undone.',
      success: 'Deleted.',
      run: () => callApi('deleteProcessInstance', { path }).then(() => navigate('/instances')),
    })
  const suspend = () =>
    confirmAction({
      title: `Suspend this ${noun}?`,
      action: `Suspend the ${noun}`,
      effect: suspensionEffect,
      success: 'Suspended.',
      run: () => callApi('suspendProcessInstance', { path }),
    })
  const resume = useCommand(() => callApi('resumeProcessInstance', { path }), 'Resumed.')
  const plan = useModificationPlan(model, elementInstances ?? [])
  const migrationTargets = useMigrationTargets(
    instance?.processDefinitionId,
    instance?.processDefinitionKey,
    can('migrateProcessInstance'),
  )

  const historyRows = useMemo(
    () => buildHistoryRows(elementInstances ?? [], model, called ?? []),
    [elementInstances, model, called],
  )
  const markers = useMemo(
    () => diagramMarkers(elementInstances ?? [], model, incidents, until, flows),
    [elementInstances, model, incidents, until, flows],
  )
  const badges = useMemo(() => badgesOf(historyRows, markers, until), [historyRows, markers, until])

  const isCalled = !!instance?.parentProcessInstanceKey
  const noun = model?.noun ?? 'instance'
  usePageTitle(instance?.businessId || key)
  usePageActions(
    `${noun} ${instance?.businessId || key}`,
    instance?.state === 'ACTIVE'
      ? [
          ...(canRetry() ? open : []).map((i) => ({
            text: `Retry ${elementName(model, i.elementId)}`,
            note: describeIncident(i.errorType, i.errorMessage).title,
            run: () => void retryIncident(i).then(refetchLiveQueries, (e: Error) => notify(e.message, 'error')),
          })),
          ...(can('migrateProcessInstance') && migrationTargets.length
            ? [{ text: `Migrate this ${noun}`, run: () => setMigrating(true) }]
            : []),
          ...(can('suspendProcessInstance') ? [{ text: `Suspend this ${noun}`, run: suspend }] : []),
          ...(can('cancelProcessInstance') && !isCalled ? [{ text: `Cancel this ${noun}`, run: cancel }] : []),
        ]
      : [],
  )

  if (isClientError(error, instance)) {
    return (
      <MessagePage title={lookupFailureTitle(error, 'Instance')} link={['/instances', 'All instances']}>
        {error.message}
        {tenant && ' It may belong to a different tenant.'}
      </MessagePage>
    )
  }
  if (!instance || !status.data) return <LoadingPage query={status} subject="the instance" />
  const isSuspended = instance.state === 'SUSPENDED'
  const started = Date.parse(instance.startDate)
  const duration = (instance.endDate ? Date.parse(instance.endDate) : now) - started
  const select = (id?: string) =>
    updateUrl({ at: id && id !== elementId && model?.types[id] ? id : undefined, scope: undefined })
  return (
    <>
      <main className="instance">
        <div className="title">
          <div className="grow">
            <p className="truncate">
              <Link href="/processes">Processes</Link> /{' '}
              <Link
                href={
                  `/processes/${encodeURIComponent(instance.processDefinitionId)}` +
                  `?version=${instance.processDefinitionVersion}${tenantQuery(instance.tenantId, '&')}`
                }
              >
                {instance.processDefinitionName || instance.processDefinitionId}, version{' '}
                {instance.processDefinitionVersion}
              </Link>
              {instance.parentProcessInstanceKey && (
                <>
                  {' '}
                  / called by{' '}
                  <Link className="mono" href={`/instances/${instance.parentProcessInstanceKey}`}>
                    {instance.parentProcessInstanceKey}
                  </Link>
                </>
              )}{' '}
              / <span className="mono">{key}</span>
            </p>
            <h1>
              <span className="truncate">
                {capitalize(noun)} {instance.businessId || key}
              </span>
              <StateBadge instance={instance} incidentTime={open[0]?.creationTime} duration={duration} now={now} />
            </h1>
          </div>
          {!instance.endDate && can('modifyProcessInstance') && (
            <button className="btn" disabled={isSuspended || plan.isOpen} onClick={() => plan.begin()}>
              Modify
            </button>
          )}
          {!instance.endDate && can('migrateProcessInstance') && (
            <button
              className="btn"
              disabled={isSuspended || !migrationTargets.length}
              onClick={() => setMigrating(true)}
            >
              Migrate
            </button>
          )}
          {instance.state === 'ACTIVE' && can('suspendProcessInstance') && (
            <button className="btn" onClick={suspend}>
              Suspend
            </button>
          )}
          {isSuspended && can('resumeProcessInstance') && (
            <button className="btn primary" disabled={resume.isPending} onClick={() => resume.mutate()}>
              Resume
            </button>
          )}
          {instance.endDate && can('deleteProcessInstance') && (
            <button className="btn danger" onClick={remove}>
              Delete
            </button>
          )}
          {!instance.endDate && can('cancelProcessInstance') && (
            <button
              className="btn danger"
              disabled={isCalled}
              title={isCalled ? 'A called instance is canceled only together with its root instance.' : undefined}
              onClick={cancel}
            >
              Cancel
            </button>
          )}
        </div>
        <ElementTree
          instanceKey={key}
          incidents={open}
          selectedKey={elementInstance?.elementInstanceKey}
          onSelect={(at, scope) => updateUrl({ at, scope })}
        />
        <div className="card canvas">
          {!model && <ModelStatus definition={instance.processDefinitionKey} />}
          {model && (
            <Diagram
              xml={model.xml}
              label={instance.processDefinitionName || instance.processDefinitionId}
              markers={{ ...markers, ...plan.markers }}
              badges={badges}
              selected={plan.isOpen ? plan.sourceId : elementId}
              onSelect={plan.isOpen ? plan.click : select}
            />
          )}
          {until !== Infinity && <span className="pill moment">state after {formatDuration(until - started)}</span>}
        </div>
        <div className="side">
          <QueryStatus query={status} subject="the instance" />
          {elementsQuery.data?.isPartial && (
            <p className="muted">
              The diagram and the history show the active and the first {formatCount(maxElementInstances)} element
              instances. The tree has all of them.
            </p>
          )}
          {plan.isOpen && <ModificationPanel plan={plan} instance={key} noun={noun} model={model} />}
          {!plan.isOpen && incident && (
            <IncidentCard
              key={incident.incidentKey}
              incident={incident}
              instance={instance}
              otherIncidentCount={open.length - 1}
              noun={noun}
              onPlan={plan.begin}
            />
          )}
          <Details
            instance={instance}
            elementId={elementId}
            elementInstance={elementInstance}
            scopePath={scopePath}
            incidents={completeList(incidentsQuery, open)}
            elementInstances={elementInstances ?? []}
            model={model}
            name={(id) => elementName(model, id)}
            onDeselect={() => select()}
          />
        </div>
      </main>
      <InstanceHistory
        instance={instance}
        rows={historyRows}
        incidents={incidents}
        model={model}
        elementId={elementId}
        onSelect={select}
        until={until}
        onSeek={setUntil}
      />
      {migrating && model && (
        <MigrateDialog
          instance={key}
          process={instance.processDefinitionId}
          definition={instance.processDefinitionKey}
          model={model}
          noun={noun}
          active={(elementInstances ?? []).filter((s) => !s.endDate).map((s) => s.elementId)}
          onClose={() => setMigrating(false)}
        />
      )}
    </>
  )
}

// useSelectedElement returns the element instance and the incident to show. If only an element is selected, it prefers
// an instance with an incident, so that the error and the variables belong together.
function useSelectedElement(
  elementId: string | undefined,
  key: string | undefined,
  all: ElementInstance[] | undefined,
  incidents: InstanceIncident[],
) {
  const candidates = all?.filter((e) => (key ? e.elementInstanceKey === key : e.elementId === elementId)) ?? []
  const fetched = useApi(
    'getElementInstance',
    { path: { elementInstanceKey: key ?? '' } },
    { enabled: !!key && !!all && !candidates.length, discardPrevious: true },
  ).data
  const keys = new Set(candidates.map((e) => e.elementInstanceKey))
  const incident = incidents.find((i) => keys.has(i.localKey ?? ''))
  return {
    elementInstance:
      candidates.find((e) => e.elementInstanceKey === incident?.localKey) ?? candidates.at(-1) ?? fetched,
    incident: incident ?? (key ? undefined : incidents[0]),
  }
}

function StateBadge({
  instance: { state, suspendedDate },
  incidentTime,
  duration,
  now,
}: {
  instance: Instance
  incidentTime?: string
  duration: number
  now: number
}) {
  if (state === 'COMPLETED') return <span className="pill">completed in {formatDuration(duration)}</span>
  if (state === 'TERMINATED') return <span className="pill">canceled after {formatDuration(duration)}</span>
  if (suspendedDate)
    return <span className="pill wait">suspended for {formatRoughDuration(now - Date.parse(suspendedDate))}</span>
  if (incidentTime)
    return <span className="pill error">incident for {formatRoughDuration(now - Date.parse(incidentTime))}</span>
  return <span className="pill run">active for {formatRoughDuration(duration)}</span>
}

// badgesOf returns the diagram badges for incidents and for active or repeated elements, as of the time until.
function badgesOf(
  historyRows: ReturnType<typeof buildHistoryRows>,
  markers: Record<string, string>,
  until: number,
): Badge[] {
  return historyRows.flatMap((row) => {
    const times = row.elementInstances.filter((s) => Date.parse(s.startDate) <= until).length
    const list: Badge[] = []
    if (markers[row.id] === 'has-error') list.push({ elementId: row.id, text: 'incident', tone: 'error' })
    else if (markers[row.id] === 'is-active') list.push({ elementId: row.id, text: 'active' })
    if (times > 1 && !row.type.includes('GATEWAY')) list.push({ elementId: row.id, text: `${times}×`, tone: 'done' })
    return list
  })
}
