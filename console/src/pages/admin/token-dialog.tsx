import { useRef, useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import type { Catalog, Permission, ResourceType } from '../../api/identity'
import { useApi } from '../../api/query'
import { sessionUser } from '../../api/session'
import { tenants } from '../../api/tenant'
import { Dialog } from '../../components/dialog'
import { FormDialog, InputField, SelectField } from '../../components/form-dialog'
import { serverNow } from '../../lib/clock'
import { capitalize, formatEnum, formatFullDate } from '../../lib/format'
import { notify } from '../../lib/toasts'
import { resourceOptions } from './resources'

export type NewToken = Schemas['ApiTokenCreateResult']

interface TokenDialogProps {
  username?: string // the owner; the dialog asks for it if it is missing
  catalog: Catalog
  onCreated: (token: NewToken) => void
  onClose: () => void
}

const lifetimes = ['7', '30', '90', '365'].map((days): [string, string] => [days, `${days} days`])

type Offered = Partial<Catalog['permissions']>

// useOfferedPermissions returns the permissions that the user has, for an own token, and otherwise all permissions.
function useOfferedPermissions(catalog: Catalog, owner?: string): Offered {
  const isOwn = owner === sessionUser()
  const { data } = useApi('searchOwnAuthorizations', { body: { page: { limit: 10_000 } } }, { enabled: isOwn })
  if (!isOwn || !data?.authorizationsEnabled) return catalog.permissions
  const has = (type: string, p: Permission) =>
    data.items.some((a) => a.resourceType === type && a.permissionTypes.includes(p))
  return Object.fromEntries(
    Object.entries(catalog.permissions).map(([type, all]) => [type, all.filter((p) => has(type, p))]),
  )
}

// TokenDialog creates an API token, optionally with fewer permissions and tenants than its owner has.
export function TokenDialog({ username, catalog, onCreated, onClose }: TokenDialogProps) {
  const [days, setDays] = useState('90')
  const [scopes, setScopes] = useState<number[]>([]) // keys of the restrictions; none means all permissions
  const [tenant, setTenant] = useState('')
  const offered = useOfferedPermissions(catalog, username)
  const addScope = () => setScopes([...scopes, (scopes.at(-1) ?? 0) + 1])
  const create = async (values: Record<string, string>, form: FormData) => {
    const permissions = scopes.map((key) => ({
      resourceType: values[`type ${key}`] as ResourceType,
      resourceId: values[`id ${key}`].trim(),
      permissionTypes: form.getAll(`permission ${key}`) as Permission[],
    }))
    if (permissions.some((p) => !p.permissionTypes.length)) throw new Error('Select a permission for each resource.')
    const body = {
      name: values.name.trim(),
      username: username ?? values.username.trim(),
      expirationDate: new Date(serverNow() + Number(days) * 86_400_000).toISOString(),
      permissions: permissions.length ? permissions : undefined,
      tenantIds: tenant ? [tenant] : undefined,
    }
    onCreated(await callApi('createApiToken', { body }))
  }
  return (
    <FormDialog
      title="Create an API token"
      action="Create"
      success="Token created."
      onSubmit={create}
      onClose={onClose}
    >
      <div className="field-grid">
        <InputField label="Name" name="name" maxLength={100} />
        {!username && <InputField label="Owner" name="username" />}
        <SelectField label="Expires in" value={days} options={lifetimes} onChange={setDays} />
        {tenants().length > 1 && (
          <SelectField
            label="Tenant"
            value={tenant}
            options={[['', 'All tenants of the owner'], ...tenants().map((t): [string, string] => [t.id, t.name])]}
            onChange={setTenant}
          />
        )}
        <SelectField
          label="Permissions"
          value={scopes.length ? 'some' : 'all'}
          options={[
            ['all', 'All permissions of the owner'],
            ['some', 'Only selected permissions'],
          ]}
          onChange={(value) => setScopes(value === 'all' ? [] : [1])}
        />
      </div>
      {scopes.map((key) => (
        <ScopeFields
          key={key}
          id={key}
          offered={offered}
          onRemove={scopes.length > 1 ? () => setScopes(scopes.filter((k) => k !== key)) : undefined}
        />
      ))}
      {scopes.length > 0 && (
        <div>
          <button className="btn small" type="button" onClick={addScope}>
            Add a resource
          </button>
        </div>
      )}
    </FormDialog>
  )
}

// ScopeFields selects permissions on one resource, or on all resources of a type. id makes its input names unique.
function ScopeFields({ id, offered, onRemove }: { id: number; offered: Offered; onRemove?: () => void }) {
  const options = resourceOptions.filter(([type]) => offered[type]?.length)
  const [selected, setType] = useState<ResourceType>()
  const type = selected ?? options[0]?.[0]
  return (
    <>
      <div className="field-grid">
        <input type="hidden" name={`type ${id}`} value={type} />
        <SelectField label="Resource type" value={type} options={options} onChange={setType} />
        <InputField label="Resource ID, or * for all" name={`id ${id}`} defaultValue="*" />
      </div>
      <fieldset key={type} className="field-grid">
        <legend className="label-like">Permissions on this resource</legend>
        {offered[type]?.map((p) => (
          <label key={p} title={p}>
            <input type="checkbox" name={`permission ${id}`} value={p} />
            {capitalize(formatEnum(p))}
          </label>
        ))}
      </fieldset>
      {onRemove && (
        <div>
          <button className="btn small" type="button" onClick={onRemove}>
            Remove this resource
          </button>
        </div>
      )}
    </>
  )
}

// NewTokenDialog shows the secret of a new token, which the server does not keep.
export function NewTokenDialog({ token, onClose }: { token: NewToken; onClose: () => void }) {
  const input = useRef<HTMLInputElement>(null)
  const copy = async () => {
    input.current!.select()
    try {
      await navigator.clipboard.writeText(token.token)
      notify('Token copied.')
    } catch {
      notify('The browser does not allow copying here. Copy the selected text yourself.', 'error') // plain HTTP
    }
  }
  return (
    <Dialog title={`API token ${token.name}`} onClose={onClose}>
      <p>Copy the token now. It cannot be shown again. It expires on {formatFullDate(token.expirationDate)}.</p>
      <input ref={input} className="input mono" aria-label="Token" readOnly value={token.token} />
      <p className="faint">Send it as a bearer token, or as the password of basic authentication.</p>
      <div className="dialog-actions">
        <button className="btn primary" autoFocus onClick={() => void copy()}>
          Copy
        </button>
        <button className="btn" onClick={onClose}>
          Close
        </button>
      </div>
    </Dialog>
  )
}
