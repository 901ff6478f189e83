import type { ReactNode } from 'react'
import { Dialog } from '../../components/dialog'
import { FormActions } from '../../components/form-dialog'
import { t } from '../../lib/i18n'
import { CommandFailure, useTaskCommand } from './task-command'

interface TaskDialogProps {
  title: string
  action: string
  onSubmit: (data: FormData) => unknown
  onClose: () => void
  children: ReactNode
}

// TaskDialog closes when onSubmit succeeds. Otherwise it shows the failure and keeps the input.
export function TaskDialog({ title, action, onSubmit, onClose, children }: TaskDialogProps) {
  const command = useTaskCommand()
  return (
    <Dialog title={title} onClose={() => command.isPending || onClose()}>
      <form
        className="form task-dialog"
        onSubmit={(e) => {
          e.preventDefault()
          const data = new FormData(e.currentTarget)
          void command.run(async () => {
            await onSubmit(data)
            onClose()
          })
        }}
      >
        {children}
        <CommandFailure failure={command.failure} />
        <FormActions action={action} cancel={t('Back')} isPending={command.isPending} onCancel={onClose} />
      </form>
    </Dialog>
  )
}
