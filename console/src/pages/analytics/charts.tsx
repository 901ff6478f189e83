import type { ReactNode } from 'react'
import type { Bin, Interval, Report } from '../../api/analytics'
import { type DurationRange, toDurationRangeText } from '../../lib/duration'
import { formatDay, formatDuration, formatTime } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'
import { Chart, type ChartProps, type Style } from './chart'
import { activeSubset, CountLink, type Subset, useSubsets } from './instances'
import { type Analysis, forPresent, type Metric, MetricTable } from './metrics'
import { Panel, useChoice } from './panel'
import { between, unfinished } from './requests'

interface ChartPanelProps<T> extends Pick<ChartProps, 'title' | 'marker' | 'faded' | 'onSelect'> {
  analysis: Analysis
  param: string // the URL parameter that selects the table view
  note: ReactNode
  empty: string
  header: string
  noun: string
  rows: T[]
  label: (row: T) => string
  metrics: (Metric<T> & { style?: Style })[] // a metric without a style is only in the table
}

// ChartPanel shows metrics as a chart or as a table.
function ChartPanel<T>(props: ChartPanelProps<T>) {
  const { analysis, param, note, empty, header, noun, rows, label, metrics, ...chart } = props
  const { report, baseline, baselineName } = analysis
  const [view, buttons] = useChoice(param, `View of ${chart.title}`, ['Chart', 'Table'])
  const seriesOf = (r: Report) =>
    metrics.flatMap((m) =>
      m.style ? { ...m.style, label: m.name, data: rows.map((row) => m.value(r, row) ?? null) } : [],
    )
  const compared = baseline ? seriesOf(baseline) : []
  const series = [
    ...seriesOf(report),
    ...compared.map((s) => ({ ...s, label: `${s.label}, ${baselineName}`, isBaseline: true })),
  ]
  const subsets = useSubsets()
  const openPoint = (seriesIndex: number, category: number) => {
    const drawn = metrics.filter((m) => m.style)
    const isBaseline = seriesIndex >= drawn.length
    const subset = drawn[seriesIndex % drawn.length].subset(rows[category], isBaseline ? baseline! : report)
    subsets.open({ ...subset, isBaseline })
  }
  const { unit } = metrics[0]
  const hasData = series.some((s) => s.data.some((value) => (unit === 'count' ? value : value !== null)))
  return (
    <Panel title={chart.title} note={note} controls={hasData && buttons}>
      {!hasData ? (
        <p className="empty">{empty}</p>
      ) : view === 'Table' ? (
        <MetricTable
          analysis={analysis}
          noun={noun}
          rows={rows}
          columns={[{ header, cell: label }]}
          metrics={metrics}
        />
      ) : (
        <Chart
          {...chart}
          labels={rows.map(label)}
          unit={unit}
          series={series}
          onOpen={chart.onSelect ? undefined : openPoint}
        />
      )}
    </Panel>
  )
}

const noneCompleted = 'No instance completed in this period.'

// intervalRows returns the indexes of the intervals that have begun, and their labels.
function intervalRows({ intervals, now }: Report) {
  const isHourly = intervals.every((i) => i.to - i.from <= 3_600_000)
  return {
    header: 'From',
    rows: [...intervals.filter((i) => i.from <= now).keys()],
    label: (row: number) => formatDay(intervals[row].from) + (isHourly ? `, ${formatTime(intervals[row].from)}` : ''),
  }
}

const perInterval = (
  value: (interval: Interval) => number | undefined,
  subset: (interval: Interval, report: Report) => Subset,
): Pick<Metric<number>, 'value' | 'subset'> => ({
  value: (r, row) => r.intervals[row] && value(r.intervals[row]),
  subset: (row, r) => subset(r.intervals[row], r),
})

