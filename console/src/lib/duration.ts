// DurationRange is a half-open range in milliseconds. Without to, it has no upper limit.
export interface DurationRange {
  from: number
  to?: number
}

const units: Record<string, number> = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 }

// parseDuration converts text such as "90m" or "1.5d" to milliseconds. It throws if the text is invalid.
export function parseDuration(text: string): number {
  const [, number, unit] = /^\s*(\d{1,7}(?:\.\d+)?)\s*(ms|[dhms])\s*$/.exec(text) ?? []
  if (!unit) throw new Error(`Expected a duration such as 500ms, 30s, 15m, 4h or 2d, found "${text}".`)
  return Math.round(Number(number) * units[unit])
}

// parseDurationRange parses "FROM..TO", where one bound may be missing. It throws if the text is invalid.
export function parseDurationRange(text: string): DurationRange {
  const bounds = text.split('..').map((bound) => (bound.trim() ? parseDuration(bound) : undefined))
  const [from = 0, to] = bounds
  if (bounds.length !== 2 || from >= (to ?? Infinity))
    throw new Error(`Expected a range of durations such as 1h..2d or 4h.., found "${text}".`)
  return { from, to }
}

function toDurationText(ms?: number) {
  const [unit, length] = Object.entries(units).find(([, length]) => (ms ?? 0) % length === 0)!
  return ms ? ms / length + unit : ''
}

// toDurationRangeText is the inverse of parseDurationRange.
export const toDurationRangeText = ({ from, to }: DurationRange) => `${toDurationText(from)}..${toDurationText(to)}`
