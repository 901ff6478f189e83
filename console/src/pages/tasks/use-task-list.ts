import { useMemo } from 'react'
import { type Sort, useList } from '../../api/list'
import { jobTaskFilterModel, type TaskView, taskFilterModel, viewFilter } from '../../api/task-filter'
import { jobAsTask, type Task } from '../../api/tasks'
import { useFilter } from '../../api/use-filter'

const mostUrgentFirst: Sort[] = [
  { field: 'dueDate', order: 'ASC' },
  { field: 'priority', order: 'DESC' },
  { field: 'creationDate', order: 'ASC' },
]

// useTaskList searches the user tasks or the job-based tasks of a view, with the filter and the order in the URL.
export function useTaskList(view: TaskView, username: string) {
  const taskState = useFilter(taskFilterModel)
  const jobState = useFilter(jobTaskFilterModel)
  const filter = viewFilter(view, username, taskState.filter)
  const tasks = useList('searchUserTasks', {
    filter,
    filterError: taskState.error,
    sort: view === 'completed' ? [{ field: 'completionDate', order: 'DESC' }] : mostUrgentFirst,
    enabled: view !== 'jobs' && (view !== 'mine' || !!username),
  })
  const jobs = useList('searchJobs', {
    filter: jobState.filter,
    filterError: jobState.error,
    sort: [{ field: 'creationTime', order: 'ASC' }],
    enabled: view === 'jobs',
  })
  const jobTasks = useMemo(() => jobs.items.map(jobAsTask), [jobs.items])
  const list =
    view === 'jobs'
      ? { ...jobs, items: jobTasks, visibleItems: jobs.visibleItems.map(jobAsTask) }
      : { ...tasks, items: tasks.items as Task[] }
  return { list, filter, taskState, jobState }
}
