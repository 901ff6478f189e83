import { useEffect, useRef, useState } from 'react'
import { useQuery } from '@tanstack/react-query'
import { Link } from 'wouter'
import { Refusal, ask } from '../../api/ask'
import { can } from '../../api/facts'
import { type Me, say } from '../../api/me'
import { useModel } from '../../api/model'
import { changed, missing, useAct, useAsk } from '../../api/query'
import { loadTaskVariables } from '../../api/variables'
import { at, capital, clock, due, exact } from '../../api/words'
import { Dialog } from '../../parts/dialog'
import { Facts, Files } from './facts'
import { Form, type FormHandle } from './form'
import { Stands } from './stands'

// Work is one task: its form, what can be done with it, and where its case stands.
export function Work({ task: key, me, onDone }: { task: string; me: Me; onDone: () => void }) {
  const { data: task, error } = useAsk('getUserTask', { path: { userTaskKey: key } }, { afresh: true })
  const form = useAsk('getUserTaskForm', { path: { userTaskKey: key } }, { when: !!task?.formKey, fixed: true, afresh: true })
  const { data: variables } = useQuery({
    queryKey: ['live', 'taskVariables', key],
    queryFn: ({ signal }) => loadTaskVariables(key, signal),
    gcTime: 0, // a reopened form must not start from cached values
  })
  const instance = useAsk('getProcessInstance', { path: { processInstanceKey: task?.processInstanceKey ?? '' } }, { when: !!task, afresh: true }).data
  const model = useModel(task?.processDefinitionKey, task?.processDefinitionId)
  const handle = useRef<FormHandle>(null)
  const [refused, setRefused] = useState('')
  const [handing, setHanding] = useState(false)
  const [kept, setKept] = useState<number>()

  const assign = (assignee: string, allowOverride = true) =>
    ask('assignUserTask', { path: { userTaskKey: key }, body: { assignee, allowOverride } })
  const claim = useAct(() => assign(me.name || (say('me'), 'me'), false).catch(async (failure) => {
    if (failure instanceof Refusal && failure.status === 409) await changed() // shows the current assignee
    throw failure
  }))
  const back = useAct(() => ask('unassignUserTask', { path: { userTaskKey: key } }), 'Given back.')
  const complete = useAct(async () => {
    setRefused('')
    const input = handle.current
    try {
      const result = await input?.result()
      if (!result) return
      await ask('completeUserTask', { path: { userTaskKey: key }, body: { variables: result } })
    } catch (failure) {
      return setRefused((failure as Error).message)
    }
    input?.forget()
    if (handle.current) onDone() // otherwise the user has already opened another page or task
  })

  const isCompletable = useRef(false)
  isCompletable.current = task?.state === 'CREATED' && !!task.assignee && can('completeUserTask') && !complete.isPending
  useEffect(() => {
    const press = (e: KeyboardEvent) => {
      if (!(e.ctrlKey || e.metaKey) || e.key !== 'Enter' || document.querySelector('dialog[open]')) return
      e.preventDefault()
      e.stopPropagation()
      if (isCompletable.current && !e.repeat) complete.mutate()
    }
    window.addEventListener('keydown', press, true) // before a field of the form takes it
    return () => window.removeEventListener('keydown', press, true)
  }, [key])

  if (missing(error, task)) return <section className="work"><p className="empty"><b>This task is not here.</b>{error.message}</p></section>
  if (!task) return <section className="work" />
  const noun = model?.noun ?? 'instance'
  const open = task.state === 'CREATED'
  const mine = open && !!task.assignee
  const isLoaded = !!variables && (!task.formKey || form.data !== undefined || !!form.error)
  const canReassign = can('assignUserTask', 'unassignUserTask') // the permission to claim is not enough
  return (
    <>
      <section className="work" aria-label={task.name || task.elementId}>
        <div className="scroll">
          <header>
            <Link className="to-list" href="/tasks">All tasks</Link>
            <h1>{task.name || task.elementId}</h1>
            <p>
              {capital(noun)} <Link href={`/instances/${task.processInstanceKey}`}>{instance?.businessId || task.processInstanceKey}</Link>.{' '}
              {task.dueDate && open && <span title={exact(task.dueDate)}>Due {due(task.dueDate).replace(/^due /, '').replace(/^today/, 'today at')}.</span>}
              {task.completionDate && `Done ${at(task.completionDate)}${task.assignee ? ` by ${task.assignee}` : ''}.`}
            </p>
          </header>
          {variables && <Files variables={variables} />}
          {isLoaded && (
            form.data ? (
              <Form
                ref={handle} task={task.completionDate ? undefined : key} schema={form.data.schema} readOnly={!mine}
                variables={variables} loadVariables={() => loadTaskVariables(key)} onKept={setKept}
              />
            ) : (
              <Facts ref={handle} variables={variables} readOnly={!mine} />
            )
          )}
          {refused && <pre className="refused">{refused}</pre>}
        </div>
        {open && (
          <div className="end">
            {mine ? (
              <>
                {can('completeUserTask') && (
                  // The second click of a double click would complete the next task.
                  <button
                    className="btn main" disabled={!isLoaded || complete.isPending}
                    onClick={(e) => e.detail < 2 && complete.mutate()}
                  >
                    Complete <kbd>Ctrl ↵</kbd>
                  </button>
                )}
                {can('unassignUserTask') && <button className="btn" disabled={back.isPending} onClick={() => back.mutate()}>Give back</button>}
                {canReassign && <button className="btn plain" onClick={() => setHanding(true)}>Hand over</button>}
              </>
            ) : (
              can('assignUserTask') && <button className="btn main" autoFocus disabled={claim.isPending} onClick={() => claim.mutate()}>Claim</button>
            )}
            <span className="faint">{mine ? (kept ? `Draft kept at ${clock(kept)}` : task.assignee !== me.name && `with ${task.assignee}`) : 'Nobody has it yet.'}</span>
          </div>
        )}
      </section>
      <Stands task={task} noun={noun} model={model} me={me} />
      {handing && <HandOver name={task.name || task.elementId} assign={assign} onClose={() => setHanding(false)} />}
    </>
  )
}

function HandOver({ name, assign, onClose }: { name: string; assign: (to: string) => Promise<unknown>; onClose: () => void }) {
  const [to, setTo] = useState('')
  const hand = useAct(async () => (await assign(to.trim()), onClose()), () => `${to} has it now.`)
  return (
    <Dialog title={`Hand over ${name}`} onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), hand.mutate())}>
        <label className="field"><span>To whom</span><input className="input" required autoFocus value={to} onInput={(e) => setTo(e.currentTarget.value)} /></label>
        <div className="foot">
          <button className="btn main" type="submit" disabled={hand.isPending}>Hand over</button>
          <button className="btn" type="button" onClick={onClose}>Keep it</button>
        </div>
      </form>
    </Dialog>
  )
}
