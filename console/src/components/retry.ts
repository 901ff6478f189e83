import { startBatchesByKey } from '../api/batch-operations'
import { callApi } from '../api/client'
import type { IncidentFilter } from '../api/incident-filter'
import type { InstanceFilter } from '../api/instance-filter'
import { chunks, countMatches, fetchAll } from '../api/list'
import { can } from '../api/server-info'
import { plural } from '../lib/format'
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

// withoutSuspended removes the keys of suspended instances, whose incidents cannot be resolved.
async function withoutSuspended(keys: string[]) {
  const remaining = new Set(keys)
  for (const $in of chunks(keys)) {
    const filter: InstanceFilter = { processInstanceKey: { $in }, state: 'SUSPENDED' }
    for (const i of await fetchAll('searchProcessInstances', { filter })) remaining.delete(i.processInstanceKey)
  }
  return [...remaining]
}

// confirmRetryIncidents retries the instances of the matching open incidents. A batch operation cannot filter by error
// type or creation time, so it gets the keys of the instances.
export function confirmRetryIncidents(incidents: IncidentFilter, onStarted?: () => void) {
  let keys: string[] = []
  let suspendedCount = 0
  confirmAction({
    noun: 'instance',
    async count() {
      const matches = await fetchAll('searchIncidents', { filter: { ...incidents, state: 'ACTIVE' } })
      const all = [...new Set(matches.map((i) => i.processInstanceKey))]
      keys = await withoutSuspended(all)
      suspendedCount = all.length - keys.length
      return { totalItems: keys.length }
    },
    describe: (target) => ({
      action: `Retry ${target}`,
      effect:
        'Every open incident in these instances is retried once, in one batch operation per 1,000 instances.' +
        (suspendedCount
          ? ` ${plural(suspendedCount, 'suspended instance is', 'suspended instances are')} skipped.`
          : ''),
      success: `Retrying ${target}.`,
      run: () => startBatchesByKey('resolveIncidentsBatchOperation', keys).finally(onStarted),
    }),
  })
}
