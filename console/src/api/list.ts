import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { withBasePath } from '../lib/base-path'
import type { Total } from '../lib/format'
import { t } from '../lib/i18n'
import { toJson } from '../lib/json'
import { useUrlState } from '../lib/url-state'
import { ApiError, type ApiRequest, type BodyOf, callApi, type Operation, type ResponseOf } from './client'
import { can } from './server-info'
import { selectedTenant } from './tenant'

// SearchOperation is an operation that returns a page of items.
export type SearchOperation = {
  [O in Operation]: [ResponseOf<O>] extends [{ items: unknown[]; page: unknown }] ? O : never
}[Operation]
export type ItemOf<O extends Operation> = ResponseOf<O> extends { items: (infer T)[] } ? T : never
export type FilterOf<O extends Operation> = BodyOf<O> extends { filter?: infer F } ? F : never

export interface Sort {
  field: string
  order: 'ASC' | 'DESC'
}

interface SearchPage<T> {
  items: T[]
  page: Total & { endCursor?: string | null }
}

interface SearchRequest<O extends Operation> extends Omit<ApiRequest<O>, 'body'> {
  filter?: FilterOf<O>
  sort?: Sort[]
  byOffset?: boolean // for fetchAll on the statistics that have no cursors
}

interface ListOptions<O extends Operation> extends SearchRequest<O> {
  filterError?: string // prevents the search and is shown instead
  sortParam?: string // the URL parameter that overrides sort; defaults to "sort"
  enabled?: boolean
}

// List is the state of a DataList.
export interface List<T> {
  id: string // changes with the filter and the order
  items: T[]
  data?: Total // undefined until the first page has loaded
  error?: Error | null
  filterError?: string
  failureReason?: Error | null // why the request is being retried
  refetch?: () => unknown
  sort?: Sort
  setSort?: (sort: Sort) => void
  hasNextPage?: boolean
  loadNextPage?: () => void
  setFirstVisible?: (index: number) => void
  csvUrl?: string // exports all matches; missing if items is complete
}

const pageSize = 100

async function fetchPage<O extends SearchOperation>(
  operation: O,
  { filter, sort, ...request }: SearchRequest<O>,
  page: { limit: number; after?: string; from?: number },
  signal?: AbortSignal,
) {
  const body = { filter, sort, page } as BodyOf<O>
  return (await callApi(operation, { ...request, body }, signal)) as unknown as SearchPage<ItemOf<O>>
}

// countMatches asks the server for the current number of matches.
export const countMatches = async <O extends SearchOperation>(operation: O, filter: FilterOf<O>): Promise<Total> =>
  (await fetchPage(operation, { filter }, { limit: 1 })).page

// fetchAll reads every page of a search. It is for results that a page needs completely, such as a menu of versions.
export async function fetchAll<O extends SearchOperation>(
  operation: O,
  request: SearchRequest<O>,
  signal?: AbortSignal,
) {
  const limit = 1000
  const all: ItemOf<O>[] = []
  for (let after: string | undefined; ; ) {
    const { items, page } = await fetchPage(
      operation,
      request,
      request.byOffset ? { limit, from: all.length } : { limit, after },
      signal,
    )
    all.push(...items)
    if (items.length < limit || !(request.byOffset || page.endCursor)) return all
    after = page.endCursor ?? undefined
  }
}

// useAll is fetchAll with live updates.
export const useAll = <O extends SearchOperation>(operation: O, request: SearchRequest<O>, enabled = true) =>
  useQuery({
    queryKey: ['live', operation, 'all', request],
    queryFn: ({ signal }) => fetchAll(operation, request, signal),
    enabled,
  })

// parseSort and formatSort convert between an order and its text in a URL: "field" or "-field".
export const parseSort = (text: string): Sort => ({
  field: text.replace(/^-/, ''),
  order: text.startsWith('-') ? 'DESC' : 'ASC',
})
export const formatSort = ({ field, order }: Sort) => (order === 'DESC' ? '-' : '') + field

