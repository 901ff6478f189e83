import { Link } from 'wouter'
import type { TaskView } from '../../api/task-filter'
import { processName, type Task, type TaskDetails, taskName } from '../../api/tasks'
import { Timestamp } from '../../components/cells'
import type { Column } from '../../components/data-table'
import { formatDateTime, formatDueDate, formatFullDate } from '../../lib/format'
import { t } from '../../lib/i18n'
import { useNow } from '../../lib/use-now'
import { formatValue } from './json-form'

interface ColumnOptions {
  view: TaskView
  variables: string[]
  details: Record<string, TaskDetails | undefined>
  href: (task: Task) => string
}

// DueDate shows the due date of an open task relative to the server's time, highlighted if it is overdue.
function DueDate({ task: { dueDate, completionDate } }: { task: Task }) {
  const now = useNow(60_000)
  if (!dueDate || completionDate) return <Timestamp time={dueDate} />
  return (
    <time className={Date.parse(dueDate) < now ? 'error' : ''} title={formatFullDate(dueDate)}>
      {formatDueDate(dueDate, now)}
    </time>
  )
}

const Suspended = ({ details }: { details?: TaskDetails }) =>
  details?.isSuspended && <span className="pill">{t('suspended')}</span>

const variableText = (details: TaskDetails | undefined, name: string) =>
  !details?.variables ? '…' : Object.hasOwn(details.variables, name) ? formatValue(details.variables[name]) : '–'

// listColumns returns the single column of the list next to the open task.
export function listColumns({ view, variables, details, href }: ColumnOptions): Column<Task>[] {
  const cell = (task: Task) => {
    const own = details[task.userTaskKey]
    const notes = [
      view !== 'mine' && task.assignee,
      task.followUpDate && `${t('Follow-up')}: ${formatDateTime(task.followUpDate)}`,
      ...variables.map((name) => `${name}: ${variableText(own, name)}`),
    ].filter(Boolean)
    return (
      <Link className="entry" href={href(task)}>
        <b className="truncate">{taskName(task, own)}</b>
        <span>{task.completionDate ? <Timestamp time={task.completionDate} /> : <DueDate task={task} />}</span>
        <span className="flex-row soft-line">
          <span className="grow truncate">{[task.businessId, processName(task, own)].filter(Boolean).join(' · ')}</span>
          <Suspended details={own} />
          {!task.isJob && task.priority > 66 && <span className="pill wait">{t('high')}</span>}
        </span>
        {notes.length > 0 && <small>{notes.join(' · ')}</small>}
      </Link>
    )
  }
  return [{ header: t('Task'), cell }]
}

export function tableColumns({ view, variables, details, href }: ColumnOptions): (Column<Task> | false)[] {
  const isJobs = view === 'jobs'
  const sort = (field: string) => (isJobs ? undefined : field)
  const className = 'truncate'
  return [
    {
      header: t('Task'),
      sort: sort('name'),
      className,
      cell: (task) => (
        <Link href={href(task)}>
          <b>{taskName(task, details[task.userTaskKey])}</b> <Suspended details={details[task.userTaskKey]} />
        </Link>
      ),
    },
    { header: t('Business ID'), sort: sort('businessId'), className, cell: (task) => task.businessId },
    { header: t('Process'), className, cell: (task) => processName(task, details[task.userTaskKey]) },
    ...variables.map((name) => ({
      header: name,
      className,
      cell: (task: Task) => variableText(details[task.userTaskKey], name),
    })),
    { header: t('Assignee'), className, cell: (task) => task.assignee },
    {
      header: t('Candidates'),
      className,
      cell: (task) => [...task.candidateGroups, ...task.candidateUsers].join(', '),
    },
    !isJobs && { header: t('Priority'), sort: 'priority', className: 'num', cell: (task) => task.priority },
    { header: t('Due'), sort: sort('dueDate'), cell: (task) => <DueDate task={task} /> },
    view === 'completed'
      ? { header: t('Completed'), sort: 'completionDate', cell: (task) => <Timestamp time={task.completionDate} /> }
      : { header: t('Follow-up'), sort: sort('followUpDate'), cell: (task) => <Timestamp time={task.followUpDate} /> },
    {
      header: t('Created'),
      sort: isJobs ? 'creationTime' : 'creationDate',
      cell: (task) => <Timestamp time={task.creationDate} />,
    },
  ]
}
