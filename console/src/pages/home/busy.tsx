import { exactErrorFilter } from '../../api/conditions'
import { useState } from 'react'
import { Link } from 'wouter'
import { can } from '../../api/facts'
import { through, titleOf } from '../../api/batches'
import { type IdleJobs, useIdleJobs } from '../../api/idle'
import type { Incident } from '../../api/incidents'
import { useAsk } from '../../api/query'
import { useRunning } from '../../api/running'
import { at, clock, count, due, exact, inWords, plural, reason, roughly } from '../../api/words'
import { isPlaying, stop } from '../../example/play'
import { bring } from '../../parts/deploy'
import { useKeys } from '../../parts/keys'
import { canRetryAll, confirmRetryAll } from '../../parts/retry'
import { Score, Strip, Unfold } from '../../parts/score'
import { Start } from '../../parts/start'
import { State } from '../../parts/state'
import { Lanes } from './lanes'

// Busy is the home of a cluster that has models: what needs a hand, who waits for people, and the last hour of each process.
export function Busy() {
  const [starting, setStarting] = useState(false)
  const [open, setOpen] = useState(true)
  useKeys({ t: () => setOpen((o) => !o) })
  const errors = useAsk('getProcessInstanceStatisticsByError', { body: { page: { limit: 5 } } }).data
  const idle = useIdleJobs()
  const running = useRunning()

  const things = (errors?.page.totalItems ?? 0) + idle.length
  const active = running ? running().active : 0
  const well = active - (running ? running().stopped : 0) - idle.reduce((sum, j) => sum + j.jobs, 0)
  const known = errors && running
  return (
    <>
      <main className="home">
        <div className="lead">
          <div className="grow">
            <h1>{!known ? ' ' : things ? `${inWords(things)} ${things === 1 ? 'thing needs' : 'things need'} a hand.` : 'Nothing needs a hand.'}</h1>
            <p>{known && (idle.some((j) => j.more) ? `${count(active)} instances run in all.` : wellText(Math.max(0, well), things > 0))}</p>
          </div>
          {can('createDeployment') && <button className="btn" onClick={bring}>Deploy</button>}
          {can('createProcessInstance') && <button className={things ? 'btn' : 'btn main'} onClick={() => setStarting(true)}>Start a process</button>}
        </div>
        <section aria-label={things ? 'Needs a hand' : 'Lately'}>
          <ul className="hand">
            {errors?.items.map((e, i) => <Trouble key={e.errorHashCode} first={!i} message={e.errorMessage} instances={e.activeInstancesWithErrorCount} />)}
            {idle.map((j) => <Idle key={j.type} {...j} />)}
          </ul>
          {known && !things && <Lately />}
          {(errors?.page.totalItems ?? 0) > 5 && <Link className="rest" href="/incidents">{plural(errors!.page.totalItems - 5, 'more reason')}</Link>}
        </section>
        <aside>
          <Waiting />
          {can('searchBatchOperations') && <UnderWay />}
          {isPlaying() && <Example />}
        </aside>
      </main>
      <Score>
        {open && <Lanes />}
        <Strip end={<Unfold what="The last hour" open={open} onOpen={setOpen} />} />
      </Score>
      {starting && <Start onClose={() => setStarting(false)} />}
    </>
  )
}

function wellText(well: number, others: boolean): string {
  if (!well) return others ? 'No other instance runs.' : 'No instance runs.'
  const who = `${others ? 'The other ' : ''}${well === 1 ? (others ? 'instance' : 'One instance') : count(well) + ' instances'}`
  return `${who} ${well === 1 ? 'runs as it' : 'run as they'} should.`
}

// Lately fills the place of troubles when there are none: what was started last.
function Lately() {
  const { data } = useAsk('searchProcessInstances', { body: { sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 6 } } })
  if (!data?.items.length) return null
  return (
    <div className="lately">
      <h2>Started last <Link href="/instances">all instances</Link></h2>
      <ul>
        {data.items.map((i) => (
          <li key={i.processInstanceKey} data-row>
            <Link href={`/instances/${i.processInstanceKey}`}>
              <State of={i} /><b className="cut">{i.businessId || i.processInstanceKey}</b><span className="cut quiet">{i.processDefinitionName || i.processDefinitionId}</span><time title={exact(i.startDate)}>{at(i.startDate)}</time>
            </Link>
          </li>
        ))}
      </ul>
    </div>
  )
}

