// createEmitter returns a list of change listeners. subscribe has the signature that useSyncExternalStore expects.
export function createEmitter() {
  const listeners = new Set<() => void>()
  return {
    subscribe(listener: () => void) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    emit() {
      for (const listener of listeners) listener()
    },
  }
}
