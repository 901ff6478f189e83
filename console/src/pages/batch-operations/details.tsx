import { useState } from 'react'
import { Link } from 'wouter'
import {
  type BatchOperation,
  type BatchOperationItem,
  batchOperationTitle,
  isInProgress,
  processedCount,
} from '../../api/batch-operations'
import { callApi, type Schemas } from '../../api/client'
import { isClientError, useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { confirmAction } from '../../components/confirm'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { VirtualTable } from '../../components/virtual-table'
import {
  formatCount,
  formatDateTime,
  formatDuration,
  formatEnum,
  formatFullDate,
  formatTime,
  plural,
} from '../../lib/format'
import { useNow } from '../../lib/use-now'
import { ActiveElements } from './active-elements'
import './batch-operations.css'

const maxCells = 500 // above this count, each cell represents several items

// BatchOperationPage shows the progress and the items of one batch operation.
export default function BatchOperationPage({ params }: { params: { key: string } }) {
  const path = { batchOperationKey: params.key }
  const { data: batch, error } = useApi('getBatchOperation', { path }, { discardPrevious: true })
  const pause = useCommand(() => callApi('suspendBatchOperation', { path }))
  const resume = useCommand(() => callApi('resumeBatchOperation', { path }))
  const stop = () =>
    confirmAction({
      action: 'Cancel batch operation',
      effect: 'The remaining items are not processed, and the operation cannot be resumed.',
      run: () => callApi('cancelBatchOperation', { path }),
      success: 'The batch operation is canceled. Completed items are not undone.',
    })
  const progress = useProgress(batch)
  if (isClientError(error, batch))
    return (
      <>
        <main className="error-page">
          <h1>Batch operation not found.</h1>
          <p>{error.message}</p>
        </main>
        <Timeline>
          <ActivityStrip />
        </Timeline>
      </>
    )
  if (!batch)
    return (
      <>
        <main />
        <Timeline>
          <ActivityStrip />
        </Timeline>
      </>
    )
  const { operationsTotalCount: total, operationsCompletedCount: completed, operationsFailedCount: failed } = batch
  return (
    <>
      <main className="batches">
        <div className="flex-row">
          <div className="grow">
            <p className="muted">
              <Link href="/batches">Batch operations</Link> / <span className="mono">{params.key}</span>
            </p>
            <h1>{batchOperationTitle(batch)}</h1>
          </div>
          {isInProgress(batch) && can('suspendBatchOperation') && (
            <button className="btn" onClick={() => pause.mutate()}>
              Suspend
            </button>
          )}
          {batch.state === 'SUSPENDED' && can('resumeBatchOperation') && (
            <button className="btn primary" onClick={() => resume.mutate()}>
              Resume
            </button>
          )}
          {(isInProgress(batch) || batch.state === 'SUSPENDED') && can('cancelBatchOperation') && (
            <button className="btn danger" onClick={stop}>
              Cancel operation
            </button>
          )}
        </div>
        <div className="flex-row progress-summary">
          {total || isInProgress(batch) ? (
            <p className="big grow">
              <b>{formatCount(processedCount(batch))}</b> of {plural(total, 'instance')} processed
            </p>
          ) : (
            <p className="big grow">No instances matched the filter.</p>
          )}
          <p className="muted">
            {progress.remaining ? (
              `about ${formatDuration(progress.remaining)} remaining`
            ) : (
              <StartAndEnd batch={batch} />
            )}
          </p>
        </div>
        <div className="two-columns">
          <div>
            <ProgressCells batch={batch} />
            <p className="legend">
              {completed > 0 && (
                <span>
                  <i className="done" />
                  {formatCount(completed)} completed
                </span>
              )}
              {failed > 0 && (
                <span>
                  <i className="has-error" />
                  {formatCount(failed)} failed
                </span>
              )}
              {total > completed + failed && (
                <span>
                  <i />
                  {formatCount(total - completed - failed)}{' '}
                  {isInProgress(batch) || batch.state === 'SUSPENDED' ? 'pending' : 'not processed'}
                </span>
              )}
            </p>
          </div>
          <ActiveElements batch={params.key} />
        </div>
        {batch.errors.map((e) => (
          <p key={e.partitionId} className="error-message">
            {e.message}
          </p>
        ))}
        {total > 0 && <Items key={params.key} batch={batch} />}
      </main>
      <Timeline>
        <ActivityStrip
          name="Batch operation"
          note={progress.elapsed ? formatDuration(progress.elapsed) : ''}
          right={
            progress.rate ? (
              <>
                <span>
                  <b>{formatCount(progress.rate)}</b> per second
                </span>
                {progress.remaining > 0 && <span>ends {formatTime(progress.ends)}</span>}
              </>
            ) : undefined
          }
        />
      </Timeline>
    </>
  )
}

// StartAndEnd shows when and by whom a batch operation was started, and when it ended.
const StartAndEnd = ({ batch: b }: { batch: BatchOperation }) =>
  b.startDate && (
    <span title={formatFullDate(b.startDate)}>
      Started {formatDateTime(b.startDate)}
      {b.actorId && ` by ${b.actorId}`}
      {b.endDate && `, ended ${formatDateTime(b.endDate)}`}
    </span>
  )

// useProgress returns the elapsed time, the items per second and the estimated remaining time.
function useProgress(batch: BatchOperation | undefined) {
  const now = useNow()
  const nothing = { elapsed: 0, rate: 0, remaining: 0, ends: 0 }
  if (!batch?.startDate || batch.state === 'SUSPENDED') return nothing
  const elapsed = (batch.endDate ? Date.parse(batch.endDate) : now) - Date.parse(batch.startDate)
  if (elapsed <= 0 || !processedCount(batch)) return { ...nothing, elapsed: Math.max(0, elapsed) }
  const remaining = isInProgress(batch)
    ? (elapsed * (batch.operationsTotalCount - processedCount(batch))) / processedCount(batch)
    : 0
  return {
    elapsed,
    rate: Math.round((10_000 * processedCount(batch)) / elapsed) / 10,
    remaining,
    ends: now + remaining,
  }
}

// ProgressCells draws a batch operation's items as cells colored by state.
function ProgressCells({ batch }: { batch: BatchOperation }) {
  const { operationsTotalCount: total, operationsCompletedCount: completed, operationsFailedCount: failed } = batch
  const hasCellPerItem = total <= maxCells
  const items =
    useApi(
      'searchBatchOperationItems',
      { body: { filter: { batchOperationKey: batch.batchOperationKey }, page: { limit: maxCells } } },
      { enabled: hasCellPerItem && total > 0, discardPrevious: true },
    ).data?.items ?? []
  const size = total / maxCells
  const tones = hasCellPerItem
    ? Array.from({ length: total }, (_, i) =>
        items[i]?.state === 'FAILED' ? 'has-error' : items[i]?.state === 'COMPLETED' ? 'done' : '',
      )
    : Array.from({ length: maxCells }, (_, i) =>
        i < Math.ceil(failed / size)
          ? 'has-error'
          : i < Math.ceil(failed / size) + Math.floor(completed / size)
            ? 'done'
            : '',
      )
  return (
    <div className="cells" aria-hidden="true">
      {tones.map((tone, i) => (
        <i key={i} className={tone} />
      ))}
    </div>
  )
}

// itemStates maps tab labels to the item state that each tab shows.
const itemStates = { Failed: 'FAILED', Completed: 'COMPLETED', All: undefined }
// retryOperations maps a batch operation type to the API operation that retries its failed items.
const retryOperations = {
  RESOLVE_INCIDENT: 'resolveIncidentsBatchOperation',
  CANCEL_PROCESS_INSTANCE: 'cancelProcessInstancesBatchOperation',
  DELETE_PROCESS_INSTANCE: 'deleteProcessInstancesBatchOperation',
} as const

// Items lists up to 1,000 items by state. Failed items can be retried if the operation needs only a filter.
function Items({ batch }: { batch: BatchOperation }) {
  const [kind, select] = useState<keyof typeof itemStates>(batch.operationsFailedCount ? 'Failed' : 'All')
  const counts = {
    Failed: batch.operationsFailedCount,
    Completed: batch.operationsCompletedCount,
    All: batch.operationsTotalCount,
  }
  const filter = {
    batchOperationKey: batch.batchOperationKey,
    ...(itemStates[kind] && { state: itemStates[kind] }),
  } as Schemas['BatchOperationItemFilter']
  const body = { filter, page: { limit: 1000 } }
  const results = useApi('searchBatchOperationItems', { body }, { discardPrevious: true }).data
  const keys = [...new Set(results?.items.map((i) => i.processInstanceKey))]
  const instances = useApi(
    'searchProcessInstances',
    { body: { filter: { processInstanceKey: { $in: keys } }, page: { limit: 1000 } } },
    { enabled: keys.length > 0 },
  ).data?.items
  const names = new Map(instances?.map((i) => [i.processInstanceKey, i.businessId]))
  const operation = retryOperations[batch.batchOperationType as keyof typeof retryOperations]
  const retry = () =>
    confirmAction({
      action: `Retry ${plural(keys.length, 'instance')}`,
      effect: `This starts a new batch operation "${batchOperationTitle(batch)}" for the listed instances.`,
      run: () => callApi(operation, { body: { filter: { processInstanceKey: { $in: keys } } } }),
      success: `Retrying ${plural(keys.length, 'instance')}.`,
    })
  const tone = (i: BatchOperationItem) => (i.state === 'FAILED' ? 'error' : i.state === 'ACTIVE' ? 'run' : 'done')
  return (
    <div className="card list items">
      <div className="toolbar">
        <div className="segmented" role="group" aria-label="Item state">
          {(Object.keys(itemStates) as (keyof typeof itemStates)[]).map((k) => (
            <button key={k} aria-pressed={k === kind} onClick={() => select(k)}>
              {k} {formatCount(counts[k])}
            </button>
          ))}
        </div>
        <span className="grow" />
        {kind === 'Failed' && keys.length > 0 && operation && can(operation) && (
          <button className="btn" onClick={retry}>
            Retry {plural(keys.length, 'instance')}
          </button>
        )}
      </div>
      {results && !results.items.length ? (
        <p className="muted none">None.</p>
      ) : (
        <VirtualTable
          items={results?.items ?? []}
          columns={4}
          head={
            <tr>
              <th>Result</th>
              <th>Instance</th>
              <th>Error message</th>
              <th>Processed</th>
            </tr>
          }
          row={(i) => (
            <tr key={i.itemKey}>
              <td>
                <span className={`state ${tone(i)}`}>
                  <i />
                  {i.state === 'ACTIVE'
                    ? 'Pending'
                    : i.state === 'COMPLETED'
                      ? 'Completed'
                      : formatEnum(i.state).replace(/^./, (c) => c.toUpperCase())}
                </span>
              </td>
              <td className="truncate">
                <Link href={`/instances/${i.processInstanceKey}`}>
                  {names.get(i.processInstanceKey) ? (
                    <b>{names.get(i.processInstanceKey)}</b>
                  ) : (
                    <span className="mono">{i.processInstanceKey}</span>
                  )}
                </Link>
              </td>
              <td className="reason" title={i.errorMessage ?? ''}>
                {i.errorMessage?.replace(/^[A-Z_]+: ([\s\S]*? because of these errors:\s+)?/, '')}
              </td>
              <td>{i.processedDate && formatDateTime(i.processedDate)}</td>
            </tr>
          )}
        />
      )}
    </div>
  )
}
