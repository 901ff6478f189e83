import { useEffect, useState } from 'react'
import { ask } from '../../api/ask'
import { type Model, title, useModel } from '../../api/model'
import { useAct } from '../../api/query'
import { useOthers } from '../../api/versions'
import { plural } from '../../api/words'
import type { Some } from '../../parts/bulk'
import { Dialog } from '../../parts/dialog'
import { standingAt, useStatistics } from '../processes/heat'

const steps = (m: Model) => Object.keys(m.types).filter((id) => /Task$|^task$|Event$|Gateway$|Activity$|subProcess$/i.test(m.types[id]) && !/^(startEvent|endEvent)$/.test(m.types[id]))

interface MigrateProps {
  process: string // its id
  definition: string // key of the version that they are of
  instance?: string
  some?: Some // many instead of one
  model: Model
  noun: string
  active?: string[] // ids of the steps where it stands
  onClose: () => void
}

// Migrate moves an instance, or many, to another version. Steps with the same id go on as they are; the others are matched by hand, those where it
// stands first.
export function Migrate({ process, definition, instance, some, model, noun, active: known, onClose }: MigrateProps) {
  const { processDefinitionKey: _, ...rest } = (some?.filter ?? {}) as Record<string, unknown>
  const standing = standingAt(useStatistics(some ? [definition] : [], rest))
  const active = known ?? [...standing.keys()]
  const many = some && some.count > 1
  const what = some ? some.label : `this ${noun}`
  const others = useOthers(process, definition)
  const [chosen, choose] = useState('')
  const to = chosen || others[0]?.processDefinitionKey
  useEffect(() => choose((now) => now || (to ?? '')), [to]) // a version that comes now is not what one looks at
  const target = useModel(to, process)
  const [by, match] = useState<Record<string, string>>({})
  const version = others.find((d) => d.processDefinitionKey === to)?.version
  const here = steps(model)
  const there = target ? steps(target) : []
  const goes = (id: string) => by[id] ?? (there.includes(id) ? id : '')
  const alone = target ? here.filter((id) => !there.includes(id)).sort((a, b) => Number(active.includes(b)) - Number(active.includes(a))) : []
  const lost = alone.filter((id) => active.includes(id) && !goes(id))
  const move = useAct(async () => {
    const mappingInstructions = here.filter(goes).map((id) => ({ sourceElementId: id, targetElementId: goes(id) }))
    const plan = { targetProcessDefinitionKey: to!, mappingInstructions }
    const batch = some && await ask('migrateProcessInstancesBatchOperation', { body: { filter: some.filter, migrationPlan: plan } as never })
    if (!some) await ask('migrateProcessInstance', { path: { processInstanceKey: instance! }, body: plan })
    onClose()
    return batch
  }, () => (many ? `Moving ${what} to version ${version}.` : `The ${noun} goes on in version ${version}.`))
  return (
    <Dialog title={`Move ${what} to another version`} onClose={onClose}>
      <label className="field">
        <span>To</span>
        <select className="input" value={to} onChange={(e) => (choose(e.currentTarget.value), match({}))}>{others.map((d) => <option key={d.processDefinitionKey} value={d.processDefinitionKey}>Version {d.version}</option>)}</select>
      </label>
      {target && <p className="quiet">{plural(here.length - alone.length, 'step has', 'steps have')} the same id there and go on as they are.</p>}
      {alone.length > 0 && (
        <ul className="files">
          {alone.map((id) => (
            <li key={id}>
              <span className="grow cut"><b>{title(model, id)}</b> {active.includes(id) && <span className="pill run">{many ? 'some stand here' : 'it stands here'}</span>}</span>
              <select className="input" aria-label={`${title(model, id)} becomes`} value={goes(id)} onChange={(e) => match({ ...by, [id]: e.currentTarget.value })}>
                <option value="">no step</option>
                {there.filter((t) => target!.types[t] === model.types[id]).map((t) => <option key={t} value={t}>{title(target, t)}</option>)}
              </select>
            </li>
          ))}
        </ul>
      )}
      {lost.length > 0 && <p className="hurt">Choose where {lost.map((id) => title(model, id)).join(' and ')} goes on.</p>}
      <div className="foot">
        <button className="btn main" disabled={!target || lost.length > 0 || move.isPending} onClick={() => move.mutate()}>Move to version {version}</button>
        <button className="btn" onClick={onClose}>Leave {many ? 'them' : 'it'}</button>
      </div>
    </Dialog>
  )
}
