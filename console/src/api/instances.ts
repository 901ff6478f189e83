import { useQuery } from '@tanstack/react-query'
import { isLosslessNumber } from 'lossless-json'
import { useMemo } from 'react'
import { parseJson } from '../lib/json'
import { callApi, type Schemas } from './client'
import { useList } from './list'
import { useApi } from './query'
import { useTenant } from './tenant'

export type Instance = Schemas['ProcessInstanceResult']
// Fields is the filter of a process instance search.
type Fields = Schemas['ProcessInstanceFilter']

// useInstances lists the matching instances. To keep rows from moving, instances that start later are only counted
// until showNewer is called. The limit is the start of the newest instance, so it depends on no clock.
export function useInstances(filter: Fields | undefined, filterError?: string) {
  const sort = [{ field: 'startDate' as const, order: 'DESC' as const }]
  const snapshot = useQuery({
    queryKey: ['snapshot', useTenant(), filter],
    queryFn: ({ signal }) => callApi('searchProcessInstances', { body: { sort, page: { limit: 1 } } }, signal),
    gcTime: 0,
  })
  const newest = filter && !filter.startDate ? snapshot.data?.items[0]?.startDate : undefined
  const snapshotFilter: Fields = { ...filter, ...(newest && { startDate: { $lte: newest } }) }
  const list = useList('searchProcessInstances', {
    filter: snapshotFilter,
    filterError,
    sort,
    enabled: !!filter && !!snapshot.data,
  })
  const newer = useApi(
    'searchProcessInstances',
    { body: { filter: { ...filter, startDate: { $gt: newest } }, page: { limit: 1 } } },
    { enabled: !!newest && !filterError, discardPrevious: true },
  )
  return {
    ...list,
    ...(snapshot.error && { error: snapshot.error, refetch: snapshot.refetch }),
    filter: snapshotFilter, // matches exactly the instances counted in the total
    newer: newer.data?.page,
    showNewer: () => void snapshot.refetch(),
  }
}

// useInstancesOf returns the process instances that up to 1,000 items belong to, by key.
export function useInstancesOf(items: { processInstanceKey?: string | null }[]): Record<string, Instance | undefined> {
  const keys = [...new Set(items.flatMap((i) => i.processInstanceKey ?? []))].sort()
  const { data } = useApi(
    'searchProcessInstances',
    { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: keys.length } } },
    { enabled: keys.length > 0 },
  )
  return Object.fromEntries(data?.items.map((i) => [i.processInstanceKey, i]) ?? [])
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

// InstanceSelection describes the process instances that a batch operation applies to.
export interface InstanceSelection {
  filter: Fields
  count: number
  label: string // such as "3 orders" or "more than 10,000 orders"
}

// elementInstanceUrl opens a process instance with one of its element instances selected.
export const elementInstanceUrl = (e: {
  processInstanceKey: string
  elementId: string | null
  elementInstanceKey: string
}) =>
  `/instances/${e.processInstanceKey}` +
  (e.elementId && e.elementInstanceKey !== e.processInstanceKey
    ? `?at=${encodeURIComponent(e.elementId)}&scope=${e.elementInstanceKey}`
    : '')
