// Users, groups, roles, tenants, mapping rules and authorizations.
import assert from 'node:assert/strict';
import { call, found, refused } from './calls.mjs';

// The plural of each member type, as used in operation names.
const plural = { User: 'Users', Client: 'Clients', MappingRule: 'MappingRules', Group: 'Groups', Role: 'Roles' };
const idOf = {
  User: { username: 'ada' },
  Client: { clientId: 'shop' },
  MappingRule: { mappingRuleId: 'staff' },
  Group: { groupId: 'it' },
  Role: { roleId: 'clerk' },
};

// Assigns, finds and unassigns one member of each type.
async function members(of, id, kinds) {
  for (const kind of kinds) {
    const [assign, unassign] =
      of === 'Role'
        ? [`assignRoleTo${kind}`, `unassignRoleFrom${kind}`]
        : [`assign${kind}To${of}`, `unassign${kind}From${of}`];
    const search = of === 'Tenant' && kind === 'Group' ? 'searchGroupIdsForTenant' : `search${plural[kind]}For${of}`;
    await call(assign, { ...id, ...idOf[kind] });
    await found(1, search, id);
    await call(unassign, { ...id, ...idOf[kind] });
    await found(0, search, id);
  }
}

export async function people() {
  await call('createAdminUser', { username: 'root', password: 'secret', name: 'Root', email: 'root@example.com' });
  await call('createUser', { username: 'ada', password: 'secret', name: 'Ada', email: 'ada@example.com' });
  await call('updateUser', { username: 'ada', name: 'Ada L.', email: 'ada@example.com' });
  assert.equal((await call('getUser', { username: 'ada' })).name, 'Ada L.');
  await found(2, 'searchUsers', {});

  await call('createMappingRule', { mappingRuleId: 'staff', name: 'Staff', claimName: 'unit', claimValue: 'staff' });
  await call('updateMappingRule', { mappingRuleId: 'staff', name: 'Staff', claimName: 'unit', claimValue: 'all' });
  assert.equal((await call('getMappingRule', { mappingRuleId: 'staff' })).claimValue, 'all');
  await found(1, 'searchMappingRule', {});

  const bodies = { Group: ['it', 'groupId'], Role: ['clerk', 'roleId'], Tenant: ['shop', 'tenantId'] };
  for (const [kind, [id, name]] of Object.entries(bodies)) {
    await call(`create${kind}`, { [name]: id, name: 'First' });
    await call(`update${kind}`, { [name]: id, name: 'Second', description: 'changed' });
    assert.equal((await call(`get${kind}`, { [name]: id })).name, 'Second');
    await found(1, `search${kind}s`, { filter: { [name]: id } });
  }
  await members('Group', { groupId: 'it' }, ['User', 'Client', 'MappingRule']);
  await members('Role', { roleId: 'clerk' }, ['User', 'Client', 'MappingRule', 'Group']);
  await members('Tenant', { tenantId: 'shop' }, ['User', 'Client', 'MappingRule', 'Group', 'Role']);
  await call('assignRoleToGroup', { roleId: 'clerk', groupId: 'it' });
  await found(1, 'searchRolesForGroup', { groupId: 'it' });

  const given = {
    ownerId: 'ada',
    ownerType: 'USER',
    resourceId: '*',
    resourceType: 'MESSAGE',
    permissionTypes: ['CREATE'],
  };
  const { authorizationKey } = await call('createAuthorization', given);
  await call('updateAuthorization', { authorizationKey, ...given, resourceId: 'paid' });
  assert.equal((await call('getAuthorization', { authorizationKey })).resourceId, 'paid');
  await found(1, 'searchAuthorizations', { filter: { ownerId: 'ada', ownerType: 'USER' } });
  await call('deleteAuthorization', { authorizationKey });

  const { auditLogKey } = await found(1, 'searchAuditLogs', {
    filter: { entityType: 'USER', operationType: 'UPDATE' },
  });
  await call('getAuditLog', { auditLogKey });
  for (const [kind, [id, name]] of Object.entries(bodies)) {
    await call(`delete${kind}`, { [name]: id });
    await refused(404, `get${kind}`, { [name]: id });
  }
  await call('deleteMappingRule', { mappingRuleId: 'staff' });
  await call('deleteUser', { username: 'ada' });
}
