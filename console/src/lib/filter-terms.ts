import { parseDateRange } from './date-range'

// Term is one filter condition, stored as a URL query parameter. Terms of the same kind are combined with OR.
export interface Term {
  kind: string
  value: string
}

// TimeRange is an interval in Unix milliseconds.
export type TimeRange = { from: number; to: number }

// termValues returns the distinct values of one kind.
export const termValues = (terms: Term[], kind: string) => [
  ...new Set(terms.filter((t) => t.kind === kind).map((t) => t.value)),
]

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
    return undefined // compileTerms reports the error
  }
}
