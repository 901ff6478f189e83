import { useEffect, useRef, useState } from 'react'
import type { Schemas } from '../../api/client'
import { callApi } from '../../api/client'
import { deploy } from '../../api/deployments'
import { buildHistoryRows, diagramMarkers, type ElementInstance, endTime } from '../../api/instance-history'
import type { Model } from '../../api/process-model'
import { SimulationCluster } from '../../api/simulation'
import { Timeline } from '../../components/timeline'
import { serverNow } from '../../lib/clock'
import { formatDuration, formatRoughDuration, plural } from '../../lib/format'
import { parseVariables, toJson } from '../../lib/json'
import { notify } from '../../lib/toasts'

interface SimulationProps {
  file: File
  model: Model
  onMarkers: (markers: Record<string, string>) => void
  onClose: () => void
}

// Snapshot is the state of the simulated process instance at one point in time.
interface Snapshot {
  instance: Schemas['ProcessInstanceResult']
  elementInstances: ElementInstance[]
  jobs: Schemas['JobSearchResult'][]
  tasks: Schemas['UserTaskResult'][]
  subscriptions: Schemas['MessageSubscriptionResult'][]
  incidents: Schemas['IncidentResult'][]
  due?: number
}

// width is the width of the simulation timeline in SVG units.
const width = 960

