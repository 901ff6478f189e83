import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import type { Schemas } from '../api/ask'
import { intersect } from '../api/conditions'
import { type Instance, type Sort, brief, useColumns, useInstances } from '../api/instances'
import { parseJson, toJson } from '../api/json'
import type { Model } from '../api/model'
import { useAsk } from '../api/query'
import { at, capital, count, exact, plural, took } from '../api/words'
import { Bulk } from './bulk'
import { Dialog } from './dialog'
import { useNow } from './now'
import { Rows } from './rows'
import { State } from './state'

interface InstancesProps {
  filter: Schemas['ProcessInstanceFilter']
  of?: number // how many there are without the filter
  noun?: string
  columnsOf?: string // of which process columns can be chosen; this browser remembers them
  showProcess?: boolean
  names?: Record<string, string>
  definition?: { key: string; id: string; model: Model } // where all are of one version of a process
  above?: ReactNode
}

// Instances is the list of instances that match a filter, to open one or to choose some and do something with them.
export function Instances({ filter, of, noun = 'instance', columnsOf, showProcess, names = {}, definition, above }: InstancesProps) {
  const [, go] = useLocation()
  const [sort, setSort] = useState<Sort>({ field: 'startDate', order: 'DESC' })
  const list = useInstances(filter, sort)
  const remembered = `columns-${columnsOf}`
  const [picked, pick] = useState<string[] | undefined>(() => parseJson(localStorage.getItem(remembered) ?? 'null') ?? undefined)
  const [choosing, chooseColumns] = useState(false)
  const found = useFound(list.items[0], !picked && !!columnsOf)
  const columns = columnsOf ? (picked ?? found) : []
  const values = useColumns(list.items, columns)
  const [chosen, setChosen] = useState<Set<string>>(new Set())
  const [others, setOthers] = useState(false) // all that match are chosen, but for these
  const question = toJson(filter)
  const chooseNone = () => (setChosen(new Set()), setOthers(false))
  // While list.old is true, the rows belong to the previous filter and must not be selected.
  const chooseLoaded = () => {
    if (list.old) return
    setChosen(new Set(list.items.map((i) => i.processInstanceKey)))
    setOthers(false)
  }
  useEffect(chooseNone, [question])
  const now = useNow(5000)

  const toggle = (key: string) => !list.old && setChosen((old) => {
    const next = new Set(old)
    if (!next.delete(key)) next.add(key)
    return next
  })
  const isChosen = (i: Instance) => chosen.has(i.processInstanceKey) !== others
  const all = list.items.length > 0 && list.items.every(isChosen)
  const some = !list.old && !list.failure && (others ? chosen.size < list.total : chosen.size > 0)
  const choice = others
    ? (chosen.size ? intersect(list.filter, { processInstanceKey: { $notIn: [...chosen] } }) : list.filter)
    : { ...(definition && { processDefinitionKey: definition.key }), processInstanceKey: { $in: [...chosen] } }
  const total = (n: number) => count(n) + (list.more ? '+' : '')
  const by = (field: Sort['field'], text: string, side = '') => (
    <th className={side} aria-sort={sort.field === field ? (sort.order === 'ASC' ? 'ascending' : 'descending') : undefined}>
      <button onClick={() => setSort({ field, order: sort.field === field && sort.order === 'DESC' ? 'ASC' : 'DESC' })}>
        {text}{sort.field === field && (sort.order === 'ASC' ? ' ↑' : ' ↓')}
      </button>
    </th>
  )
  const numeric = (name: string) => list.items.slice(0, 20).every((i) => /^-?[\d.]+$|^$/.test(values[i.processInstanceKey]?.[name] ?? ''))
  const digits = (name: string) => (numeric(name) && list.items.some((i) => /\.\d/.test(values[i.processInstanceKey]?.[name] ?? '')) ? 2 : 0)
  const hasIds = list.items.some((i) => i.businessId)
  const width = 6 + columns.length + (showProcess ? 1 : 0) + (hasIds ? 1 : 0)

  return (
    <section className="sheet list" aria-label="Instances">
      {above}
      <div className="between count-line">
        <span><b>{plural(list.total, noun).replace(/^([\d,]+)/, list.more ? '$1+' : '$1')}</b>{of !== undefined && of > list.total && ` of ${count(of)}`}</span>
        {list.newer > 0 && <button className="pill run" onClick={list.showNewer}>{count(list.newer)} new</button>}
        <span className="grow" />
        {columnsOf && !some && !!list.items.length && <button className="btn small" onClick={() => chooseColumns(true)}>Columns</button>}
        {all && !others && list.total > chosen.size && <button className="link" onClick={() => (setChosen(new Set()), setOthers(true))}>Choose all {total(list.total)} that match</button>}
        {some && <Bulk filter={choice as never} chosen={others ? total(list.total - chosen.size) : count(chosen.size)} noun={noun} definition={definition} onDone={chooseNone} />}
      </div>
      {choosing && <Columns of={list.items[0]} shown={columns} onChange={(now) => (localStorage.setItem(remembered, toJson(now)), pick(now))} onClose={() => chooseColumns(false)} />}
      {list.failure ? (
        <p className="empty"><b>This search was refused.</b>{list.failure.message}</p>
      ) : list.known && !list.total ? (
        of === 0 ? (
          <p className="empty"><b>None was started yet.</b>The first one appears here by itself.</p>
        ) : (
          <p className="empty"><b>Nothing matches.</b>{list.newer ? 'Something new came just now.' : 'Take away a condition to see more.'}</p>
        )
      ) : (
        <Rows
          items={list.items}
          columns={width}
          onEnd={list.next}
          head={
            <tr>
              <th><Box on={all} label="Choose all that are loaded" onChange={all ? chooseNone : chooseLoaded} /></th>
              {by('state', 'State')}
              {showProcess && by('processDefinitionName', 'Process')}
              {hasIds && by('businessId', capital(noun))}
              {columns.map((c) => <th key={c} className={numeric(c) ? 'num' : ''}>{capital(c)}</th>)}
              <th>Stands at</th>
              {by('startDate', 'Started')}
              <th className="num">Runs for</th>
              {by('processInstanceKey', 'Key')}
            </tr>
          }
          row={(i: Instance) => {
            const own = values[i.processInstanceKey] ?? {}
            const end = i.endDate ? Date.parse(i.endDate) : now
            return (
              <tr key={i.processInstanceKey} aria-selected={isChosen(i)} data-row onClick={() => go(`/instances/${i.processInstanceKey}`)}>
                <td onClick={(e) => e.stopPropagation()}><Box on={isChosen(i)} label={`Choose ${i.businessId || i.processInstanceKey}`} onChange={() => toggle(i.processInstanceKey)} /></td>
                <td><State of={i} /></td>
                {showProcess && <td className="cut">{i.processDefinitionName || i.processDefinitionId} <span className="faint">v{i.processDefinitionVersion}</span></td>}
                {hasIds && <td className="cut"><b>{i.businessId}</b></td>}
                {columns.map((c) => <td key={c} className={numeric(c) ? 'num cut' : 'cut'} title={own[c]}>{brief(own[c], digits(c))}</td>)}
                <td className="cut"><StandsAt instance={i} names={names} /></td>
                <td title={exact(i.startDate)}>{at(i.startDate)}</td>
                <td className="num">{took(end - Date.parse(i.startDate))}</td>
                <td className="mono faint"><a href={`/instances/${i.processInstanceKey}`} onClick={(e) => e.preventDefault()}>{i.processInstanceKey}</a></td>
              </tr>
            )
          }}
        />
      )}
    </section>
  )
}

