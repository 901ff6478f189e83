import { useState } from 'react'
import { Link } from 'wouter'
import { type Batch, type Item, through, titleOf, under } from '../../api/batches'
import { type Schemas, ask } from '../../api/ask'
import { can } from '../../api/facts'
import { missing, useAct, useAsk } from '../../api/query'
import { at, clock, count, exact, plural, took, word } from '../../api/words'
import { confirmAction } from '../../parts/confirm'
import { useNow } from '../../parts/now'
import { Rows } from '../../parts/rows'
import { Score, Strip } from '../../parts/score'
import { Stands } from './stands'
import './batches.css'

const cells = 500 // so many at most; with more instances each cell is an equal share of them

// One is a batch with a cell for each instance, and what became of them.
export default function One({ params }: { params: { key: string } }) {
  const path = { batchOperationKey: params.key }
  const { data: batch, error } = useAsk('getBatchOperation', { path }, { afresh: true })
  const pause = useAct(() => ask('suspendBatchOperation', { path }))
  const resume = useAct(() => ask('resumeBatchOperation', { path }))
  const stop = () => confirmAction({
    action: 'Cancel batch operation',
    effect: 'The remaining items are not processed, and the operation cannot be resumed.',
    run: () => ask('cancelBatchOperation', { path }),
    success: 'The batch operation is canceled. Completed items are not undone.',
  })
  const pace = usePace(batch)
  if (missing(error, batch)) return <><main className="failed"><h1>This batch is not here.</h1><p>{error.message}</p></main><Score><Strip /></Score></>
  if (!batch) return <><main /><Score><Strip /></Score></>
  const { operationsTotalCount: total, operationsCompletedCount: completed, operationsFailedCount: failed } = batch
  return (
    <>
      <main className="batches">
        <div className="between">
          <div className="grow"><p className="quiet"><Link href="/batches">Batches</Link> / <span className="mono">{params.key}</span></p><h1>{titleOf(batch)}</h1></div>
          {under(batch) && can('suspendBatchOperation') && <button className="btn" onClick={() => pause.mutate()}>Pause</button>}
          {batch.state === 'SUSPENDED' && can('resumeBatchOperation') && <button className="btn main" onClick={() => resume.mutate()}>Go on</button>}
          {(under(batch) || batch.state === 'SUSPENDED') && can('cancelBatchOperation') && <button className="btn danger" onClick={stop}>Stop here</button>}
        </div>
        <div className="between far">
          {total || under(batch) ? (
            <p className="big grow"><b>{count(through(batch))}</b> of {plural(total, 'instance')} {total === 1 ? 'is' : 'are'} through</p>
          ) : <p className="big grow">Nothing matched, so nothing was done.</p>}
          <p className="quiet">{pace.left ? `about ${took(pace.left)} to go` : <Told batch={batch} />}</p>
        </div>
        <div className="halves">
          <div>
            <Cells batch={batch} />
            <p className="legend">
              {completed > 0 && <span><i className="done" />{count(completed)} done</span>}
              {failed > 0 && <span><i className="bad" />{count(failed)} failed</span>}
              {total > completed + failed && <span><i />{count(total - completed - failed)} {under(batch) || batch.state === 'SUSPENDED' ? 'to come' : 'left as they were'}</span>}
            </p>
          </div>
          <Stands batch={params.key} />
        </div>
        {batch.errors.map((e) => <p key={e.partitionId} className="refused">{e.message}</p>)}
        {total > 0 && <Items key={params.key} batch={batch} />}
      </main>
      <Score>
        <Strip name="This batch" note={pace.ran ? took(pace.ran) : ''} right={pace.rate ? <><span><b>{count(pace.rate)}</b> a second</span>{pace.left > 0 && <span>ends {clock(pace.ends)}</span>}</> : undefined} />
      </Score>
    </>
  )
}

const Told = ({ batch: b }: { batch: Batch }) => b.startDate && <span title={exact(b.startDate)}>Started {at(b.startDate)}{b.actorId && ` by ${b.actorId}`}{b.endDate && `, ended ${at(b.endDate)}`}</span>

// usePace says how fast it goes and, as long as it does, when it may be through.
function usePace(batch: Batch | undefined) {
  const now = useNow()
  const nothing = { ran: 0, rate: 0, left: 0, ends: 0 }
  if (!batch?.startDate || batch.state === 'SUSPENDED') return nothing
  const ran = (batch.endDate ? Date.parse(batch.endDate) : now) - Date.parse(batch.startDate)
  if (ran <= 0 || !through(batch)) return { ...nothing, ran: Math.max(0, ran) }
  const left = under(batch) ? (ran * (batch.operationsTotalCount - through(batch))) / through(batch) : 0
  return { ran, rate: Math.round((10_000 * through(batch)) / ran) / 10, left, ends: now + left }
}

