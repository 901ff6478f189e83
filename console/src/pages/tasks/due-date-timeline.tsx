import { useLocation } from 'wouter'
import type { CurrentUser } from '../../api/current-user'
import { useTasks } from '../../api/tasks'
import { formatCount } from '../../lib/format'
import { startOfDay, timeZone } from '../../lib/time-zone'
import { useNow } from '../../lib/use-now'

// width is the width of the time axis in SVG units.
const width = 960
// day is one day in milliseconds.
const day = 86_400_000
// days is the number of days that the time axis spans.
const days = 7.75

// DueDateTimeline plots the due dates of tasks over the next seven days.
export function DueDateTimeline({ user }: { user: CurrentUser }) {
  const [, navigate] = useLocation()
  const now = useNow(60_000)
  const mine = useTasks('mine', user).data?.items ?? []
  const open = useTasks('open', user).data?.items ?? []
  const tasks = (user.name && mine.length ? mine : open).filter((t) => t.dueDate)
  const overdue = tasks.filter((t) => Date.parse(t.dueDate!) < now).length
  const x = (t: number) => 90 + ((t - now) / day) * ((width - 90) / (days - 0.75))
  const midnights = Array.from({ length: 7 }, (_, i) => startOfDay(now, i + 1))
  return (
    <div className="strip">
      <div className="live">{user.name && mine.length ? 'My due dates' : 'Due dates'}</div>
      <figure className="due-dates" aria-label={`${tasks.length} tasks by due date, ${overdue} overdue`}>
        <svg viewBox={`0 0 ${width} 52`} width="100%" height="52" preserveAspectRatio="none" aria-hidden="true">
          <path d={`M0 24.500H${width}`} stroke="var(--frame-line)" />
          {midnights.map((t) => (
            <path key={t} d={`M${x(t)} 17v15`} stroke="var(--frame-line)" />
          ))}
          {tasks.slice(0, 200).map((t) => {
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
                onClick={() => navigate(`/tasks/${t.userTaskKey}`)}
              />
            )
          })}
          <path d="M90 0v52" stroke="var(--now)" strokeWidth="2" />
        </svg>
        <span className="today" style={{ left: `${9600 / width}%` }}>
          Today
        </span>
        {midnights
          .slice(0, 6)
          .filter((t) => x(t) > 150)
          .map((t) => (
            <span key={t} style={{ left: `${(100 * (x(t) + 6)) / width}%` }}>
              {new Date(t).toLocaleDateString(undefined, { weekday: 'short', timeZone: timeZone.get() })}
            </span>
          ))}
      </figure>
      <div className="rates">
        <span>
          <b>{formatCount(tasks.length)}</b> with a due date
        </span>
        <span>
          <b className={overdue ? 'overdue' : ''}>{formatCount(overdue)}</b> overdue
        </span>
      </div>
    </div>
  )
}
