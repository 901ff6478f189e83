import { useSyncExternalStore } from 'react'
import { facts } from './facts'
import { parseJson, toJson } from './json'
import { look } from './newtasks'
import { queries } from './query'

// One tab holds the stream of events and tells the others: browsers open few connections to a server. Each tab then asks for
// what it shows, at most as often as the answers take a fifth of the time.

type Line = 'live' | 'polling' | 'lost'
let line: Line = 'live'
const watchers = new Set<() => void>()

function set(now: Line) {
  if (now === line) return
  line = now
  watchers.forEach((w) => w())
}

// useLine tells whether news arrive.
export const useLine = () =>
  useSyncExternalStore(
    (w) => (watchers.add(w), () => watchers.delete(w)),
    () => line,
  )

// What changed since the page asked last: some process instances, or perhaps everything.
let due: Set<string> | 'all' | undefined
let asking = false

// concerned tells whether the answer to a question may be another one now. One about a single instance changes with that alone.
function concerned(question: unknown, news: Set<string> | 'all'): boolean {
  const about = news !== 'all' && /"processInstanceKey":"(\d+)"/.exec(toJson(question))
  return !about || (news as Set<string>).has(about[1])
}

async function refresh(instances: string[] | null = null) {
  void look()
  due = due === 'all' || !instances ? 'all' : new Set([...(due ?? []), ...instances])
  if (asking || document.hidden) return
  asking = true
  while (due) {
    const news = due
    due = undefined
    const began = performance.now()
    await queries.invalidateQueries({ queryKey: ['live'], predicate: (q) => concerned(q.queryKey, news) })
    await new Promise((go) => setTimeout(go, Math.min(4 * (performance.now() - began), 5000)))
  }
  asking = false
}

export function listen() {
  document.addEventListener('visibilitychange', () => !document.hidden && due && refresh([]))
  if (!facts.own) {
    set('polling')
    setInterval(() => refresh(), 5000)
    return
  }
  const others = new BroadcastChannel('tutti')
  const hear = (news: string, instances?: string[] | null) => {
    if (news === 'changed') refresh(instances)
    if (news === 'lost') set('lost')
    if (news === 'refused') {
      set('polling')
      refresh()
    }
    if (news === 'hello') {
      set('live')
      refresh()
    }
  }
  others.onmessage = ({ data }) => hear(data.news, data.instances)
  const tell = (news: string, instances?: string[] | null) => (others.postMessage({ news, instances }), hear(news, instances))
  const hold = () =>
    new Promise<void>(() => {
      const begin = () => {
        const events = new EventSource('/console/events')
        events.addEventListener('hello', () => tell('hello'))
        events.addEventListener('changed', (e) => tell('changed', parseJson(e.data).instances))
        events.onerror = () => {
          const refused = events.readyState === EventSource.CLOSED // as there are too many, or nobody is logged in any more
          tell(refused ? 'refused' : 'lost')
          if (refused) setTimeout(begin, 5000)
        }
      }
      begin()
    })
  if (navigator.locks) navigator.locks.request('tutti-events', hold)
  else void hold() // only on an address without TLS that is not this machine
}