// Simulation runs a draft in a temporary cluster. The user completes jobs and tasks and advances the clock.
export function Simulation({ file, model, onMarkers, onClose }: SimulationProps) {
  const cluster = useRef<SimulationCluster>(undefined)
  const startedAt = useRef(0)
  const [variables, setVariables] = useState('{}')
  const [snapshot, setSnapshot] = useState<Snapshot>()
  const [reached, setReached] = useState<Set<string>>(new Set())
  const [busy, setBusy] = useState(false)
  const [results, setResults] = useState<Record<string, string>>({}) // latest result by element ID
  useEffect(() => () => cluster.current?.close(), [])

  const refresh = async (key: string) => {
    const s = cluster.current!
    const due = await s.waitIdle()
    const filter = { processInstanceKey: key }
    const [instance, elements, jobs, tasks, subscriptions, incidents] = await Promise.all([
      s.callApi('getProcessInstance', { path: filter }),
      s.callApi('searchElementInstances', {
        body: { filter: filter, sort: [{ field: 'elementInstanceKey', order: 'ASC' }], page: { limit: 1000 } },
      }),
      s.callApi('searchJobs', { body: { filter: { ...filter, state: 'CREATED' } } }),
      s.callApi('searchUserTasks', { body: { filter: { ...filter, state: 'CREATED' } } }),
      s.callApi('searchMessageSubscriptions', { body: { filter: { ...filter, messageSubscriptionState: 'CREATED' } } }),
      s.callApi('searchIncidents', { body: { filter: { ...filter, state: 'ACTIVE' } } }),
    ])
    if ([elements, jobs, tasks, subscriptions, incidents].some((r) => r.page.totalItems > r.items.length))
      notify('This simulation is too large to show completely. Start it with smaller collections.', 'error')
    const elementInstances = elements.items.filter((e) => e.type !== 'PROCESS')
    setSnapshot({
      instance,
      elementInstances,
      jobs: jobs.items,
      tasks: tasks.items,
      subscriptions: subscriptions.items,
      incidents: incidents.items,
      due,
    })
    setReached((old) => new Set([...old, ...elementInstances.map((e) => e.elementId)]))
    onMarkers(diagramMarkers(elementInstances, model, incidents.items, Infinity))
  }
  // execute runs a command in the simulation and refreshes the snapshot.
  const execute = async (command: () => Promise<unknown>) => {
    setBusy(true)
    try {
      await command()
      if (snapshot) await refresh(snapshot.instance.processInstanceKey)
    } catch (failure) {
      notify((failure as Error).message, 'error')
    }
    setBusy(false)
  }
  const start = () =>
    execute(async () => {
      const values = parseVariables(variables)
      cluster.current?.close()
      const s = await SimulationCluster.open()
      cluster.current = s
      startedAt.current = serverNow()
      await s.setClock(startedAt.current)
      const [definition] = (await deploy([file, ...(await loadDependencies(model))], s.callApi)).filter(
        (d) => d.id === model.process,
      )
      const { processInstanceKey } = await s.callApi('createProcessInstance', {
        body: { processDefinitionKey: definition.key, variables: values },
      })
      setResults({})
      await refresh(processInstanceKey)
    })

  const now = cluster.current?.clock ?? startedAt.current
  const length = Math.max(now - startedAt.current, 60_000) * 1.35
  const x = (t: number) => 4 + ((Math.min(t, now) - startedAt.current) / length) * (width - 8)
  const elementIds = Object.keys(model.types).filter(
    (id) =>
      !['process', 'participant'].includes(model.types[id]) &&
      /Task|Event$|Gateway|Activity|subProcess|^task$/.test(model.types[id]),
  )
  const historyRows = snapshot ? buildHistoryRows(snapshot.elementInstances, model, []) : []
  return (
    <Timeline hasControls>
      <div className="timeline-rows simulation">
        <div className="head">
          <h2>Simulation</h2>
          <span className="left">
            start{snapshot && now > startedAt.current && `, now ${formatRoughDuration(now - startedAt.current)} later`}
          </span>
          <span className="left">Action</span>
        </div>
        {snapshot ? (
          <ol>
            {historyRows
              .filter((l) => !l.type.includes('GATEWAY'))
              .map((row) => (
                <li key={row.id}>
                  <span className="name truncate">
                    <b>{row.name}</b> {row.elementInstances.length > 1 && `${row.elementInstances.length} times`}
                  </span>
                  <svg
                    viewBox={`0 0 ${width} 30`}
                    width="100%"
                    height="30"
                    preserveAspectRatio="none"
                    aria-hidden="true"
                  >
                    <path d={`M0 15H${width}`} stroke="var(--frame-line)" />
                    {row.elementInstances.map((s) => (
                      <rect
                        key={s.elementInstanceKey}
                        x={x(Date.parse(s.startDate))}
                        y="9"
                        width={Math.max(4, x(endTime(s)) - x(Date.parse(s.startDate)))}
                        height="12"
                        rx="2"
                        fill={s.endDate ? 'var(--chart)' : 'var(--chart-wait)'}
                      />
                    ))}
                    <path d={`M${x(now)} 0v30`} stroke="var(--now)" strokeWidth="2" />
                  </svg>
                  <ElementAction
                    snapshot={snapshot}
                    element={row.id}
                    cluster={cluster.current!}
                    execute={execute}
                    busy={busy}
                    lastResult={results[row.id]}
                    onResult={(text) => setResults((old) => ({ ...old, [row.id]: text }))}
                  />
                </li>
              ))}
          </ol>
        ) : (
          <form
            className="simulation-start"
            onSubmit={(e) => {
              e.preventDefault()
              void start()
            }}
          >
            <label>
              Variables{' '}
              <input
                className="mono"
                spellCheck={false}
                aria-label="Variables, as JSON"
                value={variables}
                onInput={(e) => setVariables(e.currentTarget.value)}
              />
            </label>
            <button className="btn small primary" type="submit" disabled={busy}>
              {busy ? 'Starting' : 'Start'}
            </button>
          </form>
        )}
      </div>
      <div className="strip">
        <div className="live">
          {snapshot ? (snapshot.instance.state === 'ACTIVE' ? 'Active' : 'Finished') : 'Not started'}
        </div>
        <div className="flex-row">
          {snapshot?.due && snapshot.instance.state === 'ACTIVE' && (
            <button
              className="btn small"
              disabled={busy}
              onClick={() => execute(() => cluster.current!.setClock(snapshot.due!))}
            >
              Advance {formatDuration(snapshot.due - now)} to the next timer
            </button>
          )}
          {snapshot && (
            <button
              className="btn small"
              disabled={busy}
              onClick={() => execute(() => cluster.current!.setClock(now + 3_600_000))}
            >
              Advance 1 hour
            </button>
          )}
          {snapshot && (
            <button className="btn small" disabled={busy} onClick={start}>
              Restart
            </button>
          )}
        </div>
        <div className="rates">
          <span>
            {snapshot &&
              (elementIds.length > reached.size
                ? `${plural(elementIds.filter((id) => !reached.has(id)).length, 'element')} not reached yet`
                : 'All elements reached')}
          </span>
          <button onClick={onClose}>Close</button>
        </div>
      </div>
    </Timeline>
  )
}

