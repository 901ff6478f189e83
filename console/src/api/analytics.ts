// The types mirror internal/readmodel/analytics. All times and durations are in milliseconds.

import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { withBasePath } from '../lib/base-path'
import type { DurationRange } from '../lib/duration'
import { toJson } from '../lib/json'
import { callApi, getConsoleJson, type Schemas } from './client'
import type { InstanceFilter } from './instance-filter'
import type { List } from './list'
import { useTenant } from './tenant'

export interface Durations {
  count: number
  total: number
  p50?: number
  p90?: number
}

export interface Bin extends DurationRange {
  count: number
}

export interface Interval {
  from: number
  to: number
  started: number
  finished: number
  active: number
  completed: Durations
}

export interface TaskTimes {
  count: number
  unassigned: Durations
  assigned: Durations
  withDueDate: number
  overdue: number
}

export interface Report {
  now: number
  retention: number // 0 means forever
  rootRetentions: number[] // all that can apply to a called instance, ascending
  started: number
  active: number
  intervals: Interval[]
  ages: Bin[]
  openIncidents: Record<string, number>
  canceled: number
  withIncident: number
  completed: Durations
  histogram: Bin[]
  withinTarget: number
  withoutUserTask: number
  variants: { id: string; flows: string[]; endEvents: string[]; completed: Durations }[]
  variantCount: number
  slowFrom: number
  outcomes: {
    endEvent: string // empty for the slowest 10 %
    instances: number
    drivers: { name: string; value: string }[]
  }[]
  values: { name: string; value: string; completed: Durations; matches: number[] }[] // matches is by outcome
  elements: Record<
    string,
    { executions: number; repeats: number; terminated: number; durations: Durations } | undefined
  >
  flows: Record<string, number>
  tasks: Record<string, TaskTimes | undefined>
  groups: Record<string, TaskTimes | undefined>
  assignees: Record<string, TaskTimes | undefined>
  incidents: { elementId: string; errorType: string; count: number; resolved: Durations }[]
  decisions: Record<string, { name: string; evaluations: number; rules: { id: string; index: number; hits: number }[] }>
  truncated: Record<string, boolean>
  hidden: { tasks?: boolean; assignees?: boolean; decisions?: boolean }
}

export interface ReportRequest {
  process: string
  filter: InstanceFilter
  bounds: number[]
  target?: number
  duration?: DurationRange
}

// Selection describes the finished instances behind a number.
export interface Selection {
  completed?: boolean
  canceled?: boolean
  duration?: DurationRange
  withoutUserTask?: boolean
  variant?: string
  flow?: string
  element?: string
  repeated?: boolean
  fact?: 'variable' | 'task' | 'group' | 'assignee' | 'incident' | 'decision' | 'rule'
  id?: string
  value?: string
  index?: number
  overdue?: boolean
}

const path = '/console/statistics/analytics'
const pageSize = 100

// useReport loads a report without live updates, and again when requestedAt changes. A new request cancels the old one.
export const useReport = (request: ReportRequest | undefined, requestedAt: number) =>
  useQuery({
    queryKey: ['once', path, request, requestedAt, useTenant()],
    queryFn: ({ signal }) => getConsoleJson<Report>(path, signal, request),
    enabled: !!request,
    gcTime: 0,
  })

interface Match {
  key: string
  duration: number
}
export type SelectedInstance = Match & Partial<Schemas['ProcessInstanceResult']>

// useSelectedInstances lists the instances behind a number of a report, slowest first.
export function useSelectedInstances(request: ReportRequest, selection: Selection): List<SelectedInstance> {
  const tenant = useTenant()
  const query = useInfiniteQuery({
    queryKey: ['once', path, request, selection, tenant],
    queryFn: async ({ pageParam: after, signal }) => {
      const body = { ...request, selection, after }
      const page = await getConsoleJson<{ items: Match[]; total: number }>(path, signal, body)
      const search = {
        filter: { processInstanceKey: { $in: page.items.map((m) => m.key) } },
        page: { limit: pageSize },
      }
      const instances = page.items.length
        ? (await callApi('searchProcessInstances', { body: search }, signal)).items
        : []
      return { ...page, instances }
    },
    initialPageParam: undefined as Match | undefined,
    getNextPageParam: (last) => last.items.at(pageSize - 1),
    gcTime: 0,
  })
  const csvParams = new URLSearchParams({ request: toJson({ ...request, selection }), tenant })
  const pages = query.data?.pages
  return {
    id: toJson([request, selection]),
    items: (pages ?? []).flatMap(({ items, instances }) =>
      items.map((match) => ({ ...match, ...instances.find((i) => i.processInstanceKey === match.key) })),
    ),
    data: pages && { totalItems: pages[0].total },
    error: query.error,
    failureReason: query.failureReason,
    refetch: query.refetch,
    csvUrl: withBasePath(`/console/export/analyzed-instances?${csvParams}`),
    hasNextPage: query.hasNextPage,
    loadNextPage: () => void (query.isFetchingNextPage || query.fetchNextPage()),
  }
}
