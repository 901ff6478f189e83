import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { facts } from './facts'
import { readJson } from './json'
import { fromPage } from './login'

export interface Counts {
  started: number[]
  ended: number[]
  incidents: number[]
}

// Series has one number for each slot of time, by process. Several tenants can have one of the same id.
export interface Series {
  from: number
  slot: number
  complete: boolean
  processes: (Counts & { id: string; tenant: string })[]
}

const nothing: Series = { from: 0, slot: 30_000, complete: true, processes: [] }

// useSeries gives what happened in the last hour, and goes on with the time though nothing happens.
export function useSeries(): Series {
  const { data } = useQuery<Series>({
    queryKey: ['live', 'series'],
    queryFn: async ({ signal }) => {
      const answer = await fetch('/console/series', { signal, headers: fromPage })
      return answer.ok ? readJson(answer) : nothing
    },
    enabled: facts.own,
    refetchInterval: (query) => (query.state.data?.complete === false ? 500 : 10_000),
    placeholderData: keepPreviousData,
  })
  return data ?? { ...nothing, from: Date.now() - 3_600_000 }
}

export const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0)

// total adds up all processes, or those of an id, of all tenants or of one.
export function total({ processes }: Series, process?: string, tenant?: string): Counts {
  const own = processes.filter((p) => (!process || p.id === process) && (!tenant || p.tenant === tenant))
  const add = (pick: (c: Counts) => number[]) =>
    own.reduce<number[]>((all, c) => pick(c).map((n, i) => n + (all[i] ?? 0)), [])
  return { started: add((c) => c.started), ended: add((c) => c.ended), incidents: add((c) => c.incidents) }
}
