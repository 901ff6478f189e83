// This file validates the terms of an instance filter and compiles them to the filter of the API.

import { parseDateRange } from '../lib/date-range'
import { type Term, termKinds } from '../lib/filter-terms'
import { type JsonObject, parseJson, toJson } from '../lib/json'
import type { Schemas } from './client'

export type InstanceFilter = Schemas['ProcessInstanceFilter']

// maxAlternatives limits the $or branches that a filter expands to.
const maxAlternatives = 64

// states maps the state names of the filter box to API filters.
const states: Record<string, InstanceFilter> = {
  active: { state: 'ACTIVE' },
  incident: { state: 'ACTIVE', hasIncident: true },
  completed: { state: 'COMPLETED' },
  canceled: { state: 'TERMINATED' },
  finished: { state: { $in: ['COMPLETED', 'TERMINATED'] } },
}
export const stateNames = Object.keys(states)
const stateAliases = new Map([
  ['running', 'active'],
  ['stopped', 'incident'],
  ['incidents', 'incident'],
  ['cancelled', 'canceled'],
  ['terminated', 'canceled'],
  ['ended', 'finished'],
])
// canonicalState converts a state name to lower case and resolves aliases.
const canonicalState = (text: string) => stateAliases.get(text.toLowerCase()) ?? text.toLowerCase()

// expect returns input if isValid, and otherwise throws an error that quotes it.
function expect(isValid: boolean, expected: string, input: string): string {
  if (!isValid) throw new Error(`Expected ${expected}, found "${input}".`)
  return input
}

function parseState(text: string): InstanceFilter {
  expect(stateNames.includes(canonicalState(text)), `one of the states ${stateNames.join(', ')}`, text)
  return states[canonicalState(text)]
}

// dateFilter converts a date range to an API condition with an exclusive end.
function dateFilter(text: string) {
  const { from, to } = parseDateRange(text)
  const iso = (ms?: number) => (ms === undefined ? undefined : new Date(ms).toISOString())
  return { $gte: iso(from), $lt: iso(to) }
}

// anyOf returns an API condition that matches any of the values.
const anyOf = <T>(values: T[]) => (values.length === 1 ? values[0] : { $in: values })
// contains returns an API condition that matches text as a literal substring.
const contains = (text: string) => ({ $like: `*${text.replace(/[\\*?]/g, '\\$&')}*` })
// parseKey returns text if it has 1 to 19 digits and nothing else, and throws otherwise.
const parseKey = (text: string) => expect(/^\d{1,19}$/.test(text), 'a numeric key', text)
// parseId returns text if it is a single ID (no white space, commas or "="), and throws otherwise.
const parseId = (text: string) => expect(!/[\s,=]/.test(text), 'one ID', text)

// Several values of these kinds are combined with $in.
const listKinds: Record<string, [field: string, parse: (text: string) => unknown]> = {
  process: ['processDefinitionId', parseId],
  version: ['processDefinitionVersion', (text) => +expect(/^[1-9]\d{0,8}$/.test(text), 'a version number', text)],
  at: ['elementId', parseId],
  key: ['processInstanceKey', parseKey],
  parent: ['parentProcessInstanceKey', parseKey],
  batch: ['batchOperationKey', parseId],
  tenant: ['tenantId', parseId],
}

// Several values of these kinds need $or.
const alternativeKinds: Record<string, (text: string) => InstanceFilter> = {
  state: parseState,
  started: (text) => ({ startDate: dateFilter(text) }),
  ended: (text) => ({ endDate: dateFilter(text) }),
  id: (text) => ({ businessId: contains(text) }),
  error: (text) => ({ errorMessage: contains(text) }),
  tag: (text) => ({ tags: [expect(!/[\s,]/.test(text), 'one tag', text)] }),
  retries: (text) => ({ hasRetriesLeft: expect(/^(yes|no)$/.test(text), 'yes or no', text) === 'yes' }),
}

// comparison splits a variable condition into name, operator and value.
const comparison = /^(.*?)(\sis\s+not(?:\s|$)|\sis(?:\s|$)|[!<>=]=|[<>=])(.*)$/is

// splitVariable splits "region != north". A name alone has no operator and means that the variable exists.
export function splitVariable(text: string) {
  const [, name = text, operator = '', value = ''] = comparison.exec(text) ?? []
  return { name: name.trim(), operator: operator.trim(), value: value.trim(), isNegated: /!|not/i.test(operator) }
}

