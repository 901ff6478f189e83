import { useState } from 'react'
import { callApi } from '../../api/client'
import type { Authorization, Catalog, Permission } from '../../api/identity'
import { Combobox } from '../../components/combobox'
import { FormDialog, SelectField } from '../../components/form-dialog'
import { capitalize, formatEnum } from '../../lib/format'
import { suggestEntities } from './entity-kinds'
import { describeProperty, enumOptions, ownerTypes, resourceOptions, suggestResources } from './resources'

interface AuthorizationDialogProps {
  initial: Partial<Authorization> // has no key for a new authorization
  catalog: Catalog
  onClose: () => void
}

// AuthorizationDialog grants permissions on all resources of a type, on one resource, or on tasks by a property.
export function AuthorizationDialog({ initial, catalog, onClose }: AuthorizationDialogProps) {
  const { authorizationKey } = initial
  const initialId = (initial.resourceId !== '*' && initial.resourceId) || ''
  const [ownerType, setOwnerType] = useState(initial.ownerType ?? 'ROLE')
  const [resourceType, setResourceType] = useState(initial.resourceType ?? 'PROCESS_DEFINITION')
  // scope is "all", "id" or the name of a property.
  const [scope, setScope] = useState(initial.resourcePropertyName || (initialId ? 'id' : 'all'))
  const properties = catalog.properties[resourceType] ?? []
  const save = (values: Record<string, string>, form: FormData) => {
    const ownerId = values.ownerId.trim()
    const resourceId = scope === 'id' ? values.resourceId.trim() : '*'
    const permissionTypes = form.getAll('permission') as Permission[]
    if (!ownerId) throw new Error('Enter the ID of the owner.')
    if (!resourceId) throw new Error('Enter the ID of the resource.')
    if (!permissionTypes.length) throw new Error('Select at least one permission.')
    const target = properties.includes(scope) ? { resourcePropertyName: scope } : { resourceId }
    const body = { ownerType, ownerId, resourceType, permissionTypes, ...target }
    return authorizationKey
      ? callApi('updateAuthorization', { path: { authorizationKey }, body })
      : callApi('createAuthorization', { body })
  }
  return (
    <FormDialog
      title={authorizationKey ? 'Edit authorization' : 'Add an authorization'}
      success="Authorization saved."
      onSubmit={save}
      onClose={onClose}
    >
      <div className="field-grid">
        <SelectField label="Owner type" value={ownerType} options={enumOptions(ownerTypes)} onChange={setOwnerType} />
        <Combobox
          key={`owner ${ownerType}`}
          label="Owner ID"
          name="ownerId"
          suggest={suggestEntities(ownerType)}
          defaultValue={ownerType === (initial.ownerType ?? ownerType) ? initial.ownerId : ''}
        />
        <SelectField
          label="Resource type"
          value={resourceType}
          options={resourceOptions}
          onChange={(type) => {
            setResourceType(type)
            if (scope !== 'all') setScope('id')
          }}
        />
        <SelectField
          label="Applies to"
          value={scope}
          onChange={setScope}
          options={[
            ['all', 'All resources of this type'],
            ['id', 'One resource'],
            ...properties.map((p): [string, string] => [p, capitalize(describeProperty(p))]),
          ]}
        />
      </div>
      {scope === 'id' && (
        <Combobox
          key={`resource ${resourceType}`}
          label="Resource ID"
          name="resourceId"
          suggest={suggestResources(resourceType)}
          defaultValue={resourceType === initial.resourceType ? initialId : ''}
        />
      )}
      <fieldset key={resourceType} className="field-grid">
        <legend className="label-like">Permissions</legend>
        {catalog.permissions[resourceType].map((p) => (
          <label key={p} title={p}>
            <input
              type="checkbox"
              name="permission"
              value={p}
              defaultChecked={resourceType === initial.resourceType && initial.permissionTypes?.includes(p)}
            />
            {capitalize(formatEnum(p))}
          </label>
        ))}
      </fieldset>
    </FormDialog>
  )
}
