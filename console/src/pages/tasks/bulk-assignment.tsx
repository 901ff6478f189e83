import { useEffect, useRef, useState } from 'react'
import { callApi } from '../../api/client'
import { chunks, countMatches, fetchAll } from '../../api/list'
import { refetchLiveQueries } from '../../api/query'
import type { TaskFilter } from '../../api/task-filter'
import { type Task, taskName } from '../../api/tasks'
import { confirmAction } from '../../components/confirm'
import { Dialog } from '../../components/dialog'
import type { RowSelection } from '../../components/selection'
import { t } from '../../lib/i18n'
import { AssignDialog } from './assign-dialog'
import { describeFailure } from './task-command'

// The API has no batch operation for user tasks, so the browser sends one request per task.
const parallelRequests = 4

// Assignment gives tasks to an assignee. An empty assignee unassigns them.
interface Assignment {
  tasks: Task[]
  assignee: string
}

// fetchSelected reads the selected tasks that still match the filter.
async function fetchSelected(filter: TaskFilter, selection: RowSelection, loaded: Task[]): Promise<Task[]> {
  if (selection.isInverted && (await countMatches('searchUserTasks', filter)).hasMoreTotalItems) {
    throw new Error(t('More than 10,000 tasks match. Add a condition to change them in smaller groups.'))
  }
  const isSelected = (task: Task) => selection.has(task.userTaskKey)
  const instances = [...new Set(loaded.filter(isSelected).map((task) => task.processInstanceKey))]
  const filters = selection.isInverted
    ? [filter]
    : chunks(instances).map((keys) => ({ ...filter, processInstanceKey: { $in: keys } }))
  return (await Promise.all(filters.map((filter) => fetchAll('searchUserTasks', { filter })))).flat().filter(isSelected)
}

// useBulkAssignment returns the buttons that reassign or unassign the selected tasks, and their dialogs.
export function useBulkAssignment(filter: TaskFilter, selection: RowSelection, loaded: Task[]) {
  const [isPicking, setPicking] = useState(false)
  const [running, setRunning] = useState<Assignment>()
  function confirm(assignee: string) {
    let tasks: Task[] | undefined // only the counted tasks change, even if more match by then
    confirmAction({
      noun: 'task',
      async count() {
        tasks = await fetchSelected(filter, selection, loaded)
        return { totalItems: tasks.length }
      },
      describe() {
        const target = tasks ? t('{count, number} tasks', { count: tasks.length }) : '…'
        return {
          action: assignee
            ? t('Assign {target} to {assignee}', { target, assignee })
            : t('Unassign {target}', { target }),
          effect: t('The current assignees lose these tasks. Keep this page open until all tasks are changed.'),
          run() {
            setRunning({ tasks: tasks!, assignee })
            selection.clear()
          },
        }
      },
    })
  }
  return {
    buttons: (
      <>
        <button className="btn small" onClick={() => setPicking(true)}>
          {t('Reassign')}
        </button>
        <button className="btn small" onClick={() => confirm('')}>
          {t('Unassign')}
        </button>
      </>
    ),
    dialogs: (
      <>
        {isPicking && <AssignDialog action={t('Continue')} onAssign={confirm} onClose={() => setPicking(false)} />}
        {running && <ProgressDialog {...running} onClose={() => setRunning(undefined)} />}
      </>
    ),
  }
}

// ProgressDialog runs an assignment. It lists the failed tasks by reason, and can retry the tasks that did not change.
function ProgressDialog({ tasks, assignee, onClose }: Assignment & { onClose: () => void }) {
  const [remaining] = useState(() => new Set(tasks))
  const [done, setDone] = useState(0)
  const [failures, setFailures] = useState<Map<string, Task[]>>() // undefined while requests are running
  const queue = useRef<Task[]>([])
  const stop = () => void queue.current.splice(0)
  async function run() {
    queue.current = [...remaining]
    setFailures(undefined)
    const failed = new Map<string, Task[]>()
    const work = async () => {
      for (let task = queue.current.shift(); task; task = queue.current.shift()) {
        const path = { userTaskKey: task.userTaskKey }
        try {
          // A task that was counted as unassigned stays with a user who has claimed it since.
          if (assignee) await callApi('assignUserTask', { path, body: { assignee, allowOverride: !!task.assignee } })
          else if (task.assignee) await callApi('unassignUserTask', { path })
          remaining.delete(task)
          setDone(tasks.length - remaining.size)
        } catch (failure) {
          const reason = describeFailure(failure as Error)
          failed.set(reason, [...(failed.get(reason) ?? []), task])
        }
      }
    }
    await Promise.all(Array.from({ length: parallelRequests }, work))
    setFailures(failed)
    void refetchLiveQueries()
  }
  useEffect(() => {
    const warn = (e: Event) => queue.current.length > 0 && e.preventDefault()
    addEventListener('beforeunload', warn)
    void run()
    return () => removeEventListener('beforeunload', warn)
  }, [])
  const title = assignee ? t('Reassign') : t('Unassign')
  return (
    <Dialog title={title} onClose={failures ? onClose : stop}>
      <progress className="task-progress" aria-label={title} value={done} max={tasks.length} />
      <p role="status">{t('Tasks changed: {done, number} of {total, number}', { done, total: tasks.length })}</p>
      {[...(failures ?? [])].map(([reason, failed]) => (
        <p key={reason} className="task-notice failed" role="alert">
          {reason}
          <small>{failed.map((task) => `${taskName(task)} ${task.businessId ?? task.userTaskKey}`).join(', ')}</small>
        </p>
      ))}
      <div className="dialog-actions">
        <button className="btn" autoFocus onClick={failures ? onClose : stop}>
          {failures ? t('Close') : t('Stop')}
        </button>
        {failures && done < tasks.length && (
          <button className="btn primary" onClick={run}>
            {t('Retry')}
          </button>
        )}
      </div>
    </Dialog>
  )
}
