import type { Schemas } from './client'
import { useApi } from './query'

// Definition is one deployed version of a process.
type Definition = Schemas['ProcessDefinitionResult']

// useMigrationTargets returns the other undeleted versions of a process in the same tenant, newest first.
export function useMigrationTargets(process?: string, definition?: string, enabled = true): Definition[] {
  const { data } = useApi(
    'searchProcessDefinitions',
    {
      body: {
        filter: { processDefinitionId: process },
        sort: [{ field: 'version', order: 'DESC' }],
        page: { limit: 500 },
      },
    },
    { enabled: enabled && !!process && !!definition },
  )
  const source = data?.items.find((d) => d.processDefinitionKey === definition)
  return data?.items.filter((d) => d !== source && d.state !== 'DELETED' && d.tenantId === source?.tenantId) ?? []
}
