import { useState } from 'react'
import { Link } from 'wouter'
import { type FilterModel, only } from '../../api/filter-model'
import { type List, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { useFilter } from '../../api/use-filter'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { useDisabledUsers } from './disabled-users'
import { EntityDialog } from './entity-dialog'
import { type Entity, type EntityKind, entityHref, textSearch } from './entity-kinds'
import { AdminSection } from './layout'

const model: FilterModel<{ text?: string }> = {
  fields: { name: { label: 'Name or ID', picker: 'text', toFilter: (values) => ({ text: only('Name', values) }) } },
  defaultKind: 'name',
  hint: 'Part of a name or ID',
}

// EntityList lists users, groups, roles, tenants or mapping rules.
export function EntityList({ kind }: { kind: EntityKind }) {
  const [isCreating, setCreating] = useState(false)
  const state = useFilter(model)
  const list: List<Entity> = useList(kind.search, {
    ...textSearch(kind.type, state.filter?.text),
    filterError: state.error,
    sort: [{ field: kind.id, order: 'ASC' }],
  })
  const disabled = useDisabledUsers(kind.type === 'USER').data
  const isDisabled = (e: Entity) => disabled?.some((u) => u.username === e.username)
  const href = (e: Entity) => entityHref(kind.type, e[kind.id]!)!
  return (
    <AdminSection
      title={kind.name}
      actions={
        can(kind.create) && (
          <button className="btn primary" onClick={() => setCreating(true)}>
            Add a {kind.singular}
          </button>
        )
      }
    >
      <DataList
        label={kind.name}
        noun={kind.singular}
        list={list}
        rowKey={(e) => e[kind.id]!}
        rowHref={href}
        toolbar={<FilterBox state={state} />}
        empty={state.terms.length ? undefined : <b>No {kind.singular}s.</b>}
        columns={[
          {
            header: kind.idLabel,
            sort: kind.id,
            className: 'truncate',
            cell: (e) => (
              <Link href={href(e)}>
                <b>{e[kind.id]}</b> {isDisabled(e) && <span className="pill error">Disabled</span>}
              </Link>
            ),
          },
          ...kind.fields.map(({ name, label }) => ({
            header: label,
            sort: name === 'description' ? undefined : name,
            className: name === 'description' ? 'truncate fill' : 'truncate',
            cell: (e: Entity) => e[name],
          })),
        ]}
      />
      {isCreating && <EntityDialog kind={kind} onClose={() => setCreating(false)} />}
    </AdminSection>
  )
}
