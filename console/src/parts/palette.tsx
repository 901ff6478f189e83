import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import type { Instance } from '../api/instances'
import { can, facts } from '../api/facts'
import { toJson } from '../api/json'
import { useAsk } from '../api/query'
import { ofTenant } from '../api/tenant'
import { useViews } from '../api/views'
import { at } from '../api/words'
import { type Action, here, onPalette } from './actions'
import { areas } from './areas'
import { bring } from './deploy'
import { documentation, showKeys } from './keys'
import { stateOf } from './state'

interface Found {
  group: string
  text: string
  note: string
  sign: 'do' | 'model' | 'hurt' | 'run' | 'done' | 'wait'
  run: (aside: boolean) => void
}

const steady = 120 // milliseconds without a key before the cluster is asked

// Palette finds and does anything: what this page can do first, then instances, tasks and models.
export function Palette() {
  const [open, setOpen] = useState(false)
  useEffect(() => onPalette(() => setOpen(true)), [])
  return open ? <Open onClose={() => setOpen(false)} /> : null
}

function Open({ onClose }: { onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [text, setText] = useState('')
  const [chosen, choose] = useState(0)
  const page = useMemo(here, [])
  useLayoutEffect(() => { // before the next key, which is its first letter
    const d = dialog.current!
    d.showModal()
    return () => d.close()
  }, [])
  const found = useFound(text.trim(), page.actions)
  const at = Math.min(chosen, found.length - 1)
  const run = (f: Found | undefined, aside = false) => f && (onClose(), f.run(aside))
  useEffect(() => dialog.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }), [at])
  let group = ''
  return (
    <dialog ref={dialog} className="palette" aria-label="Find or do anything" onCancel={(e) => (e.preventDefault(), onClose())} onMouseDown={(e) => e.target === dialog.current && onClose()}>
      <div className="type">
        <input
          autoFocus
          role="combobox"
          aria-expanded="true"
          aria-controls="found"
          aria-activedescendant={found.length ? `found-${at}` : undefined}
          aria-label="Find or do anything"
          placeholder="Find or do anything"
          value={text}
          onInput={(e) => (setText(e.currentTarget.value), choose(0))}
          onKeyDown={(e) => {
            if (e.key === 'ArrowDown') choose((at + 1) % found.length)
            else if (e.key === 'ArrowUp') choose((at + found.length - 1) % found.length)
            else if (e.key === 'Enter') run(found[at], e.ctrlKey || e.metaKey)
            else return
            e.preventDefault()
          }}
        />
        {page.about && <span className="pill">in {page.about}</span>}
      </div>
      <ul id="found" role="listbox" aria-label="What was found">
        {found.map((f, i) => {
          const head = f.group !== group && (group = f.group)
          return [
            head && <li key={head} role="presentation" className="group">{head}</li>,
            <li key={i} id={`found-${i}`} role="option" aria-selected={i === at} onMouseMove={() => choose(i)} onClick={(e) => run(f, e.ctrlKey || e.metaKey)}>
              <Sign sign={f.sign} />
              <span className="cut"><b><Marked text={f.text} by={text} /></b> <Marked text={f.note} by={text} /></span>
              {i === at && <kbd>↵</kbd>}
            </li>,
          ]
        })}
        {!found.length && <li role="presentation" className="group">Nothing has this name, id, key or value.</li>}
      </ul>
      <div className="hints"><span><kbd>↑</kbd> <kbd>↓</kbd> choose</span><span><kbd>Ctrl</kbd> <kbd>↵</kbd> new tab</span><span className="grow" /><button onClick={() => (onClose(), showKeys())}><kbd>?</kbd> all keys</button></div>
    </dialog>
  )
}

const Sign = ({ sign }: { sign: Found['sign'] }) =>
  sign === 'do' ? (
    <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true"><path d="m3 1 4 4-4 4" fill="none" stroke="currentColor" strokeWidth="2" strokeLinecap="round" strokeLinejoin="round" /></svg>
  ) : sign === 'model' ? (
    <i className="model" />
  ) : (
    <span className={`state ${sign}`}><i /></span>
  )

