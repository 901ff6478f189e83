import { type PointerEvent, type ReactNode, useLayoutEffect, useState, useSyncExternalStore } from 'react'
import { useLocation } from 'wouter'
import { useConnectionState } from '../api/live-updates'
import { type Counts, type Series, sum, sumSeries, useSeries } from '../api/series'
import { type TimeRange, timeRangeTerm } from '../lib/filter-terms'
import { formatCount, formatDay, formatTime, formatTimeWithSeconds } from '../lib/format'
import { t } from '../lib/i18n'
import { period, periodLabels } from '../lib/period'
import { useNow } from '../lib/use-now'

// The timeline is the footer of every page. Started instances are bars above its axis, finished instances are bars
// below it, and incidents are dots.

// width is the chart width in SVG units.
const width = 960

// barsPath returns an SVG path with one bar per nonzero slot. A count of max has the signed length reach.
function barsPath(numbers: number[], line: number, reach: number, max: number, slots: number): string {
  const slotWidth = width / slots
  return numbers
    .map((n, i) =>
      n
        ? `M${((i + 0.5) * slotWidth).toFixed(1)} ${line}` +
          `v${(Math.sign(reach) * (2 + (Math.abs(reach) - 2) * (n / max) ** 0.8)).toFixed(1)}`
        : '',
    )
    .join('')
}

// ActivityChart draws instance activity per time slot, scaled to max.
export function ActivityChart({
  counts,
  max,
  height,
  slots,
}: {
  counts: Counts
  max: number
  height: number
  slots: number
}) {
  const middle = height / 2 + 1
  const slotWidth = width / slots
  return (
    <svg viewBox={`0 0 ${width} ${height}`} width="100%" height={height} preserveAspectRatio="none" aria-hidden="true">
      <path d={`M0 ${middle}H${width}`} stroke="var(--frame-line)" />
      <path
        d={barsPath(counts.started, middle - 1, -(middle - 6), max, slots)}
        stroke="var(--chart)"
        strokeWidth="3.400"
      />
      <path
        d={barsPath(counts.ended, middle + 1, height / 2 - 8, max, slots)}
        stroke="var(--chart2)"
        strokeWidth="3.400"
      />
      {counts.incidents.map((n, i) =>
        n ? (
          <ellipse
            key={i}
            cx={(i + 0.5) * slotWidth}
            cy={middle}
            rx="4.700"
            ry="4.200"
            fill="var(--chart-error)"
            stroke="var(--frame)"
            strokeWidth="1.600"
          />
        ) : null,
      )}
      <path d={`M${width - 1} 0v${height}`} stroke="var(--now)" strokeWidth="2" />
    </svg>
  )
}

// maxCount returns the most instances started or ended in any time slot, and at least 1.
export const maxCount = (counts: Counts[]) => Math.max(1, ...counts.flatMap((c) => [...c.started, ...c.ended]))

// PeriodSelect selects the period of the timeline and the job statistics.
export const PeriodSelect = ({ className = 'period' }) => (
  <select
    className={className}
    aria-label="Period"
    value={period.useValue()}
    onChange={(e) => period.set(e.currentTarget.value)}
  >
    {Object.entries(periodLabels).map(([hours, label]) => (
      <option key={hours} value={hours}>
        {label}
      </option>
    ))}
  </select>
)

// formatTick formats a time of a series: as a day if the series is longer than a day.
const formatTick = (series: Series, time: number) => (series.slot * 120 > 86_400_000 ? formatDay : formatTime)(time)

// PeriodAxis labels six intervals of the period.
export function PeriodAxis({ series }: { series: Series }) {
  const slots = 120
  return (
    <svg className="hours" viewBox="0 0 960 16" width="100%" height="16" aria-hidden="true">
      {[0, 20, 40, 60, 80, 100].map((slot) => (
        <text key={slot} x={(slot / slots) * width} y="11">
          {formatTick(series, series.from + slot * series.slot)}
        </text>
      ))}
      <text x="958" y="11" textAnchor="end" className="now">
        now
      </text>
    </svg>
  )
}

export function ConnectionStatus({ name, note }: { name?: ReactNode; note?: ReactNode }) {
  const connection = useConnectionState()
  const now = useNow()
  const label = { live: t('Live'), polling: t('Every 5 s'), lost: t('Reconnecting') }[connection]
  return (
    <div className={`live ${connection}`}>
      <i />
      <span className="truncate">{connection === 'lost' ? label : (name ?? label)}</span>
      <span className="soft">{note ?? formatTimeWithSeconds(now)}</span>
    </div>
  )
}

interface ActivityStripProps {
  process?: string // defaults to all processes
  tenant?: string
  range?: TimeRange // highlighted time range
  onRangeChange?: (range: TimeRange | undefined) => void // defaults to opening the instance list
  name?: ReactNode
  note?: ReactNode
  right?: ReactNode
  end?: ReactNode
}

