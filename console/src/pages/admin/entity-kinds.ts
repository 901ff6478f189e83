import type { Operation } from '../../api/client'

// EntityKind describes the API operations and fields of an identity entity, such as a user or a role.
export interface EntityKind {
  path: string
  name: string // menu label
  singular: string
  id: string // name of the ID field
  search: Operation
  create: Operation
  remove: Operation
  fields: { name: string; label: string; secret?: boolean; optional?: boolean }[] // inputs for creation
  members?: { name: string; id: string; search: Operation; add: Operation; remove: Operation }[]
}

// commonFields lists the form fields that groups, roles and tenants share.
const commonFields = [
  { name: 'name', label: 'Name' },
  { name: 'description', label: 'Description', optional: true },
]

// kindWithMembers builds the EntityKind for groups, roles or tenants. kinds lists the member types.
const kindWithMembers = (singular: 'Group' | 'Role' | 'Tenant', kinds: string[]): EntityKind => {
  const id = singular.toLowerCase() + 'Id'
  const member: Record<string, [string, string]> = {
    User: ['Users', 'username'],
    Group: ['Groups', 'groupId'],
    Role: ['Roles', 'roleId'],
    Client: ['Clients', 'clientId'],
    MappingRule: ['Mapping rules', 'mappingRuleId'],
  }
  return {
    path: singular.toLowerCase() + 's',
    name: singular + 's',
    singular: singular.toLowerCase(),
    id,
    search: `search${singular}s` as Operation,
    create: `create${singular}` as Operation,
    remove: `delete${singular}` as Operation,
    fields: [{ name: id, label: 'ID' }, ...commonFields],
    members: kinds.map((m) => ({
      name: member[m][0],
      id: member[m][1],
      search: (singular === 'Tenant' && m === 'Group'
        ? 'searchGroupIdsForTenant'
        : `search${m}sFor${singular}`) as Operation,
      // The operation IDs for roles use a different word order.
      add: (singular === 'Role' ? `assignRoleTo${m}` : `assign${m}To${singular}`) as Operation,
      remove: (singular === 'Role' ? `unassignRoleFrom${m}` : `unassign${m}From${singular}`) as Operation,
    })),
  }
}

// entityKinds describes the identity entities, such as users, that the admin pages manage.
export const entityKinds: EntityKind[] = [
  {
    path: 'users',
    name: 'Users',
    singular: 'user',
    id: 'username',
    search: 'searchUsers',
    create: 'createUser',
    remove: 'deleteUser',
    fields: [
      { name: 'username', label: 'Username' },
      { name: 'name', label: 'Name' },
      { name: 'email', label: 'Email', optional: true },
      { name: 'password', label: 'Password', secret: true },
    ],
  },
  kindWithMembers('Group', ['User', 'Client', 'MappingRule']),
  kindWithMembers('Role', ['User', 'Group', 'Client', 'MappingRule']),
  kindWithMembers('Tenant', ['User', 'Group', 'Role', 'Client', 'MappingRule']),
  {
    path: 'mapping-rules',
    name: 'Mapping rules',
    singular: 'mapping rule',
    id: 'mappingRuleId',
    search: 'searchMappingRule',
    create: 'createMappingRule',
    remove: 'deleteMappingRule',
    fields: [
      { name: 'mappingRuleId', label: 'ID' },
      { name: 'name', label: 'Name' },
      { name: 'claimName', label: 'Claim' },
      { name: 'claimValue', label: 'Claim value' },
    ],
  },
]
