import { useState } from 'react'
import { isKnownAssignee, suggestAssignees } from '../../api/task-assignees'
import { Combobox } from '../../components/combobox'
import { t } from '../../lib/i18n'
import { TaskDialog } from './task-dialog'

interface AssignDialogProps {
  action: string
  onAssign: (assignee: string) => unknown
  onClose: () => void
}

// AssignDialog selects an assignee. The API accepts any name, so an unknown one must be confirmed.
export function AssignDialog({ action, onAssign, onClose }: AssignDialogProps) {
  const [unknownName, setUnknownName] = useState('')
  async function submit(data: FormData) {
    const name = String(data.get('assignee')).trim()
    if (!name) throw new Error(t('Enter a username.'))
    if (data.get('confirmed') !== name && !(await isKnownAssignee(name))) {
      setUnknownName(name)
      throw new Error(t('No user named "{name}" was found. Check the spelling.', { name }))
    }
    await onAssign(name)
  }
  return (
    <TaskDialog title={t('Select an assignee')} action={action} onSubmit={submit} onClose={onClose}>
      <Combobox label={t('Assignee')} name="assignee" suggest={suggestAssignees} onChange={() => setUnknownName('')} />
      {unknownName && (
        <label className="flex-row">
          <input type="checkbox" name="confirmed" value={unknownName} />
          {t('Use "{name}" anyway', { name: unknownName })}
        </label>
      )}
    </TaskDialog>
  )
}
