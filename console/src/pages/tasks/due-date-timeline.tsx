import { useLocation } from 'wouter'
import { useApi } from '../../api/query'
import { viewFilter } from '../../api/task-filter'
import { formatTotal } from '../../lib/format'
import { locale, t } from '../../lib/i18n'
import { startOfDay, timeZone } from '../../lib/time-zone'
import { useNow } from '../../lib/use-now'
import { tasksUrl } from './tasks-url'

// width is the width of the time axis in SVG units.
const width = 960
// day is one day in milliseconds.
const day = 86_400_000
// days is the number of days that the time axis spans.
const days = 7.75

// DueDateTimeline plots the earliest due dates of the next seven days. Its totals cover all tasks.
export function DueDateTimeline({ assignee }: { assignee: string }) {
  const [, navigate] = useLocation()
  const now = useNow(60_000)
  const useDue = (dueDate: object, limit: number) =>
    useApi('searchUserTasks', {
      body: {
        filter: viewFilter(assignee ? 'mine' : 'open', assignee, { dueDate }),
        sort: [{ field: 'dueDate', order: 'ASC' }],
        page: { limit },
      },
    }).data
  const [from, to] = [now, now + 7 * day].map((time) => new Date(time).toISOString())
  const overdue = useDue({ $lt: from }, 20)
  const upcoming = useDue({ $gte: from, $lt: to }, 200)
  const tasks = [...(overdue?.items ?? []), ...(upcoming?.items ?? [])]
  const x = (t: number) => 90 + ((t - now) / day) * ((width - 90) / (days - 0.75))
  const midnights = Array.from({ length: 7 }, (_, i) => startOfDay(now, i + 1))
  return (
    <div className="strip">
      <div className="live">{assignee ? t('My due dates') : t('Due dates')}</div>
      <figure className="due-dates" aria-label={t('Due dates')}>
        <svg viewBox={`0 0 ${width} 52`} width="100%" height="52" preserveAspectRatio="none" aria-hidden="true">
          <path d={`M0 24.500H${width}`} stroke="var(--frame-line)" />
          {midnights.map((t) => (
            <path key={t} d={`M${x(t)} 17v15`} stroke="var(--frame-line)" />
          ))}
          {tasks.map((t) => {
            const at = Date.parse(t.dueDate!)
            return (
              <ellipse
                key={t.userTaskKey}
                cx={Math.max(8, Math.min(width - 8, x(at)))}
                cy="24.500"
                rx="5.500"
                ry="4.800"
                fill={at < now ? 'var(--chart-error)' : 'var(--chart-wait)'}
                stroke="var(--frame)"
                strokeWidth="1.600"
                onClick={() => navigate(tasksUrl({}, t.userTaskKey))}
              />
            )
          })}
          <path d="M90 0v52" stroke="var(--now)" strokeWidth="2" />
        </svg>
        <span className="today" style={{ left: `${9600 / width}%` }}>
          {t('Today')}
        </span>
        {midnights
          .slice(0, 6)
          .filter((t) => x(t) > 150)
          .map((t) => (
            <span key={t} style={{ left: `${(100 * (x(t) + 6)) / width}%` }}>
              {new Date(t).toLocaleDateString(locale, { weekday: 'short', timeZone: timeZone.get() })}
            </span>
          ))}
      </figure>
      <div className="rates">
        <span>
          <b>{upcoming ? formatTotal(upcoming.page) : '?'}</b> {t('in 7 days')}
        </span>
        <span>
          <b className={overdue?.items.length ? 'overdue' : ''}>{overdue ? formatTotal(overdue.page) : '?'}</b>{' '}
          {t('overdue')}
        </span>
      </div>
    </div>
  )
}