// encodings returns the stored values that a typed value matches: 10115 matches the number and the string.
function encodings(value: string): string[] {
  try {
    const json = toJson(parseJson(value))
    return [...new Set(value.startsWith('"') ? [json] : [json, value, toJson(value)])]
  } catch {
    expect(!/^["'[{]/.test(value), 'valid JSON, or text in double quotes', value)
    expect(!/^[=<>]|\s(and|or)\s/i.test(value), 'one value per condition, or text in double quotes', value)
    return [toJson(value)]
  }
}

// variableFilters converts conditions such as "total is 5" to one API filter per variable.
function variableFilters(conditions: string[]) {
  const byName = new Map<string, { $in?: string[]; $notIn?: string[]; $exists?: true }>()
  for (const text of conditions) {
    const { name, operator, value, isNegated } = splitVariable(text)
    expect(!/[<>]/.test(operator), '"is" or "is not" (variables cannot be searched by range)', text)
    expect(!!name && (!operator || !!value), 'a variable name and a value, such as region is north', text)
    const filter = byName.get(name) ?? {}
    const key = isNegated ? '$notIn' : '$in'
    if (operator) filter[key] = [...(filter[key] ?? []), ...encodings(value)]
    else filter.$exists = true
    byName.set(name, filter)
  }
  return [...byName].map(([name, value]) => ({ name, value }))
}

// compile converts filter terms to an API filter. It throws if a term is invalid.
function compile(terms: Term[]): InstanceFilter {
  for (const { kind, value } of terms) expect(!!value.trim(), `a value after "${kind}"`, value)
  const valuesOf = (kind: string) => [...new Set(terms.filter((t) => t.kind === kind).map((t) => t.value))]
  const filter: JsonObject = {}
  for (const [kind, [field, parse]] of Object.entries(listKinds)) {
    if (valuesOf(kind).length) filter[field] = anyOf(valuesOf(kind).map(parse))
  }
  if (valuesOf('variable').length) filter.variables = variableFilters(valuesOf('variable'))
  const includesFinished = valuesOf('ended').length || valuesOf('state').some((s) => parseState(s).state !== 'ACTIVE')
  if (filter.elementId && !includesFinished) filter.elementInstanceState = 'ACTIVE'

  // The API has a single $or, so it lists every combination of the repeated kinds.
  let alternatives: InstanceFilter[] = [{}]
  for (const [kind, parse] of Object.entries(alternativeKinds)) {
    const options = valuesOf(kind).map(parse)
    if (options.length < 2) Object.assign(filter, options[0])
    else alternatives = alternatives.flatMap((others) => options.map((option) => ({ ...others, ...option })))
    if (alternatives.length > maxAlternatives) {
      throw new Error(`The filter has more than ${maxAlternatives} combinations. Remove some conditions.`)
    }
  }
  return (alternatives.length > 1 ? { ...filter, $or: alternatives } : filter) as InstanceFilter
}

// compileFilter returns no filter if any term is invalid: ignoring the term would widen a batch operation.
export function compileFilter(terms: Term[]): { filter?: InstanceFilter; error?: string } {
  try {
    return { filter: compile(terms) }
  } catch (failure) {
    return { error: (failure as Error).message }
  }
}

// parseInput turns typed text into terms or throws. names maps element IDs to names if the page shows one process.
export function parseInput(input: string, names: Record<string, string>): Term[] {
  const text = input.trim()
  const list = (kind: string, values: string) =>
    values
      .split(/[\s,]+/)
      .filter(Boolean)
      .map((value) => ({ kind, value }))
  if (/^\d{10,19}([\s,]+\d{10,19})*$/.test(text)) return list('key', text)
  if (stateNames.includes(canonicalState(text))) return list('state', text.toLowerCase())
  const [, word = '', value = ''] = /^(\w+)(?:\s+is\s+|\s*==?\s*|:\s*|\s+|$)(.*)$/is.exec(text) ?? []
  const kind = word.toLowerCase()
  if (!termKinds.includes(kind)) return [{ kind: comparison.test(text) ? 'variable' : 'id', value: text }]
  expect(/[^\s,]/.test(value), `a value after "${kind}"`, text)
  expect(!/^\w+\s+(is\s+not\s|!=|[<>]=?\s)/i.test(text), `"${kind}" and a value, without a comparison`, text)
  if (['state', 'key', 'parent', 'version'].includes(kind)) return list(kind, value.toLowerCase())
  if (kind !== 'at' || !Object.keys(names).length) return [{ kind, value }]
  const ids = Object.keys(names).filter((id) => id === value || names[id].toLowerCase() === value.toLowerCase())
  expect(ids.length > 0, 'the name or ID of an element in the diagram', value)
  return ids.map((id) => ({ kind, value: id }))
}

// intersect returns a filter for the instances that match both arguments. The extra fields go into the alternatives,
// so they never replace a top-level condition on the same field. They must not be fields of alternativeKinds.
export const intersect = (filter: InstanceFilter, extra: InstanceFilter): InstanceFilter => ({
  ...filter,
  $or: (filter.$or ?? [{}]).map((alternative) => ({ ...alternative, ...extra })),
})

// statesOf returns the states that a filter's state field lists, if any.
const statesOf = ({ state }: InstanceFilter) =>
  typeof state === 'string' ? [state] : (state as { $in?: string[] } | undefined)?.$in

// withState narrows a filter to one of stateNames. It returns undefined if the filter's own state excludes it.
export function withState(filter: InstanceFilter, name: string): InstanceFilter | undefined {
  const common = statesOf(states[name])!.filter((state) => statesOf(filter)?.includes(state) ?? true)
  return common.length ? ({ ...filter, ...states[name], state: anyOf(common) } as InstanceFilter) : undefined
}

// exactErrorFilter matches instances with an incident that has exactly this message. errorMessage alone also matches
// longer messages. The API's hash code is Java's String.hashCode.
export function exactErrorFilter(errorMessage: string): InstanceFilter {
  let hash = 0
  for (let i = 0; i < errorMessage.length; i++) hash = (Math.imul(hash, 31) + errorMessage.charCodeAt(i)) | 0
  return { errorMessage, incidentErrorHashCode: hash }
}
