import { capitalize, formatEnum } from '../lib/format'
import type { Schemas } from './client'
import { callApi } from './client'
import { chunks } from './list'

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

// retryOperations maps the types of batch operations that need only a filter to the API operation that starts them.
export const retryOperations = {
  RESOLVE_INCIDENT: 'resolveIncidentsBatchOperation',
  CANCEL_PROCESS_INSTANCE: 'cancelProcessInstancesBatchOperation',
  DELETE_PROCESS_INSTANCE: 'deleteProcessInstancesBatchOperation',
  SUSPEND_PROCESS_INSTANCE: 'suspendProcessInstancesBatchOperation',
  RESUME_PROCESS_INSTANCE: 'resumeProcessInstancesBatchOperation',
} as const

// startBatchesByKey starts as many batch operations as the instance keys need, and returns the first.
export async function startBatchesByKey(
  operation: (typeof retryOperations)[keyof typeof retryOperations],
  keys: string[],
) {
  const lists = chunks(keys)
  const started = []
  try {
    for (const $in of lists)
      started.push(await callApi(operation, { body: { filter: { processInstanceKey: { $in } } } }))
  } catch (failure) {
    throw new Error(`${started.length} of ${lists.length} batch operations started. ${(failure as Error).message}`)
  }
  return started[0]
}