function Cells({ batch }: { batch: Batch }) {
  const { operationsTotalCount: total, operationsCompletedCount: completed, operationsFailedCount: failed } = batch
  const each = total <= cells
  const items = useAsk('searchBatchOperationItems', { body: { filter: { batchOperationKey: batch.batchOperationKey }, page: { limit: cells } } }, { when: each && total > 0, afresh: true }).data?.items ?? []
  const size = total / cells
  const tones = each
    ? Array.from({ length: total }, (_, i) => (items[i]?.state === 'FAILED' ? 'bad' : items[i]?.state === 'COMPLETED' ? 'done' : ''))
    : Array.from({ length: cells }, (_, i) => (i < Math.ceil(failed / size) ? 'bad' : i < Math.ceil(failed / size) + Math.floor(completed / size) ? 'done' : ''))
  return <div className="cells" aria-hidden="true">{tones.map((tone, i) => <i key={i} className={tone} />)}</div>
}

const shown = { Failed: 'FAILED', Done: 'COMPLETED', All: undefined }
const again = { RESOLVE_INCIDENT: 'resolveIncidentsBatchOperation', CANCEL_PROCESS_INSTANCE: 'cancelProcessInstancesBatchOperation', DELETE_PROCESS_INSTANCE: 'deleteProcessInstancesBatchOperation' } as const

// Items lists what became of each, the first 1,000 of a kind, and does once more what failed where that needs nothing but the instances.
function Items({ batch }: { batch: Batch }) {
  const [kind, choose] = useState<keyof typeof shown>(batch.operationsFailedCount ? 'Failed' : 'All')
  const counts = { Failed: batch.operationsFailedCount, Done: batch.operationsCompletedCount, All: batch.operationsTotalCount }
  const filter = { batchOperationKey: batch.batchOperationKey, ...(shown[kind] && { state: shown[kind] }) } as Schemas['BatchOperationItemFilter']
  const body = { filter, page: { limit: 1000 } }
  const found = useAsk('searchBatchOperationItems', { body }, { afresh: true }).data
  const keys = [...new Set(found?.items.map((i) => i.processInstanceKey))]
  const instances = useAsk('searchProcessInstances', { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: 1000 } } }, { when: keys.length > 0 }).data?.items
  const names = new Map(instances?.map((i) => [i.processInstanceKey, i.businessId]))
  const operation = again[batch.batchOperationType as keyof typeof again]
  const retry = () => confirmAction({
    action: `Retry ${plural(keys.length, 'instance')}`,
    effect: `This starts a new batch operation "${titleOf(batch)}" for the listed instances.`,
    run: () => ask(operation, { body: { filter: { processInstanceKey: { $in: keys } } } as never }),
    success: `Retrying ${plural(keys.length, 'instance')}.`,
  })
  const tone = (i: Item) => (i.state === 'FAILED' ? 'hurt' : i.state === 'ACTIVE' ? 'run' : 'done')
  return (
    <div className="sheet list items">
      <div className="tools">
        <div className="seg" role="group" aria-label="Which">
          {(Object.keys(shown) as (keyof typeof shown)[]).map((k) => <button key={k} aria-pressed={k === kind} onClick={() => choose(k)}>{k} {count(counts[k])}</button>)}
        </div>
        <span className="grow" />
        {kind === 'Failed' && keys.length > 0 && operation && can(operation) && <button className="btn" onClick={retry}>Try {keys.length === 1 ? 'it' : `the ${count(keys.length)}`} again</button>}
      </div>
      {found && !found.items.length ? <p className="quiet none">None.</p> : (
        <Rows
          items={found?.items ?? []}
          columns={4}
          head={<tr><th>Result</th><th>Instance</th><th>Reason</th><th>At</th></tr>}
          row={(i) => (
            <tr key={i.itemKey}>
              <td><span className={`state ${tone(i)}`}><i />{i.state === 'ACTIVE' ? 'To come' : i.state === 'COMPLETED' ? 'Done' : word(i.state).replace(/^./, (c) => c.toUpperCase())}</span></td>
              <td className="cut"><Link href={`/instances/${i.processInstanceKey}`}>{names.get(i.processInstanceKey) ? <b>{names.get(i.processInstanceKey)}</b> : <span className="mono">{i.processInstanceKey}</span>}</Link></td>
              <td className="reason" title={i.errorMessage ?? ''}>{i.errorMessage?.replace(/^[A-Z_]+: ([^]*? because of these errors:\s+)?/, '')}</td>
              <td>{i.processedDate && at(i.processedDate)}</td>
            </tr>
          )}
        />
      )}
    </div>
  )
}
