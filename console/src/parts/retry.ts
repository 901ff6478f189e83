import { ask } from '../api/ask'
import type { InstanceFilter } from '../api/conditions'
import { can } from '../api/facts'
import { plural } from '../api/words'
import { confirmAction } from './confirm'
import { notify } from './notice'

export const canRetryAll = () => can('resolveIncidentsBatchOperation')

// confirmRetryAll counts the matching instances that have incidents and, after confirmation, starts a batch operation.
export async function confirmRetryAll(instances: InstanceFilter, noun = 'instance', onStarted?: () => void) {
  const filter: InstanceFilter = { ...instances, state: 'ACTIVE', hasIncident: true }
  const found = await ask('searchProcessInstances', { body: { filter, page: { limit: 1 } } })
    .catch((failure: Error) => notify(failure.message, 'hurt'))
  if (!found) return
  if (!found.page.totalItems) return notify('No open incidents.')
  const target = (found.page.hasMoreTotalItems ? 'more than ' : '') + plural(found.page.totalItems, noun)
  confirmAction({
    action: `Retry ${target}`,
    effect: `Every open incident in ${target} is retried once, whatever its error message. ` +
      'The batch operation continues if you close this page.',
    success: `Retrying ${target}.`,
    async run() {
      const batch = await ask('resolveIncidentsBatchOperation', { body: { filter } as never })
      onStarted?.()
      return batch
    },
  })
}
