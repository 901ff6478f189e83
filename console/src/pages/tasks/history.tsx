import type { Schemas } from '../../api/client'
import { useAll } from '../../api/list'
import type { Task } from '../../api/tasks'
import { Timestamp } from '../../components/cells'
import { QueryStatus } from '../../components/query-status'
import { formatEnum } from '../../lib/format'
import { t } from '../../lib/i18n'

function describeEntry({ operationType, actorId, relatedEntityKey: assignee }: Schemas['AuditLogResult']) {
  const actor = actorId || t('An anonymous user')
  switch (operationType) {
    case 'ASSIGN':
      return assignee === actorId
        ? t('{actor} claimed the task', { actor })
        : t('{actor} assigned the task to {assignee}', { actor, assignee })
    case 'UNASSIGN':
      return t('{actor} removed the assignee', { actor })
    case 'UPDATE':
      return t('{actor} edited the task', { actor })
    case 'COMPLETE':
      return t('{actor} completed the task', { actor })
    default:
      return `${actor}: ${formatEnum(operationType)}`
  }
}

// TaskHistory lists the successful operations on a task from the audit log, which does not cover jobs.
export function TaskHistory({ task }: { task: Task }) {
  const entries = useAll(
    'searchUserTaskAuditLogs',
    {
      path: { userTaskKey: task.userTaskKey },
      filter: { result: 'SUCCESS' },
      sort: [{ field: 'timestamp', order: 'ASC' }],
    },
    !task.isJob,
  )
  return (
    <section aria-label={t('History')}>
      <h3>{t('History')}</h3>
      <ol className="path">
        <li>
          <b>{t('Created')}</b>
          <small>
            <Timestamp time={task.creationDate} />
          </small>
        </li>
        {entries.data?.map((entry) => (
          <li key={entry.auditLogKey}>
            <b>{describeEntry(entry)}</b>
            <small>
              <Timestamp time={entry.timestamp} />
            </small>
          </li>
        ))}
      </ol>
      {!task.isJob && <QueryStatus query={entries} subject="the history" compact />}
    </section>
  )
}
