import type { Task } from '../../api/tasks'
import { formatDateTime } from '../../lib/format'
import { t } from '../../lib/i18n'

// attributeLabels names the attributes that updateUserTask can change.
export const attributeLabels = {
  priority: t('Priority'),
  dueDate: t('Due date'),
  followUpDate: t('Follow-up date'),
  candidateGroups: t('Candidate groups'),
  candidateUsers: t('Candidate users'),
}
export type Attribute = keyof typeof attributeLabels
export const attributes = Object.keys(attributeLabels) as Attribute[]

// formatAttribute returns an empty string if the attribute is not set.
export function formatAttribute(task: Task, name: Attribute): string {
  if (name === 'priority') return task.isJob ? '' : String(task.priority)
  const value = task[name]
  return Array.isArray(value) ? value.join(', ') : value ? formatDateTime(value) : ''
}

// Attributes lists the assignee and the attributes that are set.
export function Attributes({ task }: { task: Task }) {
  const rows = [
    [t('Assignee'), task.assignee || '–'],
    ...attributes.map((name) => [attributeLabels[name], formatAttribute(task, name)]),
  ].filter(([, value]) => value)
  return (
    <section aria-label={t('Details')}>
      <h3>{t('Details')}</h3>
      <dl className="task-attributes">
        {rows.map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
