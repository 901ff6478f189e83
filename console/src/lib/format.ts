import { serverNow } from './clock'
import { language, locale, t } from './i18n'
import { timeZone } from './time-zone'

// This file formats numbers, times and API constants for display.

// formatCount adds thousands separators.
export const formatCount = (n: number) => n.toLocaleString(language)
// plural formats a count with its noun, such as "2 tasks".
export const plural = (n: number, one: string, many = one + 's') => `${formatCount(n)} ${n === 1 ? one : many}`

// Total is the number of matches of a search. The server stops counting at 10,000.
export interface Total {
  totalItems: number
  hasMoreTotalItems?: boolean
}

// formatTotal formats a number of matches, such as "12" or "10,000+".
export const formatTotal = (total: Total) => formatCount(total.totalItems) + (total.hasMoreTotalItems ? '+' : '')

// describeMatches names the target of a bulk action, such as "more than 10,000 orders".
export const describeMatches = (total: Total | undefined, noun: string) =>
  total ? (total.hasMoreTotalItems ? 'more than ' : '') + plural(total.totalItems, noun) : `… ${noun}s`

// formatBytes uses decimal units (1 kB = 1,000 bytes).
export const formatBytes = (n: number) =>
  n < 1e6
    ? `${Math.ceil(n / 1000)} kB`
    : n < 1e9
      ? `${(n / 1e6).toFixed(n < 1e7 ? 1 : 0)} MB`
      : `${(n / 1e9).toFixed(n < 1e10 ? 1 : 0)} GB`

// formatDuration shows at most the two largest units, such as "2 h 5 m".
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`
  const s = Math.floor(ms / 1000)
  const [d, h, m] = [Math.floor(s / 86400), Math.floor(s / 3600) % 24, Math.floor(s / 60) % 60]
  if (d > 9) return `${d} d`
  if (d) return h ? `${d} d ${h} h` : `${d} d`
  if (h) return m ? `${h} h ${m} m` : `${h} h`
  if (m) return s % 60 ? `${m} m ${String(s % 60).padStart(2, '0')} s` : `${m} m`
  return `${s} s`
}

// formatRoughDuration omits the seconds from durations of a minute or more.
export const formatRoughDuration = (ms: number) =>
  formatDuration(ms < 60_000 ? ms : ms - (ms % 60_000)).replace(/ m$/, ' min')

type DateInput = string | number | Date

// dateFormatter returns a function that formats dates in the selected language and time zone.
export function dateFormatter(options: Intl.DateTimeFormatOptions) {
  const formats: Record<string, Intl.DateTimeFormat> = {}
  return (date: DateInput) => {
    const zone = timeZone.get()
    const key = `${locale} ${zone}`
    formats[key] ??= new Intl.DateTimeFormat(locale, { ...options, timeZone: zone })
    return formats[key].format(new Date(date))
  }
}

const hoursAndMinutes = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const
// formatTime shows hours and minutes, such as "14:05".
export const formatTime = dateFormatter(hoursAndMinutes)
export const formatTimeWithSeconds = dateFormatter({ ...hoursAndMinutes, second: '2-digit' })
// formatDay shows the day and month, such as "Mar 5".
export const formatDay = dateFormatter({ day: 'numeric', month: 'short' })
const formatDate = dateFormatter({ day: 'numeric', month: 'short', year: 'numeric' })
const formatYear = dateFormatter({ year: 'numeric' })
const formatWeekday = dateFormatter({ weekday: 'long' })
// formatFullDate shows the weekday, date, time with seconds and time zone.
export const formatFullDate = dateFormatter({ dateStyle: 'full', timeStyle: 'long' })

// formatDateTime shows the time with seconds for today, and the date and time for other days.
export function formatDateTime(date: DateInput, now: DateInput = serverNow()): string {
  if (formatDate(date) === formatDate(now)) return formatTimeWithSeconds(date)
  return `${formatYear(date) === formatYear(now) ? formatDay(date) : formatDate(date)}, ${formatTime(date)}`
}

// formatAgo formats an age in its largest unit, such as "3 days ago".
function formatAgo(ms: number) {
  const relativeTime = new Intl.RelativeTimeFormat(locale)
  const minutes = Math.ceil(ms / 60_000)
  if (minutes < 60) return relativeTime.format(-minutes, 'minute')
  const hours = Math.floor(minutes / 60)
  return hours < 24 ? relativeTime.format(-hours, 'hour') : relativeTime.format(-Math.floor(hours / 24), 'day')
}

// formatDueDate formats a date relative to now, such as "due 5 minutes ago", "today 14:00" or "Friday".
export function formatDueDate(date: DateInput, now: DateInput = serverNow()): string {
  const ahead = +new Date(date) - +new Date(now)
  if (ahead < 0) return t('due {ago}', { ago: formatAgo(-ahead) })
  if (formatDate(date) === formatDate(now)) return t('today {time}', { time: formatTime(date) })
  return ahead < 6 * 86_400_000 ? formatWeekday(date) : formatDay(date)
}

// formatEnum turns CALL_ACTIVITY into "call activity".
export const formatEnum = (constant: string) => constant.toLowerCase().replaceAll('_', ' ')
// capitalize converts the first letter to upper case, unless the first word looks like an identifier.
export const capitalize = (text: string) =>
  /^[\w-]*[.=(_A-Z][\w.]*/.test(text.split(' ')[0]) ? text : text.charAt(0).toUpperCase() + text.slice(1)

// incidentTitles maps incident error types to headings.
const incidentTitles: Record<string, string> = {
  JOB_NO_RETRIES: 'A job failed and has no retries left',
  IO_MAPPING_ERROR: 'A variable mapping failed',
  CONDITION_ERROR: 'A condition could not be evaluated',
  EXTRACT_VALUE_ERROR: 'An expression returned an invalid value',
  CALLED_ELEMENT_ERROR: 'The called process could not be started',
  CALLED_DECISION_ERROR: 'The called decision could not be evaluated',
  DECISION_EVALUATION_ERROR: 'A decision could not be evaluated',
  UNHANDLED_ERROR_EVENT: 'Unhandled error event',
  FORM_NOT_FOUND: 'The form of a task is not deployed',
  MESSAGE_SIZE_EXCEEDED: 'The variables are too large to send',
  EXECUTION_LISTENER_NO_RETRIES: 'A listener failed and has no retries left',
  TASK_LISTENER_NO_RETRIES: 'A task listener failed and has no retries left',
  AD_HOC_SUB_PROCESS_NO_RETRIES: 'The job of an ad-hoc sub-process has no retries left',
  RESOURCE_NOT_FOUND: 'A referenced resource is not deployed',
  UNKNOWN: 'Unknown error',
  UNSPECIFIED: 'Unknown error',
}

// describeIncident splits a job's error message at its first colon or parenthesis into a title and details. Long
// messages and other incident types get a standard title.
export function describeIncident(type: string, message: string): { title: string; details: string } {
  const text = message.trim()
  const first = text.split('\n', 1)[0]
  const end = first.search(/:\s|\s\(/)
  const sentence = end > 0 ? first.slice(0, end) : first
  if (type === 'JOB_NO_RETRIES' && sentence && sentence.length <= 70) {
    return {
      title: capitalize(sentence.replace(/[.\s]+$/, '')),
      details: text.slice(end > 0 ? end + 1 : first.length).trim(),
    }
  }
  return { title: incidentTitles[type] ?? capitalize(formatEnum(type)), details: text }
}

export const initials = (name: string) =>
  name
    .split(/[\s._@-]+/)
    .slice(0, 2)
    .map((n) => n.charAt(0).toUpperCase())
    .join('') || '?'
