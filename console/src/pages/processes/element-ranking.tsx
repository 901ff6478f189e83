import type { ElementDuration } from '../../api/console-statistics'
import type { Statistics } from '../../api/element-statistics'
import { sum } from '../../api/series'
import { type QueryState, QueryStatus } from '../../components/query-status'
import { formatCount, formatDuration, plural } from '../../lib/format'
import type { Metric } from './heatmap'

interface ElementRankingProps {
  metric: Metric
  statistics: Statistics
  durations: ElementDuration[]
  query: QueryState // loads the data of the metric
  noun: string
  name: (element: string) => string
  onSelect: (element: string) => void
}

// ElementRanking shows the top five elements for the selected metric as a bar chart.
export function ElementRanking({ metric, query, statistics, durations, noun, name, onSelect }: ElementRankingProps) {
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
      note: `Medians of ${plural(sum(durations.map((d) => d.completed)), 'completed element')}`,
      rows: durations.map((d) => ({ id: d.elementId, value: d.median })),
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
      {!!query.data && <p>{view.note}</p>}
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
      <QueryStatus
        query={query}
        subject="statistics"
        compact
        empty={!rows.length && { incidents: 'No open incidents.', counts: 'No active instances.', time: '' }[metric]}
      />
    </div>
  )
}
