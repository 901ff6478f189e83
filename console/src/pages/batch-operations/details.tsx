import { Link } from 'wouter'
import { type BatchOperation, batchOperationTitle, isInProgress, processedCount } from '../../api/batch-operations'
import { callApi } from '../../api/client'
import { isClientError, useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { confirmAction } from '../../components/confirm'
import { LoadingPage, MessagePage } from '../../components/message-page'
import { lookupFailureTitle, QueryStatus } from '../../components/query-status'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { formatCount, formatDateTime, formatDuration, formatFullDate, formatTime, plural } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { useNow } from '../../lib/use-now'
import { ActiveElements } from './active-elements'
import { BatchItems } from './items'
import './batch-operations.css'

const maxCells = 500 // above this count, each cell represents several items

// itemNouns names the items of the batch operations that do not apply to process instances.
const itemNouns: Partial<Record<BatchOperation['batchOperationType'], string>> = {
  RESOLVE_INCIDENT: 'incident',
  UPDATE_JOB: 'job',
  DELETE_DECISION_INSTANCE: 'decision instance',
}

// BatchOperationPage shows the progress and the items of one batch operation.
export default function BatchOperationPage({ params }: { params: { key: string } }) {
  const path = { batchOperationKey: params.key }
  const { data: batch, error } = useApi('getBatchOperation', { path }, { discardPrevious: true })
  const suspend = useCommand(() => callApi('suspendBatchOperation', { path }))
  const resume = useCommand(() => callApi('resumeBatchOperation', { path }))
  const cancel = () =>
    confirmAction({
      action: 'Cancel batch operation',
      effect: 'The remaining items are not processed, and the operation cannot be resumed.',
      run: () => callApi('cancelBatchOperation', { path }),
      success: 'The batch operation is canceled. Completed items are not undone.',
    })
  usePageTitle(batch && batchOperationTitle(batch))
  const progress = useProgress(batch)
  if (isClientError(error, batch))
    return (
      <MessagePage title={lookupFailureTitle(error, 'Batch operation')} link={['/batches', 'All batch operations']}>
        {error.message}
      </MessagePage>
    )
  if (!batch) return <LoadingPage subject="the batch operation" />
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
            <button className="btn" disabled={suspend.isPending} onClick={() => suspend.mutate()}>
              Suspend
            </button>
          )}
          {batch.state === 'SUSPENDED' && can('resumeBatchOperation') && (
            <button className="btn primary" disabled={resume.isPending} onClick={() => resume.mutate()}>
              Resume
            </button>
          )}
          {(isInProgress(batch) || batch.state === 'SUSPENDED') && can('cancelBatchOperation') && (
            <button className="btn danger" onClick={cancel}>
              Cancel operation
            </button>
          )}
        </div>
        <div className="flex-row progress-summary">
          {total || isInProgress(batch) ? (
            <p className="big grow">
              <b>{formatCount(processedCount(batch))}</b> of{' '}
              {plural(total, itemNouns[batch.batchOperationType] ?? 'instance')} processed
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
        <QueryStatus query={{ data: batch, error }} subject="the batch operation" />
        {batch.errors.map((e) => (
          <p key={e.partitionId} className="error-message">
            {e.message}
          </p>
        ))}
        {total > 0 && <BatchItems key={params.key} batch={batch} />}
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
