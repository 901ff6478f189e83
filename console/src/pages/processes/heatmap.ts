import type { ElementDuration } from '../../api/console-statistics'
import type { Statistics } from '../../api/element-statistics'
import type { Model } from '../../api/process-model'
import type { Badge } from '../../components/diagram'
import { formatCount, formatDuration } from '../../lib/format'

// Metric selects what the diagram shows per element: instance counts, durations or incidents.
export type Metric = 'counts' | 'time' | 'incidents'

// heatClass returns heat-1 to heat-5 relative to max, or no class for values up to 2% of max.
export const heatClass = (value: number, max: number) =>
  value > max * 0.02 ? `heat-${Math.min(5, 1 + Math.floor(Math.sqrt(value / max) * 4.99))}` : ''

// buildHeatmap returns the diagram markers and badges for a metric.
export function buildHeatmap(metric: Metric, statistics: Statistics, durations: ElementDuration[], model?: Model) {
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
    time: durations.map((d) => [d.elementId, d.median]),
    incidents: statistics.map((s) => [s.elementId, s.incidents]),
  }
  const max = Math.max(...values[metric].map(([, value]) => value), 1)
  for (const [id, value] of values[metric]) {
    markers[id] = heatClass(value, max)
    if (metric === 'time' && value >= 1000) badges.push({ elementId: id, text: formatDuration(value), place: 'below' })
  }
  return { markers, badges }
}
