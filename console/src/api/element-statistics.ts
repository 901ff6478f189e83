import { useQuery } from '@tanstack/react-query'
import { callApi, type Schemas } from './client'

// Statistics holds the instance counts of each element of a process.
export type Statistics = Schemas['ProcessElementStatisticsResult'][]

// useStatistics sums the element statistics of the given process definitions.
export function useStatistics(versions: string[], filter: object) {
  return useQuery<Statistics>({
    queryKey: ['live', 'getProcessDefinitionStatistics', versions, filter],
    queryFn: async ({ signal }) => {
      const each = await Promise.all(
        versions.map((processDefinitionKey) =>
          callApi('getProcessDefinitionStatistics', { path: { processDefinitionKey }, body: { filter } }, signal),
        ),
      )
      const sum = new Map<string, Statistics[number]>()
      for (const s of each.flatMap((e) => e.items)) {
        const old = sum.get(s.elementId)
        sum.set(
          s.elementId,
          old
            ? {
                ...s,
                active: s.active + old.active,
                canceled: s.canceled + old.canceled,
                incidents: s.incidents + old.incidents,
                completed: s.completed + old.completed,
              }
            : s,
        )
      }
      return [...sum.values()]
    },
    enabled: versions.length > 0,
  })
}

// activeCountsByElement returns the number of active instances per element, including those with incidents.
export const activeCountsByElement = (statistics: Statistics = []) =>
  new Map(statistics.map((s) => [s.elementId, s.active + s.incidents] as const).filter(([, count]) => count > 0))
