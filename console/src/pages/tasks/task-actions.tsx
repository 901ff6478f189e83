import { useLayoutEffect, useRef, useState } from 'react'
import { callApi } from '../../api/client'
import { setLocalUsername } from '../../api/current-user'
import type { Task, TaskDetails } from '../../api/tasks'
import { formatTime } from '../../lib/format'
import { t } from '../../lib/i18n'
import { notify } from '../../lib/toasts'
import { AssignDialog } from './assign-dialog'
import { EditDialog, hasUnsavedEdits } from './edit-dialog'
import { CommandFailure, useTaskCommand } from './task-command'

interface TaskActionsProps {
  task: Task
  username: string
  permissions?: TaskDetails // undefined hides the actions; open dialogs keep their input
  isLocked: boolean
  isFormLoaded: boolean
  draftSavedAt?: number
  onComplete?: () => Promise<void> // undefined if the user cannot complete the task
}

// TaskActions shows the actions that the user has permission for on this task.
export function TaskActions(props: TaskActionsProps) {
  const { task, username, permissions, draftSavedAt, onComplete } = props
  const { assignee } = task
  const command = useTaskCommand()
  const [dialog, setDialog] = useState<'assign' | 'edit' | undefined>(hasUnsavedEdits(task) ? 'edit' : undefined)
  const disabled = props.isLocked || command.isPending
  const path = { userTaskKey: task.userTaskKey }
  const completeButton = useCompleteShortcut()

  function claim() {
    if (!username) setLocalUsername('me')
    return callApi('assignUserTask', { path, body: { assignee: username || 'me', allowOverride: false } })
  }
  async function assign(to: string) {
    await callApi('assignUserTask', { path, body: { assignee: to, allowOverride: !!assignee } })
    notify(t('Task assigned to {assignee}.', { assignee: to }))
  }
  async function unassign() {
    await callApi('unassignUserTask', { path })
    notify(t('Task unassigned.'))
  }
  const assignLabel = assignee ? t('Reassign') : t('Assign')
  return (
    <div className="end">
      <CommandFailure failure={command.failure} />
      {onComplete && (
        // The second click of a double click would complete the next task.
        <button
          ref={completeButton}
          className="btn primary"
          disabled={disabled || !props.isFormLoaded}
          onClick={(e) => e.detail < 2 && command.run(onComplete)}
        >
          {t('Complete')} <kbd>{t('Ctrl')} ↵</kbd>
        </button>
      )}
      {permissions?.canClaim && !assignee && (
        <button className="btn primary" disabled={disabled} onClick={() => command.run(claim)}>
          {t('Assign to me')}
        </button>
      )}
      {permissions?.canUpdate && (
        <>
          {assignee && (
            <button className="btn" disabled={disabled} onClick={() => command.run(unassign)}>
              {t('Unassign')}
            </button>
          )}
          <button className="btn" disabled={disabled} onClick={() => setDialog('assign')}>
            {assignLabel}
          </button>
          <button className="btn" disabled={disabled} onClick={() => setDialog('edit')}>
            {t('Edit')}
          </button>
        </>
      )}
      {assignee && assignee !== username && <span className="faint">{t('Assigned to {assignee}', { assignee })}</span>}
      {task.isJob && <span className="faint">{t('Job-based tasks cannot be assigned or edited.')}</span>}
      {draftSavedAt && <span className="faint">{t('Draft saved at {time}', { time: formatTime(draftSavedAt) })}</span>}
      {dialog === 'assign' && (
        <AssignDialog action={assignLabel} onAssign={assign} onClose={() => setDialog(undefined)} />
      )}
      {dialog === 'edit' && <EditDialog task={task} onClose={() => setDialog(undefined)} />}
    </div>
  )
}

// useCompleteShortcut returns a ref for the button that Ctrl+Enter clicks.
function useCompleteShortcut() {
  const button = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    const press = (e: KeyboardEvent) => {
      if (!(e.ctrlKey || e.metaKey) || e.key !== 'Enter' || document.querySelector('dialog[open]')) return
      e.preventDefault()
      e.stopPropagation()
      if (!e.repeat) button.current?.click()
    }
    window.addEventListener('keydown', press, true) // captures the event before form fields handle it
    return () => window.removeEventListener('keydown', press, true)
  }, [])
  return button
}
