import { callApi, type Operation } from '../../api/client'
import { containsText, likeQuery } from '../../api/filter-conditions'
import type { Suggest } from '../../api/filter-model'
import type { ContainerType, IdentityType } from '../../api/identity'
import { can } from '../../api/server-info'
import { capitalize, formatEnum } from '../../lib/format'

// Entity is a user, group, role, tenant or mapping rule.
export type Entity = Record<string, string | null>

interface EntityField {
  name: string
  label: string
  isOptional?: boolean
}

// EntityKind describes the API operations and fields of an identity entity, such as a user or a role.
export interface EntityKind {
  type: IdentityType
  path: string
  name: string // menu label
  singular: string
  id: string // name of the ID field
  idLabel: string
  fields: EntityField[] // the editable fields
  // All kinds have operations of the same shape, so they are typed as those of users.
  search: 'searchUsers'
  get: 'getUser'
  create: Operation
  update: Operation
  remove: Operation
}

// nounOf returns a type as operation IDs spell it, such as "MappingRule".
const nounOf = (type: IdentityType) => formatEnum(type).split(' ').map(capitalize).join('')

export const idFields: Record<IdentityType, string> = {
  USER: 'username',
  GROUP: 'groupId',
  ROLE: 'roleId',
  TENANT: 'tenantId',
  CLIENT: 'clientId',
  MAPPING_RULE: 'mappingRuleId',
}

const defineKind = (type: IdentityType, ...fields: EntityField[]): EntityKind => ({
  type,
  path: formatEnum(type).replace(' ', '-') + 's',
  name: capitalize(formatEnum(type)) + 's',
  singular: formatEnum(type),
  id: idFields[type],
  idLabel: type === 'USER' ? 'Username' : 'ID',
  fields: [{ name: 'name', label: 'Name', isOptional: type === 'USER' }, ...fields],
  search: (type === 'MAPPING_RULE' ? 'searchMappingRule' : `search${nounOf(type)}s`) as 'searchUsers',
  get: `get${nounOf(type)}` as 'getUser',
  create: `create${nounOf(type)}` as Operation,
  update: `update${nounOf(type)}` as Operation,
  remove: `delete${nounOf(type)}` as Operation,
})

const description = { name: 'description', label: 'Description', isOptional: true }

export const entityKinds = [
  defineKind('USER', { name: 'email', label: 'Email', isOptional: true }),
  defineKind('GROUP', description),
  defineKind('ROLE', description),
  defineKind('TENANT', description),
  defineKind('MAPPING_RULE', { name: 'claimName', label: 'Claim' }, { name: 'claimValue', label: 'Claim value' }),
]

// readableKind returns undefined for clients, which are not stored, and for kinds that the user cannot read.
const readableKind = (type?: string | null) => entityKinds.find((k) => k.type === type && can(k.search))

// entityHref returns the page of an entity, if the user can open one.
export function entityHref(type: string | null, id: string) {
  const kind = readableKind(type)
  return kind && `/admin/${kind.path}/${encodeURIComponent(id)}`
}

// callEntityApi calls an operation of any kind without its specific types.
export const callEntityApi = (operation: Operation, request: object): Promise<unknown> =>
  callApi(operation as 'searchUsers', request)

export const memberTypes: Record<ContainerType, IdentityType[]> = {
  GROUP: ['USER', 'CLIENT', 'MAPPING_RULE'],
  ROLE: ['USER', 'GROUP', 'CLIENT', 'MAPPING_RULE'],
  TENANT: ['USER', 'GROUP', 'ROLE', 'CLIENT', 'MAPPING_RULE'],
}

// membershipOperations returns the operations on one type of member of a group, role or tenant.
export function membershipOperations(containerType: ContainerType, memberType: IdentityType) {
  const [container, member] = [nounOf(containerType), nounOf(memberType)]
  const [subject, target] = containerType === 'ROLE' ? [container, member] : [member, container]
  const listed = containerType === 'TENANT' && memberType === 'GROUP' ? 'GroupId' : member
  return {
    search: `search${listed}sFor${container}` as 'searchUsersForGroup',
    add: `assign${subject}To${target}` as Operation,
    remove: `unassign${subject}From${target}` as Operation,
  }
}

// textSearch returns the parts of a request that match a part of the ID, name or email address.
export function textSearch(type: IdentityType, text = '') {
  if (!text || type === 'TENANT') return { query: likeQuery(text) }
  const fields = [idFields[type], 'name', ...(type === 'USER' ? ['email'] : [])]
  return { filter: { $or: fields.map((field) => ({ [field]: containsText(text) })) } }
}

// suggestEntities offers the IDs of the matching entities of a type.
export const suggestEntities =
  (type: string): Suggest =>
  async (text, signal) => {
    const kind = readableKind(type)
    if (!kind) return { items: [], page: { totalItems: 0 } }
    const { query, filter } = textSearch(kind.type, text)
    const { items, page } = await callApi(kind.search, { query, body: { filter, page: { limit: 20 } } }, signal)
    return { items: items.map((e: Entity) => ({ value: e[kind.id]!, label: e.name })), page }
  }
