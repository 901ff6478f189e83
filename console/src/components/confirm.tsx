import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useCommand } from '../api/query'
import { describeMatches, type Total } from '../lib/format'
import { t } from '../lib/i18n'
import { Dialog } from './dialog'
import { QueryStatus } from './query-status'

// Confirmation describes an action that runs after the user confirms it.
interface Confirmation {
  action: string // the label of the button
  title?: string // defaults to the action with a question mark
  effect: string
  run: () => unknown
  success?: string
}

// BulkConfirmation describes an action on all matches of a filter.
interface BulkConfirmation {
  noun: string
  count: () => Promise<Total> // asks the server, usually with countMatches
  describe: (target: string) => Confirmation // target is like "3 orders" or "more than 10,000 orders"
}

type Pending = (Confirmation | BulkConfirmation) & { id: number }

// show opens the dialog of the mounted ConfirmationHost.
let show: (confirmation: Pending) => void
let nextId = 0

// confirmAction runs an action after the user confirms it. Live updates of the page do not change its target.
export const confirmAction = (confirmation: Confirmation | BulkConfirmation) => show({ ...confirmation, id: nextId++ })

// ConfirmationHost renders the dialogs that confirmAction opens.
export function ConfirmationHost() {
  const [pending, setPending] = useState<Pending>()
  show = setPending
  const close = () => setPending((current) => (current === pending ? undefined : current))
  return pending && <ConfirmDialog key={pending.id} pending={pending} onClose={close} />
}

function ConfirmDialog({ pending, onClose }: { pending: Pending; onClose: () => void }) {
  const isBulk = 'count' in pending
  const count = useQuery({
    queryKey: ['confirmation', pending.id],
    queryFn: () => (pending as BulkConfirmation).count(),
    enabled: isBulk,
  })
  const {
    action,
    title = `${action}?`,
    effect,
    run,
    success,
  } = isBulk ? pending.describe(describeMatches(count.data, pending.noun)) : pending
  const command = useCommand(async () => {
    try {
      return await run()
    } finally {
      onClose()
    }
  }, success)
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{effect}</p>
      {count.error && <QueryStatus query={count} subject="the number of matches" compact />}
      <div className="dialog-actions">
        <button className="btn" autoFocus onClick={onClose}>
          {t('Back')}
        </button>
        <button
          className="btn primary"
          disabled={command.isPending || (isBulk && !count.data?.totalItems)}
          onClick={() => command.mutate()}
        >
          {count.isFetching ? t('Counting…') : action}
        </button>
      </div>
    </Dialog>
  )
}
