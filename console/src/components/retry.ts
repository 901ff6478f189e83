import { callApi } from '../api/client'
import type { InstanceFilter } from '../api/instance-filter'
import { countMatches } from '../api/list'
import { can } from '../api/server-info'
import { confirmAction } from './confirm'

// canRetryAll reports whether the user may resolve incidents with a batch operation.
export const canRetryAll = () => can('resolveIncidentsBatchOperation')

// confirmRetryAll counts the matching instances that have incidents and, after confirmation, starts a batch operation.
export function confirmRetryAll(instances: InstanceFilter, noun = 'instance', onStarted?: () => void) {
  const filter: InstanceFilter = { ...instances, state: 'ACTIVE', hasIncident: true }
  confirmAction({
    noun,
    count: () => countMatches('searchProcessInstances', filter),
    describe: (target) => ({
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
    }),
  })
}
