import { useState } from 'react'
import { ApiError, callApi } from '../api/client'
import { refetchLiveQueries } from '../api/query'
import { can } from '../api/server-info'
import { tenantField } from '../api/tenant'
import { parseVariables } from '../lib/json'
import { notify } from '../lib/toasts'
import { Dialog } from './dialog'
import { TenantSelect } from './tenant-select'

interface PublishDialogProps {
  name?: string // if set, the name and the correlation key are fixed
  correlationKey?: string
  tenant?: string
  onClose: () => void
}

// hour is one hour in milliseconds.
const hour = 3_600_000

// PublishDialog publishes a message or broadcasts a signal.
export function PublishDialog({
  name = '',
  correlationKey = '',
  tenant: fixedTenant = '',
  onClose,
}: PublishDialogProps) {
  const [signal, setSignal] = useState(false)
  const [eventName, setEventName] = useState(name)
  const [key, setKey] = useState(correlationKey)
  const [tenant, setTenant] = useState(fixedTenant)
  const [text, setText] = useState('{}')
  const [errorText, setErrorText] = useState('')
  const [hasNoSubscription, setNoSubscription] = useState(false)
  const [busy, setBusy] = useState(false)

  const clearErrors = () => {
    setErrorText('')
    setNoSubscription(false)
  }
  const send = async (shouldBuffer = false) => {
    clearErrors()
    let variables: Record<string, unknown>
    try {
      variables = parseVariables(text)
    } catch (failure) {
      return setErrorText(`Invalid variables: ${(failure as Error).message}`)
    }
    setBusy(true)
    const message = { name: eventName, correlationKey: key, variables: variables, ...tenantField(tenant) }
    try {
      if (signal) {
        await callApi('broadcastSignal', {
          body: { signalName: eventName, variables: variables, ...tenantField(tenant) },
        })
        notify(`${eventName} was broadcast.`)
      } else if (shouldBuffer) {
        await callApi('publishMessage', { body: { ...message, timeToLive: hour } })
        notify(`${eventName} is buffered for one hour.`)
      } else {
        const { processInstanceKey } = await callApi('correlateMessage', { body: message })
        notify(`${eventName} was correlated.`, 'run', `/instances/${processInstanceKey}`)
      }
      onClose()
      await refetchLiveQueries()
    } catch (failure) {
      if (failure instanceof ApiError && failure.status === 404 && !signal) setNoSubscription(true)
      else setErrorText((failure as Error).message)
      setBusy(false)
    }
  }
  return (
    <Dialog title={name ? `Publish ${name}` : signal ? 'Broadcast signal' : 'Publish message'} onClose={onClose}>
      <form
        className="form"
        onInput={clearErrors}
        onSubmit={(e) => {
          e.preventDefault()
          void send()
        }}
      >
        {!name && (
          <div className="segmented" role="group" aria-label="Event type">
            <button
              type="button"
              aria-pressed={!signal}
              onClick={() => {
                clearErrors()
                setSignal(false)
              }}
            >
              Message
            </button>
            <button
              type="button"
              aria-pressed={signal}
              onClick={() => {
                clearErrors()
                setSignal(true)
              }}
            >
              Signal
            </button>
          </div>
        )}
        {!name && (
          <label className="field">
            <span>Name</span>
            <input
              className="input"
              required
              autoFocus
              value={eventName}
              onInput={(e) => setEventName(e.currentTarget.value)}
            />
          </label>
        )}
        {!signal && (
          <label className="field">
            <span>Correlation key</span>
            <input
              className="input mono"
              readOnly={!!name}
              value={key}
              onInput={(e) => setKey(e.currentTarget.value)}
            />
          </label>
        )}
        {!fixedTenant && <TenantSelect value={tenant} onChange={setTenant} />}
        <label className="field">
          <span>Variables, as JSON</span>
          <textarea
            autoFocus={!!name}
            className="input mono"
            rows={6}
            spellCheck={false}
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        {errorText && <pre className="error-message">{errorText}</pre>}
        {hasNoSubscription && (
          <p role="alert">
            No subscription for {eventName}{' '}
            {key ? (
              <>
                with the key <span className="mono">{key}</span>
              </>
            ) : (
              'without a key'
            )}
            .{' '}
            {can('publishMessage') && (
              <button type="button" className="link" disabled={busy} onClick={() => void send(true)}>
                Buffer for one hour
              </button>
            )}
          </p>
        )}
        <div className="dialog-actions">
          <button className="btn primary" type="submit" disabled={busy}>
            {signal ? 'Broadcast' : 'Publish'}
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
    </Dialog>
  )
}
