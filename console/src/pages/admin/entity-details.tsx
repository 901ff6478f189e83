import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { callApi } from '../../api/client'
import { type ContainerType, useCatalog } from '../../api/identity'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { sessionUser } from '../../api/session'
import { confirmAction } from '../../components/confirm'
import { FormDialog } from '../../components/form-dialog'
import { NewPasswordFields, readNewPassword } from '../../components/password-dialog'
import { combineQueries, QueryStatus } from '../../components/query-status'
import { capitalize } from '../../lib/format'
import { AuthorizationList } from './authorization-list'
import { disableUser, enableUser, useDisabledUsers } from './disabled-users'
import { EntityDialog } from './entity-dialog'
import { callEntityApi, type Entity, type EntityKind, memberTypes } from './entity-kinds'
import { AdminSection } from './layout'
import { Members, Memberships } from './memberships'
import { SessionList } from './session-list'
import { TokenList } from './token-list'

// EntityDetails shows an entity with its members, memberships and authorizations.
export function EntityDetails({ kind, id }: { kind: EntityKind; id: string }) {
  const [, navigate] = useLocation()
  const [dialog, setDialog] = useState<'edit' | 'password'>()
  const path = { [kind.id]: id } as { username: string }
  const query = useApi(kind.get, { path })
  const catalog = useCatalog()
  const isDisabled = useDisabledUsers(kind.type === 'USER').data?.some((u) => u.username === id)
  const entity: Entity | undefined = query.data
  const status = <QueryStatus query={combineQueries(query, catalog)} subject={`the ${kind.singular}`} />
  if (!entity || !catalog.data) return <AdminSection title={id}>{status}</AdminSection>

  const isBuiltIn = catalog.data.builtIn[kind.type]?.includes(id)
  const close = () => setDialog(undefined)
  const remove = () =>
    confirmAction({
      action: 'Delete',
      title: `Delete the ${kind.singular} ${id}?`,
      effect: 'Its memberships and authorizations are also deleted. This cannot be undone.',
      success: `${capitalize(kind.singular)} ${id} is deleted.`,
      run: () => {
        navigate(`/admin/${kind.path}`) // first, so that a live update does not request the deleted entity
        return callEntityApi(kind.remove, { path })
      },
    })
  const actions = isBuiltIn ? (
    <span className="pill">Built in</span>
  ) : (
    <>
      {kind.type === 'USER' && isDisabled && <span className="pill error">Disabled</span>}
      {can(kind.update) && (
        <button className="btn" onClick={() => setDialog('edit')}>
          Edit
        </button>
      )}
      {can(kind.update) && kind.type === 'USER' && (
        <button className="btn" onClick={() => setDialog('password')}>
          Reset password
        </button>
      )}
      {can('disableUser') && kind.type === 'USER' && id !== sessionUser() && (
        <button className="btn" onClick={() => (isDisabled ? enableUser(id) : disableUser(id))}>
          {isDisabled ? 'Enable' : 'Disable'}
        </button>
      )}
      {can(kind.remove) && (
        <button className="btn danger" onClick={remove}>
          Delete
        </button>
      )}
    </>
  )
  return (
    <AdminSection title={entity.name || id} actions={actions} scrolls>
      {status}
      <Properties kind={kind} entity={entity} />
      {kind.type in memberTypes && <Members type={kind.type as ContainerType} id={id} />}
      {kind.type !== 'TENANT' && <Memberships type={kind.type} id={id} />}
      {kind.type !== 'TENANT' && can('searchAuthorizations') && (
        <>
          <h2>Direct authorizations</h2>
          <AuthorizationList filter={{ ownerType: kind.type, ownerId: id }} hidesOwner />
        </>
      )}
      {kind.type === 'USER' && (
        <>
          <h2>API tokens</h2>
          <TokenList username={id} />
          <h2>Sessions</h2>
          <SessionList username={id} />
        </>
      )}
      {dialog === 'edit' && <EntityDialog kind={kind} entity={entity} onClose={close} />}
      {dialog === 'password' && (
        <FormDialog
          title={`Reset the password of ${id}`}
          success="Password reset."
          onClose={close}
          onSubmit={(values) => callApi('updateUser', { path, body: { password: readNewPassword(values) } })}
        >
          <p>
            All sessions of this user end, and applications that use the old password lose access. API tokens stay
            valid.
          </p>
          <NewPasswordFields />
        </FormDialog>
      )}
    </AdminSection>
  )
}

function Properties({ kind, entity }: { kind: EntityKind; entity: Entity }) {
  const id = entity[kind.id]!
  const userChanges = ['create', 'update', 'delete'].map((operation) => ['operation', operation]) // omits logins
  const logLink = (text: string, filter: Record<string, string> | string[][]) => (
    <Link href={`/admin/log?${new URLSearchParams(filter)}`}>{text}</Link>
  )
  return (
    <dl className="card key-values entity-details">
      {[{ name: kind.id, label: kind.idLabel }, ...kind.fields].map((f) => (
        <div key={f.name}>
          <dt>{f.label}</dt>
          <dd>{entity[f.name] || '–'}</dd>
        </div>
      ))}
      {can('searchAuditLogs') && (
        <div>
          <dt>Audit log</dt>
          <dd className="flex-row">
            {logLink('Changes', [
              ['type', kind.singular],
              ['entity', id],
              ...(kind.type === 'USER' ? userChanges : []),
            ])}
            {kind.type === 'USER' && logLink('Logins', { operation: 'login', entity: id })}
            {kind.type !== 'TENANT' && logLink('Assignments', { related: id })}
            {kind.type === 'USER' && logLink('Activity', { actor: id })}
          </dd>
        </div>
      )}
    </dl>
  )
}
