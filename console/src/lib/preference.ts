import { useSyncExternalStore } from 'react'
import { createEmitter } from './emitter'

// createPreference returns a setting that is stored in this browser. An invalid stored value is ignored.
export function createPreference(key: string, fallback: string, isValid: (value: string) => boolean) {
  const changes = createEmitter()
  const stored = globalThis.window?.localStorage.getItem(key)
  let value = stored && isValid(stored) ? stored : fallback
  return {
    get: () => value,
    useValue: () => useSyncExternalStore(changes.subscribe, () => value),
    set(next: string) {
      value = next
      globalThis.window?.localStorage.setItem(key, next)
      changes.emit()
    },
  }
}