// Trouble is a reason for which instances stand still, with the way out for all of them.
function Trouble({ message, instances, first: main }: { message: string; instances: number; first: boolean }) {
  const filter = { state: 'ACTIVE', errorMessage: message } as const
  const { data } = useAsk('searchIncidents', { body: { filter, sort: [{ field: 'creationTime', order: 'ASC' }], page: { limit: 1 } } })
  const first: Incident | undefined = data?.items[0]
  const names = useNames(first?.processDefinitionKey, first?.elementId)
  if (!first) return <li className="soon" />
  const { title, details } = reason(first.errorType, message)
  const isJob = first.errorType.endsWith('NO_RETRIES')
  return (
    <li>
      <i />
      <div>
        <h2 className="cut" title={title}>{title}</h2>
        <p className="cut">{names}<span className="mono cause">{details.split('\n')[0]}</span></p>
      </div>
      <span className="since" title={exact(first.creationTime)}>since {sinceText(first.creationTime)}</span>
      <b className="count">{count(instances)}</b>
      <span className="acts">
        {isJob && instances > 1 && canRetryAll() ? (
          <button className={main ? 'btn main' : 'btn'} onClick={() => confirmRetryAll(exactErrorFilter(message))}>
            Retry all {count(instances)}
          </button>
        ) : instances > 1 ? (
          <Link className="btn" href={`/incidents?reason=${encodeURIComponent(message)}`}>Show instances</Link>
        ) : (
          <Link className="btn" href={`/instances/${first.processInstanceKey}`}>Open instance</Link>
        )}
      </span>
    </li>
  )
}

const sinceText = (when: string) => (Date.now() - Date.parse(when) < 20 * 3_600_000 ? clock(when) : at(when))

function useNames(definition?: string, element?: string): string {
  const { data: process } = useAsk('getProcessDefinition', { path: { processDefinitionKey: definition ?? '' } }, { when: !!definition, fixed: true })
  const { data: found } = useAsk(
    'searchElementInstances',
    { body: { filter: { processDefinitionKey: definition, elementId: element }, page: { limit: 1 } } },
    { when: !!definition && !!element, fixed: true },
  )
  return [found?.items[0]?.elementName || element, process?.name || process?.processDefinitionId].filter(Boolean).join(', ')
}

function Idle({ type, jobs, more, since, process, definition, element }: IdleJobs) {
  const names = useNames(definition, element)
  return (
    <li>
      <i className="wait" />
      <div>
        <h2 className="cut">Nobody takes {type} jobs</h2>
        <p className="cut">{names && `${names}. `}Connect a worker for this type.</p>
      </div>
      <span className="since" title={exact(since)}>for {roughly(Date.now() - since)}</span>
      <b className="count">{count(jobs)}{more && '+'}</b>
      <span className="acts"><Link className="btn" href={`/processes/${encodeURIComponent(process)}?at=${encodeURIComponent(element)}`}>Show instances</Link></span>
    </li>
  )
}

function Waiting() {
  const { data } = useAsk('searchUserTasks', { body: { filter: { state: 'CREATED' }, sort: [{ field: 'dueDate', order: 'ASC' }, { field: 'priority', order: 'DESC' }], page: { limit: 3 } } })
  const total = data?.page.totalItems ?? 0
  return (
    <section className="todo">
      <h2>Waiting for people {total > 0 && <Link href="/tasks">all {count(total)}{data?.page.hasMoreTotalItems && '+'}</Link>}</h2>
      <ul>
        {data?.items.map((t) => (
          <li key={t.userTaskKey}>
            <Link href={`/tasks/${t.userTaskKey}`} className="cut">{t.name || t.elementId}<small className="cut">{t.processName || t.processDefinitionId}</small></Link>
            {t.dueDate && <time className={Date.parse(t.dueDate) < Date.now() ? 'hurt' : ''} title={exact(t.dueDate)}>{due(t.dueDate)}</time>}
          </li>
        ))}
        {data && !total && <li className="quiet">No task is open.</li>}
      </ul>
    </section>
  )
}

function UnderWay() {
  const { data } = useAsk('searchBatchOperations', { body: { filter: { state: 'ACTIVE' }, page: { limit: 3 } } })
  if (!data?.items.length) return null
  return (
    <section>
      <h2>Under way <Link href="/batches">all batches</Link></h2>
      {data.items.map((b) => {
        const done = through(b)
        return (
          <Link key={b.batchOperationKey} href={`/batches/${b.batchOperationKey}`}>
            <p className="between"><span className="grow">{titleOf(b)}</span><span className="quiet">{count(done)} of {count(b.operationsTotalCount)}</span></p>
            <div className="meter"><i style={{ width: `${(100 * done) / Math.max(1, b.operationsTotalCount)}%` }} /></div>
          </Link>
        )
      })}
    </section>
  )
}

function Example() {
  const [stopped, setStopped] = useState(false)
  if (stopped) return null
  return (
    <section className="todo">
      <h2>The order example plays</h2>
      <p className="between quiet">
        <span className="grow">This browser starts orders and answers their jobs.</span>
        <button className="btn small" onClick={() => (stop(), setStopped(true))}>Stop</button>
      </p>
    </section>
  )
}