export function Volume(analysis: Analysis) {
  const started = (i: Interval) => ({ filter: { startDate: between(i.from, i.to) } })
  const finished = (i: Interval) => ({ bounds: [i.from, i.to], anyDuration: true })
  const active = (i: Interval, r: Report) => activeSubset(r, i.to)
  return (
    <ChartPanel
      {...intervalRows(analysis.report)}
      analysis={analysis}
      param="volume"
      title="Volume"
      note="Work piles up when more instances start than finish."
      empty="No instance was active in this period."
      noun="interval"
      metrics={[
        {
          name: 'Started',
          unit: 'count',
          style: { type: 'bar', color: '--run' },
          ...perInterval((i) => i.started, started),
        },
        {
          name: 'Finished',
          unit: 'count',
          style: { type: 'bar', color: '--frame-ink3' },
          ...perInterval((i) => i.finished, finished),
        },
        {
          name: 'Active',
          unit: 'count',
          style: { type: 'line', color: '--ink' },
          ...perInterval((i) => i.active, active),
        },
      ]}
    />
  )
}

export function DurationTrend(analysis: Analysis) {
  const completed = (key: 'p50' | 'p90' | 'count') =>
    perInterval(
      (i) => i.completed[key],
      (i) => ({ completed: true, bounds: [i.from, i.to] }),
    )
  return (
    <ChartPanel
      {...intervalRows(analysis.report)}
      analysis={analysis}
      param="trend"
      title="Duration trend"
      note="By time of completion"
      empty={noneCompleted}
      noun="data point"
      metrics={[
        { name: 'Median', unit: 'duration', style: { type: 'line', color: '--run' }, ...completed('p50') },
        { name: '90th percentile', unit: 'duration', style: { type: 'line', color: '--wait' }, ...completed('p90') },
        { name: 'Completed', unit: 'count', ...completed('count') },
      ]}
    />
  )
}

const formatRange = ({ from, to }: DurationRange) =>
  to ? `${formatDuration(from)}–${formatDuration(to)}` : `from ${formatDuration(from)}`

// binRows returns the bins of both reports, their labels and the metric that counts their instances.
function binRows({ report, baseline }: Analysis, key: 'ages' | 'histogram', subset: Metric<Bin>['subset']) {
  const bins = new Map([...report[key], ...(baseline?.[key] ?? [])].map((bin) => [bin.from, bin]))
  const value = (r: Report, { from }: Bin) => r[key].find((bin) => bin.from === from)?.count ?? 0
  return {
    rows: [...bins.values()].sort((a, b) => a.from - b.from),
    label: formatRange,
    metrics: [{ name: 'Instances', unit: 'count', style: { type: 'bar', color: '--run' }, value, subset } as const],
  }
}

export function Ages(props: Analysis) {
  const analysis = forPresent(props)
  const subset = ({ from, to }: Bin, { now }: Report) => ({
    filter: { ...unfinished, startDate: between(to ? now - to + 1 : 0, now - from + 1) },
  })
  return (
    <ChartPanel
      {...binRows(analysis, 'ages', subset)}
      analysis={analysis}
      param="ages"
      title="Age of active instances"
      note="Active now, whenever they started"
      empty="No instance is active."
      header="Age"
      noun="age range"
    />
  )
}

// positionOf returns where a duration lies on an axis on which each bin has the width 1.
function positionOf(duration: number, bins: Bin[]) {
  const index = bins.findIndex(({ to = Infinity }) => duration < to)
  if (index < 0) return bins.length
  const { from, to = Infinity } = bins[index]
  return index + Math.max(0, duration - from) / (to - from)
}

export function DurationHistogram(analysis: Analysis) {
  const [, updateUrl] = useUrlState()
  const { target, duration } = analysis.request
  const subset = ({ from, to }: Bin) => ({ completed: true, anyDuration: true, duration: { from, to } })
  const bins = binRows(analysis, 'histogram', subset)
  const { rows } = bins
  return (
    <ChartPanel
      {...bins}
      analysis={analysis}
      param="histogram"
      title="Duration distribution"
      note={
        <>
          Without the{' '}
          <CountLink count={analysis.report.active} noun="still active" subset={activeSubset(analysis.report)} />. Drag
          over the bars to filter the page.
        </>
      }
      empty={noneCompleted}
      header="Duration"
      noun="duration range"
      marker={target ? { position: positionOf(target, rows), label: `Target ${formatDuration(target)}` } : undefined}
      faded={
        duration && rows.map(({ from, to = Infinity }) => to <= duration.from || from >= (duration.to ?? Infinity))
      }
      onSelect={(first, last) =>
        updateUrl({ duration: toDurationRangeText({ from: rows[first].from, to: rows[last].to }) })
      }
    />
  )
}
