import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { useApi, useCommand } from '../../api/query'
import { formatEnum } from '../../lib/format'

type Authorization = Schemas['AuthorizationResult']
// Resource is a resource type that authorizations apply to.
type Resource = Schemas['ResourceTypeEnum']
type Permission = Schemas['PermissionTypeEnum']

// explainGrant describes how an authorization applies to a user. It returns undefined if it does not apply.
async function explainGrant(username: string, a: Authorization): Promise<string | undefined> {
  const page = { page: { limit: 10_000 } }
  const inGroup = async (groupId: string) =>
    (await callApi('searchUsersForGroup', { path: { groupId }, body: page })).items.some((u) => u.username === username)
  if (a.ownerType === 'USER') return a.ownerId === username ? 'directly' : undefined
  if (a.ownerType === 'GROUP') return (await inGroup(a.ownerId)) ? `through the group ${a.ownerId}` : undefined
  if (a.ownerType !== 'ROLE') return undefined
  const roleId = a.ownerId
  if (
    (await callApi('searchUsersForRole', { path: { roleId }, body: page })).items.some((u) => u.username === username)
  )
    return `through the role ${roleId}`
  for (const { groupId } of (await callApi('searchGroupsForRole', { path: { roleId }, body: page })).items) {
    if (await inGroup(groupId)) return `through the role ${roleId} of the group ${groupId}`
  }
}

interface PermissionCheckProps {
  authorizations: Authorization[]
  availablePermissions: Map<Resource, Permission[]>
  resourceLabels: Partial<Record<Resource, string>>
}

// PermissionCheck shows whether a user has a permission, and through which role or group.
export function PermissionCheck({ authorizations, availablePermissions, resourceLabels }: PermissionCheckProps) {
  const users = useApi('searchUsers', { body: { page: { limit: 1000 } } }).data?.items ?? []
  const [username, setUsername] = useState('')
  const [resource, setResource] = useState<Resource>('PROCESS_DEFINITION')
  const [permission, setPermission] = useState<Permission>()
  const [id, setId] = useState('')
  const [result, setResult] = useState<{ isAllowed: boolean; text: string }>()
  const permissions = availablePermissions.get(resource) ?? []
  const checkedPermission = permission && permissions.includes(permission) ? permission : permissions[0]
  const find = useCommand(async () => {
    setResult(undefined)
    const matching = authorizations.filter(
      (a) =>
        a.resourceType === resource &&
        a.permissionTypes.includes(checkedPermission) &&
        (!id || a.resourceId === '*' || a.resourceId === id),
    )
    const grants = await Promise.all(
      matching.map(
        async (a) => [a.resourceId === '*' ? 'all' : (a.resourceId ?? ''), await explainGrant(username, a)] as const,
      ),
    )
    const results = grants.filter(([, explanation]) => explanation)
    const first = results.find(([resourceId]) => resourceId === 'all') ?? results[0]
    if (!first)
      return setResult({
        isAllowed: false,
        text: users.some((p) => p.username === username)
          ? 'No authorization grants this permission.'
          : `There is no user ${username}.`,
      })
    const only =
      first[0] === 'all' ? '' : `, but only for ${[...new Set(results.map(([resourceId]) => resourceId))].join(', ')}`
    setResult({ isAllowed: true, text: `${first[1]}${id ? '' : only}.` })
  })
  const verdict = result?.isAllowed ? 'Granted' : 'Denied.'
  const updateInput = (change: () => void) => {
    change()
    setResult(undefined)
  }
  return (
    <form
      className="permission-check card"
      aria-label="Check permission"
      onSubmit={(e) => {
        e.preventDefault()
        find.mutate()
      }}
    >
      <span>User</span>
      <input
        className="input"
        aria-label="User"
        list="people"
        placeholder="username"
        required
        value={username}
        onInput={(e) => updateInput(() => setUsername(e.currentTarget.value.trim()))}
      />
      <datalist id="people">
        {users.map((p) => (
          <option key={p.username} value={p.username}>
            {p.name}
          </option>
        ))}
      </datalist>
      <select
        className="input"
        aria-label="Permission"
        value={checkedPermission}
        onChange={(e) => updateInput(() => setPermission(e.currentTarget.value as Permission))}
      >
        {permissions.map((p) => (
          <option key={p} value={p}>
            {formatEnum(p)}
          </option>
        ))}
      </select>
      <span>on</span>
      <select
        className="input"
        aria-label="Resource type"
        value={resource}
        onChange={(e) => updateInput(() => setResource(e.currentTarget.value as Resource))}
      >
        {[...availablePermissions.keys()].map((r) => (
          <option key={r} value={r}>
            {resourceLabels[r] ?? formatEnum(r)}
          </option>
        ))}
      </select>
      <input
        className="input"
        aria-label="Resource ID"
        placeholder="ID (optional)"
        value={id}
        onInput={(e) => updateInput(() => setId(e.currentTarget.value.trim()))}
      />
      <button className="btn" type="submit" disabled={find.isPending || !checkedPermission}>
        Check permission
      </button>
      <p role="status">
        {result && (
          <>
            <b className={`state ${result.isAllowed ? 'run' : 'error'}`}>{verdict}</b> {result.text}
          </>
        )}
      </p>
    </form>
  )
}
