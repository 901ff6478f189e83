import { callApi } from '../api/client'
import type { InstanceFilter } from '../api/instance-filter'
import { can } from '../api/server-info'
import { plural } from '../lib/format'
import { notify } from '../lib/toasts'
import { confirmAction } from './confirm'

// canRetryAll reports whether the user may resolve incidents with a batch operation.
export const canRetryAll = () => can('resolveIncidentsBatchOperation')

// confirmRetryAll counts the matching instances that have incidents and, after confirmation, starts a batch operation.
export async function confirmRetryAll(instances: InstanceFilter, noun = 'instance', onStarted?: () => void) {
  const filter: InstanceFilter = { ...instances, state: 'ACTIVE', hasIncident: true }
  const results = await callApi('searchProcessInstances', { body: { filter, page: { limit: 1 } } }).catch(
    (failure: Error) => notify(failure.message, 'error'),
  )
  if (!results) return
  if (!results.page.totalItems) return notify('No open incidents.')
  const target = (results.page.hasMoreTotalItems ? 'more than ' : '') + plural(results.page.totalItems, noun)
  confirmAction({
    action: `Retry ${target}`,
    effect:
      `Every open incident in ${target} is retried once, whatever its error message. ` +
      'The batch operation continues if you close this page.',
    success: `Retrying ${target}.`,
    async run() {
      const batch = await callApi('resolveIncidentsBatchOperation', { body: { filter } })
      onStarted?.()
      return batch
    },
  })
}
