import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { isLosslessNumber } from 'lossless-json'
import { useMemo, useState } from 'react'
import { parseJson, toJson } from '../lib/json'
import { callApi, type Schemas } from './client'
import { useApi } from './query'

export type Instance = Schemas['ProcessInstanceResult']
// Fields is the filter of a process instance search.
type Fields = Schemas['ProcessInstanceFilter']
export type Sort = {
  field: 'startDate' | 'endDate' | 'businessId' | 'state' | 'processInstanceKey' | 'processDefinitionName'
  order: 'ASC' | 'DESC'
}

const pageSize = 100
const maxCachedPages = 10

// useInstances pages through the matching instances. To keep rows from moving, instances that start later are only
// counted until showNewer is called.
export function useInstances(filter: Fields, sort: Sort) {
  const queryId = toJson([filter, sort])
  const [refreshCount, setRefreshCount] = useState(0)
  const snapshotTime = useMemo(() => new Date().toISOString(), [queryId, refreshCount])
  const usesSnapshot = sort.field === 'startDate' && sort.order === 'DESC' && !filter.startDate
  const snapshotFilter = usesSnapshot ? { ...filter, startDate: { $lte: snapshotTime } } : filter
  const list = useInfiniteQuery({
    queryKey: ['live', 'searchProcessInstances', 'pages', snapshotFilter, sort],
    queryFn: ({ pageParam, signal }) =>
      callApi(
        'searchProcessInstances',
        {
          body: {
            filter: snapshotFilter,
            sort: [sort],
            page: pageParam ? { limit: pageSize, after: pageParam } : { limit: pageSize },
          },
        },
        signal,
      ),
    initialPageParam: '',
    getNextPageParam: (last) => (last.items.length === pageSize ? (last.page.endCursor ?? undefined) : undefined),
    maxPages: maxCachedPages,
    placeholderData: keepPreviousData,
  })
  const newer = useApi(
    'searchProcessInstances',
    { body: { filter: { ...filter, startDate: { $gt: snapshotTime } }, page: { limit: 1 } } },
    { enabled: usesSnapshot },
  )
  const items = useMemo(() => list.data?.pages.flatMap((p) => p.items) ?? [], [list.data])
  const page = list.data?.pages[0]?.page
  return {
    items,
    filter: snapshotFilter, // matches exactly the instances counted in total
    total: page?.totalItems ?? 0,
    hasMore: page?.hasMoreTotalItems ?? false,
    isLoaded: !!page,
    failure: list.error,
    isStale: list.isPlaceholderData,
    newer: usesSnapshot ? (newer.data?.page.totalItems ?? 0) : 0,
    showNewer: () => setRefreshCount(refreshCount + 1),
    loadNextPage: () => list.hasNextPage && !list.isFetchingNextPage && void list.fetchNextPage(),
  }
}

// useVariableColumns loads the named variables in one request. It returns their JSON by instance key and name.
export function useVariableColumns(instances: Instance[], names: string[]): Record<string, Record<string, string>> {
  const keys = instances.map((i) => i.processInstanceKey)
  const { data } = useApi(
    'searchVariables',
    {
      body: {
        filter: { processInstanceKey: { $in: keys }, scopeKey: { $in: keys }, name: { $in: names } },
        page: { limit: Math.min(10_000, keys.length * names.length) },
      },
    },
    { enabled: keys.length > 0 && names.length > 0 },
  )
  return useMemo(() => {
    const table: Record<string, Record<string, string>> = {}
    for (const v of data?.items ?? [])
      table[v.processInstanceKey] = { ...table[v.processInstanceKey], [v.name]: v.value }
    return table
  }, [data])
}

// formatCellValue summarizes a JSON value: strings lose their quotes, and objects show their name or ID.
export function formatCellValue(json: string | undefined, digits = 0): string {
  if (json === undefined) return ''
  try {
    const value = parseJson(json)
    if (value === null) return ''
    if (Array.isArray(value)) return `${value.length} items`
    const isScalar = (v: unknown) => typeof v !== 'object' || isLosslessNumber(v)
    if (!isScalar(value)) return String(value.name ?? value.id ?? Object.values(value).find(isScalar) ?? json)
    return typeof value === 'number'
      ? value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: Math.max(6, digits) })
      : String(value)
  } catch {
    return json // truncated by the server
  }
}
// InstanceSelection is a filter for selected instances, with the number of matches.

// InstanceSelection describes the process instances that a batch operation applies to.
export interface InstanceSelection {
  filter: Fields
  count: number
  label: string // such as "3 orders" or "more than 10,000 orders"
}
