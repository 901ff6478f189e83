import { useMemo } from 'react'
import { Link } from 'wouter'
import { type Authorization, type Permission, type ResourceType, useCatalog } from '../../api/identity'
import { completeList, useAll } from '../../api/list'
import { DataList } from '../../components/data-list'
import { combineQueries } from '../../components/query-status'
import { formatEnum } from '../../lib/format'
import { resourceLabels, resourceOptions } from './resources'

const ownerKey = (a: Authorization) => `${a.ownerType} ${a.ownerId}`

function groupByOwner(authorizations: Authorization[]) {
  const groups: Record<string, Authorization[]> = {}
  for (const a of authorizations) {
    groups[ownerKey(a)] ??= []
    groups[ownerKey(a)].push(a)
  }
  return Object.keys(groups)
    .sort()
    .map((key) => groups[key])
}

// AuthorizationMatrix summarizes all authorizations by owner and resource type. Each cell links to its authorizations.
export function AuthorizationMatrix() {
  const all = useAll('searchAuthorizations', {})
  const catalog = useCatalog()
  const owners = useMemo(() => all.data && groupByOwner(all.data), [all.data])
  return (
    <DataList
      label="Permission matrix"
      noun="owner"
      className="card matrix"
      summary=" with authorizations"
      list={completeList(combineQueries(all, catalog), catalog.data && owners)}
      rowKey={([a]) => ownerKey(a)}
      actions={
        <p className="legend">
          {['read', 'some', 'most', 'all'].map((c) => (
            <span key={c}>
              <i className={`coverage ${c}`} />
              {c}
            </span>
          ))}
          <span>
            <i className="coverage some only" />
            only some resources
          </span>
        </p>
      }
      columns={[
        {
          header: 'Owner',
          className: 'truncate',
          cell: ([a]) => (
            <>
              <b>{a.ownerId}</b> <span className="faint">{formatEnum(a.ownerType)}</span>
            </>
          ),
        },
        ...resourceOptions.map(([type, header]) => ({
          header,
          cell: (owned: Authorization[]) => (
            <MatrixCell owned={owned} type={type} available={catalog.data!.permissions[type]} />
          ),
        })),
      ]}
    />
  )
}

function MatrixCell({
  owned,
  type,
  available,
}: {
  owned: Authorization[]
  type: ResourceType
  available: Permission[]
}) {
  const [{ ownerId, ownerType }] = owned
  const granted = owned.filter((a) => a.resourceType === type)
  const permissions = [...new Set(granted.flatMap((a) => a.permissionTypes))]
  const isRestricted = permissions.some(
    (p) => !granted.some((a) => a.resourceId === '*' && a.permissionTypes.includes(p)),
  )
  const coverage = coverageOf(permissions, available)
  const label = `${ownerId}, ${resourceLabels[type]}: ${coverage}${isRestricted ? ', only some resources' : ''}`
  const filter = new URLSearchParams({ 'owner-type': formatEnum(ownerType), owner: ownerId, type: formatEnum(type) })
  return (
    <Link href={`/admin/authorizations?${filter}`} aria-label={label} title={label}>
      <i className={`coverage ${coverage}${isRestricted ? ' only' : ''}`} />
    </Link>
  )
}

function coverageOf(granted: Permission[], available: Permission[]) {
  if (!granted.length) return 'none'
  if (granted.every((p) => p.startsWith('READ'))) return 'read'
  if (granted.length === available.length) return 'all'
  return granted.length > available.length / 2 ? 'most' : 'some'
}
