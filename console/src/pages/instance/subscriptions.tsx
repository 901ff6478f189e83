import { useState } from 'react'
import { completeList, useList } from '../../api/list'
import type { Mapping, Model } from '../../api/process-model'
import { can } from '../../api/server-info'
import { useTimers } from '../../api/timers'
import { Timestamp } from '../../components/cells'
import { PublishDialog } from '../../components/publish-dialog'
import { formatDateTime, formatEnum, formatRoughDuration } from '../../lib/format'
import { useNow } from '../../lib/use-now'
import { type DetailScope, EntryList } from './entry-list'

interface TimersAndMessagesProps extends DetailScope {
  tenant: string
  elementId?: string
  model?: Model
}

// maxTimers is the number of timers that the server returns at most.
const maxTimers = 100

// TimersAndMessages lists pending timers and message subscriptions, and can publish a matching message.
export function TimersAndMessages({
  filter: { processInstanceKey },
  tenant,
  elementId,
  model,
  name,
}: TimersAndMessagesProps) {
  const [sending, send] = useState<{ name: string; correlationKey: string }>()
  const now = useNow()
  const query = useTimers(processInstanceKey)
  const timers = query.data?.filter(
    (t) => !elementId || [t.of, t.element, model?.parents[t.element]].includes(elementId),
  )
  return (
    <div>
      <EntryList
        list={completeList(query, timers)}
        noun="timer"
        entry={(t) => ({
          key: String(timers!.indexOf(t)),
          title: name(t.element) === t.element ? 'Timer' : name(t.element),
          note: t.due > now ? `in ${formatRoughDuration(t.due - now)}` : 'due',
          details: (
            <>
              {t.of && t.of !== t.element && `${name(t.of)}, `}due <Timestamp time={t.due} />
            </>
          ),
        })}
      />
      {query.data?.length === maxTimers && (
        <p className="none muted">Only the next {maxTimers} timers of the instance are listed.</p>
      )}
      <EntryList
        list={useList('searchMessageSubscriptions', { filter: { processInstanceKey, elementId } })}
        noun="message subscription"
        entry={(w) => ({
          key: w.messageSubscriptionKey,
          title: w.messageName,
          note: w.messageSubscriptionState === 'CREATED' ? 'open' : formatEnum(w.messageSubscriptionState),
          details: (
            <>
              {name(w.elementId)}, key <span className="mono">{w.correlationKey}</span>,{' '}
              {formatDateTime(w.lastUpdatedDate)}
              {w.messageSubscriptionState === 'CREATED' && can('correlateMessage') && (
                <button
                  className="btn small"
                  onClick={() => send({ name: w.messageName, correlationKey: w.correlationKey ?? '' })}
                >
                  Publish message
                </button>
              )}
            </>
          ),
        })}
      />
      {sending && <PublishDialog {...sending} tenant={tenant} onClose={() => send(undefined)} />}
    </div>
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