// Marked underlines what was typed.
function Marked({ text, by }: { text: string; by: string }) {
  const typed = by.trim()
  const i = typed ? text.toLowerCase().indexOf(typed.toLowerCase()) : -1
  return i < 0 ? <>{text}</> : <>{text.slice(0, i)}<u>{text.slice(i, i + typed.length)}</u>{text.slice(i + typed.length)}</>
}

function useSteady(text: string) {
  const [now, set] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => set(text), steady)
    return () => clearTimeout(timer)
  }, [text])
  return now
}

function useFound(typed: string, actions: Action[]): Found[] {
  const [, go] = useLocation()
  const text = useSteady(typed)
  const to = (path: string) => (aside: boolean) => void (aside ? window.open(path) : go(path))
  const isKey = /^\d{10,19}$/.test(text)
  const page = { limit: 5 }
  const like = { $like: `*${text.replace(/[\\*?]/g, '\\$&')}*` }
  const when = text.length > 1
  const sort = [{ field: 'startDate' as const, order: 'DESC' as const }]
  const byId = useAsk('searchProcessInstances', { body: { filter: isKey ? { processInstanceKey: text } : { businessId: like }, sort, page } }, { when, afresh: true }).data?.items
  const values = useAsk('searchVariables', { body: { filter: { value: toJson(text) }, page } }, { when: when && !isKey, afresh: true }).data?.items
  const keys = [...new Set(values?.map((v) => v.processInstanceKey))]
  const byValue = useAsk('searchProcessInstances', { body: { filter: { processInstanceKey: { $in: keys } }, sort, page } }, { when: keys.length > 0, afresh: true }).data?.items
  const tasks = useAsk('searchUserTasks', { body: { filter: { state: 'CREATED', name: like }, page } }, { when: when && !isKey, afresh: true }).data?.items
  const models = useAsk('searchProcessDefinitions', { body: { filter: { isLatestVersion: true }, page: { limit: 1000 } } }).data?.items ?? []

  const views = useViews()

  const fits = (...texts: (string | null | undefined)[]) => texts.some((t) => t?.toLowerCase().includes(typed.toLowerCase()))
  const doing: Found[] = [
    ...actions.map((a) => ({ text: a.text, note: a.note ?? '', run: a.run })),
    ...(can('createDeployment') ? [{ text: 'Deploy files', note: 'BPMN, DMN and forms', run: bring }] : []),
    ...views.map((v) => ({ text: v.name, note: 'a view', run: to(v.address) })),
    ...(can('searchBatchOperations') ? [{ text: 'Go to Batches', note: 'what was done to many at once', run: to('/batches') }] : []),
    ...(facts.own ? [{ text: 'Read the documentation', note: 'and the reference of the API', run: () => void window.open(documentation) }] : []),
    ...areas().map((a) => ({ text: `Go to ${a.name}`, note: '', run: to(a.to) })),
  ].filter((a) => fits(a.text, a.note)).map((a) => ({ ...a, group: 'Do', sign: 'do' as const }))
  const instance = (i: Instance): Found => {
    const [tone, state] = stateOf(i)
    return { group: 'Instances', text: i.businessId || i.processInstanceKey, note: `${i.processDefinitionName || i.processDefinitionId}, ${state.toLowerCase()}, started ${at(i.startDate)}`, sign: tone as Found['sign'], run: to(`/instances/${i.processInstanceKey}`) }
  }
  const instances = when ? [...new Map([...(byId ?? []), ...(keys.length ? (byValue ?? []) : [])].map((i) => [i.processInstanceKey, i])).values()].slice(0, 6).map(instance) : []
  return [
    ...doing.slice(0, typed ? 6 : 12),
    ...instances,
    ...(when ? (tasks ?? []) : []).map((t): Found => ({ group: 'Tasks', text: t.name || t.elementId, note: t.processName || t.processDefinitionId, sign: 'wait', run: to(`/tasks/${t.userTaskKey}`) })),
    ...(typed ? models.filter((d) => fits(d.name, d.processDefinitionId)) : []).slice(0, 6).map((d): Found => ({ group: 'Models', text: d.name || d.processDefinitionId, note: `process, version ${d.version}`, sign: 'model', run: to(`/processes/${encodeURIComponent(d.processDefinitionId)}${ofTenant(d.tenantId)}`) })),
  ]
}
