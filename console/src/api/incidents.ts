import type { Schemas } from './client'
import { callApi } from './client'
import { can } from './server-info'

export type Incident = Schemas['IncidentResult']

// canRetry reports whether the user may update job retries and resolve incidents.
export const canRetry = () => can('updateJob', 'resolveIncident')

// retryIncident resolves an incident. The job of a job incident gets one more retry first.
export async function retryIncident(incident: Incident) {
  if (incident.jobKey)
    await callApi('updateJob', { path: { jobKey: incident.jobKey }, body: { changeset: { retries: 1 } } })
  await callApi('resolveIncident', { path: { incidentKey: incident.incidentKey } })
}
