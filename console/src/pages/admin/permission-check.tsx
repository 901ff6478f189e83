import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import {
  type Authorization,
  fetchMemberships,
  type Permission,
  type ResourceType,
  useCatalog,
} from '../../api/identity'
import { countMatches, fetchAll } from '../../api/list'
import { can } from '../../api/server-info'
import { Combobox } from '../../components/combobox'
import { InputField, SelectField } from '../../components/form-dialog'
import { QueryStatus } from '../../components/query-status'
import { formatEnum } from '../../lib/format'
import { suggestEntities } from './entity-kinds'
import { describeScope, enumOptions, resourceOptions } from './resources'

interface Question {
  username: string
  resourceType: ResourceType
  permission: Permission
  resourceId: string // empty for any resource
}

// checkPermission returns one line for each authorization that grants the permission, or one line if none does.
async function checkPermission({ username, resourceType, permission, resourceId }: Question) {
  if (!username) throw new Error('Enter a username.')
  const [memberships, authorizations] = await Promise.all([
    fetchMemberships('USER', username),
    fetchAll('searchAuthorizations', { filter: { resourceType } }),
  ])
  const sourceOf = (a: Authorization) => {
    if (a.ownerType === 'USER' && a.ownerId === username) return 'directly'
    const m = memberships.items.find((m) => m.type === a.ownerType && m.id === a.ownerId)
    return m && `through the ${formatEnum(m.type)} ${m.id}${m.viaId ? ` of the group ${m.viaId}` : ''}`
  }
  const coversResource = (a: Authorization) => a.resourceId === '*' || (!!resourceId && a.resourceId === resourceId)
  const grants = authorizations
    .filter((a) => a.permissionTypes.includes(permission) && sourceOf(a))
    .filter((a) => !resourceId || a.resourcePropertyName || coversResource(a))
    .map((a) => `${sourceOf(a)}${coversResource(a) ? '' : `, but only for ${describeScope(a)}`}.`)
  if (grants.length) return grants.map((text) => ({ tone: 'run', verdict: 'Granted', text }))

  const unknown = (text: string) => [{ tone: 'wait', verdict: 'Unknown.', text }]
  if (!can('searchUsers') || memberships.restricted.some((type) => type !== 'TENANT'))
    return unknown('The permission may come from a token claim, or from a group or role that you cannot read.')
  if (!(await countMatches('searchUsers', { username })).totalItems) return unknown(`No user ${username} was found.`)
  return [{ tone: 'error', verdict: 'Denied.', text: 'No authorization grants this permission.' }]
}

// PermissionCheck shows whether a user has a permission, and through which role or group.
export function PermissionCheck() {
  const catalog = useCatalog()
  const check = useMutation({ mutationFn: checkPermission })
  const [resourceType, setResourceType] = useState<ResourceType>('PROCESS_DEFINITION')
  const [selected, select] = useState<Permission>()
  if (!catalog.data) return <QueryStatus query={catalog} subject="the permission types" />
  const permissions = catalog.data.permissions[resourceType]
  const permission = permissions.find((p) => p === selected) ?? permissions[0]
  return (
    <form
      className="permission-check card form"
      aria-label="Check permission"
      onChange={check.reset}
      onSubmit={(e) => {
        e.preventDefault()
        const read = (name: string) => String(new FormData(e.currentTarget).get(name)).trim()
        check.mutate({ username: read('username'), resourceId: read('resourceId'), resourceType, permission })
      }}
    >
      <div className="field-grid">
        <Combobox label="User" name="username" suggest={suggestEntities('USER')} onChange={check.reset} />
        <SelectField label="Resource type" value={resourceType} options={resourceOptions} onChange={setResourceType} />
        <SelectField label="Permission" value={permission} options={enumOptions(permissions)} onChange={select} />
        <InputField
          label="Resource ID"
          name="resourceId"
          placeholder="optional"
          required={false}
          onInput={check.reset}
        />
      </div>
      <button className="btn primary" type="submit" disabled={check.isPending}>
        Check permission
      </button>
      <div role="status">
        {check.error && <p className="error">The check failed. {check.error.message}</p>}
        {check.data?.map(({ tone, verdict, text }, i) => (
          <p key={i}>
            <b className={`state ${tone}`}>{verdict}</b> {text}
          </p>
        ))}
      </div>
    </form>
  )
}
