import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { useApi, useCommand } from '../../api/query'
import { Checkbox } from '../../components/checkbox'
import { capitalize, formatEnum } from '../../lib/format'
import { PermissionCheck } from './permission-check'

type Authorization = Schemas['AuthorizationResult']
type Permission = Schemas['PermissionTypeEnum']
// Resource is a resource type that authorizations apply to.
type Resource = Schemas['ResourceTypeEnum']
// MatrixCell identifies an owner and a resource type in the authorization matrix.
interface MatrixCell {
  type: Schemas['OwnerTypeEnum']
  id: string
  resource: Resource
}

const resourceLabels: Partial<Record<Resource, string>> = {
  PROCESS_DEFINITION: 'Processes',
  DECISION_DEFINITION: 'Decisions',
  DECISION_REQUIREMENTS_DEFINITION: 'DRDs',
  USER_TASK: 'User tasks',
  RESOURCE: 'Resources',
  MESSAGE: 'Messages',
  DOCUMENT: 'Documents',
  CLUSTER_VARIABLE: 'Variables',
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
}
const ownerTypes: [Schemas['OwnerTypeEnum'], string][] = [
  ['ROLE', 'Roles'],
  ['GROUP', 'Groups'],
  ['CLIENT', 'Clients'],
  ['MAPPING_RULE', 'Mapping rules'],
  ['USER', 'Users'],
]

// Authorizations shows a matrix of owners and resource types. The available permissions are derived from the existing
// authorizations, because the admin role has all of them.
export function Authorizations() {
  const authorizations = useApi('searchAuthorizations', { body: { page: { limit: 5000 } } }).data?.items ?? []
  const [selected, select] = useState<MatrixCell>()
  const availablePermissions = new Map<Resource, Permission[]>()
  for (const a of authorizations)
    availablePermissions.set(a.resourceType, [
      ...new Set([...(availablePermissions.get(a.resourceType) ?? []), ...a.permissionTypes]),
    ])
  const resources = (Object.keys(resourceLabels) as Resource[]).filter((r) => availablePermissions.has(r))
  const rows = ownerTypes
    .map(([type, title]) => ({
      title,
      type,
      ids: [...new Set(authorizations.filter((a) => a.ownerType === type).map((a) => a.ownerId))].sort(),
    }))
    .filter((g) => g.ids.length)
  return (
    <section className="authorizations" aria-label="Authorizations">
      <div>
        <h1>Authorizations</h1>
        <PermissionCheck
          authorizations={authorizations}
          availablePermissions={availablePermissions}
          resourceLabels={resourceLabels}
        />
        <p className="legend">
          {(['read', 'some', 'most', 'all'] as const).map((s) => (
            <span key={s}>
              <i className={`coverage ${s}`} />
              {s}
            </span>
          ))}
          <span>
            <i className="coverage read only" />
            only some resources
          </span>
        </p>
        <div className="card matrix" tabIndex={0} role="region" aria-label="Permission matrix">
          <table>
            <thead>
              <tr>
                <th scope="col">Owner</th>
                {resources.map((r) => (
                  <th scope="col" key={r}>
                    {resourceLabels[r]}
                  </th>
                ))}
              </tr>
            </thead>
            {rows.map((g) => (
              <tbody key={g.type}>
                <tr className="group">
                  <th colSpan={resources.length + 1} scope="rowgroup">
                    {g.title}
                  </th>
                </tr>
                {g.ids.map((id) => (
                  <tr key={id} className={selected?.id === id && selected.type === g.type ? 'is-selected' : ''}>
                    <th scope="row" className="truncate">
                      {id}
                    </th>
                    {resources.map((r) => {
                      const granted = authorizations.filter(
                        (a) => a.ownerType === g.type && a.ownerId === id && a.resourceType === r,
                      )
                      const { coverage, isRestricted } = coverageOf(granted, availablePermissions.get(r)!)
                      return (
                        <td key={r}>
                          <button
                            aria-label={
                              `${id}, ${resourceLabels[r]}: ${coverage || 'none'}` +
                              `${isRestricted ? ', only some resources' : ''}`
                            }
                            aria-pressed={selected?.id === id && selected.type === g.type && selected.resource === r}
                            onClick={() => select({ type: g.type, id, resource: r })}
                          >
                            <i className={coverage ? `coverage ${coverage}${isRestricted ? ' only' : ''}` : 'none'} />
                          </button>
                        </td>
                      )
                    })}
                  </tr>
                ))}
              </tbody>
            ))}
          </table>
        </div>
      </div>
      {selected && (
        <PermissionEditor
          key={`${selected.type} ${selected.id} ${selected.resource}`}
          selected={selected}
          authorizations={authorizations}
          availablePermissions={availablePermissions.get(selected.resource)!}
        />
      )}
    </section>
  )
}

