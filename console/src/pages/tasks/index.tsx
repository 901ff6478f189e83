import { useIsFetching } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { type CurrentUser, useCurrentUser } from '../../api/current-user'
import { useApi } from '../../api/query'
import { groupByDueDate, type Task, type TaskTab, taskFilter, useTaskInstances, useTasks } from '../../api/tasks'
import { Timeline } from '../../components/timeline'
import { UsernameForm } from '../../components/user-menu'
import { serverNow } from '../../lib/clock'
import { formatCount, formatDateTime, formatDueDate, formatFullDate } from '../../lib/format'
import { DueDateTimeline } from './due-date-timeline'
import { TaskPanel } from './task-panel'
import './tasks.css'

// Tasks shows the task list and the selected task.
export default function Tasks({ params }: { params: { key?: string } }) {
  const [, navigate] = useLocation()
  const user = useCurrentUser()
  const [selectedTab, setTab] = useState<TaskTab>()
  const mine = useTaskCount('mine', user)
  const open = useTaskCount('open', user)
  const tab = selectedTab ?? (mine ? 'mine' : 'open')
  const [text, setText] = useState('')
  const { data: results, isPlaceholderData, isStale } = useTasks(tab, user)
  const tasks = tab === 'mine' && !user.name ? [] : (results?.items ?? [])
  const instances = useTaskInstances(tasks)
  const shown = tasks.filter((t) =>
    `${t.name} ${t.elementId} ${t.processName} ${instances[t.processInstanceKey]?.businessId}`
      .toLowerCase()
      .includes(text.toLowerCase()),
  )
  const groups: [string, Task[]][] = tab === 'done' ? [['', shown]] : groupByDueDate(shown)
  const key = params.key
  const completed = useRef<string>(undefined) // the list may still contain this task
  const all = groups.flatMap(([, list]) => list).filter((t) => tab === 'done' || t.userTaskKey !== completed.current)
  const isLoading = useIsFetching({ predicate: (query) => query.state.data === undefined }) > 0
  const first = isLoading || isPlaceholderData || isStale ? undefined : all[0]?.userTaskKey
  // Only the URL selects the open task, so a change of the list never replaces it.
  useEffect(() => {
    const isUnselected = !key && /\/tasks\/?$/.test(location.pathname)
    if (isUnselected && first && matchMedia('(min-width: 900px)').matches)
      navigate(`/tasks/${first}`, { replace: true })
  }, [key, first])
  const next = () => {
    completed.current = key
    const i = all.findIndex((t) => t.userTaskKey === key)
    const after = all[i + 1] ?? all[i - 1]
    navigate(after ? `/tasks/${after.userTaskKey}` : '/tasks')
  }
  return (
    <>
      <main className={params.key ? 'tasks one' : 'tasks'}>
        <section className="task-list" aria-label="Tasks">
          <div className="head">
            <div className="segmented" role="group" aria-label="Task filter">
              <button aria-pressed={tab === 'mine'} onClick={() => setTab('mine')}>
                Assigned to me {mine > 0 && formatCount(mine)}
              </button>
              <button aria-pressed={tab === 'open'} onClick={() => setTab('open')}>
                Unassigned {open > 0 && formatCount(open)}
              </button>
              <button aria-pressed={tab === 'done'} onClick={() => setTab('done')}>
                Completed
              </button>
            </div>
          </div>
          <div className="filter" role="search">
            <input
              className="grow"
              aria-label="Filter tasks"
              data-key="/"
              placeholder="Filter by name, process or business ID"
              value={text}
              onInput={(e) => setText(e.currentTarget.value)}
            />
            <kbd>/</kbd>
          </div>
          <div className="groups">
            {groups.map(([name, list]) => (
              <div key={name}>
                {name && <h2>{name}</h2>}
                <ul>
                  {list.map((t) => (
                    <li key={t.userTaskKey} aria-current={t.userTaskKey === key} data-row>
                      <Link href={`/tasks/${t.userTaskKey}`}>
                        <span className="flex-row">
                          <b className="grow truncate">{t.name || t.elementId}</b>
                          <TaskDate task={t} />
                        </span>
                        <span className="flex-row soft-line">
                          <span className="grow truncate">
                            {t.processName || t.processDefinitionId} {instances[t.processInstanceKey]?.businessId}
                          </span>
                          {t.priority > 66 && <span className="pill wait">high</span>}
                        </span>
                      </Link>
                    </li>
                  ))}
                </ul>
              </div>
            ))}
            {tab === 'mine' && !user.name && (
              <div className="username-prompt">
                <p>Enter your username to see the tasks assigned to you.</p>
                <UsernameForm />
              </div>
            )}
            {results && !shown.length && (tab !== 'mine' || user.name) && (
              <p className="empty">
                <b>{text ? 'No matching tasks.' : tab === 'done' ? 'No completed tasks.' : 'No open tasks.'}</b>
              </p>
            )}
          </div>
        </section>
        {key ? (
          <TaskPanel key={key} task={key} user={user} onDone={next} />
        ) : (
          <section className="task-panel">
            <p className="empty">{results && !all.length && <b>No task selected.</b>}</p>
          </section>
        )}
      </main>
      <Timeline>
        <DueDateTimeline user={user} />
      </Timeline>
    </>
  )
}

const useTaskCount = (tab: TaskTab, user: CurrentUser) =>
  useApi(
    'searchUserTasks',
    { body: { filter: taskFilter(tab, user), page: { limit: 1 } } },
    { enabled: tab !== 'mine' || !!user.name },
  ).data?.page.totalItems ?? 0

// TaskDate shows a task's completion date or else its due date, highlighted if overdue.
function TaskDate({ task }: { task: Task }) {
  if (task.completionDate)
    return <time title={formatFullDate(task.completionDate)}>{formatDateTime(task.completionDate)}</time>
  if (!task.dueDate) return null
  const late = Date.parse(task.dueDate) < serverNow()
  return (
    <time className={late ? 'error' : ''} title={formatFullDate(task.dueDate)}>
      {formatDueDate(task.dueDate).replace(/^(due|today) /, '')}
    </time>
  )
}
