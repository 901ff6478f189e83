import { useMemo } from 'react'
import type { Statistics } from '../../api/element-statistics'
import type { Model } from '../../api/process-model'
import { useApi } from '../../api/query'
import type { Badge } from '../../components/diagram'
import { formatCount, formatDuration } from '../../lib/format'

// Metric selects what the diagram shows per element: instance counts, durations or incidents.
export type Metric = 'counts' | 'time' | 'incidents'
export interface Durations {
  median: Record<string, number> // milliseconds by element
  sampleSize: number // number of element instances
}

// Versions selects one version of a process by key, or all versions by ID.
export type Versions = { processDefinitionId?: string; processDefinitionKey?: string }
// isKnown reports whether versions identifies a process by ID or definition key.
const isKnown = (versions: Versions) => !!(versions.processDefinitionId || versions.processDefinitionKey)

// useDurations returns the median duration per element over the latest 1,000 completed element instances.
export function useDurations(versions: Versions): Durations {
  const { data } = useApi(
    'searchElementInstances',
    {
      body: {
        filter: { ...versions, state: 'COMPLETED' },
        sort: [{ field: 'elementInstanceKey', order: 'DESC' }],
        page: { limit: 1000 },
      },
    },
    { enabled: isKnown(versions) },
  )
  return useMemo(() => {
    const all: Record<string, number[]> = {}
    for (const e of data?.items ?? []) {
      if (e.type !== 'PROCESS' && e.endDate) {
        all[e.elementId] ??= []
        all[e.elementId].push(Date.parse(e.endDate) - Date.parse(e.startDate))
      }
    }
    const median = Object.fromEntries(
      Object.entries(all).map(([id, times]) => [id, times.sort((a, b) => a - b)[times.length >> 1]]),
    )
    return { median, sampleSize: data?.items.length ?? 0 }
  }, [data])
}

// heatClass returns heat-1 to heat-5 relative to max, or no class for values up to 2% of max.
const heatClass = (value: number, max: number) =>
  value > max * 0.02 ? `heat-${Math.min(5, 1 + Math.floor(Math.sqrt(value / max) * 4.99))}` : ''

// buildHeatmap returns the diagram markers and badges for a metric.
export function buildHeatmap(metric: Metric, statistics: Statistics, { median }: Durations, model?: Model) {
  const markers: Record<string, string> = {}
  const badges: Badge[] = []
  for (const s of statistics) {
    if (s.active) badges.push({ elementId: s.elementId, text: formatCount(s.active) })
    if (s.incidents) badges.push({ elementId: s.elementId, text: formatCount(s.incidents), tone: 'error' })
    if (model?.types[s.elementId] === 'endEvent' && s.completed)
      badges.push({ elementId: s.elementId, text: formatCount(s.completed), tone: 'done' })
  }
  const values: Record<Metric, [string, number][]> = {
    counts: [],
    time: Object.entries(median),
    incidents: statistics.map((s) => [s.elementId, s.incidents]),
  }
  const max = Math.max(...values[metric].map(([, value]) => value), 1)
  for (const [id, value] of values[metric]) {
    markers[id] = heatClass(value, max)
    if (metric === 'time' && value >= 1000) badges.push({ elementId: id, text: formatDuration(value), place: 'below' })
  }
  return { markers, badges }
}
