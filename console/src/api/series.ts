import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { readJson } from '../lib/json'
import { serverInfo } from './server-info'
import { consoleHeaders } from './session'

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

const emptySeries: Series = { from: 0, slot: 30_000, complete: true, processes: [] }

// useSeries returns the activity of the last hour. It polls so that the time window keeps advancing.
export function useSeries(): Series {
  const { data } = useQuery<Series>({
    queryKey: ['live', 'series'],
    queryFn: async ({ signal }) => {
      const response = await fetch('/console/series', { signal, headers: consoleHeaders })
      return response.ok ? readJson(response) : emptySeries
    },
    enabled: serverInfo.hasConsoleRoutes,
    refetchInterval: (query) => (query.state.data?.complete === false ? 500 : 10_000),
    placeholderData: keepPreviousData,
  })
  return data ?? { ...emptySeries, from: Date.now() - 3_600_000 }
}

export const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0)

// sumSeries adds up the series of all processes, optionally filtered by process ID and tenant.
export function sumSeries({ processes }: Series, process?: string, tenant?: string): Counts {
  const matching = processes.filter((p) => (!process || p.id === process) && (!tenant || p.tenant === tenant))
  const add = (pick: (c: Counts) => number[]) =>
    matching.reduce<number[]>((all, c) => pick(c).map((n, i) => n + (all[i] ?? 0)), [])
  return { started: add((c) => c.started), ended: add((c) => c.ended), incidents: add((c) => c.incidents) }
}
