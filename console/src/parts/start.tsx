import { Suspense, lazy, useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { ask } from '../api/ask'
import { parseVariables, toJson } from '../api/json'
import { changed, useAsk } from '../api/query'
import { forTenant, tenants, useTenant } from '../api/tenant'
import { variablesOf } from '../api/variables'
import { at } from '../api/words'
import type { FormHandle } from '../pages/tasks/form'
import { Dialog } from './dialog'

const Form = lazy(() => import('../pages/tasks/form').then((m) => ({ default: m.Form })))

interface StartProps {
  process?: string // id that is chosen to begin with
  definition?: string // key of a certain version; without it the latest one starts
  tenant?: string // whose process it is, where that is known
  onClose: () => void
}

// Start begins an instance by the form of its process or, without one, with variables as JSON or those of an earlier instance. It leads to
// its first task when there is one, else to the instance.
export function Start({ process, definition, tenant: owner, onClose }: StartProps) {
  const [, go] = useLocation()
  const tenant = useTenant()
  const [picked, pick] = useState(process && owner ? { id: process, tenant: owner } : undefined) // not its key: a newer version may come meanwhile
  const [text, setText] = useState('{}')
  const [refused, setRefused] = useState('')
  const [busy, setBusy] = useState(false)
  const { data: all } = useAsk('searchProcessDefinitions', { body: { filter: { isLatestVersion: true, state: 'ACTIVE' }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 500 } } })
  const latest = all?.items.find((d) => (picked ? d.processDefinitionId === picked.id && d.tenantId === picked.tenant : !process || d.processDefinitionId === process))
  const chosen = latest?.processDefinitionId ?? process ?? ''
  const of = (key?: string) => all?.items.filter((d) => d.processDefinitionKey === key).map((d) => ({ id: d.processDefinitionId, tenant: d.tenantId }))[0]
  useEffect(() => pick((now) => now ?? of(latest?.processDefinitionKey)), [latest]) // else another one may come to stand first
  const { data: earlier } = useAsk(
    'searchProcessInstances',
    { body: { filter: { processDefinitionId: chosen, tenantId: latest?.tenantId }, sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 5 } } },
    { when: !!chosen },
  )

  const key = definition ?? latest?.processDefinitionKey ?? ''
  const { data: form, error: none } = useAsk('getStartProcessForm', { path: { processDefinitionKey: key } }, { when: !!key && !!latest?.hasStartForm, fixed: true, afresh: true })
  const coming = !!latest?.hasStartForm && !form && !none
  const handle = useRef<FormHandle>(null)

  const copied = useRef(0)
  const copy = async (key: string) => {
    if (!key) return
    const turn = ++copied.current
    try {
      const found = await variablesOf(key)
      if (turn === copied.current) setText('{\n' + [...found].map(([name, value]) => `  ${toJson(name)}: ${value}`).join(',\n') + '\n}')
    } catch (failure) {
      setRefused((failure as Error).message)
    }
  }
  const start = async () => {
    setBusy(true) // before the form is asked: files go to the server then, and people click twice
    let variables: Record<string, unknown> | undefined
    try {
      variables = form ? await handle.current!.result() : parseVariables(text)
    } catch (failure) {
      setRefused(form ? (failure as Error).message : `The variables are no JSON: ${(failure as Error).message}`)
    }
    if (!variables) return setBusy(false) // the form says what is missing
    try {
      const which = definition ? { processDefinitionKey: definition } : { processDefinitionId: chosen }
      const started = await ask('createProcessInstance', { body: { ...which, ...forTenant(owner ?? latest?.tenantId), variables } as never })
      handle.current?.forget()
      const tasks = form ? await ask('searchUserTasks', { body: { filter: { processInstanceKey: started.processInstanceKey, state: 'CREATED' }, page: { limit: 1 } } }).catch(() => undefined) : undefined // it has started all the same
      await changed()
      onClose()
      go(tasks?.items.length ? `/tasks/${tasks.items[0].userTaskKey}` : `/instances/${started.processInstanceKey}`)
    } catch (failure) {
      setRefused((failure as Error).message)
      setBusy(false)
    }
  }
  return (
    <Dialog title="Start a process" onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), void start())}>
        {!definition && (
          <label className="field">
            <span>Process</span>
            <select className="input" value={latest?.processDefinitionKey} onChange={(e) => pick(of(e.currentTarget.value))}>
              {all?.items.map((d) => (
                <option key={d.processDefinitionKey} value={d.processDefinitionKey}>{d.name || d.processDefinitionId}{!tenant && tenants().length > 1 && `, ${d.tenantId}`}</option>
              ))}
            </select>
          </label>
        )}
        {form && <Suspense><Form ref={handle} task={`start-${key}`} schema={form.schema} variables={[]} readOnly={false} onKept={() => {}} /></Suspense>}
        {!form && !coming && <label className="field">
          <span>Variables</span>
          <textarea className="input mono" rows={9} spellCheck={false} value={text} onChange={(e) => setText(e.currentTarget.value)} />
        </label>}
        {!form && !coming && !!earlier?.items.length && (
          <label className="field">
            <span>Or those of an earlier instance</span>
            <select className="input" defaultValue="" onChange={(e) => void copy(e.currentTarget.value)}>
              <option value="">Choose one</option>
              {earlier.items.map((i) => (
                <option key={i.processInstanceKey} value={i.processInstanceKey}>{i.businessId || i.processInstanceKey}, started {at(i.startDate)}</option>
              ))}
            </select>
          </label>
        )}
        {refused && <pre className="refused">{refused}</pre>}
        <div className="foot">
          <button className="btn main" type="submit" autoFocus disabled={busy || !chosen || coming}>Start</button>
          <button className="btn" type="button" onClick={onClose}>Cancel</button>
        </div>
      </form>
    </Dialog>
  )
}
