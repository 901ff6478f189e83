import { useLocation } from 'wouter'
import { callApi, type Schemas } from '../../api/client'
import { useCommand } from '../../api/query'
import { tenantQuery } from '../../api/tenant'
import { ConfirmDialog } from '../../components/confirm'

type Definition = Schemas['ProcessDefinitionResult']

interface DeleteVersionProps {
  version: Definition // fixed when the dialog opens, so that a new deployment cannot change it
  versions: Definition[]
  onClose: () => void
}

// DeleteVersionDialog confirms the deletion of a process definition.
export function DeleteVersionDialog({ version: v, versions, onClose }: DeleteVersionProps) {
  const [pathname, navigate] = useLocation()
  const next = versions
    .filter((d) => d.state !== 'DELETED' && d.tenantId === v.tenantId && d.version !== v.version)
    .sort((a, b) => b.version - a.version)[0]
  const remove = useCommand(async () => {
    await callApi('deleteResource', { path: { resourceKey: v.processDefinitionKey } })
    onClose()
    navigate(next ? pathname + tenantQuery(v.tenantId) : '/processes')
  }, `Version ${v.version} is deleted.`)
  return (
    <ConfirmDialog
      title={
        `Delete version ${v.version} of ${v.name || v.processDefinitionId}` +
        `${tenantQuery(v.tenantId) && ` in tenant ${v.tenantId}`}?`
      }
      confirmLabel={`Delete version ${v.version}`}
      busy={remove.isPending}
      onConfirm={() => remove.mutate()}
      onClose={onClose}
    >
      This version can no longer be started
      {!next
        ? ', and the process has no other version'
        : next.version < v.version
          ? `; new instances use version ${next.version}`
          : ''}
      . Active instances continue, and the history is kept.
    </ConfirmDialog>
  )
}
