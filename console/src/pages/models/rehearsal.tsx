import { useEffect, useRef, useState } from 'react'
import type { Schemas } from '../../api/ask'
import { ask } from '../../api/ask'
import { parseVariables, toJson } from '../../api/json'
import type { Model } from '../../api/model'
import { deploy } from '../../api/models'
import { Stage } from '../../api/stage'
import { type Step, end, lanes, marks } from '../../api/story'
import { plural, roughly, took } from '../../api/words'
import { notify } from '../../parts/notice'
import { Score } from '../../parts/score'

interface RehearsalProps {
  file: File
  model: Model
  onMarks: (marks: Record<string, string>) => void
  onClose: () => void
}

interface Scene {
  instance: Schemas['ProcessInstanceResult']
  steps: Step[]
  jobs: Schemas['JobSearchResult'][]
  tasks: Schemas['UserTaskResult'][]
  waits: Schemas['MessageSubscriptionResult'][]
  incidents: Schemas['IncidentResult'][]
  due?: number
}

const width = 960

// Rehearsal plays a draft in a cluster of its own. One answers its jobs and tasks oneself, and time goes on when one says so.
export function Rehearsal({ file, model, onMarks, onClose }: RehearsalProps) {
  const stage = useRef<Stage>(undefined)
  const begun = useRef(0)
  const [variables, setVariables] = useState('{}')
  const [scene, setScene] = useState<Scene>()
  const [reached, setReached] = useState<Set<string>>(new Set())
  const [busy, setBusy] = useState(false)
  const [answers, setAnswers] = useState<Record<string, string>>({}) // by element, the last of each
  useEffect(() => () => stage.current?.close(), [])

  const look = async (key: string) => {
    const s = stage.current!
    const due = await s.rest()
    const of = { processInstanceKey: key }
    const [instance, elements, jobs, tasks, waits, incidents] = await Promise.all([
      s.ask('getProcessInstance', { path: of }),
      s.ask('searchElementInstances', { body: { filter: of, sort: [{ field: 'elementInstanceKey', order: 'ASC' }], page: { limit: 1000 } } }),
      s.ask('searchJobs', { body: { filter: { ...of, state: 'CREATED' } } }),
      s.ask('searchUserTasks', { body: { filter: { ...of, state: 'CREATED' } } }),
      s.ask('searchMessageSubscriptions', { body: { filter: { ...of, messageSubscriptionState: 'CREATED' } } }),
      s.ask('searchIncidents', { body: { filter: { ...of, state: 'ACTIVE' } } }),
    ])
    const steps = elements.items.filter((e) => e.type !== 'PROCESS')
    setScene({ instance, steps, jobs: jobs.items, tasks: tasks.items, waits: waits.items, incidents: incidents.items, due })
    setReached((old) => new Set([...old, ...steps.map((e) => e.elementId)]))
    onMarks(marks(steps, model, incidents.items, Infinity))
  }
  // act does one thing in the rehearsal and looks at what came of it.
  const act = async (what: () => Promise<unknown>) => {
    setBusy(true)
    try {
      await what()
      if (scene) await look(scene.instance.processInstanceKey)
    } catch (failure) {
      notify((failure as Error).message, 'hurt')
    }
    setBusy(false)
  }
  const start = () => act(async () => {
    const values = parseVariables(variables)
    stage.current?.close()
    const s = (stage.current = await Stage.open())
    await s.move((begun.current = Date.now()))
    const [made] = (await deploy([file, ...(await company(model))], s)).filter((d) => d.id === model.process)
    const { processInstanceKey } = await s.ask('createProcessInstance', { body: { processDefinitionKey: made.key, variables: values } as never })
    setAnswers({})
    await look(processInstanceKey)
  })

  const now = stage.current?.clock ?? begun.current
  const length = Math.max(now - begun.current, 60_000) * 1.35
  const x = (t: number) => 4 + ((Math.min(t, now) - begun.current) / length) * (width - 8)
  const all = Object.keys(model.types).filter((id) => !['process', 'participant'].includes(model.types[id]) && /Task|Event$|Gateway|Activity|subProcess|^task$/.test(model.types[id]))
  const story = scene ? lanes(scene.steps, model, []) : []
  return (
    <Score>
      <div className="lanes rehearsal">
        <div className="head"><h2>Rehearsal</h2><span className="left">start{scene && now > begun.current && `, now ${roughly(now - begun.current)} later`}</span><span className="left">Played by</span></div>
        {scene ? (
          <ol>
            {story.filter((l) => !l.type.includes('GATEWAY')).map((lane) => (
              <li key={lane.id}>
                <span className="name cut"><b>{lane.name}</b> {lane.steps.length > 1 && `${lane.steps.length} times`}</span>
                <svg viewBox={`0 0 ${width} 30`} width="100%" height="30" preserveAspectRatio="none" aria-hidden="true">
                  <path d={`M0 15H${width}`} stroke="var(--pit-line)" />
                  {lane.steps.map((s) => <rect key={s.elementInstanceKey} x={x(Date.parse(s.startDate))} y="9" width={Math.max(4, x(end(s)) - x(Date.parse(s.startDate)))} height="12" rx="2" fill={s.endDate ? 'var(--note)' : 'var(--note-wait)'} />)}
                  <path d={`M${x(now)} 0v30`} stroke="var(--now)" strokeWidth="2" />
                </svg>
                <Player scene={scene} element={lane.id} stage={stage.current!} act={act} busy={busy} answered={answers[lane.id]} onAnswer={(text) => setAnswers((old) => ({ ...old, [lane.id]: text }))} />
              </li>
            ))}
          </ol>
        ) : (
          <form className="begin" onSubmit={(e) => (e.preventDefault(), void start())}>
            <label>Start it with <input className="mono" spellCheck={false} aria-label="Variables, as JSON" value={variables} onInput={(e) => setVariables(e.currentTarget.value)} /></label>
            <button className="btn small main" type="submit" disabled={busy}>{busy ? 'Opening' : 'Start'}</button>
          </form>
        )}
      </div>
      <div className="strip">
        <div className="live">{scene ? (scene.instance.state === 'ACTIVE' ? 'It waits' : 'It ended') : 'Nothing plays yet'}</div>
        <div className="between">
          {scene?.due && scene.instance.state === 'ACTIVE' && <button className="btn small" disabled={busy} onClick={() => act(() => stage.current!.move(scene.due!))}>Let {took(scene.due - now)} pass, until the next timer</button>}
          {scene && <button className="btn small" disabled={busy} onClick={() => act(() => stage.current!.move(now + 3_600_000))}>One hour on</button>}
          {scene && <button className="btn small" disabled={busy} onClick={start}>From the start</button>}
        </div>
        <div className="rates"><span>{scene && (all.length > reached.size ? `${plural(all.filter((id) => !reached.has(id)).length, 'step')} not reached yet` : 'Every step was reached')}</span><button onClick={onClose}>End</button></div>
      </div>
    </Score>
  )
}

