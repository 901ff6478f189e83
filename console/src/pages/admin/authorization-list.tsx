import { type ReactNode, useState } from 'react'
import { callApi } from '../../api/client'
import { type Authorization, useCatalog } from '../../api/identity'
import { type FilterOf, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { QueryStatus } from '../../components/query-status'
import { formatEnum } from '../../lib/format'
import { AuthorizationDialog } from './authorization-dialog'
import { entityHref } from './entity-kinds'
import { OptionalLink, RowActions } from './layout'
import { describeScope, resourceLabels } from './resources'

interface AuthorizationListProps {
  filter?: FilterOf<'searchAuthorizations'> // also provides the defaults of a new authorization
  filterError?: string
  toolbar?: ReactNode
  hidesOwner?: boolean
}

const describePermissions = (a: Authorization) => a.permissionTypes.map(formatEnum).join(', ')
const describeTarget = (a: Authorization) => `${resourceLabels[a.resourceType]}, ${describeScope(a)}`

const remove = (a: Authorization) =>
  confirmAction({
    action: 'Delete authorization',
    effect:
      `It grants the ${formatEnum(a.ownerType)} ${a.ownerId} these permissions on ${describeTarget(a)}: ` +
      `${describePermissions(a)}. Access that depends on it ends immediately.`,
    run: () => callApi('deleteAuthorization', { path: { authorizationKey: a.authorizationKey } }),
    success: 'Authorization deleted.',
  })

// AuthorizationList lists, creates, edits and deletes authorizations.
export function AuthorizationList({ filter, filterError, toolbar, hidesOwner }: AuthorizationListProps) {
  const list = useList('searchAuthorizations', {
    filter,
    filterError,
    sort: [
      { field: 'ownerId', order: 'ASC' },
      { field: 'resourceType', order: 'ASC' },
    ],
  })
  const catalog = useCatalog()
  const [edited, edit] = useState<Partial<Authorization>>()
  const summarizePermissions = (a: Authorization) => {
    const count = a.permissionTypes.length
    const isAll = count > 4 && count === catalog.data?.permissions[a.resourceType].length
    return isAll ? <span title={describePermissions(a)}>all {count} permissions</span> : describePermissions(a)
  }
  const actionsOf = (a: Authorization) =>
    catalog.data?.builtIn.AUTHORIZATION?.includes(a.authorizationKey) ? (
      <span className="faint">built in</span>
    ) : (
      catalog.data && (
        <RowActions
          name={`${a.ownerId}: ${describeTarget(a)}`}
          onEdit={can('updateAuthorization') && (() => edit(a))}
          onDelete={can('deleteAuthorization') && (() => remove(a))}
        />
      )
    )
  return (
    <>
      {catalog.error && <QueryStatus query={catalog} subject="the permission types" compact />}
      <DataList
        label="Authorizations"
        noun="authorization"
        list={list}
        rowKey={(a) => a.authorizationKey}
        toolbar={toolbar}
        empty={hidesOwner ? false : undefined}
        actions={
          can('createAuthorization') && (
            <button
              className="btn small primary"
              disabled={!catalog.data}
              onClick={() => edit({ ...filter, resourceId: filter?.resourceIds?.[0] })}
            >
              Add an authorization
            </button>
          )
        }
        columns={[
          !hidesOwner && {
            header: 'Owner',
            sort: 'ownerId',
            className: 'truncate',
            cell: (a) => <OptionalLink href={entityHref(a.ownerType, a.ownerId)}>{a.ownerId}</OptionalLink>,
          },
          !hidesOwner && { header: 'Owner type', sort: 'ownerType', cell: (a) => formatEnum(a.ownerType) },
          { header: 'Resource type', sort: 'resourceType', cell: (a) => <b>{resourceLabels[a.resourceType]}</b> },
          { header: 'Applies to', sort: 'resourceId', cell: describeScope },
          { header: 'Permissions', className: 'fill wraps', cell: summarizePermissions },
          (can('updateAuthorization') || can('deleteAuthorization')) && {
            header: 'Actions',
            className: 'num',
            cell: actionsOf,
          },
        ]}
      />
      {edited && catalog.data && (
        <AuthorizationDialog initial={edited} catalog={catalog.data} onClose={() => edit(undefined)} />
      )}
    </>
  )
}
