import { useMemo, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { ask } from '../../api/ask'
import { can } from '../../api/facts'
import { canRetry, retry } from '../../api/incidents'
import { title, useModel } from '../../api/model'
import { changed, missing, useAct, useAsk } from '../../api/query'
import { ofTenant, useTenant } from '../../api/tenant'
import { lanes, marks, useFlows, useSteps } from '../../api/story'
import { useOthers } from '../../api/versions'
import { capital, plural, reason, roughly, took } from '../../api/words'
import { useActions } from '../../parts/actions'
import { Question } from '../../parts/bulk'
import { type Badge, Diagram } from '../../parts/diagram'
import { Dialog } from '../../parts/dialog'
import { notify } from '../../parts/notice'
import { useNow } from '../../parts/now'
import { Score } from '../../parts/score'
import { Details } from './details'
import { IncidentCard } from './incident'
import { Migrate } from './migrate'
import { Plan, usePlan } from './modify'
import { Story } from './story'
import './instance.css'

// Instance shows one process instance: where it stands, what stopped it and the way out, and what happened.
export default function InstancePage({ params }: { params: { key: string } }) {
  const key = params.key
  const [here, go] = useLocation()
  const at = new URLSearchParams(useSearch()).get('at') ?? undefined
  const [until, setUntil] = useState(Infinity)
  const [cancelling, setCancelling] = useState(false)
  const [deleting, setDeleting] = useState(false)
  const [migrating, setMigrating] = useState(false)
  const now = useNow()
  const tenant = useTenant()

  const { data: instance, error } = useAsk('getProcessInstance', { path: { processInstanceKey: key } }, { afresh: true })
  const model = useModel(instance?.processDefinitionKey, instance?.processDefinitionId)
  const steps = useSteps(key)
  const flows = useFlows(key)
  const incidents = useAsk('searchIncidents', { body: { filter: { processInstanceKey: key }, sort: [{ field: 'creationTime', order: 'ASC' }], page: { limit: 100 } } }, { afresh: true }).data?.items
  const called = useAsk('searchProcessInstances', { body: { filter: { parentProcessInstanceKey: key }, sort: [{ field: 'startDate', order: 'ASC' }], page: { limit: 50 } } }, { afresh: true }).data?.items
  const cancel = useAct(() => ask('cancelProcessInstance', { path: { processInstanceKey: key } }), () => (setCancelling(false), 'Cancelled.'))

  const remove = useAct(async () => (await ask('deleteProcessInstance', { path: { processInstanceKey: key } }), go('/instances')), 'Deleted.')
  const plan = usePlan(model, steps ?? [])
  const others = useOthers(instance?.processDefinitionId, instance?.processDefinitionKey, can('migrateProcessInstance'))

  const open = incidents?.filter((i) => i.state === 'ACTIVE') ?? []
  const story = useMemo(() => lanes(steps ?? [], model, called ?? []), [steps, model, called])
  const drawn = useMemo(() => marks(steps ?? [], model, incidents ?? [], until, flows), [steps, model, incidents, until, flows])
  const badges = useMemo(() => badgesOf(story, drawn, until), [story, drawn, until])

  const noun = model?.noun ?? 'instance'
  useActions(`${noun} ${instance?.businessId || key}`, instance?.state === 'ACTIVE' ? [
    ...(canRetry() ? open : []).map((i) => ({ text: `Retry ${title(model, i.elementId)}`, note: reason(i.errorType, i.errorMessage).title, run: () => void retry(i).then(changed, (e: Error) => notify(e.message, 'hurt')) })),
    ...(can('cancelProcessInstance') ? [{ text: `Cancel this ${noun}`, run: () => setCancelling(true) }] : []),
  ] : [])

  if (missing(error, instance)) {
    return <><main className="failed"><h1>This instance is not here.</h1><p>{error.message}{tenant && ' It may belong to another tenant than the chosen one.'}</p><Link className="btn" href="/instances">All instances</Link></main><Score><div className="strip" /></Score></>
  }
  if (!instance) return <><main className="instance" /><Score><div className="strip" /></Score></>
  const started = Date.parse(instance.startDate)
  const life = (instance.endDate ? Date.parse(instance.endDate) : now) - started
  const choose = (id?: string) => go(here + (id && id !== at && model?.types[id] ? `?at=${encodeURIComponent(id)}` : ''), { replace: true })
  return (
    <>
      <main className="instance">
        <div className="title">
          <div className="grow">
            <p className="cut">
              <Link href="/processes">Processes</Link> / <Link href={`/processes/${encodeURIComponent(instance.processDefinitionId)}?version=${instance.processDefinitionVersion}${ofTenant(instance.tenantId, '&')}`}>{instance.processDefinitionName || instance.processDefinitionId}, version {instance.processDefinitionVersion}</Link>
              {instance.parentProcessInstanceKey && <> / called by <Link className="mono" href={`/instances/${instance.parentProcessInstanceKey}`}>{instance.parentProcessInstanceKey}</Link></>} / <span className="mono">{key}</span>
            </p>
            <h1><span className="cut">{capital(noun)} {instance.businessId || key}</span><Life state={instance.state} stopped={open[0]?.creationTime} life={life} now={now} /></h1>
          </div>
          {instance.state === 'ACTIVE' && can('modifyProcessInstance') && !plan.on && (
            <button className="btn" onClick={() => plan.begin()}>Modify</button>
          )}
          {instance.state === 'ACTIVE' && others.length > 0 && can('migrateProcessInstance') && <button className="btn" onClick={() => setMigrating(true)}>Change version</button>}
          {instance.state !== 'ACTIVE' && can('deleteProcessInstance') && <button className="btn danger" onClick={() => setDeleting(true)}>Delete</button>}
          {instance.state === 'ACTIVE' && can('cancelProcessInstance') && <button className="btn danger" onClick={() => setCancelling(true)}>Cancel</button>}
        </div>
        <div className="sheet canvas">
          {model && <Diagram xml={model.xml} label={instance.processDefinitionName || instance.processDefinitionId} marks={{ ...drawn, ...plan.marks }} badges={badges} chosen={plan.on ? plan.held : at} onChoose={plan.on ? plan.click : choose} />}
          {until !== Infinity && <span className="pill moment">as it stood after {took(until - started)}</span>}
        </div>
        <div className="side">
          {plan.on && <Plan plan={plan} instance={key} noun={noun} model={model} />}
          {!plan.on && open.length > 0 && (
            <IncidentCard
              key={open[0].incidentKey} incident={open.find((i) => i.elementId === at) ?? open[0]}
              others={open.length - 1} noun={noun} model={model} name={(id) => title(model, id)} onPlan={plan.begin}
            />
          )}
          <Details instance={instance} at={at} step={steps?.filter((s) => s.elementId === at).at(-1)} steps={steps ?? []} model={model} name={(id) => title(model, id)} onLeave={() => choose()} />
        </div>
      </main>
      <Story instance={instance} lanes={story} incidents={incidents ?? []} model={model} at={at} onChoose={choose} until={until} onMove={setUntil} />
      {migrating && model && <Migrate instance={key} process={instance.processDefinitionId} definition={instance.processDefinitionKey} model={model} noun={noun} active={(steps ?? []).filter((s) => !s.endDate).map((s) => s.elementId)} onClose={() => setMigrating(false)} />}
      {deleting && (
        <Question title={`Delete this ${noun}?`} yes={`Delete the ${noun}`} one busy={remove.isPending} onYes={() => remove.mutate()} onClose={() => setDeleting(false)}>
          It disappears from the history, with variables, tasks and incidents. Nobody can bring that back.
        </Question>
      )}
      {cancelling && (
        <Dialog title={`Cancel this ${noun}?`} onClose={() => setCancelling(false)}>
          <p>It ends at once{called?.some((c) => c.state === 'ACTIVE') && `, with ${plural(called.filter((c) => c.state === 'ACTIVE').length, 'instance')} that it called`}. What was done stays in the history.</p>
          <div className="foot">
            <button className="btn main" disabled={cancel.isPending} onClick={() => cancel.mutate()}>Cancel the {noun}</button>
            <button className="btn" autoFocus onClick={() => setCancelling(false)}>Keep it</button>
          </div>
        </Dialog>
      )}
    </>
  )
}

function Life({ state, stopped, life, now }: { state: string; stopped?: string; life: number; now: number }) {
  if (state === 'COMPLETED') return <span className="pill">completed in {took(life)}</span>
  if (state === 'TERMINATED') return <span className="pill">cancelled after {took(life)}</span>
  if (stopped) return <span className="pill hurt">stopped for {roughly(now - Date.parse(stopped))}</span>
  return <span className="pill run">running for {roughly(life)}</span>
}

function badgesOf(story: ReturnType<typeof lanes>, drawn: Record<string, string>, until: number): Badge[] {
  return story.flatMap((lane) => {
    const times = lane.steps.filter((s) => Date.parse(s.startDate) <= until).length
    const list: Badge[] = []
    if (drawn[lane.id] === 'bad') list.push({ at: lane.id, text: 'stopped', tone: 'hurt' })
    else if (drawn[lane.id] === 'on') list.push({ at: lane.id, text: 'now' })
    if (times > 1 && !lane.type.includes('GATEWAY')) list.push({ at: lane.id, text: `${times}×`, tone: 'done' })
    return list
  })
}
