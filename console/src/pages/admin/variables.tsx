import { useState } from 'react'
import { callApi } from '../../api/client'
import { enumField, exactField, type FilterModel, textField } from '../../api/filter-model'
import { type FilterOf, type ItemOf, useList } from '../../api/list'
import { enums } from '../../api/routes'
import { can } from '../../api/server-info'
import { tenants } from '../../api/tenant'
import { useFilter } from '../../api/use-filter'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { FormDialog, InputField, SelectField } from '../../components/form-dialog'
import { parseJson, parseVariables, toJson } from '../../lib/json'
import { suggestEntities } from './entity-kinds'
import { AdminSection, RowActions } from './layout'

type Variable = ItemOf<'searchClusterVariables'>

const kindLabels: Record<Variable['kind'], string> = { JSON: 'JSON', SECRET_REFERENCE: 'Secret reference' }

const model: FilterModel<FilterOf<'searchClusterVariables'>> = {
  fields: {
    name: textField('Name', 'name'),
    kind: enumField('Kind', 'kind', enums.ClusterVariableKindEnum),
    scope: enumField('Scope', 'scope', enums.ClusterVariableScopeEnum),
    tenant: exactField('Tenant', 'tenantId', suggestEntities('TENANT')),
  },
  defaultKind: 'name',
  hint: 'Part of a name, or: kind secret reference',
}

const remove = ({ name, tenantId }: Variable) =>
  confirmAction({
    action: `Delete variable ${name}`,
    effect: `Expressions${tenantId ? ` in the tenant ${tenantId}` : ''} can no longer read it. This cannot be undone.`,
    run: () =>
      tenantId
        ? callApi('deleteTenantClusterVariable', { path: { tenantId, name } })
        : callApi('deleteGlobalClusterVariable', { path: { name } }),
    success: `${name} is deleted.`,
  })

const describeMetadata = (v: Variable) =>
  Object.entries(v.metadata)
    .map(([key, value]) => `${key}: ${value}`)
    .join(', ')

// ClusterVariables manages the variables that are visible to all expressions, globally or in one tenant.
export function ClusterVariables() {
  const state = useFilter(model)
  const list = useList('searchClusterVariables', {
    query: { truncateValues: 'false' }, // the editor saves these values
    filter: state.filter,
    filterError: state.error,
    sort: [{ field: 'name', order: 'ASC' }],
  })
  const [edited, edit] = useState<Partial<Variable>>()
  const [canEdit, canDelete] = [can('updateGlobalClusterVariable'), can('deleteGlobalClusterVariable')]
  return (
    <AdminSection
      title="Cluster variables"
      actions={
        can('createGlobalClusterVariable') && (
          <button className="btn primary" onClick={() => edit({})}>
            Add a variable
          </button>
        )
      }
    >
      <DataList
        label="Cluster variables"
        noun="variable"
        list={list}
        rowKey={(v) => toJson([v.tenantId, v.name])}
        toolbar={<FilterBox state={state} />}
        empty={
          state.terms.length ? undefined : (
            <>
              <b>No cluster variables.</b>Expressions read them as camunda.vars.cluster.NAME.
            </>
          )
        }
        columns={[
          { header: 'Name', sort: 'name', className: 'truncate', cell: (v) => <b>{v.name}</b> },
          { header: 'Value', className: 'mono truncate fill', cell: (v) => <span title={v.value}>{v.value}</span> },
          { header: 'Kind', cell: (v) => kindLabels[v.kind] },
          {
            header: 'Metadata',
            className: 'truncate',
            cell: (v) => <span title={describeMetadata(v)}>{describeMetadata(v)}</span>,
          },
          { header: 'Scope', sort: 'tenantId', cell: (v) => v.tenantId ?? 'Global' },
          (canEdit || canDelete) && {
            header: 'Actions',
            className: 'num',
            cell: (v) => (
              <RowActions name={v.name} onEdit={canEdit && (() => edit(v))} onDelete={canDelete && (() => remove(v))} />
            ),
          },
        ]}
      />
      {edited && <VariableDialog initial={edited} onClose={() => edit(undefined)} />}
    </AdminSection>
  )
}

// parseField parses the text of an input and names the input in the error.
function parseField<T>(name: string, text: string, parse: (text: string) => T) {
  try {
    return parse(text)
  } catch (failure) {
    throw new Error(`The ${name} is invalid. ${(failure as Error).message}`)
  }
}

function VariableDialog({ initial, onClose }: { initial: Partial<Variable>; onClose: () => void }) {
  const exists = !!initial.name
  const [kind, setKind] = useState(initial.kind ?? 'JSON')
  const [tenantId, setTenantId] = useState(initial.tenantId ?? '')
  const scopes = exists ? [tenantId] : ['', ...tenants().map((t) => t.id)]
  const save = (values: Record<string, string>) => {
    const name = initial.name ?? values.variable
    const body = {
      value: parseField('value', values.value, (text) => parseJson(text)),
      metadata: parseField('metadata', values.metadata, parseVariables) as Variable['metadata'],
    }
    if (exists)
      return tenantId
        ? callApi('updateTenantClusterVariable', { path: { tenantId, name }, body })
        : callApi('updateGlobalClusterVariable', { path: { name }, body })
    return tenantId
      ? callApi('createTenantClusterVariable', { path: { tenantId }, body: { ...body, name, kind } })
      : callApi('createGlobalClusterVariable', { body: { ...body, name, kind } })
  }
  return (
    <FormDialog title={initial.name ?? 'Add a variable'} success="Variable saved." onSubmit={save} onClose={onClose}>
      {!exists && <InputField label="Name" name="variable" />}
      <div className="field-grid">
        <SelectField
          label="Kind"
          value={kind}
          options={enums.ClusterVariableKindEnum.map((k) => [k, kindLabels[k]])}
          onChange={setKind}
          disabled={exists}
        />
        <SelectField
          label="Scope"
          value={tenantId}
          options={scopes.map((id) => [id, id ? `Tenant ${id}` : 'Global'])}
          onChange={setTenantId}
          disabled={exists}
        />
      </div>
      <label className="field">
        <span>Value, as JSON</span>
        <textarea
          className="input mono"
          name="value"
          rows={5}
          spellCheck={false}
          defaultValue={initial.value ?? '""'}
        />
      </label>
      <label className="field">
        <span>Metadata, as a JSON object</span>
        <textarea
          className="input mono"
          name="metadata"
          rows={4}
          spellCheck={false}
          defaultValue={toJson(initial.metadata ?? {}, 2)}
        />
      </label>
    </FormDialog>
  )
}
