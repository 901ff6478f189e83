import type { ReactNode } from 'react'
import { Dialog } from '../../components/dialog'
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
        <div className="dialog-actions">
          <button className="btn primary" type="submit" disabled={command.isPending}>
            {action}
          </button>
          <button className="btn" type="button" disabled={command.isPending} onClick={onClose}>
            {t('Back')}
          </button>
        </div>
      </form>
    </Dialog>
  )
}
