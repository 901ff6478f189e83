import { useState } from 'react'
import { ask } from '../../api/ask'
import { can } from '../../api/facts'
import type { Instance } from '../../api/instances'
import { parseJson, toJson } from '../../api/json'
import { useAct, useAsk } from '../../api/query'
import type { Step } from '../../api/story'
import { count } from '../../api/words'
import { Dialog } from '../../parts/dialog'

interface VariablesProps {
  instance: Instance
  step?: Step // only what is local to it
  name: (element: string) => string
  adding: boolean
  onAdded: () => void
}

interface Edited {
  name: string
  scope: string
  variable?: string // its key
}

// brief writes a value in a row: lists as their number, the rest as it is.
function brief(value: string): string {
  if (value.startsWith('[')) {
    try {
      const list = parseJson(value) as unknown[]
      if (list.length > 2 || value.length > 60) return `[ ${list.length} items ]`
    } catch {
      // cut off by the server
    }
  }
  return value
}

const few = 30 // one finds the wanted one among them by eye

export function Variables({ instance, step, name, adding, onAdded }: VariablesProps) {
  const key = instance.processInstanceKey
  const [edited, setEdited] = useState<Edited>()
  const scope = step?.elementInstanceKey ?? key
  const [text, setText] = useState('')
  const own = step ? { scopeKey: scope } : { processInstanceKey: key }
  const all = useAsk('searchVariables', { body: { filter: own, page: { limit: 1 } } }).data?.page.totalItems ?? 0
  const part = text.trim() && { name: { $like: `*${text.trim().replace(/[\\*?]/g, '\\$&')}*` } }
  const { data } = useAsk('searchVariables', {
    body: { filter: { ...own, ...part }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 500 } },
  })
  const steps = useAsk('searchElementInstances', { body: { filter: { processInstanceKey: key, state: 'ACTIVE' }, page: { limit: 100 } } }).data?.items
  const where = (s: string) => (s === key ? '' : 'in ' + name(steps?.find((x) => x.elementInstanceKey === s)?.elementId ?? 'an earlier step'))
  const items = [...(data?.items ?? [])].sort((a, b) => Number(a.scopeKey !== key) - Number(b.scopeKey !== key))
  const open = adding ? { name: '', scope } : edited
  return (
    <>
      {all > few && <input className="input find" aria-label="Find a variable" placeholder={`Find one of ${count(all)} by its name`} value={text} onInput={(e) => setText(e.currentTarget.value)} />}
      <dl>
        {items.map((v) => (
          <div key={v.variableKey}>
            <dt className="cut" title={v.name}>{v.name}</dt>
            <dd className="mono cut"><button className="cut" onClick={() => setEdited({ name: v.name, scope: v.scopeKey, variable: v.variableKey })}>{brief(v.value)}</button></dd>
            <dd><small>{!step && where(v.scopeKey)}</small></dd>
          </div>
        ))}
      </dl>
      {data && data.page.totalItems > items.length && <p className="none quiet">These are the first {count(items.length)}. Type a part of a name to see others.</p>}
      {data && !items.length && <p className="none quiet">{part ? 'No variable has this in its name.' : step ? 'Nothing is local to this step.' : 'It has no variables.'}</p>}
      {open && <Editor {...open} readOnly={instance.state !== 'ACTIVE' || !!step?.endDate || !can('createElementInstanceVariables')} onClose={() => (setEdited(undefined), onAdded())} />}
    </>
  )
}

function Editor({ name, scope, variable, readOnly, onClose }: Edited & { readOnly: boolean; onClose: () => void }) {
  // Search results may be truncated, so only the complete value can be edited.
  const path = { variableKey: variable ?? '' }
  const { data, error } = useAsk('getVariable', { path }, { when: !!variable, afresh: true })
  const isLoading = !!variable && !data
  const whole = data?.value
  const [called, setCalled] = useState(name)
  const [text, setText] = useState<string>()
  const [wrong, setWrong] = useState('')
  const shown = text ?? (isLoading ? '' : pretty(whole ?? '""'))
  const save = useAct(
    async (json: unknown) => {
      await ask('createElementInstanceVariables', { path: { elementInstanceKey: scope }, body: { variables: { [called]: json }, local: true } })
      onClose()
    },
    () => `${called} is set.`,
  )
  const submit = () => {
    try {
      save.mutate(parseJson(shown))
    } catch (failure) {
      setWrong(`This is no JSON: ${(failure as Error).message}. A text stands in quotes.`)
    }
  }
  return (
    <Dialog title={name || 'New variable'} onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), submit())}>
        {!name && <label className="field"><span>Name</span><input className="input" required autoFocus value={called} onInput={(e) => setCalled(e.currentTarget.value)} /></label>}
        <label className="field">
          <span>Value, as JSON</span>
          <textarea
            className="input mono" rows={12} spellCheck={false} readOnly={readOnly || isLoading}
            value={shown} onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        {error && <pre className="refused">{error.message}</pre>}
        {wrong && <pre className="refused">{wrong}</pre>}
        <div className="foot">
          {!readOnly && <button className="btn main" type="submit" disabled={save.isPending}>Save</button>}
          <button className="btn" type="button" onClick={onClose}>Close</button>
        </div>
      </form>
    </Dialog>
  )
}

function pretty(value: string): string {
  try {
    return toJson(parseJson(value), 2)
  } catch {
    return value
  }
}
