import type { ReactNode } from 'react'
import type { Report, ReportRequest } from '../../api/analytics'
import { completeList, useSortedList } from '../../api/list'
import type { Model } from '../../api/process-model'
import { DataList } from '../../components/data-list'
import type { Column } from '../../components/data-table'
import { formatCount, formatDuration } from '../../lib/format'
import { InstancesLink, type Subset } from './instances'

// Analysis is the data that all sections of the page receive.
export interface Analysis {
  request: ReportRequest
  report: Report
  baseline?: Report
  baselineName?: string
  model?: Model
}

export const ratio = (part?: number, whole?: number) => (part !== undefined && whole ? part / whole : undefined)

// union returns the rows of a report, followed by those that only the baseline has.
export function union<T>(rows: T[] = [], baselineRows: T[] = [], keyOf: (row: T) => string) {
  const keys = new Set(rows.map(keyOf))
  return [...rows, ...baselineRows.filter((row) => !keys.has(keyOf(row)))]
}

// forPresent drops a baseline of another period, for figures that refer to the present and so are the same in both.
export const forPresent = (analysis: Analysis): Analysis =>
  analysis.baseline?.intervals[0].from === analysis.report.intervals[0].from
    ? analysis
    : { ...analysis, baseline: undefined }

// formatShare never rounds to 0 % or 100 %.
const formatShare = (share: number) =>
  share > 0 && share < 0.001 ? '<0.1 %' : share < 1 && share > 0.999 ? '>99.9 %' : `${+(share * 100).toFixed(1)} %`

export const formats = { count: formatCount, duration: formatDuration, share: formatShare }
export type Unit = keyof typeof formats

// Metric is a number that can be read from any report, for a row of type T.
export interface Metric<T> {
  name: string
  unit: Unit
  value: (report: Report, row: T) => number | undefined
  subset: (row: T, report: Report) => Subset
}

// MetricValue shows a number as a link to its instances, or a dash if it is unknown.
export function MetricValue<T>(props: { metric: Metric<T>; report: Report; row: T; isBaseline?: boolean }) {
  const { metric, report, row, isBaseline } = props
  const value = metric.value(report, row)
  if (value === undefined) return <span className="faint">–</span>
  const subset = value || metric.unit === 'duration' ? metric.subset(row, report) : undefined
  return <InstancesLink subset={subset && { ...subset, isBaseline }}>{formats[metric.unit](value)}</InstancesLink>
}

type Item = { Row: number }

interface MetricTableProps<T> {
  analysis: Analysis
  noun: string // also names the table and its sort parameter
  rows: T[]
  columns: Column<T>[]
  metrics: Metric<T>[]
  summary?: ReactNode
  empty?: ReactNode
  actions?: ReactNode
  current?: T
}

// MetricTable shows a sortable column for each metric, with the baseline's value below the current one.
export function MetricTable<T>({ analysis, rows, columns, metrics, current, ...rest }: MetricTableProps<T>) {
  const { report, baseline } = analysis
  const valuesIn = (r: Report, row: T, suffix = '') =>
    metrics.map((m) => [m.name + (m.unit === 'duration' ? ' (ms)' : '') + suffix, m.value(r, row) ?? null])
  // The list's items are what its CSV file contains.
  const items: Item[] = rows.map((row, index) =>
    Object.fromEntries([
      ['Row', index + 1],
      ...columns.map((c) => [c.header, c.cell(row)]).filter(([, text]) => typeof text === 'string'),
      ...valuesIn(report, row),
      ...(baseline ? valuesIn(baseline, row, `, ${analysis.baselineName}`) : []),
    ]),
  )
  const rowOf = (item: Item) => rows[item.Row - 1]
  const sortValues = Object.fromEntries(metrics.map((m) => [m.name, (i: Item) => m.value(report, rowOf(i)) ?? -1]))
  const cell = (metric: Metric<T>, row: T) => (
    <>
      <MetricValue metric={metric} report={report} row={row} />
      {baseline && metric.value(baseline, row) !== undefined && (
        <small className="baseline">
          {' vs '}
          <MetricValue metric={metric} report={baseline} row={row} isBaseline />
        </small>
      )}
    </>
  )
  return (
    <DataList
      {...rest}
      className=""
      label={`Table of ${rest.noun}s`}
      list={useSortedList(completeList({}, items), sortValues, `sort-${rest.noun.replaceAll(' ', '-')}`)}
      rowKey={(item) => String(item.Row)}
      currentKey={current ? String(rows.indexOf(current) + 1) : undefined}
      columns={[
        ...columns.map((c) => ({ ...c, cell: (i: Item) => c.cell(rowOf(i)) })),
        ...metrics.map((m) => ({
          header: m.name,
          sort: m.name,
          className: 'num',
          cell: (i: Item) => cell(m, rowOf(i)),
        })),
      ]}
    />
  )
}
