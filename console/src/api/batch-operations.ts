import { capitalize, formatEnum } from '../lib/format'
import type { Schemas } from './client'

export type BatchOperation = Schemas['BatchOperationResponse']
export type BatchOperationItem = Schemas['BatchOperationItemResponse']

// batchOperationTitle formats the type: CANCEL_PROCESS_INSTANCE becomes "Cancel process instances".
export const batchOperationTitle = (b: Pick<BatchOperation, 'batchOperationType'>) =>
  capitalize(formatEnum(b.batchOperationType)).replace(/(instance|incident|definition|variable)$/, '$1s')

// processedCount returns the number of items that completed or failed.
export const processedCount = (b: BatchOperation) => b.operationsCompletedCount + b.operationsFailedCount

export const isInProgress = (b: BatchOperation) => b.state === 'ACTIVE' || b.state === 'CREATED'

// batchOperationStatus returns the CSS class and the label for the state.
export function batchOperationStatus(b: BatchOperation): [string, string] {
  if (isInProgress(b)) return ['run', 'In progress']
  if (b.state === 'SUSPENDED') return ['wait', 'Suspended']
  if (b.state === 'CANCELED') return ['done', 'Canceled']
  return b.state === 'FAILED' || b.operationsFailedCount > 0
    ? ['error', 'Finished with failures']
    : ['done', 'Completed']
}
