import type { Statistics } from '../../api/element-statistics'
import { formatCount, formatDuration, plural } from '../../lib/format'
import type { Durations, Metric } from './heatmap'

interface ElementRankingProps {
  metric: Metric
  statistics: Statistics
  durations: Durations
  noun: string
  name: (element: string) => string
  onSelect: (element: string) => void
}

// ElementRanking shows the top five elements for the selected metric as a bar chart.
export function ElementRanking({ metric, statistics, durations, noun, name, onSelect }: ElementRankingProps) {
  const active = statistics.map((s) => ({ id: s.elementId, value: s.active + s.incidents }))
  const view = {
    counts: {
      title: `Active ${noun}s`,
      note: plural(
        active.reduce((sum, a) => sum + a.value, 0),
        'active element',
      ),
      rows: active,
      format: formatCount,
    },
    time: {
      title: 'Duration by element',
      note: durations.sampleSize
        ? `Median of the last ${plural(durations.sampleSize, 'element instance')}`
        : 'No completed elements',
      rows: Object.entries(durations.median).map(([id, value]) => ({ id, value })),
      format: formatDuration,
    },
    incidents: {
      title: 'Incidents by element',
      note: 'Open incidents',
      rows: statistics.map((s) => ({ id: s.elementId, value: s.incidents })),
      format: formatCount,
    },
  }[metric]
  const rows = view.rows
    .filter((r) => r.value > 0)
    .sort((a, b) => b.value - a.value)
    .slice(0, 5)
  const max = rows[0]?.value ?? 1
  return (
    <div className={`ranking ${metric}`}>
      <h2>{view.title}</h2>
      <p>{view.note}</p>
      <ul>
        {rows.map((r) => (
          <li key={r.id}>
            <button onClick={() => onSelect(r.id)}>
              <span className="truncate">{name(r.id)}</span>
              <b>{view.format(r.value)}</b>
              <i style={{ width: `${Math.max(1, (100 * r.value) / max)}%` }} />
            </button>
          </li>
        ))}
      </ul>
      {!rows.length && (
        <p className="none">
          {metric === 'incidents' ? 'No open incidents.' : metric === 'counts' ? 'No active instances.' : ''}
        </p>
      )}
    </div>
  )
}
