import { useMemo, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { callApi } from '../../api/client'
import { canRetry, retryIncident } from '../../api/incidents'
import { buildHistoryRows, diagramMarkers, useElementInstances, useTakenFlows } from '../../api/instance-history'
import { elementName, useModel } from '../../api/process-model'
import { isClientError, refetchLiveQueries, useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { tenantQuery, useTenant } from '../../api/tenant'
import { useMigrationTargets } from '../../api/versions'
import { confirmAction } from '../../components/confirm'
import { type Badge, Diagram } from '../../components/diagram'
import { MigrateDialog } from '../../components/migrate-dialog'
import { usePageActions } from '../../components/page-actions'
import { Timeline } from '../../components/timeline'
import { capitalize, describeIncident, formatDuration, formatRoughDuration } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { notify } from '../../lib/toasts'
import { useNow } from '../../lib/use-now'
import { Details } from './details'
import { InstanceHistory } from './history'
import { IncidentCard } from './incident-card'
import { ModificationPanel, useModificationPlan } from './modification'
import './instance.css'

// InstancePage shows the diagram, incidents, details and history of a process instance.
export default function InstancePage({ params }: { params: { key: string } }) {
  const key = params.key
  const [pathname, navigate] = useLocation()
  const elementId = new URLSearchParams(useSearch()).get('at') ?? undefined
  const [until, setUntil] = useState(Infinity)

  const [migrating, setMigrating] = useState(false)
  const now = useNow()
  const tenant = useTenant()

  const { data: instance, error } = useApi(
    'getProcessInstance',
    { path: { processInstanceKey: key } },
    { discardPrevious: true },
  )
  const model = useModel(instance?.processDefinitionKey, instance?.processDefinitionId)
  const elementInstances = useElementInstances(key)
  const flows = useTakenFlows(key)
  const incidents = useApi(
    'searchIncidents',
    {
      body: {
        filter: { processInstanceKey: key },
        sort: [{ field: 'creationTime', order: 'ASC' }],
        page: { limit: 100 },
      },
    },
    { discardPrevious: true },
  ).data?.items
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
  const plan = useModificationPlan(model, elementInstances ?? [])
  const migrationTargets = useMigrationTargets(
    instance?.processDefinitionId,
    instance?.processDefinitionKey,
    can('migrateProcessInstance'),
  )

  const open = incidents?.filter((i) => i.state === 'ACTIVE') ?? []
  const historyRows = useMemo(
    () => buildHistoryRows(elementInstances ?? [], model, called ?? []),
    [elementInstances, model, called],
  )
  const markers = useMemo(
    () => diagramMarkers(elementInstances ?? [], model, incidents ?? [], until, flows),
    [elementInstances, model, incidents, until, flows],
  )
  const badges = useMemo(() => badgesOf(historyRows, markers, until), [historyRows, markers, until])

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
          ...(can('cancelProcessInstance') ? [{ text: `Cancel this ${noun}`, run: cancel }] : []),
        ]
      : [],
  )

  if (isClientError(error, instance)) {
    return (
      <>
        <main className="error-page">
          <h1>Instance not found.</h1>
          <p>
            {error.message}
            {tenant && ' It may belong to a different tenant.'}
          </p>
          <Link className="btn" href="/instances">
            All instances
          </Link>
        </main>
        <Timeline>
          <div className="strip" />
        </Timeline>
      </>
    )
  }
  if (!instance)
    return (
      <>
        <main className="instance" />
        <Timeline>
          <div className="strip" />
        </Timeline>
      </>
    )
  const started = Date.parse(instance.startDate)
  const duration = (instance.endDate ? Date.parse(instance.endDate) : now) - started
  const select = (id?: string) =>
    navigate(pathname + (id && id !== elementId && model?.types[id] ? `?at=${encodeURIComponent(id)}` : ''), {
      replace: true,
    })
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
              <StateBadge state={instance.state} incidentTime={open[0]?.creationTime} duration={duration} now={now} />
            </h1>
          </div>
          {instance.state === 'ACTIVE' && can('modifyProcessInstance') && !plan.isOpen && (
            <button className="btn" onClick={() => plan.begin()}>
              Modify
            </button>
          )}
          {instance.state === 'ACTIVE' && migrationTargets.length > 0 && can('migrateProcessInstance') && (
            <button className="btn" onClick={() => setMigrating(true)}>
              Migrate
            </button>
          )}
          {instance.state !== 'ACTIVE' && can('deleteProcessInstance') && (
            <button className="btn danger" onClick={remove}>
              Delete
            </button>
          )}
          {instance.state === 'ACTIVE' && can('cancelProcessInstance') && (
            <button className="btn danger" onClick={cancel}>
              Cancel
            </button>
          )}
        </div>
        <div className="card canvas">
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
          {plan.isOpen && <ModificationPanel plan={plan} instance={key} noun={noun} model={model} />}
          {!plan.isOpen && open.length > 0 && (
            <IncidentCard
              key={open[0].incidentKey}
              incident={open.find((i) => i.elementId === elementId) ?? open[0]}
              otherIncidentCount={open.length - 1}
              noun={noun}
              model={model}
              name={(id) => elementName(model, id)}
              onPlan={plan.begin}
            />
          )}
          <Details
            instance={instance}
            elementId={elementId}
            elementInstance={elementInstances?.filter((s) => s.elementId === elementId).at(-1)}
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
        incidents={incidents ?? []}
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

function StateBadge({
  state,
  incidentTime,
  duration,
  now,
}: {
  state: string
  incidentTime?: string
  duration: number
  now: number
}) {
  if (state === 'COMPLETED') return <span className="pill">completed in {formatDuration(duration)}</span>
  if (state === 'TERMINATED') return <span className="pill">canceled after {formatDuration(duration)}</span>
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