// coverageOf returns the extent of the granted permissions, and whether they apply only to specific resources.
function coverageOf(granted: Authorization[], availablePermissions: Permission[]) {
  const permissions = new Set(granted.flatMap((a) => a.permissionTypes))
  const isRestricted = granted.length > 0 && granted.every((a) => a.resourceId !== '*')
  if (!permissions.size) return { coverage: '', isRestricted }
  if (permissions.size >= availablePermissions.length) return { coverage: 'all', isRestricted }
  if ([...permissions].every((p) => p.startsWith('READ'))) return { coverage: 'read', isRestricted }
  return { coverage: permissions.size > availablePermissions.length / 2 ? 'most' : 'some', isRestricted }
}

// PermissionEditor edits one owner's permissions for one resource type, per resource ID.
function PermissionEditor({
  selected,
  authorizations,
  availablePermissions,
}: {
  selected: MatrixCell
  authorizations: Authorization[]
  availablePermissions: Permission[]
}) {
  const granted = authorizations.filter(
    (a) => a.ownerType === selected.type && a.ownerId === selected.id && a.resourceType === selected.resource,
  )
  const [resourceId, setResourceId] = useState(granted[0]?.resourceId ?? '*')
  const [adding, setAdding] = useState('')
  const existing = granted.find((a) => a.resourceId === resourceId)
  const [edited, setEdited] = useState<Set<Permission>>()
  const permissions = edited ?? new Set(existing?.permissionTypes ?? [])
  const save = useCommand(async () => {
    const body = {
      ownerId: selected.id,
      ownerType: selected.type,
      resourceId: resourceId,
      resourceType: selected.resource,
      permissionTypes: [...permissions],
    }
    if (existing && !permissions.size)
      await callApi('deleteAuthorization', { path: { authorizationKey: existing.authorizationKey } })
    else if (existing)
      await callApi('updateAuthorization', { path: { authorizationKey: existing.authorizationKey }, body })
    else await callApi('createAuthorization', { body })
    setEdited(undefined)
  }, 'Permissions saved.')
  const toggle = (p: Permission) => {
    const next = new Set(permissions)
    if (!next.delete(p)) next.add(p)
    setEdited(next)
  }
  return (
    <aside aria-label="Permissions">
      <h2>{resourceLabels[selected.resource]}</h2>
      <p className="muted">Permissions of {selected.id}</p>
      <div className="resource-ids">
        Resource{' '}
        {[...new Set([...granted.map((a) => a.resourceId ?? ''), resourceId])].filter(Boolean).map((r) => (
          <button
            key={r}
            className="pill"
            aria-pressed={r === resourceId}
            onClick={() => {
              setResourceId(r)
              setEdited(undefined)
            }}
          >
            {r === '*' ? 'all' : r}
          </button>
        ))}
      </div>
      <form
        className="flex-row"
        onSubmit={(e) => {
          e.preventDefault()
          setResourceId(adding)
          setEdited(new Set())
          setAdding('')
        }}
      >
        <input
          className="input grow"
          aria-label="Additional resource ID"
          placeholder="Additional resource ID"
          required
          value={adding}
          onInput={(e) => setAdding(e.currentTarget.value)}
        />
        <button className="btn small" type="submit">
          Add
        </button>
      </form>
      <ul>
        {availablePermissions.map((p) => (
          <li key={p}>
            <Checkbox checked={permissions.has(p)} label={formatEnum(p)} onChange={() => toggle(p)} />
            <span>
              {capitalize(formatEnum(p))}
              <small className="mono">{p}</small>
            </span>
          </li>
        ))}
      </ul>
      <div className="flex-row">
        <button
          className="btn primary"
          disabled={!edited || save.isPending || (!existing && !permissions.size)}
          onClick={() => save.mutate()}
        >
          Save
        </button>
        {edited && (
          <button className="btn plain" onClick={() => setEdited(undefined)}>
            Discard
          </button>
        )}
      </div>
    </aside>
  )
}
