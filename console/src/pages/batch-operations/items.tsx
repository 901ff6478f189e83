import { useState } from 'react'
import { Link } from 'wouter'
import {
  type BatchOperation,
  type BatchOperationItem,
  batchOperationTitle,
  retryOperations,
  startBatchesByKey,
} from '../../api/batch-operations'
import { useInstancesOf } from '../../api/instances'
import { fetchAll, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { StateLabel, Timestamp } from '../../components/cells'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { capitalize, formatCount, formatEnum } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'

const itemStatus = ({ state }: BatchOperationItem): [string, string] =>
  state === 'ACTIVE' ? ['run', 'Pending'] : [state === 'FAILED' ? 'error' : 'done', capitalize(formatEnum(state))]

// BatchItems lists the items by state. Failed items can be retried if the operation needs only a filter.
export function BatchItems({ batch }: { batch: BatchOperation }) {
  const [params, updateUrl] = useUrlState()
  const [initial] = useState(batch.operationsFailedCount ? 0 : 2)
  const views = [
    { name: 'failed', state: 'FAILED', count: batch.operationsFailedCount },
    { name: 'completed', state: 'COMPLETED', count: batch.operationsCompletedCount },
    { name: 'all', state: undefined, count: batch.operationsTotalCount },
  ] as const
  const view = views.find((v) => v.name === params.get('items')) ?? views[initial]
  const filter = { batchOperationKey: batch.batchOperationKey, state: view.state }
  const list = useList('searchBatchOperationItems', { filter })
  const instances = useInstancesOf(list.visibleItems)
  const operation = retryOperations[batch.batchOperationType as keyof typeof retryOperations]
  const retry = () => {
    let keys: string[] = []
    confirmAction({
      noun: 'instance',
      async count() {
        keys = [
          ...new Set(
            (await fetchAll('searchBatchOperationItems', { filter })).flatMap((i) => i.processInstanceKey ?? []),
          ),
        ]
        return { totalItems: keys.length }
      },
      describe: (target) => ({
        action: `Retry ${target}`,
        effect: `This starts "${batchOperationTitle(batch)}" again for the instances of all failed items.`,
        run: () => startBatchesByKey(operation, keys),
        success: `Retrying ${target}.`,
      }),
    })
  }
  return (
    <DataList
      label="Items"
      noun="item"
      className="card items"
      list={list}
      rowKey={(i) => i.itemKey}
      empty="None."
      toolbar={
        <div className="segmented" role="group" aria-label="Item state">
          {views.map((v) => (
            <button key={v.name} aria-pressed={v === view} onClick={() => updateUrl({ items: v.name })}>
              {capitalize(v.name)} {formatCount(v.count)}
            </button>
          ))}
        </div>
      }
      actions={
        view.state === 'FAILED' &&
        operation &&
        can(operation) && (
          <button className="btn small" disabled={!view.count} onClick={retry}>
            Retry failed items
          </button>
        )
      }
      columns={[
        { header: 'Result', sort: 'state', cell: (i) => <StateLabel status={itemStatus(i)} /> },
        {
          header: 'Instance',
          sort: 'processInstanceKey',
          className: 'truncate',
          cell: ({ processInstanceKey: key }) =>
            key && (
              <Link href={`/instances/${key}`}>
                <b>{instances[key]?.businessId || key}</b>
              </Link>
            ),
        },
        {
          header: 'Error message',
          className: 'reason',
          cell: (i) => (
            <span title={i.errorMessage ?? ''}>
              {i.errorMessage?.replace(/^[A-Z_]+: ([\s\S]*? because of these errors:\s+)?/, '')}
            </span>
          ),
        },
        { header: 'Processed', sort: 'processedDate', cell: (i) => <Timestamp time={i.processedDate} /> },
      ]}
    />
  )
}
