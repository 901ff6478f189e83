import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { Checkbox } from '../../components/checkbox'
import { confirmAction } from '../../components/confirm'
import { Dialog } from '../../components/dialog'
import { formatEnum } from '../../lib/format'

type Listener = Schemas['GlobalTaskListenerResult']
// Event is a user task lifecycle event that triggers a global listener.
type Event = Schemas['GlobalTaskListenerEventTypeEnum']
// events lists the event types that the listener form offers.
const events: Event[] = ['all', 'creating', 'assigning', 'updating', 'completing', 'canceling'] as Event[]

// Draft holds the values of the listener form. exists is false for a new listener.
interface Draft {
  id: string
  type: string
  eventTypes: Event[]
  retries: string
  priority: string
  afterNonGlobal: boolean
  exists: boolean
}

const emptyDraft: Draft = {
  id: '',
  type: '',
  eventTypes: ['all' as Event],
  retries: '3',
  priority: '50',
  afterNonGlobal: false,
  exists: false,
}
// draftOf returns the form values for editing a listener.
const draftOf = (l: Listener): Draft => ({
  id: l.id,
  type: l.type ?? '',
  eventTypes: l.eventTypes,
  retries: String(l.retries ?? 3),
  priority: String(l.priority ?? 50),
  afterNonGlobal: !!l.afterNonGlobal,
  exists: true,
})

// Listeners manages the global task listeners, which apply to the user tasks of all processes.
export function Listeners() {
  const results = useApi('searchGlobalTaskListeners', {
    body: { sort: [{ field: 'priority', order: 'DESC' }], page: { limit: 1000 } },
  }).data
  const [edited, edit] = useState<Draft>()
  const remove = (id: string) =>
    confirmAction({
      action: `Delete listener ${id}`,
      effect: 'User tasks no longer create jobs for this listener.',
      run: () => callApi('deleteGlobalTaskListener', { path: { id } }),
      success: `${id} is deleted.`,
    })
  return (
    <section className="admin-section" aria-label="Task listeners">
      <div className="flex-row title">
        <h1>Task listeners</h1>
        <span className="grow" />
        {can('createGlobalTaskListener') && (
          <button className="btn primary" onClick={() => edit(emptyDraft)}>
            Add a listener
          </button>
        )}
      </div>
      <div className="card">
        {results && !results.items.length ? (
          <p className="empty">
            <b>No task listeners.</b>A global listener creates jobs for user task events in all processes.
          </p>
        ) : (
          <table className="grid">
            <thead>
              <tr>
                <th>ID</th>
                <th>Job type</th>
                <th>Events</th>
                <th>Order</th>
                <th className="num">Priority</th>
                <th>
                  <span className="faint">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {results?.items.map((l) => (
                <tr key={l.id}>
                  <td className="truncate">
                    <b>{l.id}</b>
                  </td>
                  <td className="mono truncate">{l.type}</td>
                  <td className="truncate">{l.eventTypes.map((e) => formatEnum(e)).join(', ')}</td>
                  <td>{l.afterNonGlobal ? 'after' : 'before'} model listeners</td>
                  <td className="num">{l.priority}</td>
                  <td className="num">
                    {l.source === 'API' ? (
                      can('updateGlobalTaskListener', 'deleteGlobalTaskListener') && (
                        <>
                          <button className="btn small" onClick={() => edit(draftOf(l))}>
                            Edit
                          </button>{' '}
                          <button className="btn small danger" onClick={() => remove(l.id)}>
                            Delete
                          </button>
                        </>
                      )
                    ) : (
                      <span className="faint">set in the configuration</span>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {edited && <ListenerDialog draft={edited} onChange={edit} onClose={() => edit(undefined)} />}
    </section>
  )
}

function ListenerDialog({
  draft,
  onChange,
  onClose,
}: {
  draft: Draft
  onChange: (d: Draft) => void
  onClose: () => void
}) {
  const save = useCommand(async () => {
    const body = {
      type: draft.type,
      eventTypes: draft.eventTypes,
      retries: Number(draft.retries),
      priority: Number(draft.priority),
      afterNonGlobal: draft.afterNonGlobal,
    }
    if (draft.exists) await callApi('updateGlobalTaskListener', { path: { id: draft.id }, body })
    else await callApi('createGlobalTaskListener', { body: { id: draft.id, ...body } })
    onClose()
  }, 'Listener saved.')
  const toggle = (e: Event) => {
    const rest = draft.eventTypes.filter((t) => t !== e && (e as string) !== 'all' && (t as string) !== 'all')
    onChange({ ...draft, eventTypes: draft.eventTypes.includes(e) ? rest : [...rest, e] })
  }
  const text = (name: 'id' | 'type' | 'retries' | 'priority', label: string, number = false) => (
    <label className="field">
      <span>{label}</span>
      <input
        className="input"
        type={number ? 'number' : 'text'}
        required
        value={draft[name]}
        onInput={(e) => onChange({ ...draft, [name]: e.currentTarget.value })}
      />
    </label>
  )
  return (
    <Dialog title={draft.exists ? draft.id : 'Add a listener'} onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          save.mutate()
        }}
      >
        {!draft.exists && text('id', 'ID')}
        {text('type', 'Job type')}
        <fieldset className="field">
          <legend>Events</legend>
          <ul className="item-list">
            {events.map((e) => (
              <li key={e}>
                <Checkbox checked={draft.eventTypes.includes(e)} label={formatEnum(e)} onChange={() => toggle(e)} />
                <span className="grow">{formatEnum(e)}</span>
              </li>
            ))}
          </ul>
        </fieldset>
        <div className="flex-row">
          {text('retries', 'Retries', true)}
          {text('priority', 'Priority', true)}
        </div>
        <div className="flex-row">
          <Checkbox
            checked={draft.afterNonGlobal}
            label="Run after the listeners in the model"
            onChange={() => onChange({ ...draft, afterNonGlobal: !draft.afterNonGlobal })}
          />
          <span className="grow">Run after the listeners in the model</span>
        </div>
        <div className="dialog-actions">
          <button className="btn primary" type="submit" disabled={save.isPending || !draft.eventTypes.length}>
            Save
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Dialog>
  )
}
