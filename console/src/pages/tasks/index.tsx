import { useRef } from 'react'
import { useLocation } from 'wouter'
import { useCurrentUser } from '../../api/current-user'
import { useApi } from '../../api/query'
import { can, serverInfo } from '../../api/server-info'
import { openJobTasks, type TaskView, viewFilter } from '../../api/task-filter'
import { QueryStatus } from '../../components/query-status'
import { SavedFilters } from '../../components/saved-filters'
import { Timeline } from '../../components/timeline'
import { formatTotal, type Total } from '../../lib/format'
import { t } from '../../lib/i18n'
import { useUrlState } from '../../lib/url-state'
import { DueDateTimeline } from './due-date-timeline'
import { TaskBrowser } from './task-browser'
import { tasksUrl } from './tasks-url'
import { Workloads } from './workloads'
import './tasks.css'

const viewLabels: Record<TaskView, string> = {
  mine: t('Assigned to me'),
  unassigned: t('Unassigned'),
  open: t('All open'),
  completed: t('Completed'),
  jobs: t('Job-based'),
}
const layoutLabels = { list: t('List'), table: t('Table'), workload: t('Workload') }

// Tasks shows the tasks of a view as a list next to the open task, as a table, or as workload counts.
export default function Tasks({ params: { key: openId } }: { params: { key?: string } }) {
  const [, navigate] = useLocation()
  const [params] = useUrlState()
  const user = useCurrentUser()
  const { totals, defaultView } = useViewTotals(user.name)
  const allViews = Object.keys(viewLabels) as TaskView[]
  const view = allViews.find((v) => v === params.get('view')) ?? defaultView
  const views = allViews.filter((v) => v === view || (v === 'jobs' ? totals.jobs?.totalItems : can('searchUserTasks')))
  const hasWorkload = serverInfo.hasConsoleRoutes && view !== 'jobs'
  const layouts = (['list', 'table', 'workload'] as const).filter((l) => l !== 'workload' || hasWorkload)
  const layout = layouts.find((l) => !openId && l === params.get('layout')) ?? 'list'

  // Jobs have other sort fields than user tasks.
  const showView = (next: TaskView) =>
    navigate(tasksUrl({ view: next, ...((next === 'jobs' || view === 'jobs') && { sort: undefined }) }, openId))
  const showLayout = (next: string) =>
    next !== layout && navigate(tasksUrl({ layout: next, view: next === 'workload' ? 'open' : view }))
  return (
    <>
      <main className={`tasks as-${layout} ${openId ? 'one' : ''}`}>
        <div className="head">
          <h1>{t('Tasks')}</h1>
          <div className="segmented views" role="group" aria-label={t('Task filter')}>
            {views.map((v) => (
              <button key={v} aria-pressed={v === view} onClick={() => showView(v)}>
                {viewLabels[v]}{' '}
                {v !== 'completed' && <span className="total">{totals[v] && formatTotal(totals[v])}</span>}
              </button>
            ))}
          </div>
          <SavedFilters address={tasksUrl({ view })} />
          <div className="segmented" role="group" aria-label={t('Layout')}>
            {layouts.map((l) => (
              <button key={l} aria-pressed={l === layout} onClick={() => showLayout(l)}>
                {layoutLabels[l]}
              </button>
            ))}
          </div>
        </div>
        {!view ? (
          <QueryStatus query={{}} subject="tasks" />
        ) : layout === 'workload' ? (
          <Workloads view={view} username={user.name} />
        ) : (
          <TaskBrowser view={view} isTable={layout === 'table'} openId={openId} username={user.name} />
        )}
      </main>
      <Timeline>
        <DueDateTimeline assignee={view === 'mine' ? user.name : ''} />
      </Timeline>
    </>
  )
}

// useViewTotals counts the tasks of each view. The default view is the first with tasks when the page was opened.
function useViewTotals(username: string) {
  const page = { limit: 1 }
  const useCount = (view: TaskView, enabled = true) =>
    useApi('searchUserTasks', { body: { filter: viewFilter(view, username), page } }, { enabled })
  const hasJobs = can('searchJobs') && serverInfo.hasConsoleRoutes
  const queries = Object.entries({
    mine: useCount('mine', !!username),
    unassigned: useCount('unassigned'),
    open: useCount('open'),
    jobs: useApi('searchJobs', { body: { filter: openJobTasks, page } }, { enabled: hasJobs }),
  })
  const totals: Partial<Record<TaskView, Total>> = Object.fromEntries(queries.map(([v, q]) => [v, q.data?.page]))
  const defaultView = useRef<TaskView>(undefined)
  if (!queries.some(([, query]) => query.isLoading)) {
    const withTasks = (Object.keys(totals) as TaskView[]).find((v) => totals[v]?.totalItems)
    defaultView.current ??= withTasks ?? (can('searchUserTasks') ? 'unassigned' : 'jobs')
  }
  return { totals, defaultView: defaultView.current }
}
