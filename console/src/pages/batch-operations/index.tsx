import { Link } from 'wouter'
import {
  type BatchOperation,
  batchOperationStatus,
  batchOperationTitle,
  processedCount,
} from '../../api/batch-operations'
import type { Schemas } from '../../api/client'
import { enumField, type FilterModel, textField } from '../../api/filter-model'
import { useList } from '../../api/list'
import { enums } from '../../api/routes'
import { useFilter } from '../../api/use-filter'
import { FailureCount, StateLabel, Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import type { Column } from '../../components/data-table'
import { FilterBox } from '../../components/filter-box'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { formatCount, formatDuration } from '../../lib/format'
import './batch-operations.css'

const model: FilterModel<Schemas['BatchOperationFilter']> = {
  fields: {
    state: enumField('State', 'state', enums.BatchOperationStateEnum),
    type: enumField('Operation', 'operationType', enums.BatchOperationTypeEnum),
    by: textField('Started by', 'actorId'),
  },
  defaultKind: 'by',
  hint: 'Add a condition, such as state active or by USERNAME',
}

const href = (b: BatchOperation) => `/batches/${b.batchOperationKey}`

const columns: Column<BatchOperation>[] = [
  {
    header: 'Operation',
    sort: 'operationType',
    cell: (b) => (
      <Link href={href(b)}>
        <b>{batchOperationTitle(b)}</b>
      </Link>
    ),
  },
  { header: 'State', sort: 'state', cell: (b) => <StateLabel status={batchOperationStatus(b)} /> },
  {
    header: 'Progress',
    className: 'wide',
    cell: (b) => (
      <span className="flex-row">
        <span className="meter">
          <i style={{ width: `${(100 * processedCount(b)) / Math.max(1, b.operationsTotalCount)}%` }} />
        </span>
        <span className="muted">
          {formatCount(processedCount(b))} of {formatCount(b.operationsTotalCount)}
        </span>
      </span>
    ),
  },
  { header: 'Failed', className: 'num', cell: (b) => <FailureCount count={b.operationsFailedCount} /> },
  { header: 'Started', sort: 'startDate', cell: (b) => <Timestamp time={b.startDate} /> },
  {
    header: 'Duration',
    className: 'num',
    cell: (b) => b.startDate && b.endDate && formatDuration(Date.parse(b.endDate) - Date.parse(b.startDate)),
  },
  { header: 'Started by', sort: 'actorId', className: 'truncate', cell: (b) => b.actorId },
]

// BatchOperations lists the batch operations, newest first.
export default function BatchOperations() {
  const state = useFilter(model)
  const list = useList('searchBatchOperations', {
    filter: state.filter,
    filterError: state.error,
    sort: [{ field: 'startDate', order: 'DESC' }],
  })
  return (
    <>
      <main className="batches list-page">
        <h1>Batch operations</h1>
        <DataList
          label="Batch operations"
          noun="batch operation"
          list={list}
          columns={columns}
          rowKey={(b) => b.batchOperationKey}
          rowHref={href}
          toolbar={<FilterBox state={state} />}
          empty={
            state.terms.length ? undefined : (
              <>
                <b>No batch operations.</b>Select instances in a list to retry, migrate, cancel or delete them.
              </>
            )
          }
        />
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
