import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { type FilterModel, textField } from '../../api/filter-model'
import { type FilterOf, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { useFilter } from '../../api/use-filter'
import { Checkbox } from '../../components/checkbox'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { FormDialog } from '../../components/form-dialog'
import { formatEnum } from '../../lib/format'
import { AdminSection, RowActions } from './layout'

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

const model: FilterModel<FilterOf<'searchGlobalTaskListeners'>> = {
  fields: { id: textField('ID', 'id'), type: textField('Job type', 'type') },
  defaultKind: 'id',
  hint: 'Part of an ID, or: type notify',
}

// Listeners manages the global task listeners, which apply to the user tasks of all processes.
export function Listeners() {
  const state = useFilter(model)
  const list = useList('searchGlobalTaskListeners', {
    filter: state.filter,
    filterError: state.error,
    sort: [{ field: 'priority', order: 'DESC' }],
  })
  const [canEdit, canDelete] = [can('updateGlobalTaskListener'), can('deleteGlobalTaskListener')]
  const [edited, edit] = useState<Draft>()
  const remove = (id: string) =>
    confirmAction({
      action: `Delete listener ${id}`,
      effect: 'User tasks no longer create jobs for this listener.',
      run: () => callApi('deleteGlobalTaskListener', { path: { id } }),
      success: `${id} is deleted.`,
    })
  return (
    <AdminSection
      title="Task listeners"
      actions={
        can('createGlobalTaskListener') && (
          <button className="btn primary" onClick={() => edit(emptyDraft)}>
            Add a listener
          </button>
        )
      }
    >
      <DataList
        label="Task listeners"
        noun="listener"
        list={list}
        rowKey={(l) => l.id}
        toolbar={<FilterBox state={state} />}
        empty={
          state.terms.length ? undefined : (
            <>
              <b>No task listeners.</b>A global listener creates jobs for user task events in all processes.
            </>
          )
        }
        columns={[
          { header: 'ID', sort: 'id', className: 'truncate', cell: (l) => <b>{l.id}</b> },
          { header: 'Job type', sort: 'type', className: 'mono truncate', cell: (l) => l.type },
          { header: 'Events', cell: (l) => l.eventTypes.map(formatEnum).join(', ') },
          { header: 'Order', cell: (l) => `${l.afterNonGlobal ? 'after' : 'before'} model listeners` },
          { header: 'Priority', sort: 'priority', className: 'num', cell: (l) => l.priority },
          (canEdit || canDelete) && {
            header: 'Actions',
            className: 'num',
            cell: (l) =>
              l.source === 'API' ? (
                <RowActions
                  name={l.id}
                  onEdit={canEdit && (() => edit(draftOf(l)))}
                  onDelete={canDelete && (() => remove(l.id))}
                />
              ) : (
                <span className="faint">set in the configuration</span>
              ),
          },
        ]}
      />
      {edited && <ListenerDialog draft={edited} onChange={edit} onClose={() => edit(undefined)} />}
    </AdminSection>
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
  const save = async () => {
    if (!draft.eventTypes.length) throw new Error('Select at least one event.')
    const body = {
      type: draft.type,
      eventTypes: draft.eventTypes,
      retries: Number(draft.retries),
      priority: Number(draft.priority),
      afterNonGlobal: draft.afterNonGlobal,
    }
    if (draft.exists) await callApi('updateGlobalTaskListener', { path: { id: draft.id }, body })
    else await callApi('createGlobalTaskListener', { body: { id: draft.id, ...body } })
  }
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
    <FormDialog
      title={draft.exists ? draft.id : 'Add a listener'}
      success="Listener saved."
      onSubmit={save}
      onClose={onClose}
    >
      {!draft.exists && text('id', 'ID')}
      {text('type', 'Job type')}
      <fieldset className="field-grid">
        <legend className="label-like">Events</legend>
        {events.map((e) => (
          <label key={e}>
            <input type="checkbox" checked={draft.eventTypes.includes(e)} onChange={() => toggle(e)} />
            {formatEnum(e)}
          </label>
        ))}
      </fieldset>
      <div className="field-grid">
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
    </FormDialog>
  )
}
