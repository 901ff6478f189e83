import { useSyncExternalStore } from 'react'
import { basePath, withBasePath } from '../lib/base-path'
import { createEmitter } from '../lib/emitter'
import { parseJson, toJson } from '../lib/json'
import { invalidateLiveQueries } from './query'
import { serverInfo } from './server-info'
import { notifyOfNewTasks } from './task-notifications'

// Browsers limit connections per server, so one tab owns the event stream and broadcasts to the other tabs. Each tab
// refetches its own queries, and then pauses for four times as long as the refetch took (at most 5 s).

// ConnectionState is how updates arrive: pushed by the server, by polling, or not at all.
type ConnectionState = 'live' | 'polling' | 'lost'
let connectionState: ConnectionState = 'live'
const connectionChanges = createEmitter()

function setConnectionState(state: ConnectionState) {
  if (state === connectionState) return
  connectionState = state
  connectionChanges.emit()
}

export const useConnectionState = () => useSyncExternalStore(connectionChanges.subscribe, () => connectionState)

// pendingChanges holds the keys of the process instances that changed since the last refetch.
let pendingChanges: Set<string> | 'all' | undefined
let isRefreshing = false

// isAffected reports whether a query must be refetched. A query for one instance depends only on that instance.
function isAffected(queryKey: unknown, changes: Set<string> | 'all'): boolean {
  const match = changes !== 'all' && /"processInstanceKey":"(\d+)"/.exec(toJson(queryKey))
  return !match || (changes as Set<string>).has(match[1])
}

// refresh refetches data after the given instances changed (null means all). Hidden tabs defer it.
async function refresh(instances: string[] | null = null) {
  void notifyOfNewTasks()
  pendingChanges = pendingChanges === 'all' || !instances ? 'all' : new Set([...(pendingChanges ?? []), ...instances])
  if (isRefreshing || document.hidden) return
  isRefreshing = true
  while (pendingChanges) {
    const changes = pendingChanges
    pendingChanges = undefined
    const began = performance.now()
    await invalidateLiveQueries((q) => isAffected(q.queryKey, changes))
    await new Promise((resolve) => setTimeout(resolve, Math.min(4 * (performance.now() - began), 5000)))
  }
  isRefreshing = false
}

export function startLiveUpdates() {
  document.addEventListener('visibilitychange', () => !document.hidden && pendingChanges && refresh([]))
  if (!serverInfo.hasConsoleRoutes) {
    setConnectionState('polling')
    setInterval(() => refresh(), 5000)
    return
  }
  const channel = new BroadcastChannel(`tutti${basePath}`)
  const handleEvent = (event: string, instances?: string[] | null) => {
    if (event === 'changed') refresh(instances)
    if (event === 'lost') setConnectionState('lost')
    if (event === 'rejected') {
      setConnectionState('polling')
      refresh()
    }
    if (event === 'hello') {
      setConnectionState('live')
      refresh()
    }
  }
  channel.onmessage = ({ data }) => handleEvent(data.type, data.instances)
  const broadcast = (event: string, instances?: string[] | null) => {
    channel.postMessage({ type: event, instances })
    handleEvent(event, instances)
  }
  const ownEventStream = () =>
    new Promise<void>(() => {
      const connect = () => {
        const events = new EventSource(withBasePath('/console/events'))
        events.addEventListener('hello', () => broadcast('hello'))
        events.addEventListener('changed', (e) => broadcast('changed', parseJson(e.data).instances))
        events.onerror = () => {
          const isRejected = events.readyState === EventSource.CLOSED // stream limit or expired session
          broadcast(isRejected ? 'rejected' : 'lost')
          if (isRejected) setTimeout(connect, 5000)
        }
      }
      connect()
    })
  if (navigator.locks) navigator.locks.request(`tutti-events${basePath}`, ownEventStream)
  else void ownEventStream() // Web Locks require a secure context
}
