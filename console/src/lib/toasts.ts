import { useSyncExternalStore } from 'react'
import { createEmitter } from './emitter'

// Toast is a status message. Success messages expire; errors stay until the user dismisses them.
interface Toast {
  id: number
  text: string
  href?: string // link to details
  tone: 'run' | 'error'
}

let toasts: Toast[] = []
let nextId = 0
// changes notifies subscribers when a toast is added or removed.
const changes = createEmitter()
const setToasts = (updated: Toast[]) => {
  toasts = updated
  changes.emit()
}

export const dismissToast = (id: number) => setToasts(toasts.filter((n) => n.id !== id))

// notify shows a toast with an optional link. Only toasts with the default tone close automatically.
export function notify(text: string, tone: Toast['tone'] = 'run', href?: string) {
  const id = nextId++
  setToasts([...toasts.filter((t) => tone !== 'error' || t.text !== text).slice(-2), { id, text, tone, href }])
  if (tone === 'run') setTimeout(dismissToast, href ? 10000 : 5000, id)
}

export const useToasts = () => useSyncExternalStore(changes.subscribe, () => toasts)
