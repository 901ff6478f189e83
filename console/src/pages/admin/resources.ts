import type { Suggest } from '../../api/filter-model'
import type { Authorization, OwnerType, ResourceType } from '../../api/identity'
import { can } from '../../api/server-info'
import { suggestProcesses } from '../../api/suggestions'
import { capitalize, formatEnum } from '../../lib/format'
import { suggestEntities } from './entity-kinds'

export const resourceLabels: Record<ResourceType, string> = {
  PROCESS_DEFINITION: 'Processes',
  DECISION_DEFINITION: 'Decisions',
  DECISION_REQUIREMENTS_DEFINITION: 'DRDs',
  USER_TASK: 'User tasks',
  RESOURCE: 'Resources',
  MESSAGE: 'Messages',
  DOCUMENT: 'Documents',
  CLUSTER_VARIABLE: 'Cluster variables',
  BATCH: 'Batch operations',
  USER: 'Users',
  GROUP: 'Groups',
  ROLE: 'Roles',
  TENANT: 'Tenants',
  MAPPING_RULE: 'Mapping rules',
  AUTHORIZATION: 'Authorizations',
  AUDIT_LOG: 'Audit log',
  SYSTEM: 'System',
  COMPONENT: 'Components',
  EXPRESSION: 'Expressions',
  GLOBAL_LISTENER: 'Listeners',
  BACKUP: 'Backups',
  EXPORTER: 'Exporters',
  SECRET: 'Secrets',
}
export const resourceOptions = Object.entries(resourceLabels) as [ResourceType, string][]

export const ownerTypes: OwnerType[] = ['ROLE', 'GROUP', 'USER', 'CLIENT', 'MAPPING_RULE']

// enumOptions returns the options of a SelectField for API constants.
export const enumOptions = <T extends string>(constants: readonly T[]) =>
  constants.map((c): [T, string] => [c, capitalize(formatEnum(c))])

const propertyLabels: Record<string, string> = {
  assignee: 'tasks assigned to the user',
  candidateUsers: 'tasks with the user as a candidate',
  candidateGroups: "tasks of the user's candidate groups",
}
export const describeProperty = (name: string) => propertyLabels[name] ?? name

// describeScope names the resources that an authorization applies to.
export const describeScope = (a: Authorization) =>
  a.resourcePropertyName ? describeProperty(a.resourcePropertyName) : a.resourceId === '*' ? 'all (*)' : a.resourceId

export const suggestResources = (type: ResourceType): Suggest =>
  type === 'PROCESS_DEFINITION' && can('searchProcessDefinitions') ? suggestProcesses : suggestEntities(type)
