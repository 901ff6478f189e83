import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import { ApiError, callApi } from '../../api/client'
import { type CurrentUser, setLocalUsername } from '../../api/current-user'
import { useModel } from '../../api/process-model'
import { isClientError, refetchLiveQueries, useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { loadTaskVariables } from '../../api/variables'
import { Dialog } from '../../components/dialog'
import { Form, type FormHandle } from '../../components/form'
import { capitalize, formatDateTime, formatDueDate, formatFullDate, formatTime } from '../../lib/format'
import { Attachments, JsonForm } from './json-form'
import { ProcessProgress } from './process-progress'

// TaskPanel shows a user task with its form and actions.
export function TaskPanel({ task: key, user, onDone }: { task: string; user: CurrentUser; onDone: () => void }) {
  const { data: task, error } = useApi('getUserTask', { path: { userTaskKey: key } }, { discardPrevious: true })
  const form = useApi(
    'getUserTaskForm',
    { path: { userTaskKey: key } },
    { enabled: !!task?.formKey, immutable: true, discardPrevious: true },
  )
  const { data: variables } = useQuery({
    queryKey: ['live', 'taskVariables', key],
    queryFn: ({ signal }) => loadTaskVariables(key, signal),
    gcTime: 0, // a reopened form must not start from cached values
  })
  const instance = useApi(
    'getProcessInstance',
    { path: { processInstanceKey: task?.processInstanceKey ?? '' } },
    { enabled: !!task, discardPrevious: true },
  ).data
  const model = useModel(task?.processDefinitionKey, task?.processDefinitionId)
  const handle = useRef<FormHandle>(null)
  const [errorText, setErrorText] = useState('')
  const [isReassigning, setReassigning] = useState(false)
  const [draftSavedAt, setDraftSavedAt] = useState<number>()

  const assign = (assignee: string, allowOverride = true) =>
    callApi('assignUserTask', { path: { userTaskKey: key }, body: { assignee, allowOverride } })
  const ensureUsername = () => {
    if (!user.name) setLocalUsername('me')
    return user.name || 'me'
  }
  const claim = useCommand(() =>
    assign(ensureUsername(), false).catch(async (failure) => {
      // Shows the current assignee.
      if (failure instanceof ApiError && failure.status === 409) await refetchLiveQueries()
      throw failure
    }),
  )
  const unassign = useCommand(() => callApi('unassignUserTask', { path: { userTaskKey: key } }), 'Task unassigned.')
  const complete = useCommand(async () => {
    setErrorText('')
    const input = handle.current
    try {
      const result = await input?.submit()
      if (!result) return
      await callApi('completeUserTask', { path: { userTaskKey: key }, body: { variables: result } })
    } catch (failure) {
      return setErrorText((failure as Error).message)
    }
    input?.discardDraft()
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
    window.addEventListener('keydown', press, true) // captures the event before form fields handle it
    return () => window.removeEventListener('keydown', press, true)
  }, [key])

  if (isClientError(error, task))
    return (
      <section className="task-panel">
        <p className="empty">
          <b>Task not found.</b>
          {error.message}
        </p>
      </section>
    )
  if (!task) return <section className="task-panel" />
  const noun = model?.noun ?? 'instance'
  const open = task.state === 'CREATED'
  const isAssigned = open && !!task.assignee
  const isLoaded = !!variables && (!task.formKey || form.data !== undefined || !!form.error)
  const canReassign = can('assignUserTask', 'unassignUserTask') // the permission to claim is not enough
  return (
    <>
      <section className="task-panel" aria-label={task.name || task.elementId}>
        <div className="scroll">
          <header>
            <Link className="to-list" href="/tasks">
              All tasks
            </Link>
            <h1>{task.name || task.elementId}</h1>
            <p>
              {capitalize(noun)}{' '}
              <Link href={`/instances/${task.processInstanceKey}`}>
                {instance?.businessId || task.processInstanceKey}
              </Link>
              .{' '}
              {task.dueDate && open && (
                <span title={formatFullDate(task.dueDate)}>
                  Due{' '}
                  {formatDueDate(task.dueDate)
                    .replace(/^due /, '')
                    .replace(/^today/, 'today at')}
                  .
                </span>
              )}
              {task.completionDate &&
                `Completed ${formatDateTime(task.completionDate)}${task.assignee ? ` by ${task.assignee}` : ''}.`}
            </p>
          </header>
          {variables && <Attachments variables={variables} />}
          {isLoaded &&
            (form.data ? (
              <Form
                ref={handle}
                draftId={task.completionDate ? undefined : key}
                schema={form.data.schema}
                readOnly={!isAssigned}
                variables={variables}
                loadVariables={() => loadTaskVariables(key)}
                onDraftSaved={setDraftSavedAt}
              />
            ) : (
              <JsonForm ref={handle} variables={variables} readOnly={!isAssigned} />
            ))}
          {errorText && <pre className="error-message">{errorText}</pre>}
        </div>
        {open && (
          <div className="end">
            {isAssigned ? (
              <>
                {can('completeUserTask') && (
                  // The second click of a double click would complete the next task.
                  <button
                    className="btn primary"
                    disabled={!isLoaded || complete.isPending}
                    onClick={(e) => e.detail < 2 && complete.mutate()}
                  >
                    Complete <kbd>Ctrl ↵</kbd>
                  </button>
                )}
                {can('unassignUserTask') && (
                  <button className="btn" disabled={unassign.isPending} onClick={() => unassign.mutate()}>
                    Unassign
                  </button>
                )}
                {canReassign && (
                  <button className="btn plain" onClick={() => setReassigning(true)}>
                    Reassign
                  </button>
                )}
              </>
            ) : (
              can('assignUserTask') && (
                <button className="btn primary" autoFocus disabled={claim.isPending} onClick={() => claim.mutate()}>
                  Assign to me
                </button>
              )
            )}
            <span className="faint">
              {isAssigned
                ? draftSavedAt
                  ? `Draft saved at ${formatTime(draftSavedAt)}`
                  : task.assignee !== user.name && `Assigned to ${task.assignee}`
                : 'Unassigned'}
            </span>
          </div>
        )}
      </section>
      <ProcessProgress task={task} noun={noun} model={model} user={user} />
      {isReassigning && (
        <ReassignDialog name={task.name || task.elementId} assign={assign} onClose={() => setReassigning(false)} />
      )}
    </>
  )
}

function ReassignDialog({
  name,
  assign,
  onClose,
}: {
  name: string
  assign: (to: string) => Promise<unknown>
  onClose: () => void
}) {
  const [to, setTo] = useState('')
  const reassign = useCommand(
    async () => {
      await assign(to.trim())
      onClose()
    },
    () => `Assigned to ${to}.`,
  )
  return (
    <Dialog title={`Reassign ${name}`} onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          reassign.mutate()
        }}
      >
        <label className="field">
          <span>Assignee</span>
          <input className="input" required autoFocus value={to} onInput={(e) => setTo(e.currentTarget.value)} />
        </label>
        <div className="dialog-actions">
          <button className="btn primary" type="submit" disabled={reassign.isPending}>
            Reassign
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Back
          </button>
        </div>
      </form>
    </Dialog>
  )
}
