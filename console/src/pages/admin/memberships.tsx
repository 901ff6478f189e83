import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { likeQuery } from '../../api/filter-conditions'
import {
  type ContainerType,
  fetchMemberships,
  type IdentityType,
  type Membership,
  useCatalog,
} from '../../api/identity'
import { completeList, type List, useList } from '../../api/list'
import { useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { Combobox } from '../../components/combobox'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { SearchInput, useSearchText } from '../../components/search-input'
import { capitalize, formatEnum } from '../../lib/format'
import {
  callEntityApi,
  type Entity,
  entityHref,
  idFields,
  membershipOperations,
  memberTypes,
  suggestEntities,
  textSearch,
} from './entity-kinds'
import { OptionalLink } from './layout'

// Members lists and edits the members of a group, role or tenant.
export const Members = ({ type, id }: { type: ContainerType; id: string }) => (
  <>
    <div className="flex-row members-title">
      <h2 className="grow">Members</h2>
      <SearchInput label="Find a member" param="member" />
    </div>
    <div className="members">
      {memberTypes[type].map((member) => (
        <MembersOfType key={member} type={type} id={id} member={member} />
      ))}
    </div>
  </>
)

function MembersOfType({ type, id, member }: { type: ContainerType; id: string; member: IdentityType }) {
  const path = { [idFields[type]]: id } as { groupId: string }
  const text = useSearchText('member')
  // Only the member searches of roles and mapping rules have a filter.
  const search: object =
    member === 'ROLE' || member === 'MAPPING_RULE' ? textSearch(member, text) : { query: likeQuery(text) }
  const list = useList(membershipOperations(type, member).search, { ...search, path, sortParam: 'memberSort' })
  const items = list.items.map((e: Entity) => ({ id: e[idFields[member]]! }))
  return <MembershipCard container={type} member={member} listed={member} pageId={id} list={{ ...list, items }} />
}

// Memberships lists and edits the groups, roles and tenants that an entity belongs to, including inherited ones.
export function Memberships({ type, id }: { type: IdentityType; id: string }) {
  const query = useQuery({
    queryKey: ['live', 'memberships', type, id],
    queryFn: ({ signal }) => fetchMemberships(type, id, signal),
  })
  // listOf has a row for each source of a membership, and counts each group, role or tenant once.
  const listOf = (container: ContainerType) => {
    const items = query.data?.items.filter((m) => m.type === container).sort((a, b) => a.id.localeCompare(b.id))
    return { ...completeList(query, items), data: items && { totalItems: new Set(items.map((m) => m.id)).size } }
  }
  const containers = (Object.keys(memberTypes) as ContainerType[]).filter((c) => memberTypes[c].includes(type))
  return (
    <>
      <h2>Member of</h2>
      {!!query.data?.restricted.length && (
        <p className="muted">
          These lists may be incomplete: you cannot read all{' '}
          {query.data.restricted.map((r) => `${formatEnum(r)}s`).join(', ')}.
        </p>
      )}
      <div className="members">
        {containers.map((c) => (
          <MembershipCard key={c} container={c} member={type} listed={c} pageId={id} list={listOf(c)} />
        ))}
      </div>
    </>
  )
}

interface MembershipCardProps {
  container: ContainerType
  member: IdentityType
  listed: IdentityType // the type of the rows: container or member
  pageId: string // the ID of the other side of each membership
  list: List<Omit<Membership, 'type'>>
}

function MembershipCard({ container, member, listed, pageId, list }: MembershipCardProps) {
  const operations = membershipOperations(container, member)
  const noun = formatEnum(listed)
  const [formKey, setFormKey] = useState(0) // a new key clears the input
  const card = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (formKey && document.activeElement === document.body) card.current?.querySelector('input')?.focus()
  }, [formKey])
  const catalog = useCatalog().data
  const isBuiltIn = ({ tenantId, roleId }: Record<string, string>) =>
    catalog?.builtIn.TENANT?.includes(tenantId) && catalog.defaultTenantRoles.includes(roleId)
  const pathOf = (id: string) => ({
    [idFields[listed === member ? container : member]]: pageId,
    [idFields[listed]]: id,
  })
  const add = useCommand(
    async (id: string) => {
      await callEntityApi(operations.add, { path: pathOf(id) })
      setFormKey(formKey + 1)
    },
    (id) => `${capitalize(noun)} ${id} added.`,
  )
  const remove = (path: Record<string, string>) =>
    confirmAction({
      action: `Remove ${path[idFields[member]]} from ${path[idFields[container]]}`,
      effect: 'Access that depends on this membership ends immediately.',
      run: () => callEntityApi(operations.remove, { path }),
    })
  const submit = (form: HTMLFormElement) => {
    const id = String(new FormData(form).get('added')).trim()
    if (id && !add.isPending) add.mutate(id)
  }
  return (
    <div className="card" ref={card}>
      {can(operations.add) && (
        <form
          className="flex-row"
          onSubmit={(e) => {
            e.preventDefault()
            submit(e.currentTarget)
          }}
          // Without a highlighted suggestion, Enter submits instead of only closing the suggestions.
          onKeyDownCapture={(e) => {
            if (e.key !== 'Enter' || (e.target as Element).getAttribute('aria-activedescendant')) return
            e.preventDefault()
            submit(e.currentTarget)
          }}
        >
          <Combobox key={formKey} label={`Add to ${noun}s`} name="added" suggest={suggestEntities(listed)} />
          <button className="btn" type="submit" aria-label={`Add ${noun}`} disabled={add.isPending}>
            Add
          </button>
        </form>
      )}
      <DataList
        label={`${capitalize(noun)}s`}
        noun={noun}
        className=""
        list={list}
        empty={false}
        hideHeader
        rowKey={(m) => `${m.id} ${m.viaType} ${m.viaId}`}
        columns={[
          {
            header: 'ID',
            className: 'truncate fill',
            cell: (m) => <OptionalLink href={entityHref(listed, m.id)}>{m.id}</OptionalLink>,
          },
          {
            header: 'Source',
            className: 'num truncate muted',
            cell: (m) =>
              m.viaType
                ? `through ${formatEnum(m.viaType)} ${m.viaId}`
                : isBuiltIn(pathOf(m.id))
                  ? 'built in'
                  : can(operations.remove) && (
                      <button
                        className="btn small plain"
                        aria-label={`Remove ${m.id}`}
                        onClick={() => remove(pathOf(m.id))}
                      >
                        Remove
                      </button>
                    ),
          },
        ]}
      />
    </div>
  )
}