// useUrlSort returns the order in a URL parameter, if there is one, and a function that changes it.
function useUrlSort(param: string) {
  const [params, updateUrl] = useUrlState()
  const text = params.get(param)
  return [text ? parseSort(text) : undefined, (sort: Sort) => void updateUrl({ [param]: formatSort(sort) })] as const
}

function csvUrl<O extends SearchOperation>(operation: O, { filter, sort, path, query }: SearchRequest<O>) {
  const search = { operation, filter: toJson(filter ?? null), sort: toJson(sort ?? null), tenant: selectedTenant() }
  return withBasePath(`/console/export/list?${new URLSearchParams({ ...(path as object), ...query, ...search })}`)
}

// useList runs a search with cursor paging and live updates. The order is in the URL.
export function useList<O extends SearchOperation>(
  operation: O,
  { filterError, sortParam = 'sort', enabled = true, ...request }: ListOptions<O> = {},
) {
  const [chosenSort, setSort] = useUrlSort(sortParam)
  if (chosenSort) request.sort = [chosenSort]
  const isEnabled = enabled && !filterError && can(operation)
  const query = useInfiniteQuery({
    queryKey: ['live', operation, 'pages', request, isEnabled],
    queryFn: ({ pageParam, signal }) =>
      fetchPage(operation, request, { limit: pageSize, after: pageParam || undefined }, signal),
    initialPageParam: '',
    getNextPageParam: (last) => (last.items.length === pageSize ? last.page.endCursor : undefined),
    enabled: isEnabled,
    gcTime: 0,
  })
  const items = useMemo(() => query.data?.pages.flatMap((p) => p.items) ?? [], [query.data])
  const [visiblePage, setVisiblePage] = useState(0)
  return {
    id: toJson([operation, request, filterError]),
    csvUrl: csvUrl(operation, request),
    items,
    // visibleItems holds at most 200 items around the viewport, for which a page can load related data.
    visibleItems: items.slice(visiblePage * pageSize, (visiblePage + 2) * pageSize),
    setFirstVisible: (index: number) => setVisiblePage(Math.floor(index / pageSize)),
    data: query.data?.pages[0].page,
    // A search without permission returns no items, which must not look like an empty list.
    error: can(operation) ? query.error : new ApiError(403, t('Ask an administrator for access.')),
    filterError,
    refetch: query.refetch,
    sort: request.sort?.[0],
    setSort,
    hasNextPage: query.hasNextPage,
    loadNextPage: () => void (query.isFetchingNextPage || query.fetchNextPage()),
  }
}

// completeList presents a result that was loaded completely, such as an aggregate, as a List.
export const completeList = <T>(
  { error, refetch }: Pick<List<T>, 'error' | 'refetch'>,
  items: T[] | undefined,
): List<T> => ({
  id: '',
  items: items ?? [],
  data: items && { totalItems: items.length },
  error,
  refetch,
})

// useSortedList sorts a completeList by one of the given values. Without an order in the URL, the items keep theirs.
export function useSortedList<T>(
  list: List<T>,
  values: Record<string, (item: T) => string | number>,
  sortParam = 'sort',
): List<T> {
  const [sort, setSort] = useUrlSort(sortParam)
  if (!sort || !Object.hasOwn(values, sort.field)) return { ...list, setSort }
  const compare = (a: T, b: T) => {
    const [first, second] = (sort.order === 'ASC' ? [a, b] : [b, a]).map(values[sort.field])
    return typeof first === 'number' ? first - Number(second) : first.localeCompare(String(second))
  }
  return { ...list, id: formatSort(sort), items: [...list.items].sort(compare), sort, setSort }
}

// chunks splits keys into lists that fit into one $in condition.
export const chunks = (keys: string[]) =>
  Array.from({ length: Math.ceil(keys.length / 1000) }, (_, i) => keys.slice(i * 1000, (i + 1) * 1000))
