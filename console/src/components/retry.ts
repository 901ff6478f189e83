import { startBatchesByKey } from '../api/batch-operations'
import { callApi } from '../api/client'
import type { IncidentFilter } from '../api/incident-filter'
import type { InstanceFilter } from '../api/instance-filter'
import { countMatches, fetchAll } from '../api/list'
import { can } from '../api/server-info'
import { confirmAction } from './confirm'

// canRetryAll reports whether the user may resolve incidents with a batch operation.
export const canRetryAll = () => can('resolveIncidentsBatchOperation')

// confirmRetryAll counts the matching instances that have incidents and, after confirmation, starts a batch operation.
export function confirmRetryAll(instances: InstanceFilter, noun = 'instance', onStarted?: () => void) {
  // hasIncident also matches the parents of failing instances, which have no incident of their own to retry.
  const filter: InstanceFilter = { errorMessage: { $exists: true }, ...instances, state: 'ACTIVE', hasIncident: true }
  confirmAction({
    noun,
    count: () => countMatches('searchProcessInstances', filter),
    describe: (target) => ({
      action: `Retry ${target}`,
      effect:
        `Every open incident in ${target} is retried once, whatever its error message. ` +
        'Incidents in child instances are retried only if those instances are selected. ' +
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

// confirmRetryIncidents retries the instances of the matching open incidents. A batch operation cannot filter by error
// type or creation time, so it gets the keys of the instances.
export function confirmRetryIncidents(incidents: IncidentFilter, onStarted?: () => void) {
  let keys: string[] = []
  confirmAction({
    noun: 'instance',
    async count() {
      const matches = await fetchAll('searchIncidents', { filter: { ...incidents, state: 'ACTIVE' } })
      keys = [...new Set(matches.map((i) => i.processInstanceKey))]
      return { totalItems: keys.length }
    },
    describe: (target) => ({
      action: `Retry ${target}`,
      effect: 'Every open incident in these instances is retried once, in one batch operation per 1,000 instances.',
      success: `Retrying ${target}.`,
      run: () => startBatchesByKey('resolveIncidentsBatchOperation', keys).finally(onStarted),
    }),
  })
}
