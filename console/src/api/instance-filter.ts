// This file validates the terms of an instance filter and compiles them to the filter of the API.

import { type Term, termValues } from '../lib/filter-terms'
import type { Schemas } from './client'
import { anyOf, containsText, dateFilter, expect, parseId, parseKey, parseVersion } from './filter-conditions'
import { type FilterField, type FilterModel, parseCondition, variableField } from './filter-model'

export type InstanceFilter = Schemas['ProcessInstanceFilter']

// states maps the state names of the filter box to API filters.
const states: Record<string, InstanceFilter> = {
  active: { state: 'ACTIVE' },
  incident: { state: 'ACTIVE', hasIncident: true },
  suspended: { state: 'SUSPENDED' },
  unfinished: { state: { $in: ['ACTIVE', 'SUSPENDED'] } },
  completed: { state: 'COMPLETED' },
  canceled: { state: 'TERMINATED' },
  finished: { state: { $in: ['COMPLETED', 'TERMINATED'] } },
}
const stateNames = Object.keys(states)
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

function parseState(text: string): InstanceFilter {
  expect(stateNames.includes(canonicalState(text)), `one of the states ${stateNames.join(', ')}`, text)
  return states[canonicalState(text)]
}

type Field = FilterField<InstanceFilter>

// listField combines several values with $in.
const listField = (label: string, name: keyof InstanceFilter, parse: (text: string) => unknown): Field => ({
  label,
  toFilter: (values) => ({ [name]: anyOf(values.map(parse)) }),
})

// alternativeField combines several values with $or.
const alternativeField = (label: string, parse: (text: string) => InstanceFilter, picker?: Field['picker']): Field => ({
  label,
  picker,
  toFilter: (values) => (values.length > 1 ? { $or: values.map(parse) } : parse(values[0])),
})

export const instanceFilterModel: FilterModel<InstanceFilter> = {
  fields: {
    state: { ...alternativeField('State', parseState, 'choice'), choices: stateNames },
    started: alternativeField('Started', (text) => ({ startDate: dateFilter(text) }), 'date'),
    ended: alternativeField('Finished', (text) => ({ endDate: dateFilter(text) }), 'date'),
    variable: variableField('Variable', 'variables'),
    id: alternativeField('Business ID', (text) => ({ businessId: containsText(text) }), 'text'),
    error: alternativeField('Error message', (text) => ({ errorMessage: containsText(text) }), 'text'),
    tag: alternativeField('Tag', (text) => ({ tags: [expect(!/[\s,]/.test(text), 'one tag', text)] })),
    retries: alternativeField('Retries left', (text) => ({
      hasRetriesLeft: expect(/^(yes|no)$/.test(text), 'yes or no', text) === 'yes',
    })),
    process: listField('Process', 'processDefinitionId', parseId),
    version: listField('Version', 'processDefinitionVersion', parseVersion),
    at: listField('Element', 'elementId', parseId),
    key: listField('Key', 'processInstanceKey', parseKey),
    parent: listField('Parent instance', 'parentProcessInstanceKey', parseKey),
    batch: listField('Batch operation', 'batchOperationKey', parseId),
    tenant: listField('Tenant', 'tenantId', parseId),
  },
  defaultKind: 'id',
  hint: 'Add a condition, such as state incident, started today or VARIABLE is VALUE',
  parse: (text) => parseInput(text, {}),
  finish(filter, terms) {
    const includesFinished =
      termValues(terms, 'ended').length || termValues(terms, 'state').some((s) => withState(parseState(s), 'finished'))
    return filter.elementId && !includesFinished ? { ...filter, elementInstanceState: 'ACTIVE' } : filter
  },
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
  const { kind, value } = parseCondition(instanceFilterModel, text)
  if (['state', 'key', 'parent', 'version'].includes(kind)) return list(kind, value.toLowerCase())
  if (kind !== 'at' || !Object.keys(names).length) return [{ kind, value }]
  const ids = Object.keys(names).filter((id) => id === value || names[id].toLowerCase() === value.toLowerCase())
  expect(ids.length > 0, 'the name or ID of an element in the diagram', value)
  return ids.map((id) => ({ kind, value: id }))
}

// intersect returns a filter for the instances that match both arguments. The extra fields go into the alternatives,
// so they never replace a top-level condition on the same field. They must not be alternative fields.
export const intersect = (filter: InstanceFilter, extra: InstanceFilter): InstanceFilter => ({
  ...filter,
  $or: (filter.$or ?? [{}]).map((alternative) => ({ ...alternative, ...extra })),
})

// forBatchOperation moves a condition on the parent into the alternatives. Some batch operations ignore it at the top
// level, and would then apply to more instances than the list shows.
export const forBatchOperation = ({ parentProcessInstanceKey, ...filter }: InstanceFilter): InstanceFilter =>
  parentProcessInstanceKey ? intersect(filter, { parentProcessInstanceKey }) : filter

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
