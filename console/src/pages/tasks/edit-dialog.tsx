import { useEffect, useRef, useState } from 'react'
import { ApiError, callApi } from '../../api/client'
import { suggestAssignees, suggestCandidateGroups } from '../../api/task-assignees'
import type { Task } from '../../api/tasks'
import { t } from '../../lib/i18n'
import { parseJson, toJson } from '../../lib/json'
import { parseLocalTime, timeZone, toLocalTime } from '../../lib/time-zone'
import { notify } from '../../lib/toasts'
import { type Attribute, attributeLabels, attributes, formatAttribute } from './attributes'
import { NameList, readNames } from './name-list'
import { TaskDialog } from './task-dialog'

const dateAttributes = ['dueDate', 'followUpDate'] as const
const toDateInput = (date: string | null) => (date ? toLocalTime(Date.parse(date)) : '')
const isSame = (a: unknown, b: unknown) => toJson(a) === toJson(b)

// The login page replaces the dialog if the session has expired, so the edits are stored until it opens again.
const draftKey = (task: Task) => `draft-edit-${task.userTaskKey}`
export const hasUnsavedEdits = (task: Task) => !!localStorage.getItem(draftKey(task))

// readChanges returns only the attributes that the user edited. An empty string clears a date.
function readChanges(data: FormData, initial: Task) {
  const changes: Partial<Pick<Task, Attribute>> = {}
  const priority = Number(data.get('priority'))
  if (priority !== initial.priority) changes.priority = priority
  for (const name of dateAttributes) {
    const text = String(data.get(name))
    if (text !== toDateInput(initial[name])) changes[name] = text && new Date(parseLocalTime(text)).toISOString()
  }
  for (const name of ['candidateGroups', 'candidateUsers'] as const) {
    const names = readNames(data, name)
    if (!isSame(names, initial[name])) changes[name] = names
  }
  return changes
}

// EditDialog changes the priority, dates and candidates of a task. It warns before it overwrites another user's edit.
export function EditDialog({ task, onClose }: { task: Task; onClose: () => void }) {
  const [initial] = useState(task) // live updates must not replace the input
  const [shown] = useState<Task>(() => ({ ...task, ...parseJson(localStorage.getItem(draftKey(task)) ?? '{}') }))
  useEffect(() => localStorage.removeItem(draftKey(task)), [])
  const acknowledged = useRef({ ...task })
  async function save(data: FormData) {
    const changeset = readChanges(data, initial)
    const edited = attributes.filter((name) => name in changeset)
    if (!edited.length) return
    const path = { userTaskKey: task.userTaskKey }
    const current = await callApi('getUserTask', { path })
    const conflicts = edited.filter(
      (name) => !isSame(current[name], acknowledged.current[name]) && !isSame(current[name] ?? '', changeset[name]),
    )
    if (conflicts.length) {
      for (const name of conflicts) Object.assign(acknowledged.current, { [name]: current[name] })
      const values = conflicts.map((name) => `${attributeLabels[name]}: ${formatAttribute(current, name) || '–'}`)
      throw new Error(
        t('Another user changed this task ({values}). Save again to overwrite it.', { values: values.join('; ') }),
      )
    }
    await callApi('updateUserTask', { path, body: { changeset } })
    notify(t('Task updated.'))
  }
  const submit = (data: FormData) =>
    save(data).catch((failure) => {
      if (failure instanceof ApiError && failure.status === 401) {
        localStorage.setItem(draftKey(task), toJson(readChanges(data, initial)))
      }
      throw failure
    })
  return (
    <TaskDialog title={t('Edit task')} action={t('Save')} onSubmit={submit} onClose={onClose}>
      <NameList
        label={attributeLabels.candidateGroups}
        name="candidateGroups"
        initial={shown.candidateGroups}
        suggest={suggestCandidateGroups}
      />
      <NameList
        label={attributeLabels.candidateUsers}
        name="candidateUsers"
        initial={shown.candidateUsers}
        suggest={suggestAssignees}
      />
      <div className="flex-row dates">
        {dateAttributes.map((name) => (
          <label className="field grow" key={name}>
            <span>
              {attributeLabels[name]} ({timeZone.get()})
            </span>
            <input
              className="input"
              type="datetime-local"
              max="9999-12-30T23:59"
              name={name}
              defaultValue={toDateInput(shown[name])}
            />
          </label>
        ))}
      </div>
      <label className="field">
        <span>{attributeLabels.priority} (0–100)</span>
        <input
          className="input"
          type="number"
          name="priority"
          required
          min={0}
          max={100}
          defaultValue={shown.priority}
        />
      </label>
    </TaskDialog>
  )
}
