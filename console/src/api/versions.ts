import type { Schemas } from './client'
import { useAll } from './list'

// Definition is one deployed version of a process.
type Definition = Schemas['ProcessDefinitionResult']

// useMigrationTargets returns the other undeleted versions of a process in the same tenant, newest first.
export function useMigrationTargets(process?: string, definition?: string, enabled = true): Definition[] {
  const { data } = useVersionsOf(process, undefined, enabled && !!process && !!definition)
  const source = data?.find((d) => d.processDefinitionKey === definition)
  return data?.filter((d) => d !== source && d.state === 'ACTIVE' && d.tenantId === source?.tenantId) ?? []
}

// useVersionsOf returns all versions of a process, newest first.
export const useVersionsOf = (processDefinitionId?: string, tenantId?: string, enabled = true) =>
  useAll(
    'searchProcessDefinitions',
    { filter: { processDefinitionId, tenantId }, sort: [{ field: 'version', order: 'DESC' }] },
    enabled,
  )

// useLatestVersions returns the latest version of every process, by name.
export const useLatestVersions = (state?: Definition['state']) =>
  useAll('searchProcessDefinitions', {
    filter: { isLatestVersion: true, state },
    sort: [{ field: 'name', order: 'ASC' }],
  })
