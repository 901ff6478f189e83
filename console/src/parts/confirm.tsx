import { useState } from 'react'
import { useAct } from '../api/query'
import { Dialog } from './dialog'

interface Confirmation {
  action: string // the label of the button and, with a question mark, the title
  effect: string
  run: () => Promise<unknown> | void
  success?: string
}

let show: (confirmation: Confirmation) => void

// confirmAction runs an action after the user confirms it. Live updates of the page do not change its target.
export const confirmAction = (confirmation: Confirmation) => show(confirmation)

// ConfirmationDialog displays the confirmations of all pages.
export function ConfirmationDialog() {
  const [pending, setPending] = useState<Confirmation>()
  show = setPending
  const close = () => setPending(undefined)
  const act = useAct(async (confirmed: Confirmation) => (close(), confirmed.run()), pending?.success)
  if (!pending) return null
  return (
    <Dialog title={`${pending.action}?`} onClose={close}>
      <p>{pending.effect}</p>
      <div className="foot">
        <button className="btn main" onClick={() => act.mutate(pending)}>{pending.action}</button>
        <button className="btn" autoFocus onClick={close}>Back</button>
      </div>
    </Dialog>
  )
}
