import { parseDateRange } from './date-range'

// Term is one filter condition, stored as a URL query parameter. Terms of the same kind are combined with OR.
export interface Term {
  kind: string
  value: string
}

// TimeRange is an interval in Unix milliseconds.
export type TimeRange = { from: number; to: number }

// kinds lists the kinds of filter terms, which are also URL parameter names.
const kinds = [
  'version',
  'at',
  'state',
  'started',
  'ended',
  'id',
  'variable',
  'error',
  'process',
  'key',
  'parent',
  'tag',
  'retries',
  'batch',
  'tenant',
] as const
// termKinds is kinds, typed so that any string can be looked up.
export const termKinds = kinds as readonly string[]

// parseTerms reads the filter terms from a URL query string.
export const parseTerms = (search: string): Term[] =>
  [...new URLSearchParams(search)]
    .filter(([kind]) => termKinds.includes(kind))
    .map(([kind, value]) => ({ kind, value }))

// urlWithTerms replaces the filter terms in a URL and preserves its other query parameters.
export function urlWithTerms(
  path: string,
  search: string,
  terms: Term[],
  change: Record<string, string | undefined> = {},
): string {
  const params = new URLSearchParams(search)
  for (const kind of termKinds) params.delete(kind)
  for (const { kind, value } of terms) params.append(kind, value)
  for (const [name, value] of Object.entries(change))
    value === undefined ? params.delete(name) : params.set(name, value)
  const text = params.toString().replaceAll('%3A', ':').replaceAll('%2C', ',')
  return path + (text && '?' + text)
}

export const withoutKinds = (terms: Term[], ...excluded: string[]) => terms.filter((t) => !excluded.includes(t.kind))

// iso formats Unix milliseconds as an ISO timestamp in whole seconds.
const iso = (ms: number) => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z')
export const timeRangeTerm = (kind: string, { from, to }: TimeRange): Term => ({
  kind,
  value: `${iso(from)}..${iso(to)}`,
})

// findTimeRange returns the range of the first term of a kind, if it is valid and has both bounds.
export function findTimeRange(terms: Term[], kind = 'started'): TimeRange | undefined {
  try {
    const { from, to } = parseDateRange(terms.find((t) => t.kind === kind)?.value ?? '')
    return from && to ? { from, to } : undefined
  } catch {
    return undefined // compileFilter reports the error
  }
}
