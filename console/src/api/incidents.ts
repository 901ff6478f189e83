import { useQuery } from '@tanstack/react-query'
import type { Schemas } from './client'
import { callApi } from './client'
import type { Instance } from './instances'
import { chunks, countMatches, fetchAll } from './list'
import { can } from './server-info'

export type Incident = Schemas['IncidentResult']

// canRetry reports whether the user may update job retries and resolve incidents.
export const canRetry = () => can('updateJob', 'resolveIncident')

// retryIncident resolves an incident. A job without retries gets one first.
export async function retryIncident(incident: Incident) {
  const { jobKey } = incident
  if (jobKey && !(await countMatches('searchJobs', { jobKey, retries: { $gt: 0 } })).totalItems)
    await callApi('updateJob', { path: { jobKey }, body: { changeset: { retries: 1 } } })
  await callApi('resolveIncident', { path: { incidentKey: incident.incidentKey } })
}

// InstanceIncident is an incident of a process instance or of an instance that it called, directly or indirectly.
export interface InstanceIncident extends Incident {
  localKey?: string // the affected element instance of the process instance itself, which may be a call activity
}

// useInstanceIncidents returns the open incidents of a process instance and its descendants, oldest first.
export const useInstanceIncidents = (processInstanceKey: string) =>
  useQuery<InstanceIncident[]>({
    queryKey: ['live', 'searchProcessInstanceIncidents', processInstanceKey],
    async queryFn({ signal }) {
      const incidents = await fetchAll(
        'searchProcessInstanceIncidents',
        { path: { processInstanceKey }, filter: { state: 'ACTIVE' }, sort: [{ field: 'creationTime', order: 'ASC' }] },
        signal,
      )
      // Loads the instances between each incident and this instance, one level at a time.
      const called = new Map<string, Instance>()
      let level = incidents.map((i) => i.processInstanceKey)
      while (level.length) {
        const missing = [...new Set(level)].filter((key) => key !== processInstanceKey && !called.has(key))
        level = []
        for (const $in of chunks(missing)) {
          for (const i of await fetchAll(
            'searchProcessInstances',
            { filter: { processInstanceKey: { $in } } },
            signal,
          )) {
            called.set(i.processInstanceKey, i)
            level.push(i.parentProcessInstanceKey!)
          }
        }
      }
      const localKey = (instance: string, element: string): string | undefined => {
        if (instance === processInstanceKey) return element
        const child = called.get(instance)
        return child && localKey(child.parentProcessInstanceKey!, child.parentElementInstanceKey!)
      }
      return incidents.map((i) => ({ ...i, localKey: localKey(i.processInstanceKey, i.elementInstanceKey) }))
    },
  })
