import type { ReactNode } from 'react'
import { formatCount, formatDuration, plural } from '../../lib/format'
import { activeSubset, CountLink } from './instances'
import { type Analysis, type Metric, MetricValue, ratio, type Unit } from './metrics'
import { between } from './requests'

type Tile = Metric<undefined> & { note: ReactNode }

function tilesOf({ report, request: { target } }: Analysis): Tile[] {
  const ofCompleted = (
    <>
      of <CountLink count={report.completed.count} noun="completed" subset={{ completed: true }} />
    </>
  )
  const percentile = (name: string, key: 'p50' | 'p90'): Tile => ({
    name,
    note: ofCompleted,
    unit: 'duration',
    value: (r) => r.completed[key],
    subset: () => ({ completed: true }),
  })
  return [
    {
      name: 'Started',
      note: 'in the period',
      unit: 'count',
      value: (r) => r.started,
      subset: (_, r) => ({ filter: { startDate: between(r.intervals[0].from, r.intervals.at(-1)!.to) } }),
    },
    {
      name: 'Completed',
      note: (
        <>
          and <CountLink count={report.canceled} noun="canceled" subset={{ canceled: true }} />
        </>
      ),
      unit: 'count',
      value: (r) => r.completed.count,
      subset: () => ({ completed: true }),
    },
    {
      name: 'Active',
      note: report.intervals.at(-1)!.to > report.now ? 'now' : 'at the end of the period',
      unit: 'count',
      value: (r) => r.active,
      subset: (_, r) => activeSubset(r),
    },
    percentile('Median duration', 'p50'),
    percentile('90th percentile', 'p90'),
    {
      name: 'Within target',
      note: target === undefined ? 'no target is set' : `at most ${formatDuration(target)}`,
      unit: 'share',
      value: (r) => (target === undefined ? undefined : ratio(r.withinTarget, r.completed.count)),
      subset: () => ({ completed: true, duration: { from: 0, to: target! + 1 } }),
    },
    {
      name: 'With incident',
      note: (
        <>
          of <CountLink count={report.completed.count + report.canceled} noun="finished" subset={{}} />
        </>
      ),
      unit: 'share',
      value: (r) => ratio(r.withIncident, r.completed.count + r.canceled),
      subset: () => ({ fact: 'incident' }),
    },
    {
      name: 'Without user task',
      note: ofCompleted,
      unit: 'share',
      value: (r) => ratio(r.withoutUserTask, r.completed.count),
      subset: () => ({ completed: true, withoutUserTask: true }),
    },
  ]
}

// formatChange shows the difference of shares in percentage points, and other differences in percent.
function formatChange(unit: Unit, value?: number, before?: number) {
  if (value === undefined || before === undefined || (!before && unit !== 'share')) return ''
  const change = Math.round(1000 * (unit === 'share' ? value - before : value / before - 1)) / 10
  const amount = unit === 'share' ? plural(Math.abs(change), 'point') : `${formatCount(Math.abs(change))} %`
  return (change > 0 ? '+' : change < 0 ? '−' : '±') + amount
}

// Tiles shows the key figures and their change from the baseline.
export function Tiles(analysis: Analysis) {
  const { report, baseline } = analysis
  return (
    <ul className="card analytics-tiles full-width" aria-label="Key figures">
      {tilesOf(analysis).map((tile) => {
        const before = baseline && tile.value(baseline, undefined)
        return (
          <li key={tile.name} aria-label={tile.name}>
            {tile.name}
            <strong>
              <MetricValue metric={tile} report={report} row={undefined} />
            </strong>
            <small>{tile.note}</small>
            {baseline && before !== undefined && (
              <small>
                <b>{formatChange(tile.unit, tile.value(report, undefined), before)}</b> vs{' '}
                <MetricValue metric={tile} report={baseline} row={undefined} isBaseline />
              </small>
            )}
          </li>
        )
      })}
    </ul>
  )
}
