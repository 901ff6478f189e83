import { useQuery } from '@tanstack/react-query'
import { getConsoleJson } from './client'
import { serverInfo } from './server-info'

export interface PendingTimer {
  element: string // ID of the timer event
  of: string // ID of the element that owns the timer; empty for the process
  due: number
}

// useTimers returns the pending timers of an instance, earliest first. The public API has no timer search.
export function useTimers(instance: string) {
  return useQuery<PendingTimer[]>({
    queryKey: ['live', 'timers', instance],
    queryFn: ({ signal }) => getConsoleJson(`/console/timers?instance=${instance}`, signal),
    enabled: serverInfo.hasConsoleRoutes,
    initialData: serverInfo.hasConsoleRoutes ? undefined : [],
  })
}
