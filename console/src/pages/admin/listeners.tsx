import { useState } from 'react'
import { type Schemas, ask } from '../../api/ask'
import { can } from '../../api/facts'
import { useAct, useAsk } from '../../api/query'
import { word } from '../../api/words'
import { confirmAction } from '../../parts/confirm'
import { Dialog } from '../../parts/dialog'
import { Box } from '../../parts/instances'

type Listener = Schemas['GlobalTaskListenerResult']
type Event = Schemas['GlobalTaskListenerEventTypeEnum']
const events: Event[] = ['all', 'creating', 'assigning', 'updating', 'completing', 'canceling'] as Event[]

interface Draft {
  id: string
  type: string
  eventTypes: Event[]
  retries: string
  priority: string
  afterNonGlobal: boolean
  made: boolean
}

const fresh: Draft = { id: '', type: '', eventTypes: ['all' as Event], retries: '3', priority: '50', afterNonGlobal: false, made: false }
const draftOf = (l: Listener): Draft => ({ id: l.id, type: l.type ?? '', eventTypes: l.eventTypes, retries: String(l.retries ?? 3), priority: String(l.priority ?? 50), afterNonGlobal: !!l.afterNonGlobal, made: true })

// Listeners are the task listeners of all processes: each is a job for whoever works on its type, and can correct or refuse what somebody does with a task.
export function Listeners() {
  const found = useAsk('searchGlobalTaskListeners', { body: { sort: [{ field: 'priority', order: 'DESC' }], page: { limit: 1000 } } }).data
  const [edited, edit] = useState<Draft>()
  const remove = (id: string) => confirmAction({
    action: `Delete listener ${id}`,
    effect: 'User tasks no longer create jobs for this listener.',
    run: () => ask('deleteGlobalTaskListener', { path: { id } }),
    success: `${id} is deleted.`,
  })
  return (
    <section className="directory" aria-label="Task listeners">
      <div className="between title"><h1>Task listeners</h1><span className="grow" />{can('createGlobalTaskListener') && <button className="btn main" onClick={() => edit(fresh)}>Add a listener</button>}</div>
      <div className="sheet">
        {found && !found.items.length ? <p className="empty"><b>There is none yet.</b>One is asked about the user tasks of all processes, by a job of its type.</p> : (
          <table className="grid">
            <thead><tr><th>Id</th><th>Type of its jobs</th><th>When</th><th>Order</th><th className="num">Priority</th><th><span className="faint">Do</span></th></tr></thead>
            <tbody>
              {found?.items.map((l) => (
                <tr key={l.id}>
                  <td className="cut"><b>{l.id}</b></td><td className="mono cut">{l.type}</td><td className="cut">{l.eventTypes.map((e) => word(e)).join(', ')}</td><td>{l.afterNonGlobal ? 'after' : 'before'} those of the model</td><td className="num">{l.priority}</td>
                  <td className="num">{l.source === 'API' ? can('updateGlobalTaskListener', 'deleteGlobalTaskListener') && <><button className="btn small" onClick={() => edit(draftOf(l))}>Change</button> <button className="btn small danger" onClick={() => remove(l.id)}>Delete</button></> : <span className="faint">from the settings</span>}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {edited && <Edit draft={edited} onChange={edit} onClose={() => edit(undefined)} />}
    </section>
  )
}

function Edit({ draft, onChange, onClose }: { draft: Draft; onChange: (d: Draft) => void; onClose: () => void }) {
  const save = useAct(async () => {
    const body = { type: draft.type, eventTypes: draft.eventTypes, retries: Number(draft.retries), priority: Number(draft.priority), afterNonGlobal: draft.afterNonGlobal }
    if (draft.made) await ask('updateGlobalTaskListener', { path: { id: draft.id }, body })
    else await ask('createGlobalTaskListener', { body: { id: draft.id, ...body } })
    onClose()
  }, 'Saved. It counts for what happens to tasks from now on.')
  const toggle = (e: Event) => {
    const rest = draft.eventTypes.filter((t) => t !== e && (e as string) !== 'all' && (t as string) !== 'all')
    onChange({ ...draft, eventTypes: draft.eventTypes.includes(e) ? rest : [...rest, e] })
  }
  const text = (name: 'id' | 'type' | 'retries' | 'priority', label: string, number = false) => (
    <label className="field"><span>{label}</span><input className="input" type={number ? 'number' : 'text'} required value={draft[name]} onInput={(e) => onChange({ ...draft, [name]: e.currentTarget.value })} /></label>
  )
  return (
    <Dialog title={draft.made ? draft.id : 'Add a listener'} onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), save.mutate())}>
        {!draft.made && text('id', 'Id')}
        {text('type', 'Type of its jobs')}
        <fieldset className="field"><legend>When</legend><ul className="files">{events.map((e) => <li key={e}><Box on={draft.eventTypes.includes(e)} label={word(e)} onChange={() => toggle(e)} /><span className="grow">{word(e)}</span></li>)}</ul></fieldset>
        <div className="between">{text('retries', 'Retries', true)}{text('priority', 'Priority', true)}</div>
        <div className="between"><Box on={draft.afterNonGlobal} label="after the listeners of the model" onChange={() => onChange({ ...draft, afterNonGlobal: !draft.afterNonGlobal })} /><span className="grow">after the listeners of the model</span></div>
        <div className="foot"><button className="btn main" type="submit" disabled={save.isPending || !draft.eventTypes.length}>Save</button><button className="btn" type="button" onClick={onClose}>Cancel</button></div>
      </form>
    </Dialog>
  )
}
