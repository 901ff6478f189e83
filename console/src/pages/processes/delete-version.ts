import { callApi, type Schemas } from '../../api/client'
import { tenantQuery } from '../../api/tenant'
import { confirmAction } from '../../components/confirm'

type Definition = Schemas['ProcessDefinitionResult']

// confirmDeleteVersion deletes a process definition after confirmation and opens the remaining versions.
export function confirmDeleteVersion(v: Definition, versions: Definition[], navigate: (to: string) => void) {
  const next = versions
    .filter((d) => d.state === 'ACTIVE' && d.tenantId === v.tenantId && d.version !== v.version)
    .sort((a, b) => b.version - a.version)[0]
  const successor = !next
    ? ', and the process has no other version'
    : next.version < v.version
      ? `; new instances use version ${next.version}`
      : ''
  const tenant = tenantQuery(v.tenantId)
  confirmAction({
    title: `Delete version ${v.version} of ${v.name || v.processDefinitionId}${tenant && ` in tenant ${v.tenantId}`}?`,
    action: `Delete version ${v.version}`,
    effect: `This version can no longer be started${successor}. Active instances continue, and the history is kept.`,
    success: `Version ${v.version} is deleted.`,
    async run() {
      await callApi('deleteResource', { path: { resourceKey: v.processDefinitionKey } })
      navigate(next ? `/processes/${encodeURIComponent(v.processDefinitionId)}${tenant}` : '/processes')
    },
  })
}
