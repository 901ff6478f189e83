import { TZDate } from '@date-fns/tz'
import { createPreference } from './preference'

const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone
export const timeZones = () => [...new Set([browserZone, 'UTC', ...Intl.supportedValuesOf('timeZone')])]

// timeZone is the IANA zone in which all times are shown and entered.
export const timeZone = createPreference('time-zone', browserZone, (name) => timeZones().includes(name))

// startOfDay returns the midnight that starts the day of time, or a later day, in the selected zone.
export function startOfDay(time: number, daysLater = 0): number {
  const d = new TZDate(time, timeZone.get())
  return +new TZDate(d.getFullYear(), d.getMonth(), d.getDate() + daysLater, timeZone.get())
}

// parseLocalTime reads "2026-01-31" or "2026-01-31T14:05" in the selected zone and returns Unix milliseconds.
export function parseLocalTime(text: string): number {
  const [year, month, day, hour = 0, minute = 0, second = 0] = text.split(/[-T:]/).map(Number)
  return +new TZDate(year, month - 1, day, hour, minute, second, timeZone.get())
}

// toLocalTime is the inverse of parseLocalTime. The result is the value of an <input type="datetime-local">.
export const toLocalTime = (time: number) => new TZDate(time, timeZone.get()).toISOString().slice(0, 16)
