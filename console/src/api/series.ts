import { useQuery } from '@tanstack/react-query'
import { serverNow } from '../lib/clock'
import { period } from '../lib/period'
import { getConsoleJson } from './client'
import { serverInfo } from './server-info'
import { useTenant } from './tenant'

// Counts holds the numbers of started instances, ended instances and incidents per time slot.
export interface Counts {
  started: number[]
  ended: number[]
  incidents: number[]
}

// Series holds counts per time slot for each process and tenant. from and slot are in milliseconds.
export interface Series {
  from: number
  slot: number
  complete: boolean
  processes: (Counts & { id: string; tenant: string })[]
}

// useSeries returns the activity in the selected period. It polls so that the time window keeps advancing. Periods over
// an hour are not cached by the server, so they get no live updates.
export function useSeries(): Series & { isKnown: boolean; error: Error | null } {
  const hours = +period.useValue()
  const { data, error } = useQuery<Series>({
    queryKey: [hours > 1 ? 'polled' : 'live', 'activity', hours, useTenant()],
    queryFn: ({ signal }) => getConsoleJson(`/console/activity${hours > 1 ? `?hours=${hours}` : ''}`, signal),
    enabled: serverInfo.hasConsoleRoutes,
    refetchInterval: (query) => (query.state.data?.complete === false ? 500 : hours > 1 ? 60_000 : 10_000),
  })
  const empty = { from: serverNow() - hours * 3_600_000, slot: hours * 30_000, complete: false, processes: [] }
  return { ...(data ?? empty), isKnown: !!data && !error, error }
}

export const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0)

// sumSeries adds up the series of all processes, optionally filtered by process ID and tenant.
export function sumSeries({ processes }: Series, process?: string, tenant?: string): Counts {
  const matching = processes.filter((p) => (!process || p.id === process) && (!tenant || p.tenant === tenant))
  const add = (pick: (c: Counts) => number[]) =>
    matching.reduce<number[]>((all, c) => pick(c).map((n, i) => n + (all[i] ?? 0)), [])
  return { started: add((c) => c.started), ended: add((c) => c.ended), incidents: add((c) => c.incidents) }
}
