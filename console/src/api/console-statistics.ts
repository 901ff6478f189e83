import { useQuery } from '@tanstack/react-query'
import { getConsoleJson, type Schemas } from './client'
import { useTenant } from './tenant'

// IncidentGroup counts the incidents that have the same process, element and error type.
export interface IncidentGroup {
  processDefinitionId: string
  processName: string
  tenantId: string
  elementId: string
  elementName: string
  errorType: Schemas['IncidentErrorTypeEnum']
  errorMessage: string // of the oldest incident
  incidents: number
  instances: number
  messages: number // distinct error messages
  oldestAt: number
}

export interface ElementDuration {
  elementId: string
  completed: number
  median: number // milliseconds
}

export interface JobBacklog {
  jobType: string
  open: number // waiting, or held by a worker
  noRetries: number
  oldestAt: number
}

// Workload counts the user tasks of an assignee or a candidate group. The name is empty for tasks without one.
export interface Workload {
  name: string
  tasks: number
  unassigned: number
  overdue: number
  oldestAt: number
}

interface Rows {
  'assignee-workload': Workload
  'group-workload': Workload
  'incident-groups': IncidentGroup
  'element-durations': ElementDuration
  'instances-by-process': { processDefinitionId: string; tenantId: string; instances: number }
  'job-backlog': JobBacklog
}

export const fetchConsoleStatistics = <N extends keyof Rows>(name: N, filter?: object, signal?: AbortSignal) =>
  getConsoleJson<Rows[N][]>(`/console/statistics/${name}`, signal, { filter })

// useConsoleStatistics aggregates all matches of a filter on the server. It requests nothing without a filter.
export function useConsoleStatistics<N extends keyof Rows>(name: N, filter: object | undefined) {
  const isLive = name !== 'element-durations' // which reads the whole history of a process
  return useQuery<Rows[N][]>({
    queryKey: [isLive ? 'live' : 'once', name, filter, useTenant()],
    queryFn: ({ signal }) => fetchConsoleStatistics(name, filter, signal),
    enabled: !!filter,
    gcTime: 0,
  })
}
