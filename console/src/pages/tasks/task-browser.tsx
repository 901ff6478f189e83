import { useEffect, useRef } from 'react'
import { useLocation } from 'wouter'
import { can, serverInfo } from '../../api/server-info'
import type { TaskView } from '../../api/task-filter'
import { type Task, taskId, taskName, useTaskDetails } from '../../api/tasks'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { useSelection } from '../../components/selection'
import { SortSelect } from '../../components/sort-select'
import { UsernameForm } from '../../components/user-menu'
import { t } from '../../lib/i18n'
import { useUrlState } from '../../lib/url-state'
import { useBulkAssignment } from './bulk-assignment'
import { listColumns, tableColumns } from './columns'
import { ColumnPicker, ordersOf } from './list-options'
import { TaskPanel } from './task-panel'
import { tasksUrl } from './tasks-url'
import { useTaskList } from './use-task-list'

interface TaskBrowserProps {
  view: TaskView
  isTable: boolean
  openId?: string
  username: string
}

// TaskBrowser shows the tasks of a view as a table, or as a list next to the open task.
export function TaskBrowser({ view, isTable, openId, username }: TaskBrowserProps) {
  const [, navigate] = useLocation()
  const [params] = useUrlState()
  const { list, filter, taskState, jobState } = useTaskList(view, username)
  const variables = params.getAll('column')
  const details = useTaskDetails(list.visibleItems, variables)
  const selection = useSelection(list)
  const bulk = useBulkAssignment(filter, selection, list.items)
  const isJobs = view === 'jobs'
  const href = (task: Task) => tasksUrl({ view }, taskId(task))

  // Only the URL selects the open task, so a change of the list never replaces it.
  const completedId = useRef<string>(undefined) // the list may still contain this task
  const first = list.items.find((task) => view === 'completed' || taskId(task) !== completedId.current)
  useEffect(() => {
    // The effect runs after the paint, so the user may have selected another view since.
    const isSameView = (new URLSearchParams(location.search).get('view') ?? view) === view
    const isUnselected = !openId && !isTable && isSameView && /\/tasks\/?$/.test(location.pathname)
    if (isUnselected && first && matchMedia('(min-width: 900px)').matches) navigate(href(first), { replace: true })
  }, [openId, isTable, first])
  const openNext = () => {
    completedId.current = openId
    const i = list.items.findIndex((task) => taskId(task) === openId)
    const next = list.items[i + 1] ?? list.items[i - 1]
    navigate(next ? href(next) : tasksUrl({ view }))
  }

  const isFiltered = (isJobs ? jobState : taskState).terms.length > 0
  const noTasks = view === 'completed' ? t('No completed tasks.') : t('No open tasks.')
  const isSelectable = isTable && !isJobs && view !== 'completed' && can('updateUserTask')
  return (
    <>
      {view === 'mine' && !username ? (
        <div className="task-list username-prompt">
          <p>{t('Enter your username to see the tasks assigned to you.')}</p>
          <UsernameForm />
        </div>
      ) : (
        <DataList
          key={String(isTable)}
          className="task-list"
          label={t('Tasks')}
          noun={t('task')}
          nouns={t('tasks')}
          list={details.error && !list.error ? { ...list, error: details.error, refetch: details.refetch } : list}
          columns={(isTable ? tableColumns : listColumns)({ view, variables, href, details: details.data ?? {} })}
          hideHeader={!isTable}
          rowKey={taskId}
          rowLabel={(task) => `${taskName(task)} ${task.businessId ?? task.userTaskKey}`}
          rowHref={href}
          currentKey={openId}
          selection={isSelectable ? selection : undefined}
          selectionActions={bulk.buttons}
          toolbar={isJobs ? <FilterBox state={jobState} /> : <FilterBox state={taskState} />}
          actions={
            <>
              {!isTable && <SortSelect list={list} orders={ordersOf(view)} />}
              {serverInfo.hasConsoleRoutes && <ColumnPicker sample={list.items[0]} />}
            </>
          }
          empty={<b>{isFiltered ? t('No matching tasks.') : noTasks}</b>}
        />
      )}
      {openId && <TaskPanel key={openId} id={openId} username={username} onDone={openNext} />}
      {!openId && !isTable && (
        <div className="task-panel">
          <p className="empty">{list.data && !first && <b>{t('No task selected.')}</b>}</p>
        </div>
      )}
      {bulk.dialogs}
    </>
  )
}
