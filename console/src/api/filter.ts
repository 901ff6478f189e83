import { parseDateRange } from './daterange'

// A filter is a list of terms, and stands in the address, so that it can be sent as a link. Several terms of one kind mean any
// of them.
export interface Term {
  kind: string
  value: string
}

export type Span = { from: number; to: number }

const kinds = ['version', 'at', 'state', 'started', 'ended', 'id', 'variable', 'error', 'process', 'key', 'parent', 'tag', 'retries', 'batch', 'tenant'] as const
export const known = kinds as readonly string[]

export const terms = (search: string): Term[] =>
  [...new URLSearchParams(search)].filter(([kind]) => known.includes(kind)).map(([kind, value]) => ({ kind, value }))

// address keeps everything else that stands there.
export function address(path: string, search: string, now: Term[], change: Record<string, string | undefined> = {}): string {
  const all = new URLSearchParams(search)
  for (const kind of known) all.delete(kind)
  for (const { kind, value } of now) all.append(kind, value)
  for (const [name, value] of Object.entries(change)) value === undefined ? all.delete(name) : all.set(name, value)
  const text = all.toString().replaceAll('%3A', ':').replaceAll('%2C', ',')
  return path + (text && '?' + text)
}

export const without = (now: Term[], ...gone: string[]) => now.filter((t) => !gone.includes(t.kind))

const iso = (ms: number) => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z')
export const spanTerm = (kind: string, { from, to }: Span): Term => ({ kind, value: `${iso(from)}..${iso(to)}` })

// span returns the range of the first term of a kind, if it is valid and has both bounds.
export function span(now: Term[], kind = 'started'): Span | undefined {
  try {
    const { from, to } = parseDateRange(now.find((t) => t.kind === kind)?.value ?? '')
    return from && to ? { from, to } : undefined
  } catch {
    return undefined // compileFilter reports the error
  }
}
