import { type ReactNode, useState } from 'react'
import { useCommand } from '../api/query'
import { Dialog } from './dialog'

// Confirmation describes an action that runs after the user confirms it.
interface Confirmation {
  action: string // the label of the button and, with a question mark, the title
  effect: string
  run: () => unknown
  success?: string
}

// show opens the dialog of the mounted ConfirmationHost.
let show: (confirmation: Confirmation) => void

// confirmAction runs an action after the user confirms it. Live updates of the page do not change its target.
export const confirmAction = (confirmation: Confirmation) => show(confirmation)

// ConfirmationHost renders the dialogs that confirmAction opens.
export function ConfirmationHost() {
  const [pending, setPending] = useState<Confirmation>()
  show = setPending
  const close = () => setPending(undefined)
  const command = useCommand(async (confirmed: Confirmation) => {
    close()
    return confirmed.run()
  }, pending?.success)
  if (!pending) return null
  return (
    <Dialog title={`${pending.action}?`} onClose={close}>
      <p>{pending.effect}</p>
      <div className="dialog-actions">
        <button className="btn primary" onClick={() => command.mutate(pending)}>
          {pending.action}
        </button>
        <button className="btn" autoFocus onClick={close}>
          Back
        </button>
      </div>
    </Dialog>
  )
}
interface ConfirmDialogProps {
  title: string
  confirmLabel: string
  busy: boolean
  onConfirm: () => void
  onClose: () => void
  children: ReactNode
}
// ConfirmDialog asks the user to confirm an irreversible action.

export function ConfirmDialog({ title, confirmLabel, busy, onConfirm, onClose, children }: ConfirmDialogProps) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{children}</p>
      <div className="dialog-actions">
        <button className="btn primary" disabled={busy} onClick={onConfirm}>
          {confirmLabel}
        </button>
        <button className="btn" autoFocus onClick={onClose}>
          Back
        </button>
      </div>
    </Dialog>
  )
}
