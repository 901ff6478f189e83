import { useState } from 'react'
import { useLocation } from 'wouter'
import { callApi } from '../../api/client'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { confirmAction } from '../../components/confirm'
import { Dialog } from '../../components/dialog'
import { capitalize } from '../../lib/format'
import type { EntityKind } from './entity-kinds'

// Row is an identity entity, such as a user, in a search result.
type Row = Record<string, string | null>
// All entity kinds have operations of the same shape, so this page calls them without their specific types.
const call = (operation: string, question: object) =>
  callApi(operation as 'searchUsers', question) as unknown as Promise<unknown>

// EntityList lists users, groups, roles, tenants or mapping rules, and the members of the selected entity.
export function EntityList({ kind, id }: { kind: EntityKind; id?: string }) {
  const [, navigate] = useLocation()
  const [text, setText] = useState('')
  const [isCreating, setCreating] = useState(false)
  const results = useApi(kind.search as 'searchUsers', { body: { page: { limit: 1000 } } }).data as unknown as
    | { items: Row[] }
    | undefined
  const rows = (results?.items ?? []).filter((r) =>
    Object.values(r).join(' ').toLowerCase().includes(text.toLowerCase()),
  )
  const selected = results?.items.find((r) => r[kind.id] === id)
  const columns = kind.fields.filter((f) => !f.secret && f.name !== kind.id && f.name !== 'name')
  return (
    <section className="admin-section" aria-label={kind.name}>
      <div className="flex-row title">
        <h1>{kind.name}</h1>
        <span className="grow" />
        {can(kind.create) && (
          <button className="btn primary" onClick={() => setCreating(true)}>
            Add a {kind.singular}
          </button>
        )}
      </div>
      <div className="card">
        <div className="toolbar">
          <div className="filter" role="search">
            <input
              className="grow"
              aria-label="Filter"
              data-key="/"
              placeholder="Filter"
              value={text}
              onInput={(e) => setText(e.currentTarget.value)}
            />
            <kbd>/</kbd>
          </div>
        </div>
        {results && !rows.length ? (
          <p className="empty">
            <b>{text ? 'No results.' : `No ${kind.singular}s.`}</b>
          </p>
        ) : (
          <table className="grid">
            <thead>
              <tr>
                <th>Name</th>
                <th>ID</th>
                {columns.map((c) => (
                  <th key={c.name}>{c.label}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map((r) => (
                <tr
                  key={r[kind.id]}
                  data-row
                  aria-selected={r === selected}
                  onClick={() => navigate(`/admin/${kind.path}/${encodeURIComponent(r[kind.id]!)}`)}
                >
                  <td className="truncate">
                    <b>{r.name || r[kind.id]}</b>
                  </td>
                  <td className="mono faint truncate">{r[kind.id]}</td>
                  {columns.map((c) => (
                    <td key={c.name} className="truncate">
                      {r[c.name]}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {selected && (
        <EntityDetails key={id} kind={kind} row={selected} onClose={() => navigate(`/admin/${kind.path}`)} />
      )}
      {isCreating && <CreateEntityDialog kind={kind} onClose={() => setCreating(false)} />}
    </section>
  )
}

function EntityDetails({ kind, row, onClose }: { kind: EntityKind; row: Row; onClose: () => void }) {
  const id = row[kind.id]!
  const [isConfirming, setConfirming] = useState(false)
  const remove = useCommand(
    async () => {
      await call(kind.remove, { path: { [kind.id]: id } })
      onClose()
    },
    `${capitalize(kind.singular)} ${id} is deleted.`,
  )
  return (
    <div className="card entity-details">
      <div className="flex-row">
        <h2 className="grow truncate">{row.name || id}</h2>
        {can(kind.remove) && (
          <button className="btn small danger" onClick={() => setConfirming(true)}>
            Delete
          </button>
        )}
        <button className="btn small plain" onClick={onClose}>
          Close
        </button>
      </div>
      <div className="members">
        {kind.members?.map((m) => (
          <Members key={m.name} kind={kind} id={id} memberKind={m} />
        ))}
      </div>
      {isConfirming && (
        <Dialog title={`Delete the ${kind.singular} ${id}?`} onClose={() => setConfirming(false)}>
          <p>Its memberships and authorizations are also deleted.</p>
          <div className="dialog-actions">
            <button className="btn primary" disabled={remove.isPending} onClick={() => remove.mutate()}>
              Delete
            </button>
            <button className="btn" autoFocus onClick={() => setConfirming(false)}>
              Back
            </button>
          </div>
        </Dialog>
      )}
    </div>
  )
}

// Members lists and edits one type of member of a group, role or tenant.
function Members({
  kind,
  id,
  memberKind,
}: {
  kind: EntityKind
  id: string
  memberKind: NonNullable<EntityKind['members']>[number]
}) {
  const [name, setName] = useState('')
  const path = { [kind.id]: id }
  const results = useApi(
    memberKind.search as 'searchUsersForGroup',
    { path: path as { groupId: string }, body: { page: { limit: 500 } } },
    { discardPrevious: true },
  ).data as unknown as { items: Row[] } | undefined
  const add = useCommand(async () => {
    await call(memberKind.add, { path: { ...path, [memberKind.id]: name.trim() } })
    setName('')
  })
  const remove = (member: string) =>
    confirmAction({
      action: `Remove ${member} from ${id}`,
      effect: 'Access that depends on this membership ends immediately.',
      run: () => call(memberKind.remove, { path: { ...path, [memberKind.id]: member } }),
    })
  return (
    <div>
      <h3>{memberKind.name}</h3>
      <ul>
        {results?.items.map((m) => (
          <li key={m[memberKind.id]} className="flex-row">
            <span className="grow truncate">{m.name || m[memberKind.id]}</span>
            {can(memberKind.remove) && (
              <button
                className="faint"
                aria-label={`Remove ${m[memberKind.id]}`}
                onClick={() => remove(m[memberKind.id]!)}
              >
                ×
              </button>
            )}
          </li>
        ))}
        {results && !results.items.length && <li className="faint">None</li>}
      </ul>
      {can(memberKind.add) && (
        <form
          className="flex-row"
          onSubmit={(e) => {
            e.preventDefault()
            add.mutate()
          }}
        >
          <input
            className="input grow"
            required
            aria-label={`Add to ${memberKind.name.toLowerCase()}`}
            placeholder={memberKind.id === 'username' ? 'Username' : 'ID'}
            value={name}
            onInput={(e) => setName(e.currentTarget.value)}
          />
          <button className="btn small" type="submit" disabled={add.isPending}>
            Add
          </button>
        </form>
      )}
    </div>
  )
}

function CreateEntityDialog({ kind, onClose }: { kind: EntityKind; onClose: () => void }) {
  const [values, setValues] = useState<Record<string, string>>({})
  const create = useCommand(
    async () => {
      await call(kind.create, { body: values })
      onClose()
    },
    `${capitalize(kind.singular)} added.`,
  )
  return (
    <Dialog title={`Add a ${kind.singular}`} onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          create.mutate()
        }}
      >
        {kind.fields.map((f, i) => (
          <label key={f.name} className="field">
            <span>{f.label}</span>
            <input
              className="input"
              required={!f.optional}
              autoFocus={!i}
              type={f.secret ? 'password' : 'text'}
              autoComplete={f.secret ? 'new-password' : 'off'}
              value={values[f.name] ?? ''}
              onInput={(e) => setValues({ ...values, [f.name]: e.currentTarget.value })}
            />
          </label>
        ))}
        <div className="dialog-actions">
          <button className="btn primary" type="submit" disabled={create.isPending}>
            Add
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Dialog>
  )
}