interface PlayerProps {
  scene: Scene
  element: string
  stage: Stage
  act: (what: () => Promise<unknown>) => Promise<void>
  busy: boolean
  answered?: string
  onAnswer: (text: string) => void
}

// Player stands in for whoever a step waits for.
function Player({ scene, element, stage, act, busy, answered, onAnswer }: PlayerProps) {
  const [answer, setAnswer] = useState('{}')
  const job = scene.jobs.find((j) => j.elementId === element)
  const task = scene.tasks.find((t) => t.elementId === element)
  const wait = scene.waits.find((w) => w.elementId === element)
  const incident = scene.incidents.find((i) => i.elementId === element)
  if (incident) return <span className="player hurt cut" title={incident.errorMessage}>{incident.errorMessage}</span>
  if (!job && !task && !wait) {
    if (scene.steps.some((s) => s.elementId === element && !s.endDate)) return <span className="player">time</span>
    return <span className="player cut" title={answered}>{answered && <>you, with <span className="mono">{answered}</span></>}</span>
  }
  const play = () => act(async () => {
    const variables = parseVariables(answer)
    if (job) {
      await stage.ask('activateJobs', { body: { type: job.type, timeout: 600_000, maxJobsToActivate: 100, requestTimeout: -1 } })
      await stage.ask('completeJob', { path: { jobKey: job.jobKey }, body: { variables } })
    } else if (task) await stage.ask('completeUserTask', { path: { userTaskKey: task.userTaskKey }, body: { variables } })
    else await stage.ask('publishMessage', { body: { name: wait!.messageName, correlationKey: wait!.correlationKey ?? '', variables, timeToLive: 0 } })
    onAnswer(answer || '{}')
  })
  return (
    <form className="player" onSubmit={(e) => (e.preventDefault(), void play())}>
      <input className="mono" aria-label={`Answer of ${element}, as JSON`} spellCheck={false} value={answer} onInput={(e) => setAnswer(e.currentTarget.value)} />
      <button className="btn small" type="submit" disabled={busy}>{job ? 'Answer' : task ? 'Complete' : 'Send'}</button>
    </form>
  )
}

// company fetches what a draft refers to: the processes it calls, and an empty form for each that it names.
async function company(model: Model): Promise<File[]> {
  const files = model.forms.map((id) => new File([toJson({ id, type: 'default', schemaVersion: 18, components: [] })], `${id}.form`))
  for (const id of new Set(Object.values(model.calls))) {
    if (id.startsWith('=') || id === model.process) continue
    const { items } = await ask('searchProcessDefinitions', { body: { filter: { processDefinitionId: id, isLatestVersion: true }, page: { limit: 1 } } })
    if (items[0]) files.push(new File([(await ask('getProcessDefinitionXML', { path: { processDefinitionKey: items[0].processDefinitionKey } })) as unknown as string], `${id}.bpmn`))
  }
  for (const id of new Set(model.decisions)) {
    const { items } = await ask('searchDecisionDefinitions', { body: { filter: { decisionDefinitionId: id, isLatestVersion: true }, page: { limit: 1 } } })
    if (items[0]) files.push(new File([(await ask('getDecisionDefinitionXML', { path: { decisionDefinitionKey: items[0].decisionDefinitionKey } })) as unknown as string], `${id}.dmn`))
  }
  return files
}