// ActivityStrip shows recent instance activity and lets the user select a time range.
export function ActivityStrip({ process, tenant, name, note, right, end, range, onRangeChange }: ActivityStripProps) {
  const [, navigate] = useLocation()
  const series = useSeries()
  const counts = sumSeries(series, process, tenant)
  const begin = series.from
  const length = series.slot * (counts.started.length || 120)
  const show = onRangeChange ?? ((s) => s && navigate(`/instances?started=${timeRangeTerm('started', s).value}`))
  const { drag, ...pointer } = useDrag((a, b) => show({ from: begin + a * length, to: begin + b * length }))
  const marked = drag ?? (range && [(range.from - begin) / length, (range.to - begin) / length])
  useEscape(!!range && !!onRangeChange, () => onRangeChange?.(undefined))
  const total = (numbers: number[]) => (series.isKnown ? formatCount(sum(numbers)) : '?')
  return (
    <div className="strip">
      <ConnectionStatus name={name} note={note} />
      <figure
        {...pointer}
        aria-label={
          `In the selected period ${total(counts.started)} instances started, ` +
          `${total(counts.ended)} finished, ${total(counts.incidents)} incidents are open`
        }
      >
        <ActivityChart counts={counts} max={maxCount([counts])} height={52} slots={counts.started.length || 120} />
        {marked && marked[1] > 0 && (
          <div
            className="span"
            style={{ left: `${100 * Math.max(0, marked[0])}%`, right: `${100 * (1 - Math.min(1, marked[1]))}%` }}
          />
        )}
      </figure>
      <div className="rates">
        {range ? (
          <>
            <span>
              <b>
                {formatTick(series, range.from)} to {formatTick(series, range.to)}
              </b>
            </span>
            <button onClick={() => onRangeChange?.(undefined)}>Esc: back to live</button>
          </>
        ) : (
          (right ?? (
            <>
              <span title={series.error?.message ?? `${total(counts.ended)} finished`}>
                <b>{total(counts.started)}</b> started
              </span>
              <PeriodSelect />
            </>
          ))
        )}
        {end}
      </div>
    </div>
  )
}

// useDrag tracks a horizontal drag as fractions of the element's width.
function useDrag(done: (from: number, to: number) => void) {
  const [drag, setDrag] = useState<[number, number]>()
  const fraction = (e: PointerEvent<HTMLElement>) => {
    const box = e.currentTarget.getBoundingClientRect()
    return Math.min(1, Math.max(0, (e.clientX - box.left) / box.width))
  }
  const sorted = drag && ([Math.min(...drag), Math.max(...drag)] as [number, number])
  return {
    drag: sorted,
    onPointerDown: (e: PointerEvent<HTMLElement>) => {
      e.currentTarget.setPointerCapture(e.pointerId)
      setDrag([fraction(e), fraction(e)])
    },
    onPointerMove: (e: PointerEvent<HTMLElement>) => drag && setDrag([drag[0], fraction(e)]),
    onPointerUp: () => {
      if (sorted && sorted[1] - sorted[0] > 0.004) done(...sorted)
      setDrag(undefined)
    },
  }
}

// useEscape calls onEscape when Escape is pressed and no dialog is open.
export function useEscape(enabled: boolean, onEscape: () => void) {
  useLayoutEffect(() => {
    if (!enabled) return
    const key = (e: KeyboardEvent) => e.key === 'Escape' && !document.querySelector('dialog[open]') && onEscape()
    window.addEventListener('keydown', key)
    return () => window.removeEventListener('keydown', key)
  })
}

// isWideScreen reports whether there is enough space to expand the timeline by default.
export const isWideScreen = () => matchMedia('(min-width: 1181px) and (min-height: 701px)').matches

// ExpandButton expands or collapses the rows of the timeline.
export const ExpandButton = ({
  label,
  open,
  onOpen,
}: {
  label: string
  open: boolean
  onOpen: (open: boolean) => void
}) => (
  <button
    className="expand-button"
    aria-label={label}
    aria-expanded={open}
    title={`${open ? 'Close' : 'Open'}: ${label.toLowerCase()} (t)`}
    onClick={() => onOpen(!open)}
  >
    <svg
      width="12"
      height="8"
      viewBox="0 0 12 8"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.800"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
    >
      <path d={open ? 'm1.500 1.500 4.500 4.500 4.500-4.500' : 'm1.500 6.500 4.500-4.500 4.500 4.500'} />
    </svg>
  </button>
)

// Timeline is the page footer that contains a time chart. It starts collapsed on small screens and on task and admin
// pages, unless it holds controls that the page needs.
export function Timeline({ children, hasControls }: { children: ReactNode; hasControls?: boolean }) {
  const [pathname] = useLocation()
  const [isExpanded, setExpanded] = useState(false)
  const isSmall = useSyncExternalStore(onResize, () => innerWidth <= 700 || innerHeight <= 700)
  const isCollapsible = !hasControls && (isSmall || /^\/(tasks|admin)/.test(pathname))
  return (
    <footer className="timeline" aria-label={t('Timeline')}>
      {(isExpanded || !isCollapsible) && children}
      {isCollapsible && (
        <div className="timeline-toggle">
          {!isExpanded && <ConnectionStatus />}
          <button aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {isExpanded ? t('Hide timeline') : t('Show timeline')}
          </button>
        </div>
      )}
    </footer>
  )
}

function onResize(listener: () => void) {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}
