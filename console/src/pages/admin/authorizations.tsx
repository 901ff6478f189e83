import { enumField, exactField, type FilterField, type FilterModel, only } from '../../api/filter-model'
import type { FilterOf } from '../../api/list'
import { enums } from '../../api/routes'
import { useFilter } from '../../api/use-filter'
import { FilterBox } from '../../components/filter-box'
import { useUrlState } from '../../lib/url-state'
import { AuthorizationList } from './authorization-list'
import { AuthorizationMatrix } from './authorization-matrix'
import { AdminSection } from './layout'
import { PermissionCheck } from './permission-check'
import { ownerTypes } from './resources'

type Filter = FilterOf<'searchAuthorizations'>

// singleValued rejects alternatives, which this search does not support.
const singleValued = (field: FilterField<Filter>): FilterField<Filter> => ({
  ...field,
  toFilter: (values) => field.toFilter([only(field.label, values)]),
})

const model: FilterModel<Filter> = {
  fields: {
    owner: singleValued(exactField('Owner ID', 'ownerId')),
    'owner-type': singleValued(enumField('Owner type', 'ownerType', ownerTypes)),
    type: singleValued(enumField('Resource type', 'resourceType', enums.ResourceTypeEnum)),
    resource: { label: 'Resource ID', picker: 'text', toFilter: (resourceIds) => ({ resourceIds }) },
  },
  defaultKind: 'owner',
  hint: 'Exact owner ID, or: type user task',
}

const views = { list: 'List', matrix: 'Matrix', check: 'Permission check' }

// Authorizations shows the authorizations as a list or a matrix, or checks the permission of a user.
export function Authorizations() {
  const [params, updateUrl] = useUrlState()
  const view = params.get('view') ?? 'list'
  const state = useFilter(model)
  return (
    <AdminSection
      title="Authorizations"
      actions={
        <div className="segmented" role="group" aria-label="View">
          {Object.entries(views).map(([id, label]) => (
            <button key={id} aria-pressed={id === view} onClick={() => updateUrl({ view: id })}>
              {label}
            </button>
          ))}
        </div>
      }
    >
      {view === 'matrix' ? (
        <AuthorizationMatrix />
      ) : view === 'check' ? (
        <PermissionCheck />
      ) : (
        <AuthorizationList filter={state.filter} filterError={state.error} toolbar={<FilterBox state={state} />} />
      )}
    </AdminSection>
  )
}
