import { useQuery } from '@tanstack/react-query'
import { getConsoleJson } from './client'
import { serverInfo } from './server-info'
import { userTaskJobType } from './tasks'

// IdleJobs summarizes the jobs of a type that no worker activates.
export interface IdleJobs {
  type: string
  jobs: number
  more: boolean // whether the count is a lower bound
  since: number
  process: string // process ID of the oldest job
  definition: string
  element: string
}

// useIdleJobs returns the job types without a worker. It polls, because jobs become idle without an event.
export function useIdleJobs() {
  return useQuery<IdleJobs[]>({
    queryKey: ['live', 'idle'],
    queryFn: ({ signal }) => getConsoleJson('/console/idle-jobs', signal),
    // Job-based user tasks are completed in the task list and need no worker.
    select: (types) => types.filter(({ type }) => type !== userTaskJobType),
    enabled: serverInfo.hasConsoleRoutes,
    initialData: serverInfo.hasConsoleRoutes ? undefined : [],
    refetchInterval: 15_000,
  })
}
