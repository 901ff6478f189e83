import { useMemo } from 'react'
import { serverNow } from '../lib/clock'
import { startOfDay } from '../lib/time-zone'
import type { Schemas } from './client'
import type { CurrentUser } from './current-user'
import type { Instance } from './instances'
import { useApi } from './query'

export type Task = Schemas['UserTaskResult']
// TaskTab selects the user's tasks (mine), unassigned tasks (open) or completed tasks (done).
export type TaskTab = 'mine' | 'open' | 'done'

export function taskFilter(tab: TaskTab, user: CurrentUser): Schemas['UserTaskFilter'] {
  if (tab === 'done') return { state: 'COMPLETED', ...(user.name && { assignee: user.name }) }
  if (tab === 'mine') return { state: 'CREATED', assignee: user.name }
  return { state: 'CREATED', assignee: { $exists: false } }
}

export function useTasks(tab: TaskTab, user: CurrentUser) {
  const done = tab === 'done'
  return useApi(
    'searchUserTasks',
    {
      body: {
        filter: taskFilter(tab, user),
        sort: done
          ? [{ field: 'completionDate', order: 'DESC' }]
          : [
              { field: 'dueDate', order: 'ASC' },
              { field: 'priority', order: 'DESC' },
              { field: 'creationDate', order: 'ASC' },
            ],
        page: { limit: 200 },
      },
    },
    { enabled: tab !== 'mine' || !!user.name },
  )
}

// useTaskInstances returns the process instances of the tasks, by key.
export function useTaskInstances(tasks: Task[]): Record<string, Instance> {
  const keys = [...new Set(tasks.map((t) => t.processInstanceKey))].sort()
  const { data } = useApi(
    'searchProcessInstances',
    { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: Math.max(1, keys.length) } } },
    { enabled: keys.length > 0 },
  )
  return useMemo(() => Object.fromEntries((data?.items ?? []).map((i) => [i.processInstanceKey, i])), [data])
}

// day is one day in milliseconds.
const day = 86_400_000

// groupByDueDate returns labeled groups of tasks and omits empty groups.
export function groupByDueDate(tasks: Task[], now = new Date(serverNow())): [string, Task[]][] {
  const midnight = startOfDay(+now, 1)
  const groups: [string, Task[]][] = [
    ['Overdue', []],
    ['Today', []],
    ['This week', []],
    ['Later', []],
    ['No due date', []],
  ]
  for (const task of tasks) {
    const due = task.dueDate ? Date.parse(task.dueDate) : NaN
    const group = Number.isNaN(due)
      ? 4
      : due < now.getTime()
        ? 0
        : due < midnight
          ? 1
          : due < midnight + 6 * day
            ? 2
            : 3
    groups[group][1].push(task)
  }
  return groups.filter(([, list]) => list.length)
}
