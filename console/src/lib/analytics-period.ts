import { parseDateRange } from './date-range'
import type { TimeRange } from './filter-terms'
import { startOfDay } from './time-zone'

const hour = 3_600_000
const day = 24 * hour

// parsePeriod parses a number of days that end with today, such as "30d", or a date range. It throws if that fails.
export function parsePeriod(text: string, now: number): TimeRange {
  const days = Number(/^([1-9]\d{0,3})d$/.exec(text)?.[1])
  const { from, to = startOfDay(now, 1) } = days ? { from: startOfDay(now, 1 - days) } : parseDateRange(text)
  if (from === undefined || from < 0 || from >= to)
    throw new Error(`Expected a period that starts between 1970 and today, found "${text}".`)
  return { from, to }
}

// divide returns the bounds of a period's hours, days or weeks in the selected time zone, for at most 101 intervals.
export function divide({ from, to }: TimeRange): number[] {
  const days = Math.round((to - from) / day)
  const daysPerInterval = days <= 100 ? 1 : 7 * Math.ceil(days / 700)
  const bounds = []
  for (let at = from; at < to; at = days <= 2 ? at + hour : startOfDay(at, daysPerInterval)) bounds.push(at)
  return [...bounds, to]
}

// dividePrevious is like divide for the preceding period. If the period has not ended, the preceding one is cut to the
// same length, so that their counts are comparable.
export function dividePrevious({ from, to }: TimeRange, now: number): number[] {
  const isWholeDays = from === startOfDay(from) && to === startOfDay(to)
  const start = Math.max(0, isWholeDays ? startOfDay(from, -Math.round((to - from) / day)) : 2 * from - to)
  const end = now > from && now < to ? Math.min(from, start + now - from) : from
  return [...divide({ from: start, to: from }).filter((bound) => bound < end), end]
}
