import { ask } from './ask'
import type { Schemas } from './ask'
import { can } from './facts'

export type Incident = Schemas['IncidentResult']

export const canRetry = () => can('updateJob', 'resolveIncident')

// retry lets an incident's element try again. One of a job needs a new retry first: it stopped because it had none left.
export async function retry(incident: Incident) {
  if (incident.jobKey) await ask('updateJob', { path: { jobKey: incident.jobKey }, body: { changeset: { retries: 1 } } })
  await ask('resolveIncident', { path: { incidentKey: incident.incidentKey } })
}
