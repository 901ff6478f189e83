import { useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { facts } from '../api/facts'
import { useAct } from '../api/query'
import { forgetView, keepView, useViews } from '../api/views'
import { confirmAction } from './confirm'
import { Dialog } from './dialog'

// Views keeps what the page shows by a name, and leads to what was kept.
export function Views() {
  const [here] = useLocation()
  const search = useSearch()
  const views = useViews()
  const [open, show] = useState(false)
  const [name, setName] = useState('')
  const address = here + (search && '?' + search)
  const keep = useAct(async () => (await keepView({ name: name.trim(), address }), show(false), setName('')), () => `Kept as ${name.trim()}.`)
  const forget = (name: string) => confirmAction({
    action: 'Delete saved filter',
    effect: `"${name}" is removed from all your devices.`,
    run: () => forgetView(name),
  })
  if (!facts.own) return null
  return (
    <>
      <button className="btn small" onClick={() => show(true)}>Views</button>
      {open && (
        <Dialog title="Views" onClose={() => show(false)}>
          {views.length > 0 && (
            <ul className="files">
              {views.map((v) => (
                <li key={v.name}>
                  <Link className="grow cut link" href={v.address} aria-current={v.address === address ? 'page' : undefined} onClick={() => show(false)}>{v.name}</Link>
                  <button className="faint" aria-label={`Forget ${v.name}`} onClick={() => forget(v.name)}>×</button>
                </li>
              ))}
            </ul>
          )}
          <form className="form" onSubmit={(e) => (e.preventDefault(), keep.mutate())}>
            <label className="field"><span>Keep what is shown now as</span><input className="input" required autoFocus maxLength={100} value={name} onInput={(e) => setName(e.currentTarget.value)} /></label>
            <div className="foot"><button className="btn main" type="submit" disabled={keep.isPending}>Keep</button><button className="btn" type="button" onClick={() => show(false)}>Close</button></div>
          </form>
        </Dialog>
      )}
    </>
  )
}