interface ElementActionProps {
  snapshot: Snapshot
  element: string
  cluster: SimulationCluster
  execute: (command: () => Promise<unknown>) => Promise<void>
  busy: boolean
  lastResult?: string
  onResult: (text: string) => void
}

// ElementAction lets the user complete an element's job or task, or publish its message.
function ElementAction({ snapshot, element, cluster, execute, busy, lastResult, onResult }: ElementActionProps) {
  const [input, setInput] = useState('{}')
  const job = snapshot.jobs.find((j) => j.elementId === element)
  const task = snapshot.tasks.find((t) => t.elementId === element)
  const subscription = snapshot.subscriptions.find((w) => w.elementId === element)
  const incident = snapshot.incidents.find((i) => i.elementId === element)
  if (incident)
    return (
      <span className="element-action error truncate" title={incident.errorMessage}>
        {incident.errorMessage}
      </span>
    )
  if (!job && !task && !subscription) {
    if (snapshot.elementInstances.some((s) => s.elementId === element && !s.endDate))
      return <span className="element-action">waiting</span>
    return (
      <span className="element-action truncate" title={lastResult}>
        {lastResult && (
          <>
            completed with <span className="mono">{lastResult}</span>
          </>
        )}
      </span>
    )
  }
  const submit = () =>
    execute(async () => {
      const variables = parseVariables(input)
      if (job) {
        await cluster.callApi('activateJobs', {
          body: { type: job.type, timeout: 600_000, maxJobsToActivate: 100, requestTimeout: -1 },
        })
        await cluster.callApi('completeJob', { path: { jobKey: job.jobKey }, body: { variables } })
      } else if (task)
        await cluster.callApi('completeUserTask', { path: { userTaskKey: task.userTaskKey }, body: { variables } })
      else
        await cluster.callApi('publishMessage', {
          body: {
            name: subscription!.messageName,
            correlationKey: subscription!.correlationKey ?? '',
            variables,
            timeToLive: 0,
          },
        })
      onResult(input || '{}')
    })
  return (
    <form
      className="element-action"
      onSubmit={(e) => {
        e.preventDefault()
        void submit()
      }}
    >
      <input
        className="mono"
        aria-label={`Result of ${element}, as JSON`}
        spellCheck={false}
        value={input}
        onInput={(e) => setInput(e.currentTarget.value)}
      />
      <button className="btn small" type="submit" disabled={busy}>
        {job ? 'Complete job' : task ? 'Complete task' : 'Publish'}
      </button>
    </form>
  )
}

// loadDependencies returns the processes and decisions that a model calls, and an empty form for each form ID.
async function loadDependencies(model: Model): Promise<File[]> {
  const files = model.forms.map(
    (id) => new File([toJson({ id, type: 'default', schemaVersion: 18, components: [] })], `${id}.form`),
  )
  for (const id of new Set(Object.values(model.calledProcesses))) {
    if (id.startsWith('=') || id === model.process) continue
    const { items } = await callApi('searchProcessDefinitions', {
      body: { filter: { processDefinitionId: id, isLatestVersion: true }, page: { limit: 1 } },
    })
    if (items[0])
      files.push(
        new File(
          [
            (await callApi('getProcessDefinitionXML', {
              path: { processDefinitionKey: items[0].processDefinitionKey },
            })) as unknown as string,
          ],
          `${id}.bpmn`,
        ),
      )
  }
  for (const id of new Set(model.decisions)) {
    const { items } = await callApi('searchDecisionDefinitions', {
      body: { filter: { decisionDefinitionId: id, isLatestVersion: true }, page: { limit: 1 } },
    })
    if (items[0])
      files.push(
        new File(
          [
            (await callApi('getDecisionDefinitionXML', {
              path: { decisionDefinitionKey: items[0].decisionDefinitionKey },
            })) as unknown as string,
          ],
          `${id}.dmn`,
        ),
      )
  }
  return files
}