export function Box({ on, label, onChange }: { on: boolean; label: string; onChange: () => void }) {
  return <button type="button" role="checkbox" aria-checked={on} aria-label={label} className={on ? 'box on' : 'box'} onClick={onChange} />
}

// Columns offers the variables of the first instance as columns.
function Columns({ of, shown, onChange, onClose }: { of: Instance; shown: string[]; onChange: (now: string[]) => void; onClose: () => void }) {
  const key = of.processInstanceKey
  const { data } = useAsk('searchVariables', { body: { filter: { processInstanceKey: key, scopeKey: key }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 200 } } })
  const names = [...new Set([...shown, ...(data?.items ?? []).map((v) => v.name)])]
  return (
    <Dialog title="Columns" onClose={onClose}>
      <ul className="files">{names.map((n) => <li key={n}><Box on={shown.includes(n)} label={n} onChange={() => onChange(shown.includes(n) ? shown.filter((s) => s !== n) : [...shown, n])} /><span className="grow">{capital(n)}</span></li>)}</ul>
      <div className="foot"><button className="btn main" autoFocus onClick={onClose}>Done</button></div>
    </Dialog>
  )
}

function StandsAt({ instance, names }: { instance: Instance; names: Record<string, string> }) {
  const { data } = useAsk(
    'searchElementInstances',
    { body: { filter: { processInstanceKey: instance.processInstanceKey, state: 'ACTIVE' }, sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 4 } } },
    { when: instance.state === 'ACTIVE' },
  )
  if (instance.state !== 'ACTIVE') return <span className="faint">{instance.state === 'COMPLETED' ? 'the end' : 'cancelled'}</span>
  const places = [...new Set(data?.items.filter((e) => e.type !== 'PROCESS').map((e) => e.elementName || names[e.elementId] || e.elementId))]
  return <>{places.join(', ')}</>
}

// useFound picks up to three variables of the first instance that say something in a cell.
function useFound(first: Instance | undefined, when: boolean): string[] {
  const key = useRef<Instance>(undefined)
  if (first && key.current?.processDefinitionId !== first.processDefinitionId) key.current = first
  const one = key.current?.processInstanceKey ?? ''
  const { data } = useAsk('searchVariables', { body: { filter: { processInstanceKey: one, scopeKey: one }, sort: [{ field: 'variableKey', order: 'ASC' }], page: { limit: 30 } } }, { when: when && !!one, fixed: true })
  return useMemo(() => {
    const says = (data?.items ?? []).filter((v) => {
      if (v.value === toJson(key.current?.businessId) || v.value === 'null') return false
      return !v.value.startsWith('[') && (!v.value.startsWith('{') || v.value.includes('"name"')) && v.value.length < 120
    })
    const rank = (v: { value: string }) => (v.value.startsWith('{') ? 0 : /^-?\d/.test(v.value) ? 1 : 2)
    return says.sort((a, b) => rank(a) - rank(b)).slice(0, 2).map((v) => v.name)
  }, [data])
}
