import { useQuery } from '@tanstack/react-query'
import { callApi, type Schemas } from './client'
import type { Model } from './process-model'

// Statistics holds the instance counts of each element of a process.
export type Statistics = Schemas['ProcessElementStatisticsResult'][]

// useStatistics sums the element statistics of the given process definitions. They count process instances.
export function useStatistics(versions: string[], filter: object, model: Model | undefined) {
  return useQuery<Statistics>({
    queryKey: ['live', 'getProcessDefinitionStatistics', versions, filter],
    queryFn: async ({ signal }) => {
      const byVersion = await Promise.all(
        versions.map((processDefinitionKey) =>
          callApi('getProcessDefinitionStatistics', { path: { processDefinitionKey }, body: { filter } }, signal),
        ),
      )
      const totals = new Map<string, Statistics[number]>()
      for (const row of byVersion.flatMap((v) => v.items)) {
        const total = totals.get(row.elementId)
        if (!total) totals.set(row.elementId, row)
        else for (const state of ['active', 'canceled', 'incidents', 'completed'] as const) total[state] += row[state]
      }
      return [...totals.values()]
    },
    enabled: versions.length > 0 && !!model,
  })
}

// activeCountsByElement returns the number of active instances per element, including those with incidents.
export const activeCountsByElement = (statistics: Statistics = []) =>
  new Map(statistics.map((s) => [s.elementId, s.active + s.incidents] as const).filter(([, count]) => count > 0))
