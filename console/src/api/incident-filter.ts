import type { Term } from '../lib/filter-terms'
import { describeIncident, formatCount, formatEnum } from '../lib/format'
import type { Schemas } from './client'
import type { IncidentGroup } from './console-statistics'
import { dateField, enumField, exactField, type FilterModel, keyField, textField } from './filter-model'
import { enums } from './routes'
import { suggestProcesses } from './suggestions'
import { showsMultipleTenants } from './tenant'

export type IncidentFilter = Schemas['IncidentFilter']

export const incidentFilterModel: FilterModel<IncidentFilter> = {
  fields: {
    process: exactField('Process', 'processDefinitionId', suggestProcesses),
    element: exactField('Element ID', 'elementId'),
    error: textField('Error message', 'errorMessage'),
    created: dateField('Created', 'creationTime'),
    state: enumField('State', 'state', ['ACTIVE', 'RESOLVED']),
    type: enumField('Error type', 'errorType', enums.IncidentErrorTypeEnum),
    instance: keyField('Process instance key', 'processInstanceKey'),
    tenant: { ...exactField('Tenant', 'tenantId'), picker: undefined },
  },
  defaultKind: 'error',
  hint: 'Type a part of an error message, or a condition such as created today',
  finish: (filter) => ({ state: 'ACTIVE', ...filter }),
}

// causeTerms returns the conditions that select the incidents of a group.
export const causeTerms = (group: IncidentGroup): Term[] =>
  [
    { kind: 'process', value: group.processDefinitionId },
    { kind: 'element', value: group.elementId },
    { kind: 'type', value: formatEnum(group.errorType) },
    { kind: 'tenant', value: showsMultipleTenants() ? group.tenantId : '' },
  ].filter((term) => term.value)

// causeUrl returns the address of a group's incidents. It also identifies the group.
export const causeUrl = (group: IncidentGroup) =>
  `/incidents?${new URLSearchParams(causeTerms(group).map((t) => [t.kind, t.value]))}`

// describeCause returns the texts that name a group.
export function describeCause(group: IncidentGroup) {
  const { title, details } = describeIncident(group.errorType, group.errorMessage)
  const [firstLine] = details.split('\n')
  const example = firstLine && `, such as: ${firstLine}`
  const names = [
    group.elementName || group.elementId,
    group.processName || group.processDefinitionId,
    showsMultipleTenants() && group.tenantId,
  ]
  return {
    title,
    place: names.filter(Boolean).join(', '),
    details: group.messages > 1 ? `${formatCount(group.messages)} different messages${example}` : firstLine,
  }
}
