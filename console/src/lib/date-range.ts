import { serverNow } from './clock'
import { t } from './i18n'
import { parseLocalTime, startOfDay } from './time-zone'

// DateRange is a half-open interval in Unix milliseconds. A missing bound is unlimited.
export interface DateRange {
  from?: number
  to?: number
}

// parseDate returns the start and end of a day in the selected time zone, or a timestamp twice.
function parseDate(text: string): [number, number] {
  const day = (time: number, offset = 0): [number, number] => [startOfDay(time, offset), startOfDay(time, offset + 1)]
  if (/^today$/i.test(text)) return day(serverNow())
  if (/^yesterday$/i.test(text)) return day(serverNow(), -1)
  if (/^tomorrow$/i.test(text)) return day(serverNow(), 1)
  const [, date, time] = /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d.*)?$/.exec(text) ?? []
  const start = new Date(date + (time ?? 'T00:00'))
  // Date turns 30 February into a day in March, so the date is compared with its normalized form.
  if (!date || Number.isNaN(+start) || !new Date(date).toISOString().startsWith(date)) {
    throw new Error(
      t('Expected today, yesterday, a date such as 2026-01-31 or a range FROM..TO, found "{text}".', { text }),
    )
  }
  const instant = /[Z+-]/.test(time ?? '') ? +start : parseLocalTime(text)
  return time ? [instant, instant] : day(instant)
}

// parseDateRange parses a day or "FROM..TO", where one bound may be missing. It throws if the text is invalid.
export function parseDateRange(text: string): DateRange {
  const [first, last = first, ...extra] = text.split('..').map((bound) => bound.trim())
  const from = first ? parseDate(first)[0] : undefined
  const to = last ? parseDate(last)[1] : undefined
  if (extra.length || (!first && !last) || (from ?? -Infinity) >= (to ?? Infinity)) {
    throw new Error(t('Expected a range FROM..TO that starts before it ends, found "{text}".', { text }))
  }
  return { from, to }
}
