import { useState } from 'react'
import type { ResponseOf } from '../../api/client'
import type { Mapping } from '../../api/process-model'
import { can } from '../../api/server-info'
import type { PendingTimer } from '../../api/timers'
import { PublishDialog } from '../../components/publish-dialog'
import { formatDateTime, formatEnum, formatFullDate, formatRoughDuration } from '../../lib/format'
import { useNow } from '../../lib/use-now'

interface TimersAndMessagesProps {
  timers: PendingTimer[]
  messages?: ResponseOf<'searchMessageSubscriptions'>
  tenant: string
  isElementSelected: boolean
  name: (element: string) => string
}

// TimersAndMessages lists pending timers and message subscriptions, and can publish a matching message.
export function TimersAndMessages({ timers, messages, tenant, isElementSelected, name }: TimersAndMessagesProps) {
  const [sending, send] = useState<{ name: string; correlationKey: string }>()
  const now = useNow()
  return (
    <ul className="detail-list">
      {timers.map((t, i) => (
        <li key={i}>
          <b className="truncate">{name(t.element) === t.element ? 'Timer' : name(t.element)}</b>
          <span className="muted">{t.due > now ? `in ${formatRoughDuration(t.due - now)}` : 'due'}</span>
          <small title={formatFullDate(t.due)}>
            {t.of && t.of !== t.element && `${name(t.of)}, `}due {formatDateTime(t.due)}
          </small>
        </li>
      ))}
      {messages?.items.map((w) => (
        <li key={w.messageSubscriptionKey}>
          <b className="truncate">{w.messageName}</b>
          <span className="muted">
            {w.messageSubscriptionState === 'CREATED' ? 'open' : formatEnum(w.messageSubscriptionState)}
          </span>
          <small>
            {name(w.elementId)}, key <span className="mono">{w.correlationKey}</span>,{' '}
            {formatDateTime(w.lastUpdatedDate)}
          </small>
          {w.messageSubscriptionState === 'CREATED' && can('correlateMessage') && (
            <button
              className="btn small"
              onClick={() => send({ name: w.messageName, correlationKey: w.correlationKey ?? '' })}
            >
              Publish message
            </button>
          )}
        </li>
      ))}
      {messages && !messages.items.length && !timers.length && (
        <li className="muted">No timers or message subscriptions{isElementSelected ? ' for this element' : ''}.</li>
      )}
      {sending && <PublishDialog {...sending} tenant={tenant} onClose={() => send(undefined)} />}
    </ul>
  )
}

// Mappings lists the input and output mappings of an element.
export function Mappings({ mappings }: { mappings: Mapping[] }) {
  return (
    <>
      <h2 className="mappings-title">Variable mappings</h2>
      <ul className="detail-list" aria-label="Mappings">
        {mappings.map((m) => (
          <li key={`${m.isInput} ${m.target}`}>
            <b className="truncate">{m.target}</b>
            <span className="muted">{m.isInput ? 'input' : 'output'}</span>
            <small className="mono">{m.source}</small>
          </li>
        ))}
      </ul>
    </>
  )
}
