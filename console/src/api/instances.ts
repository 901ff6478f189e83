import { useMemo, useState } from 'react'
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { isLosslessNumber } from 'lossless-json'
import { type Schemas, ask } from './ask'
import { parseJson, toJson } from './json'
import { useAsk } from './query'

export type Instance = Schemas['ProcessInstanceResult']
type Fields = Schemas['ProcessInstanceFilter']
export type Sort = { field: 'startDate' | 'endDate' | 'businessId' | 'state' | 'processInstanceKey' | 'processDefinitionName'; order: 'ASC' | 'DESC' }

const pageSize = 100
const kept = 10 // pages in memory

// useInstances gives a list that does not jump: what starts after it was opened is counted and waits until one asks for it.
export function useInstances(filter: Fields, sort: Sort) {
  const question = toJson([filter, sort])
  const [shown, show] = useState(0) // how often one asked for what is newer
  const until = useMemo(() => new Date().toISOString(), [question, shown])
  const holds = sort.field === 'startDate' && sort.order === 'DESC' && !filter.startDate
  const held = holds ? { ...filter, startDate: { $lte: until } } : filter
  const list = useInfiniteQuery({
    queryKey: ['live', 'searchProcessInstances', 'pages', held, sort],
    queryFn: ({ pageParam, signal }) =>
      ask('searchProcessInstances', { body: { filter: held, sort: [sort], page: pageParam ? { limit: pageSize, after: pageParam } : { limit: pageSize } } as never }, signal),
    initialPageParam: '',
    getNextPageParam: (last) => (last.items.length === pageSize ? (last.page.endCursor ?? undefined) : undefined),
    maxPages: kept,
    placeholderData: keepPreviousData,
  })
  const newer = useAsk('searchProcessInstances', { body: { filter: { ...filter, startDate: { $gt: until } }, page: { limit: 1 } } }, { when: holds })
  const items = useMemo(() => list.data?.pages.flatMap((p) => p.items) ?? [], [list.data])
  const page = list.data?.pages[0]?.page
  return {
    items,
    filter: held, // of exactly those that are counted
    total: page?.totalItems ?? 0,
    more: page?.hasMoreTotalItems ?? false,
    known: !!page,
    failure: list.error,
    old: list.isPlaceholderData,
    newer: holds ? (newer.data?.page.totalItems ?? 0) : 0,
    showNewer: () => show(shown + 1),
    next: () => list.hasNextPage && !list.isFetchingNextPage && void list.fetchNextPage(),
  }
}

export interface Column {
  name: string
  values: Record<string, string> // by instance
}

// useColumns reads some variables of many instances in one request.
export function useColumns(instances: Instance[], names: string[]): Record<string, Record<string, string>> {
  const keys = instances.map((i) => i.processInstanceKey)
  const { data } = useAsk(
    'searchVariables',
    { body: { filter: { processInstanceKey: { $in: keys }, scopeKey: { $in: keys }, name: { $in: names } }, page: { limit: Math.min(10_000, keys.length * names.length) } } as never },
    { when: keys.length > 0 && names.length > 0 },
  )
  return useMemo(() => {
    const table: Record<string, Record<string, string>> = {}
    for (const v of data?.items ?? []) (table[v.processInstanceKey] ??= {})[v.name] = v.value
    return table
  }, [data])
}

// brief shows a variable in a cell: texts without quotes, an object by its name.
export function brief(json: string | undefined, digits = 0): string {
  if (json === undefined) return ''
  try {
    const value = parseJson(json)
    if (value === null) return ''
    if (Array.isArray(value)) return `${value.length} items`
    const isScalar = (v: unknown) => typeof v !== 'object' || isLosslessNumber(v)
    if (!isScalar(value)) return String(value.name ?? value.id ?? Object.values(value).find(isScalar) ?? json)
    return typeof value === 'number' ? value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: Math.max(6, digits) }) : String(value)
  } catch {
    return json // cut off by the server
  }
}
