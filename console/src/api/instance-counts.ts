import { useMemo } from 'react'
import { toJson } from '../lib/json'
import { useAll } from './list'

// InstanceCounts counts active instances. Instances with an incident are included in active.
export interface InstanceCounts {
  active: number
  withIncident: number
}

// none holds the counts of a process without active instances.
const none: InstanceCounts = { active: 0, withIncident: 0 }

// useInstanceCounts returns a lookup by process and tenant. The counts are exact; search totals stop at 10,000.
export function useInstanceCounts() {
  const { data: items, error, refetch } = useAll('getProcessDefinitionInstanceStatistics', { byOffset: true })
  const data = useMemo(() => {
    if (!items) return
    const counts = new Map<string, InstanceCounts>()
    const key = (...scope: unknown[]) => toJson(scope)
    for (const {
      processDefinitionId: id,
      tenantId,
      activeInstancesWithIncidentCount: withIncident,
      activeInstancesWithoutIncidentCount: withoutIncident,
    } of items) {
      for (const k of [key(), key(id), key(id, tenantId)]) {
        const before = counts.get(k) ?? none
        counts.set(k, {
          active: before.active + withIncident + withoutIncident,
          withIncident: before.withIncident + withIncident,
        })
      }
    }
    return (...scope: [process?: string, tenant?: string]) => counts.get(key(...scope)) ?? none
  }, [items])
  return { data, error, refetch }
}
