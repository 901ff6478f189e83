import type { ReportRequest } from '../../api/analytics'
import { expect, splitVariable } from '../../api/filter-conditions'
import { compileTerms } from '../../api/filter-model'
import { type InstanceFilter, instanceFilterModel, intersect } from '../../api/instance-filter'
import { divide, dividePrevious, parsePeriod } from '../../lib/analytics-period'
import { parseDuration, parseDurationRange } from '../../lib/duration'
import type { Term } from '../../lib/filter-terms'

export const defaultPeriod = '30d'

// filterModel is the instance filter, except that "at" also matches instances that have left the element.
export const filterModel = {
  ...instanceFilterModel,
  finish: undefined,
  hint: 'Add a condition, such as version 2, at ELEMENT or VARIABLE is VALUE',
}

export interface Requests {
  current?: ReportRequest
  baseline?: ReportRequest // what current is compared with
  baselineName?: string
  error?: string
}

// readComparison splits the parameter compare: previous, none, version:NUMBER or variable:CONDITION.
export function readComparison(params: URLSearchParams): Term {
  const [kind, ...value] = (params.get('compare') ?? 'previous').split(':')
  return { kind, value: value.join(':') }
}

function compile(terms: Term[]) {
  const { filter, error } = compileTerms<InstanceFilter>(filterModel, terms)
  if (!filter) throw new Error(error)
  return filter
}

// buildRequests turns the URL into requests. If any control is invalid, it returns only an error.
export function buildRequests(process: string, params: URLSearchParams, terms: Term[], now: number): Requests {
  const optional = <T>(name: string, parse: (text: string) => T) =>
    params.get(name) ? parse(params.get(name)!) : undefined
  try {
    const period = parsePeriod(params.get('period') ?? defaultPeriod, now)
    const current = {
      process,
      filter: compile(terms),
      bounds: divide(period),
      target: optional('target', parseDuration),
      duration: optional('duration', parseDurationRange),
    }
    const { kind, value } = readComparison(params)
    expect(/^(previous|none|version|variable)$/.test(kind), 'previous, none, version or variable to compare with', kind)
    if (kind === 'previous' && period.from > 0)
      return { current, baseline: { ...current, bounds: dividePrevious(period, now) }, baselineName: 'previous period' }
    if (kind === 'none' || !value) return { current }
    const isReplaced = (term: Term) =>
      term.kind === kind && (kind === 'version' || splitVariable(term.value).name === splitVariable(value).name)
    const filter = compile([...terms.filter((term) => !isReplaced(term)), { kind, value }])
    return { current, baseline: { ...current, filter }, baselineName: kind === 'version' ? `version ${value}` : value }
  } catch (failure) {
    return { error: (failure as Error).message }
  }
}

// narrow adds conditions to a compiled filter, which has each field either at the top level or in its alternatives.
export function narrow(filter: InstanceFilter, conditions: InstanceFilter): InstanceFilter {
  const merged = { ...conditions, ...filter }
  // Conditions on an element must stay together, because they refer to the same element instance.
  if (conditions.elementId && filter.elementId) return intersect(filter, conditions)
  const conflicts = Object.entries(conditions).filter(([name]) => name in filter)
  return conflicts.length ? intersect(merged, Object.fromEntries(conflicts)) : merged
}

// narrowToActiveAt restricts a compiled filter to the instances that had started but not finished before a time.
export function narrowToActiveAt(filter: InstanceFilter, time: number): InstanceFilter {
  const at = new Date(time).toISOString()
  const started = narrow(filter, { startDate: { $lt: at } })
  const endedLater = { endDate: { $gte: at } }
  if (filter.endDate || filter.$or?.[0].endDate) return narrow(started, endedLater)
  return {
    ...started,
    $or: [endedLater, { endDate: { $exists: false } }].flatMap((end) => intersect(started, end).$or!),
  }
}

export const between = (from: number, to: number) => ({
  $gte: new Date(from).toISOString(),
  $lt: new Date(to).toISOString(),
})

export const unfinished: InstanceFilter = { state: { $in: ['ACTIVE', 'SUSPENDED'] } }
