import { useQuery } from '@tanstack/react-query'
import { fetchConsoleStatistics } from './console-statistics'
import { fetchAll } from './list'
import { sum } from './series'
import { serverInfo } from './server-info'
import { useTenant } from './tenant'

// InstanceCounts counts unfinished instances. An instance with an incident is also either active or suspended.
interface InstanceCounts {
  active: number
  suspended: number
  withIncident: number
}

// countSuspended counts the suspended instances by process. The API's statistics count them as active.
const countSuspended = (signal: AbortSignal) =>
  serverInfo.hasConsoleRoutes ? fetchConsoleStatistics('instances-by-process', { state: 'SUSPENDED' }, signal) : []

// useInstanceCounts returns a lookup by process and tenant. The counts are exact; search totals stop at 10,000.
export function useInstanceCounts() {
  const { data, error, refetch } = useQuery({
    queryKey: ['live', 'instance counts', useTenant()],
    queryFn: ({ signal }) =>
      Promise.all([
        fetchAll('getProcessDefinitionInstanceStatistics', { byOffset: true }, signal),
        countSuspended(signal),
      ]),
  })
  function countsOf(process?: string, tenant?: string): InstanceCounts {
    const [unfinishedRows, suspendedRows] = data!
    const matches = (row: { processDefinitionId: string; tenantId: string }) =>
      (!process || row.processDefinitionId === process) && (!tenant || row.tenantId === tenant)
    const unfinished = unfinishedRows.filter(matches)
    const withIncident = sum(unfinished.map((row) => row.activeInstancesWithIncidentCount))
    const withoutIncident = sum(unfinished.map((row) => row.activeInstancesWithoutIncidentCount))
    const suspended = sum(suspendedRows.filter(matches).map((row) => row.instances))
    return { active: Math.max(0, withIncident + withoutIncident - suspended), suspended, withIncident }
  }
  return { data: data && countsOf, error, refetch }
}
