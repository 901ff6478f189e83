import {
  BarController,
  BarElement,
  CategoryScale,
  type ChartConfiguration,
  Chart as ChartJs,
  Legend,
  LinearScale,
  LineController,
  LineElement,
  PointElement,
  Tooltip,
} from 'chart.js'
import { useLayoutEffect, useRef, useState } from 'react'
import { toJson } from '../../lib/json'
import { formats, type Unit } from './metrics'

ChartJs.register(BarController, BarElement, LineController, LineElement, PointElement)
ChartJs.register(CategoryScale, LinearScale, Legend, Tooltip)

export interface Style {
  type: 'bar' | 'line'
  color: string // a CSS variable
}

export interface ChartProps {
  title: string
  labels: string[]
  unit: Unit
  series: (Style & { label: string; data: (number | null)[]; isBaseline?: boolean })[]
  marker?: { position: number; label: string } // a vertical line; the position counts categories from the left edge
  faded?: boolean[] // by category
  onSelect?: (first: number, last: number) => void // called after a click or a drag over categories
  onOpen?: (series: number, category: number) => void // called after a click on a bar or point
}

// durationStep returns a round distance for at most six ticks.
function durationStep(max: number) {
  const steps = [1000, 60_000].flatMap((unit) => [1, 2, 5, 10, 30].map((n) => n * unit))
  steps.push(...[1, 2, 6, 12].map((hours) => hours * 3_600_000))
  return max < 2000
    ? undefined
    : (steps.find((step) => step * 6 >= max) ?? Math.ceil(max / 6 / 86_400_000) * 86_400_000)
}

function configure({ labels, unit, series, marker, faded }: ChartProps): ChartConfiguration<'bar' | 'line'> {
  const token = (name: string) => getComputedStyle(document.documentElement).getPropertyValue(name)
  ChartJs.defaults.font.family = token('--font')
  ChartJs.defaults.color = token('--ink3')
  const format = (value: unknown) => formats[unit](Number(value))
  const max = Math.max(...series.flatMap((s) => s.data.map(Number)))
  const drawMarker = ({ ctx, chartArea: { left, width, top, height } }: ChartJs) => {
    if (!marker) return
    const x = left + (width * marker.position) / labels.length
    const isOnRight = marker.position > labels.length / 2
    ctx.save()
    ctx.fillStyle = token('--ink')
    ctx.font = `600 12px ${token('--font')}`
    ctx.textAlign = isOnRight ? 'right' : 'left'
    ctx.fillRect(x - 1, top - 14, 2, height + 14)
    ctx.fillText(marker.label, x + (isOnRight ? -6 : 6), top - 4)
    ctx.restore()
  }
  return {
    type: 'bar',
    plugins: [{ id: 'marker', afterDatasetsDraw: drawMarker }],
    data: {
      labels,
      datasets: series.map(({ color, isBaseline, ...dataset }) => ({
        ...dataset,
        order: dataset.type === 'line' ? 0 : 1,
        borderColor: token(color),
        backgroundColor: isBaseline ? 'transparent' : labels.map((_, i) => token(faded?.[i] ? '--line2' : color)),
        borderWidth: isBaseline ? 1 : dataset.type === 'line' ? 2 : 0,
        borderDash: isBaseline ? [4, 3] : [],
        pointRadius: 1.5,
        pointHitRadius: 6,
        maxBarThickness: 64,
      })),
    },
    options: {
      animation: false,
      maintainAspectRatio: false,
      layout: { padding: { top: 16 } },
      interaction: { mode: 'index', intersect: false },
      scales: {
        x: { grid: { display: false }, ticks: { maxRotation: 0, autoSkipPadding: 12 } },
        y: {
          beginAtZero: true,
          border: { display: false },
          grid: { color: token('--line') },
          ticks: {
            callback: format,
            precision: 0,
            maxTicksLimit: 7,
            stepSize: unit === 'duration' ? durationStep(max) : undefined,
          },
        },
      },
      plugins: {
        legend: { display: series.length > 1, position: 'bottom', labels: { boxWidth: 9, boxHeight: 9 } },
        tooltip: {
          filter: (item) => item.raw !== null,
          callbacks: { label: (item) => `${item.dataset.label}: ${format(item.raw)}` },
        },
      },
    },
  }
}

// Chart draws bars and lines in the colors of the current theme.
export function Chart({ onSelect, onOpen, ...props }: ChartProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const chart = useRef<ChartJs<'bar' | 'line'>>(undefined)
  const [drag, setDrag] = useState<[number, number]>()
  useLayoutEffect(() => {
    const draw = () => {
      chart.current?.destroy()
      chart.current = new ChartJs(canvas.current!, configure(props))
    }
    draw()
    const theme = new MutationObserver(draw)
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] })
    return () => theme.disconnect()
  }, [toJson(props)])
  useLayoutEffect(() => () => chart.current?.destroy(), [])

  const xOf = (e: { clientX: number }) => e.clientX - canvas.current!.getBoundingClientRect().left
  const categoryAt = (x: number) =>
    Math.max(0, Math.min(props.labels.length - 1, chart.current!.scales.x.getValueForPixel(x)!))
  // Preact passes native events to handlers.
  const pointAt = (e: unknown) =>
    onOpen && chart.current!.getElementsAtEventForMode(e as Event, 'nearest', { intersect: true }, false).at(0)
  return (
    <div className={onSelect ? 'analytics-chart selectable' : 'analytics-chart'}>
      <canvas
        ref={canvas}
        role="img"
        aria-label={`Chart: ${props.title}. The table view has the same data.`}
        onPointerDown={(e) => {
          const isOnLegend = e.clientY - e.currentTarget.getBoundingClientRect().top > chart.current!.chartArea.bottom
          if (!onSelect || e.button || isOnLegend) return
          e.currentTarget.setPointerCapture(e.pointerId)
          setDrag([xOf(e), xOf(e)])
        }}
        onClick={(e) => {
          const point = pointAt(e)
          if (point) onOpen?.(point.datasetIndex, point.index)
        }}
        onPointerMove={(e) => {
          e.currentTarget.style.cursor = pointAt(e) ? 'pointer' : ''
          if (drag) setDrag([drag[0], xOf(e)])
        }}
        onPointerUp={() => drag && onSelect?.(categoryAt(Math.min(...drag)), categoryAt(Math.max(...drag)))}
        onLostPointerCapture={() => setDrag(undefined)}
      />
      {drag && <i style={{ left: `${Math.min(...drag)}px`, width: `${Math.abs(drag[1] - drag[0])}px` }} />}
    </div>
  )
}
