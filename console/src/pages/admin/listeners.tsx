import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { type FilterModel, textField } from '../../api/filter-model'
import { type FilterOf, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { useFilter } from '../../api/use-filter'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { FormDialog, InputField } from '../../components/form-dialog'
import { formatEnum } from '../../lib/format'
import { AdminSection, RowActions } from './layout'

type Listener = Schemas['GlobalTaskListenerResult']
type EventType = Schemas['GlobalTaskListenerEventTypeEnum']

const allEventTypes: EventType[] = ['all', 'creating', 'assigning', 'updating', 'completing', 'canceling']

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
  const [edited, edit] = useState<Partial<Listener>>()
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
          <button className="btn primary" onClick={() => edit({})}>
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
                  onEdit={canEdit && (() => edit(l))}
                  onDelete={canDelete && (() => remove(l.id))}
                />
              ) : (
                <span className="faint">set in the configuration</span>
              ),
          },
        ]}
      />
      {edited && <ListenerDialog initial={edited} onClose={() => edit(undefined)} />}
    </AdminSection>
  )
}

// ListenerDialog edits a listener, or creates one if initial has no ID.
function ListenerDialog({ initial, onClose }: { initial: Partial<Listener>; onClose: () => void }) {
  const [eventTypes, setEventTypes] = useState<EventType[]>(initial.eventTypes ?? ['all'])
  const save = async (values: Record<string, string>) => {
    if (!eventTypes.length) throw new Error('Select at least one event.')
    const body = {
      type: values.jobType,
      eventTypes,
      retries: Number(values.retries),
      priority: Number(values.priority),
      afterNonGlobal: !!values.afterNonGlobal,
    }
    if (initial.id) await callApi('updateGlobalTaskListener', { path: { id: initial.id }, body })
    else await callApi('createGlobalTaskListener', { body: { id: values.listenerId, ...body } })
  }
  // "all" and the single events exclude each other.
  const toggle = (event: EventType) => {
    const others = event === 'all' ? [] : eventTypes.filter((e) => e !== event && e !== 'all')
    setEventTypes(eventTypes.includes(event) ? others : [...others, event])
  }
  return (
    <FormDialog title={initial.id ?? 'Add a listener'} success="Listener saved." onSubmit={save} onClose={onClose}>
      {!initial.id && <InputField label="ID" name="listenerId" />}
      <InputField label="Job type" name="jobType" defaultValue={initial.type} />
      <fieldset className="field-grid">
        <legend className="label-like">Events</legend>
        {allEventTypes.map((e) => (
          <label key={e}>
            <input type="checkbox" checked={eventTypes.includes(e)} onChange={() => toggle(e)} />
            {e}
          </label>
        ))}
      </fieldset>
      <div className="field-grid">
        <InputField label="Retries" name="retries" type="number" defaultValue={String(initial.retries ?? 3)} />
        <InputField label="Priority" name="priority" type="number" defaultValue={String(initial.priority ?? 50)} />
      </div>
      <label className="flex-row">
        <input type="checkbox" name="afterNonGlobal" defaultChecked={initial.afterNonGlobal} />
        Run after the listeners in the model
      </label>
    </FormDialog>
  )
}
