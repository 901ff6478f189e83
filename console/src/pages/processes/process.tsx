import { useMemo, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { compileFilter } from '../../api/conditions'
import { can } from '../../api/facts'
import { address, span, spanTerm, terms, without } from '../../api/filter'
import { title, useModel } from '../../api/model'
import { useAsk } from '../../api/query'
import { sum } from '../../api/series'
import { ofTenant, useTenant } from '../../api/tenant'
import { count, plural } from '../../api/words'
import { useActions } from '../../parts/actions'
import { Diagram } from '../../parts/diagram'
import { FilterBox, InvalidFilter } from '../../parts/filter'
import { Instances } from '../../parts/instances'
import { canRetryAll, confirmRetryAll } from '../../parts/retry'
import { Score, Strip } from '../../parts/score'
import { Start } from '../../parts/start'
import { Views } from '../../parts/views'
import { Delete } from './delete'
import { type Show, paint, useStatistics, useTimes } from './heat'
import { Side } from './side'
import './processes.css'

// Process shows one process: its diagram with what goes on in it, and its instances below, both by the same filter.
export default function Process({ params }: { params: { id: string } }) {
  const id = decodeURIComponent(params.id)
  const [here, go] = useLocation()
  const search = useSearch()
  const [starting, setStarting] = useState(false)
  const now = terms(search)
  const show = (new URLSearchParams(search).get('show') as Show) || 'counts'
  const set = (next = now, change = {}) => go(address(here, search, next, change), { replace: true })

  const valuesOf = (kind: string) => [...new Set(now.filter((t) => t.kind === kind).map((t) => t.value))]
  const tenants = valuesOf('tenant') // several tenants may have a process with this ID
  const tenant = tenants.length === 1 ? tenants[0] : undefined
  const chosenTenant = useTenant()
  const versions = useAsk('searchProcessDefinitions', { body: { filter: { processDefinitionId: id, tenantId: tenant }, sort: [{ field: 'version', order: 'DESC' }], page: { limit: 500 } } }, { afresh: true }).data
  const numbers = valuesOf('version').map(Number)
  const wanted = numbers.length === 1 ? numbers[0] : 0
  const matching = versions?.items.filter((d) => !numbers.length || numbers.includes(d.version)) ?? []
  const every = !wanted && (versions?.items.length ?? 0) > 1 // as what runs may be of any
  const definition = versions?.items.find((d) => d.version === wanted) ?? versions?.items.find((d) => d.state !== 'DELETED') ?? versions?.items[0]
  const mixed = new Set(versions?.items.map((d) => d.tenantId)).size > 1
  const deleted = definition?.state === 'DELETED'
  const key = definition?.processDefinitionKey
  const model = useModel(key, id)
  const conditions = without(now, 'version')
  const { filter: own, error: syntaxError } = compileFilter(now)
  const missingVersion = versions && numbers.find((n) => !matching.some((d) => d.version === n))
  const otherProcess = valuesOf('process').find((other) => other !== id)
  const error = syntaxError
    || (missingVersion ? `Process ${id} has no version ${missingVersion}.` : '')
    || (otherProcess && `This page shows only process ${id}. Remove the condition "process ${otherProcess}".`)
  const which = every ? { processDefinitionId: id, tenantId: tenant } : { processDefinitionKey: key }
  const { processDefinitionId: _id, processDefinitionVersion, ...instanceFields } = own ?? {}
  const filter = { ...which, ...instanceFields, ...(every && { processDefinitionVersion }) }

  const one = { page: { limit: 1 } }
  const running = useAsk('getProcessDefinitionInstanceVersionStatistics', { body: { filter: { processDefinitionId: id }, page: { limit: 1000 } } }).data?.items.filter((v) => (every ? !tenant || v.tenantId === tenant : v.processDefinitionKey === key))
  const stopped = sum(running?.map((v) => v.activeInstancesWithIncidentCount) ?? [])
  const ended = useAsk('searchProcessInstances', { body: { filter: { ...which, state: { $in: ['COMPLETED', 'TERMINATED'] } }, ...one } }, { when: !!key }).data?.page
  const all = useAsk('searchProcessInstances', { body: { filter: which, ...one } }, { when: !!key }).data?.page
  const { elementId: _, elementInstanceState: __, ...rest } = instanceFields
  const counted = every ? matching.slice(0, 20).map((d) => d.processDefinitionKey) : key ? [key] : []
  const statistics = useStatistics(error ? [] : counted, rest)
  const times = useTimes(which)
  const { marks, badges } = useMemo(() => paint(show, statistics, times, model), [show, statistics, times, model])

  const name = definition?.name || id
  const noun = model?.noun ?? 'instance'
  const at = now.find((t) => t.kind === 'at')?.value
  const choose = (version: string) => {
    const d = versions?.items.find((v) => v.processDefinitionKey === version)
    set(d ? [{ kind: 'version', value: String(d.version) }, ...(mixed ? [{ kind: 'tenant', value: d.tenantId }] : []), ...conditions] : conditions)
  }
  const [deleting, setDeleting] = useState<typeof definition>()
  const retryAll = () => void confirmRetryAll(filter, noun)
  useActions(name, [
    ...(stopped && !error && canRetryAll() ? [{ text: `Retry ${noun}s`, note: 'in this list', run: retryAll }] : []),
    ...statistics.filter((s) => s.active + s.incidents > 0).map((s) => ({
      text: `Show ${plural(s.active + s.incidents, noun)}`, note: `at ${title(model, s.elementId)}`, run: () => set([...without(now, 'at'), { kind: 'at', value: s.elementId }]),
    })),
    ...(can('createProcessInstance') ? [{ text: `Start ${/^[aeio]/.test(noun) ? 'an' : 'a'} ${noun}`, run: () => setStarting(true) }] : []),
  ])

  if (versions && !versions.items.length) {
    return <><main className="failed"><h1>No process has the id {id}.</h1><p>It was never deployed here, or it was deleted.{(tenant || chosenTenant) && ' It may belong to another tenant than the chosen one.'}</p><Link className="btn" href="/processes">All processes</Link></main><Score><Strip /></Score></>
  }
  const inVersionMenu = wanted && !error ? now.filter((t) => t.kind === 'version') : []
  const shown = now.filter((t) => !inVersionMenu.includes(t))
  const tools = (
    <div className="tools">
      <FilterBox terms={shown} names={model?.names} onChange={(next) => set([...inVersionMenu, ...next])} />
      <Views />
    </div>
  )
  return (
    <>
      <main className="process">
        <div className="title">
          <h1 className="cut">{name}</h1>
          <select className="btn small" aria-label="Version" value={every ? '' : (key ?? '')} onChange={(e) => choose(e.currentTarget.value)}>
            {(versions?.items.length ?? 0) > 1 && <option value="">All versions{mixed && ', all tenants'}</option>}
            {versions?.items.map((v) => <option key={v.processDefinitionKey} value={v.processDefinitionKey}>Version {v.version}{v.versionTag ? `, ${v.versionTag}` : ''}{mixed && `, ${v.tenantId}`}{v.state === 'DELETED' && ', deleted'}</option>)}
          </select>
          <div className="sum">
            {running && <span className="state run"><i />{count(stopped + sum(running.map((v) => v.activeInstancesWithoutIncidentCount)))} running</span>}
            {stopped > 0 && <span className="state hurt"><i />{plural(stopped, 'incident')}</span>}
            {!!ended?.totalItems && <span className="state done"><i />{count(ended.totalItems)}{ended.hasMoreTotalItems && '+'} ended</span>}
          </div>
          <span className="grow" />
          {definition && !every && !deleted && can('deleteResource') && <button className="btn plain" onClick={() => setDeleting(definition)}>Delete version</button>}
          {can('createDeployment') && <Link className="btn" href={`/models/${encodeURIComponent(id)}${ofTenant(definition?.tenantId)}`}>Edit model</Link>}
          {can('createProcessInstance') && !deleted && <button className="btn main" onClick={() => setStarting(true)}>Start</button>}
        </div>
        <div className="sheet stage">
          <div className="canvas">
            {model && (
              <Diagram
                xml={model.xml}
                label={name}
                marks={marks}
                badges={badges}
                chosen={at}
                onChoose={(element) => set(element in model.names && element !== at ? [...without(now, 'at'), { kind: 'at', value: element }] : without(now, 'at'))}
              />
            )}
            <div className="seg" role="group" aria-label="What the diagram shows">
              {(['counts', 'time', 'incidents'] as const).map((s) => (
                <button key={s} aria-pressed={s === show} onClick={() => set(now, { show: s === 'counts' ? undefined : s })}>{s[0].toUpperCase() + s.slice(1)}</button>
              ))}
            </div>
          </div>
          <Side show={show} statistics={statistics} times={times} name={(element) => title(model, element)} noun={noun} onChoose={(element) => set([...without(now, 'at'), { kind: 'at', value: element }])} />
        </div>
        {error && <InvalidFilter error={error} above={tools} />}
        {key && !error && (
          <Instances
            filter={filter}
            of={all?.totalItems}
            columnsOf={id}
            noun={noun}
            names={model?.names}
            definition={model && !every ? { key, id, model } : undefined}
            above={tools}
          />
        )}
      </main>
      <Score>
        <Strip
          process={id}
          tenant={tenant}
          name={name}
          note={definition && !every ? `v${definition.version}` : undefined}
          span={span(now)}
          onSpan={(s) => set(s ? [...without(now, 'started'), spanTerm('started', s)] : without(now, 'started'))}
        />
      </Score>
      {deleting && <Delete version={deleting} all={versions!.items} onClose={() => setDeleting(undefined)} />}
      {starting && <Start process={id} definition={wanted ? key : undefined} tenant={wanted || tenant ? definition?.tenantId : undefined} onClose={() => setStarting(false)} />}
    </>
  )
}
