import { useState } from 'react'
import { Refusal, ask } from '../api/ask'
import { can } from '../api/facts'
import { parseVariables } from '../api/json'
import { changed } from '../api/query'
import { forTenant } from '../api/tenant'
import { Dialog } from './dialog'
import { notify } from './notice'
import { Whose } from './whose'

interface SendProps {
  name?: string // with it the rest is known too, as an instance waits for just this
  correlationKey?: string
  tenant?: string
  onClose: () => void
}

const hour = 3_600_000

// Send lets a person tell the cluster what other programs do: a message for the one who waits for it, or a signal for all.
export function Send({ name = '', correlationKey = '', tenant: known = '', onClose }: SendProps) {
  const [signal, setSignal] = useState(false)
  const [called, setCalled] = useState(name)
  const [key, setKey] = useState(correlationKey)
  const [tenant, setTenant] = useState(known)
  const [text, setText] = useState('{}')
  const [refused, setRefused] = useState('')
  const [unheard, setUnheard] = useState(false) // nobody waits for the message
  const [busy, setBusy] = useState(false)

  const told = () => (setRefused(''), setUnheard(false)) // of what was sent before something changed
  const send = async (keep = false) => {
    told()
    let given: never
    try {
      given = parseVariables(text) as never
    } catch (failure) {
      return setRefused(`The variables are no JSON: ${(failure as Error).message}`)
    }
    setBusy(true)
    const message = { name: called, correlationKey: key, variables: given, ...forTenant(tenant) }
    try {
      if (signal) {
        await ask('broadcastSignal', { body: { signalName: called, variables: given, ...forTenant(tenant) } })
        notify(`${called} is out. All that waited for it go on.`)
      } else if (keep) {
        await ask('publishMessage', { body: { ...message, timeToLive: hour } })
        notify(`${called} is kept for an hour. Who waits for it until then gets it.`)
      } else {
        const { processInstanceKey } = await ask('correlateMessage', { body: message })
        notify(`${called} arrived.`, 'run', `/instances/${processInstanceKey}`)
      }
      onClose()
      await changed()
    } catch (failure) {
      if (failure instanceof Refusal && failure.status === 404 && !signal) setUnheard(true)
      else setRefused((failure as Error).message)
      setBusy(false)
    }
  }
  return (
    <Dialog title={name ? `Send ${name}` : signal ? 'Send a signal' : 'Send a message'} onClose={onClose}>
      <form className="form" onInput={told} onSubmit={(e) => (e.preventDefault(), void send())}>
        {!name && (
          <div className="seg" role="group" aria-label="To whom">
            <button type="button" aria-pressed={!signal} onClick={() => (told(), setSignal(false))}>To the one that waits</button>
            <button type="button" aria-pressed={signal} onClick={() => (told(), setSignal(true))}>A signal to all</button>
          </div>
        )}
        {!name && <label className="field"><span>Name</span><input className="input" required autoFocus value={called} onInput={(e) => setCalled(e.currentTarget.value)} /></label>}
        {!signal && <label className="field"><span>Correlation key</span><input className="input mono" readOnly={!!name} value={key} onInput={(e) => setKey(e.currentTarget.value)} /></label>}
        {!known && <Whose value={tenant} onChange={setTenant} />}
        <label className="field"><span>Variables, as JSON</span><textarea autoFocus={!!name} className="input mono" rows={6} spellCheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} /></label>
        {refused && <pre className="refused">{refused}</pre>}
        {unheard && (
          <p role="alert">
            Nobody waits for {called} {key ? <>with the key <span className="mono">{key}</span></> : 'without a key'}.{' '}
            {can('publishMessage') && <button type="button" className="link" disabled={busy} onClick={() => void send(true)}>Keep it for an hour</button>}
          </p>
        )}
        <div className="foot">
          <button className="btn main" type="submit" disabled={busy}>Send</button>
          <button className="btn" type="button" onClick={onClose}>Cancel</button>
        </div>
      </form>
    </Dialog>
  )
}
