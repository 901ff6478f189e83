import { useState } from 'react'
import { useLocation } from 'wouter'
import { ask } from '../../api/ask'
import { can } from '../../api/facts'
import { useAct, useAsk } from '../../api/query'
import { capital } from '../../api/words'
import { confirmAction } from '../../parts/confirm'
import { Dialog } from '../../parts/dialog'
import type { Kind } from './kinds'

type Row = Record<string, string | null>
// The operations of all kinds are alike, so one page serves them; types end here.
const call = (operation: string, question: object) => ask(operation as 'searchUsers', question as never) as unknown as Promise<unknown>

// Directory lists users, groups, roles, tenants or mapping rules, and who belongs to the chosen one.
export function Directory({ kind, id }: { kind: Kind; id?: string }) {
  const [, go] = useLocation()
  const [text, setText] = useState('')
  const [making, setMaking] = useState(false)
  const found = useAsk(kind.search as 'searchUsers', { body: { page: { limit: 1000 } } }).data as unknown as { items: Row[] } | undefined
  const rows = (found?.items ?? []).filter((r) => Object.values(r).join(' ').toLowerCase().includes(text.toLowerCase()))
  const chosen = found?.items.find((r) => r[kind.id] === id)
  const columns = kind.fields.filter((f) => !f.secret && f.name !== kind.id && f.name !== 'name')
  return (
    <section className="directory" aria-label={kind.name}>
      <div className="between title"><h1>{kind.name}</h1><span className="grow" />{can(kind.create) && <button className="btn main" onClick={() => setMaking(true)}>Add a {kind.one}</button>}</div>
      <div className="sheet">
        <div className="tools"><div className="filter" role="search"><input className="grow" aria-label="Filter" data-key="/" placeholder="Filter" value={text} onInput={(e) => setText(e.currentTarget.value)} /><kbd>/</kbd></div></div>
        {found && !rows.length ? <p className="empty"><b>{text ? 'Nothing matches.' : `There is no ${kind.one} yet.`}</b></p> : (
          <table className="grid">
            <thead><tr><th>Name</th><th>Id</th>{columns.map((c) => <th key={c.name}>{c.label}</th>)}</tr></thead>
            <tbody>
              {rows.map((r) => (
                <tr key={r[kind.id]} data-row aria-selected={r === chosen} onClick={() => go(`/admin/${kind.path}/${encodeURIComponent(r[kind.id]!)}`)}>
                  <td className="cut"><b>{r.name || r[kind.id]}</b></td><td className="mono faint cut">{r[kind.id]}</td>
                  {columns.map((c) => <td key={c.name} className="cut">{r[c.name]}</td>)}
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {chosen && <One key={id} kind={kind} row={chosen} onClose={() => go(`/admin/${kind.path}`)} />}
      {making && <Make kind={kind} onClose={() => setMaking(false)} />}
    </section>
  )
}

function One({ kind, row, onClose }: { kind: Kind; row: Row; onClose: () => void }) {
  const id = row[kind.id]!
  const [asked, setAsked] = useState(false)
  const remove = useAct(async () => (await call(kind.remove, { path: { [kind.id]: id } }), onClose()), `${capital(kind.one)} ${id} is deleted.`)
  return (
    <div className="sheet belongs">
      <div className="between"><h2 className="grow cut">{row.name || id}</h2>{can(kind.remove) && <button className="btn small danger" onClick={() => setAsked(true)}>Delete</button>}<button className="btn small plain" onClick={onClose}>Close</button></div>
      <div className="members">{kind.members?.map((m) => <Members key={m.name} kind={kind} id={id} of={m} />)}</div>
      {asked && (
        <Dialog title={`Delete the ${kind.one} ${id}?`} onClose={() => setAsked(false)}>
          <p>Its memberships and authorizations go with it.</p>
          <div className="foot"><button className="btn main" disabled={remove.isPending} onClick={() => remove.mutate()}>Delete</button><button className="btn" autoFocus onClick={() => setAsked(false)}>Keep it</button></div>
        </Dialog>
      )}
    </div>
  )
}

function Members({ kind, id, of }: { kind: Kind; id: string; of: NonNullable<Kind['members']>[number] }) {
  const [name, setName] = useState('')
  const path = { [kind.id]: id }
  const found = useAsk(of.search as 'searchUsersForGroup', { path: path as never, body: { page: { limit: 500 } } }, { afresh: true }).data as unknown as { items: Row[] } | undefined
  const add = useAct(async () => (await call(of.add, { path: { ...path, [of.id]: name.trim() } }), setName('')))
  const remove = (member: string) => confirmAction({
    action: `Remove ${member} from ${id}`,
    effect: 'Access that depends on this membership ends immediately.',
    run: () => call(of.remove, { path: { ...path, [of.id]: member } }),
  })
  return (
    <div>
      <h3>{of.name}</h3>
      <ul>
        {found?.items.map((m) => <li key={m[of.id]} className="between"><span className="grow cut">{m.name || m[of.id]}</span>{can(of.remove) && <button className="faint" aria-label={`Remove ${m[of.id]}`} onClick={() => remove(m[of.id]!)}>×</button>}</li>)}
        {found && !found.items.length && <li className="faint">None</li>}
      </ul>
      {can(of.add) && <form className="between" onSubmit={(e) => (e.preventDefault(), add.mutate())}>
        <input className="input grow" required aria-label={`Add to ${of.name.toLowerCase()}`} placeholder={of.id === 'username' ? 'Username' : 'Id'} value={name} onInput={(e) => setName(e.currentTarget.value)} />
        <button className="btn small" type="submit" disabled={add.isPending}>Add</button>
      </form>}
    </div>
  )
}

function Make({ kind, onClose }: { kind: Kind; onClose: () => void }) {
  const [values, setValues] = useState<Record<string, string>>({})
  const make = useAct(async () => (await call(kind.create, { body: values }), onClose()), `${capital(kind.one)} added.`)
  return (
    <Dialog title={`Add a ${kind.one}`} onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), make.mutate())}>
        {kind.fields.map((f, i) => (
          <label key={f.name} className="field"><span>{f.label}</span><input className="input" required={!f.optional} autoFocus={!i} type={f.secret ? 'password' : 'text'} autoComplete={f.secret ? 'new-password' : 'off'} value={values[f.name] ?? ''} onInput={(e) => setValues({ ...values, [f.name]: e.currentTarget.value })} /></label>
        ))}
        <div className="foot"><button className="btn main" type="submit" disabled={make.isPending}>Add</button><button className="btn" type="button" onClick={onClose}>Cancel</button></div>
      </form>
    </Dialog>
  )
}
