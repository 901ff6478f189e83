import { useMemo } from 'react'
import { toJson } from './json'
import { useAsk } from './query'

// Running is how many instances run, those that stopped included.
export interface Running {
  active: number
  stopped: number
}

const none: Running = { active: 0, stopped: 0 }

// useRunning counts what runs: everything, or a process in all tenants or in one. These numbers are exact, where a search stops counting at 10,000.
export function useRunning(): ((process?: string, tenant?: string) => Running) | undefined {
  const items = useAsk('getProcessDefinitionInstanceStatistics', { body: { page: { limit: 5000 } } }).data?.items
  return useMemo(() => {
    if (!items) return
    const by = new Map<string, Running>()
    const key = (...of: unknown[]) => toJson(of)
    for (const { processDefinitionId: id, tenantId, activeInstancesWithIncidentCount: stopped, activeInstancesWithoutIncidentCount: well } of items) {
      for (const k of [key(), key(id), key(id, tenantId)]) {
        const before = by.get(k) ?? none
        by.set(k, { active: before.active + stopped + well, stopped: before.stopped + stopped })
      }
    }
    return (...of) => by.get(key(...of)) ?? none
  }, [items])
}
