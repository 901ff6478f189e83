import { useQuery } from '@tanstack/react-query'
import { callApi, type Schemas } from './client'
import { fetchConsoleStatistics } from './console-statistics'
import type { Model } from './process-model'
import { serverInfo } from './server-info'

// Statistics holds the instance counts of each element of a process.
export type Statistics = Schemas['ProcessElementStatisticsResult'][]

// useStatistics sums the element statistics of the given process definitions. The API counts a multi-instance body in
// addition to its iterations, so the bodies are subtracted.
export function useStatistics(versions: string[], filter: object, model: Model | undefined) {
  const hasBodies = model?.hasMultiInstance && serverInfo.hasConsoleRoutes
  return useQuery<Statistics>({
    queryKey: ['live', 'getProcessDefinitionStatistics', versions, filter, hasBodies],
    queryFn: async ({ signal }) => {
      const instances = { ...filter, processDefinitionKey: { $in: versions } }
      const [bodies, ...byVersion] = await Promise.all([
        hasBodies ? fetchConsoleStatistics('multi-instance-bodies', instances, signal) : [],
        ...versions.map((processDefinitionKey) =>
          callApi('getProcessDefinitionStatistics', { path: { processDefinitionKey }, body: { filter } }, signal),
        ),
      ])
      const totals = new Map<string, Statistics[number]>()
      for (const row of byVersion.flatMap((v) => v.items)) {
        const total = totals.get(row.elementId)
        if (!total) totals.set(row.elementId, row)
        else for (const state of ['active', 'canceled', 'incidents', 'completed'] as const) total[state] += row[state]
      }
      for (const body of bodies) {
        const total = totals.get(body.elementId)
        if (!total) continue
        for (const state of ['active', 'incidents'] as const) total[state] = Math.max(0, total[state] - body[state])
      }
      return [...totals.values()]
    },
    enabled: versions.length > 0 && !!model,
  })
}

// activeCountsByElement returns the number of active instances per element, including those with incidents.
export const activeCountsByElement = (statistics: Statistics = []) =>
  new Map(statistics.map((s) => [s.elementId, s.active + s.incidents] as const).filter(([, count]) => count > 0))
