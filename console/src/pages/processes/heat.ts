import { useMemo } from 'react'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { type Schemas, ask } from '../../api/ask'
import type { Model } from '../../api/model'
import { useAsk } from '../../api/query'
import { count, took } from '../../api/words'
import type { Badge } from '../../parts/diagram'

export type Show = 'counts' | 'time' | 'incidents'
export type Statistics = Schemas['ProcessElementStatisticsResult'][]
export interface Times {
  median: Record<string, number> // milliseconds by element
  steps: number // of how many
}

// Versions are one version of a process, or all of them.
export type Versions = { processDefinitionId?: string; processDefinitionKey?: string }
const isKnown = (of: Versions) => !!(of.processDefinitionId || of.processDefinitionKey)

// useStatistics adds up the counts of some versions, element by element.
export function useStatistics(versions: string[], filter: object): Statistics {
  const { data } = useQuery<Statistics>({
    queryKey: ['live', 'getProcessDefinitionStatistics', versions, filter],
    queryFn: async ({ signal }) => {
      const each = await Promise.all(versions.map((processDefinitionKey) => ask('getProcessDefinitionStatistics', { path: { processDefinitionKey }, body: { filter } as never }, signal)))
      const sum = new Map<string, Statistics[number]>()
      for (const s of each.flatMap((e) => e.items)) {
        const old = sum.get(s.elementId)
        sum.set(s.elementId, old ? { ...s, active: s.active + old.active, canceled: s.canceled + old.canceled, incidents: s.incidents + old.incidents, completed: s.completed + old.completed } : s)
      }
      return [...sum.values()]
    },
    enabled: versions.length > 0,
    placeholderData: keepPreviousData,
  })
  return (versions.length > 0 && data) || []
}

// standingAt tells how many instances stand at which elements, those with incidents too.
export const standingAt = (statistics: Statistics) => new Map(statistics.map((s) => [s.elementId, s.active + s.incidents] as const).filter(([, count]) => count > 0))

// useTimes takes the time of each element from the steps that ended last.
export function useTimes(of: Versions): Times {
  const { data } = useAsk(
    'searchElementInstances',
    { body: { filter: { ...of, state: 'COMPLETED' }, sort: [{ field: 'elementInstanceKey', order: 'DESC' }], page: { limit: 1000 } } },
    { when: isKnown(of) },
  )
  return useMemo(() => {
    const all: Record<string, number[]> = {}
    for (const e of data?.items ?? []) {
      if (e.type !== 'PROCESS' && e.endDate) (all[e.elementId] ??= []).push(Date.parse(e.endDate) - Date.parse(e.startDate))
    }
    const median = Object.fromEntries(Object.entries(all).map(([id, times]) => [id, times.sort((a, b) => a - b)[times.length >> 1]]))
    return { median, steps: data?.items.length ?? 0 }
  }, [data])
}

// heat is a class from 1 to 5 by the share of the greatest; little is none.
const heat = (value: number, most: number) => (value > most * 0.02 ? `heat-${Math.min(5, 1 + Math.floor(Math.sqrt(value / most) * 4.99))}` : '')

// paint decides what the diagram shows on its elements.
export function paint(show: Show, statistics: Statistics, { median }: Times, model?: Model) {
  const marks: Record<string, string> = {}
  const badges: Badge[] = []
  for (const s of statistics) {
    if (s.active) badges.push({ at: s.elementId, text: count(s.active) })
    if (s.incidents) badges.push({ at: s.elementId, text: count(s.incidents), tone: 'hurt' })
    if (model?.types[s.elementId] === 'endEvent' && s.completed) badges.push({ at: s.elementId, text: count(s.completed), tone: 'done' })
  }
  const by: Record<Show, [string, number][]> = {
    counts: [],
    time: Object.entries(median),
    incidents: statistics.map((s) => [s.elementId, s.incidents]),
  }
  const most = Math.max(...by[show].map(([, value]) => value), 1)
  for (const [id, value] of by[show]) {
    marks[id] = heat(value, most)
    if (show === 'time' && value >= 1000) badges.push({ at: id, text: took(value), place: 'below' })
  }
  return { marks, badges }
}
