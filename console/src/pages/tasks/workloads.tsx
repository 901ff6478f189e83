import { Link } from 'wouter'
import { useConsoleStatistics, type Workload } from '../../api/console-statistics'
import { completeList, useSortedList } from '../../api/list'
import { type TaskView, taskFilterModel, viewFilter } from '../../api/task-filter'
import { useFilter } from '../../api/use-filter'
import { FailureCount, Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { formatCount } from '../../lib/format'
import { t } from '../../lib/i18n'
import { tasksUrl } from './tasks-url'

interface WorkloadsProps {
  view: TaskView
  username: string
}

// Workloads counts the matching tasks by assignee and by candidate group. Each row links to its tasks.
export function Workloads(props: WorkloadsProps) {
  return (
    <div className="workloads">
      <div className="toolbar">
        <FilterBox state={useFilter(taskFilterModel)} />
      </div>
      <WorkloadList by="assignee" {...props} />
      <WorkloadList by="group" {...props} />
    </div>
  )
}

function WorkloadList({ by, view, username }: WorkloadsProps & { by: 'assignee' | 'group' }) {
  const { filter, error } = useFilter(taskFilterModel)
  const query = useConsoleStatistics(`${by}-workload`, filter && viewFilter(view, username, filter))
  const list = useSortedList(
    completeList(query, query.data),
    {
      name: (row) => row.name,
      tasks: (row) => row.tasks,
      unassigned: (row) => row.unassigned,
      overdue: (row) => row.overdue,
      oldest: (row) => row.oldestAt,
    },
    `${by}Sort`,
  )
  const isGroup = by === 'group'
  const nameCell = ({ name }: Workload) =>
    name || (!isGroup && view !== 'completed') ? (
      <Link
        className="link"
        href={tasksUrl({ layout: 'table', ...(name ? { view, [by]: name } : { view: 'unassigned' }) })}
      >
        {name || t('Unassigned')}
      </Link>
    ) : (
      <span className="muted">{isGroup ? t('No group') : t('Unassigned')}</span>
    )
  const countCell = ({ tasks }: Workload) => (
    <span className="workload-bar">
      <span>{formatCount(tasks)}</span>
      <i style={{ width: `${(100 * tasks) / query.data![0].tasks}%` }} />
    </span>
  )
  return (
    <DataList
      label={isGroup ? t('Workload by group') : t('Workload by assignee')}
      noun={t('row')}
      nouns={t('rows')}
      summary={isGroup && ` · ${t('A task counts for each of its groups.')}`}
      list={{ ...list, filterError: error }}
      rowKey={(row) => row.name}
      empty={<b>{t('No matching tasks.')}</b>}
      columns={[
        { header: isGroup ? t('Candidate group') : t('Assignee'), sort: 'name', className: 'truncate', cell: nameCell },
        { header: t('Tasks'), sort: 'tasks', cell: countCell },
        isGroup && {
          header: t('Unassigned'),
          sort: 'unassigned',
          className: 'num',
          cell: (row) => formatCount(row.unassigned),
        },
        {
          header: t('Overdue'),
          sort: 'overdue',
          className: 'num',
          cell: (row) => <FailureCount count={row.overdue} />,
        },
        { header: t('Oldest'), sort: 'oldest', cell: (row) => <Timestamp time={row.oldestAt} /> },
      ]}
    />
  )
}
