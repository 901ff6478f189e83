import { formatCount, formatDateTime, formatFullDate } from '../lib/format'

// Timestamp shows a time in short form, and in full as a tooltip.
export const Timestamp = ({ time }: { time?: string | number | null }) =>
  time ? <time title={formatFullDate(time)}>{formatDateTime(time)}</time> : null

// StateLabel shows a state with its symbol. The tone is run, wait, error or done.
export const StateLabel = ({ status: [tone, text] }: { status: [tone: string, text: string] }) => (
  <span className={`state ${tone}`}>
    <i />
    <span className="truncate">{text}</span>
  </span>
)

// FailureCount highlights a number of failures. It shows a dash for none, and a question mark if the number is unknown.
export const FailureCount = ({ count }: { count?: number }) => (
  <span className={count ? 'error' : 'faint'}>{count ? formatCount(count) : count === 0 ? '–' : '?'}</span>
)
