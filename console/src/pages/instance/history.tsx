import { type CSSProperties, type PointerEvent, useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import type { Incident } from '../../api/incidents'
import {
  activeDuration,
  type ElementInstance,
  endTime,
  type HistoryRow,
  useElementInstances,
} from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import type { Model } from '../../api/process-model'
import { useShortcuts } from '../../components/shortcuts'
import { ExpandButton, isWideScreen, Timeline, useEscape } from '../../components/timeline'
import {
  formatDay,
  formatDuration,
  formatFullDate,
  formatRoughDuration,
  formatTime,
  formatTimeWithSeconds,
} from '../../lib/format'
import { useNow } from '../../lib/use-now'

interface InstanceHistoryProps {
  instance: Instance
  rows: HistoryRow[]
  incidents: Incident[]
  model?: Model
  elementId?: string
  onSelect: (id?: string) => void
  until: number // displayed time in Unix milliseconds; Infinity means now
  onSeek: (until: number) => void
}

// width is the width of the time axis in SVG units.
const width = 1088
// replayDurationMs is how long replaying a whole instance takes.
const replayDurationMs = 10_000

// InstanceHistory shows a timeline with one row per element and a cursor for replaying the instance.
export function InstanceHistory(props: InstanceHistoryProps) {
  const { instance, rows, incidents, model, elementId, onSelect, until, onSeek } = props
  const now = useNow()
  const start = Date.parse(instance.startDate)
  const stop = instance.endDate ? Date.parse(instance.endDate) : now
  const length = Math.max(stop - start, 1)
  const x = (t: number) => 6 + ((Math.min(t, stop) - start) / length) * (width - 16)
  const [open, setOpen] = useState(isWideScreen)
  const [playing, play] = useReplay(start, stop, until, onSeek)
  useEscape(until !== Infinity, () => onSeek(Infinity))
  useShortcuts({ t: () => setOpen((o) => !o), ' ': play, '[': () => jump(-1), ']': () => jump(1) })

  const moments = [
    ...new Set(rows.flatMap((l) => l.elementInstances.flatMap((s) => [Date.parse(s.startDate), endTime(s)]))),
  ]
    .filter((t) => t !== Infinity)
    .sort((a, b) => a - b)
  const jump = (by: 1 | -1) => {
    const pathname = Math.min(until, stop)
    const next = by > 0 ? moments.find((t) => t > pathname) : moments.findLast((t) => t < pathname)
    onSeek(next ?? (by > 0 ? Infinity : start))
  }
  const cursorX = x(until === Infinity ? stop : until)
  const elementInstances = rows
    .flatMap((l) => l.elementInstances)
    .sort((a, b) => (BigInt(a.elementInstanceKey) < BigInt(b.elementInstanceKey) ? -1 : 1))
  const shown = rows.filter((l) => !/_GATEWAY$/.test(l.type) || l.name !== l.id)
  const list = useRef<HTMLOListElement>(null)
  const newest = shown.length
  useEffect(() => {
    // Scrolls to the latest row, and again after the rows of called instances have loaded.
    const down = () => list.current?.scrollTo({ top: list.current.scrollHeight })
    down()
    const timer = setTimeout(down, 600)
    return () => clearTimeout(timer)
  }, [newest, open])
  return (
    <Timeline>
      {open && (
        <div className="timeline-rows history">
          <div className="head">
            <h2>Instance history</h2>
            <TimeAxis start={start} length={length} x={x} />
            <span>Duration</span>
          </div>
          <ol ref={list}>
            {shown.map((row) => (
              <ElementRow
                key={row.id}
                row={row}
                incidents={incidents}
                model={model}
                all={elementInstances}
                x={x}
                cursorX={cursorX}
                stop={stop}
                selected={row.id === elementId}
                onSelect={onSelect}
              />
            ))}
          </ol>
        </div>
      )}
      <div className="strip history-strip">
        <div className="live">
          <button className="play" aria-label={playing ? 'Pause' : 'Replay'} onClick={play}>
            <svg width="10" height="11" viewBox="0 0 10 11" aria-hidden="true">
              <path d={playing ? 'M1 .500h3v10H1zM6 .500h3v10H6z' : 'M1 .500v10l8.500-5z'} fill="currentColor" />
            </svg>
          </button>
          Replay <span className="soft">{formatRoughDuration(length)} in 10 s</span>
        </div>
        <Scrubber
          rows={rows}
          incidents={incidents}
          x={x}
          cursorX={cursorX}
          stop={stop}
          open={!instance.endDate}
          onSeek={(fraction) => onSeek(fraction >= 0.995 ? Infinity : start + fraction * length)}
        />
        <div className="rates">
          {until === Infinity ? (
            <span>{instance.endDate ? 'Finished' : 'Live'}</span>
          ) : (
            <button onClick={() => onSeek(Infinity)}>Esc: back</button>
          )}
          <ExpandButton label="Instance history" open={open} onOpen={setOpen} />
        </div>
      </div>
    </Timeline>
  )
}

// useReplay advances the displayed time toward stop. It returns whether it is playing and a toggle function.
function useReplay(start: number, stop: number, until: number, onSeek: (t: number) => void): [boolean, () => void] {
  const [playing, setPlaying] = useState(false)
  const from = useRef(until)
  from.current = until === Infinity ? start : until
  useEffect(() => {
    if (!playing) return
    const began = performance.now()
    const at = from.current
    let frame = requestAnimationFrame(function tick(t) {
      const now = at + ((t - began) / replayDurationMs) * (stop - start)
      if (now >= stop) {
        setPlaying(false)
        return onSeek(Infinity)
      }
      onSeek(Math.max(start, now))
      frame = requestAnimationFrame(tick)
    })
    return () => cancelAnimationFrame(frame)
  }, [playing])
  return [playing, () => setPlaying((p) => !p)]
}

// TimeAxis labels the timeline at round intervals.
function TimeAxis({ start, length, x }: { start: number; length: number; x: (t: number) => number }) {
  const sizes = [1, 5, 15, 60, 300, 900, 3600, 4 * 3600, 86_400, 7 * 86_400, 30 * 86_400, 365 * 86_400].map(
    (s) => s * 1000,
  )
  const size = sizes.find((s) => length / s <= 7) ?? sizes.at(-1)!
  const first = Math.ceil((start + length * 0.05) / size) * size
  const ticks = Array.from({ length: 8 }, (_, i) => first + i * size).filter((t) => t < start + length * 0.98)
  const format = (t: number) =>
    size >= 86_400_000 ? formatDay(t) : size < 60_000 ? formatTimeWithSeconds(t) : formatTime(t)
  return (
    <div className="times" aria-hidden="true">
      <span style={{ left: 0 }}>{formatTime(start)}</span>
      {ticks.map((t) => (
        <span key={t} className="mid" style={{ left: `${(100 * x(t)) / width}%` }}>
          {format(t)}
        </span>
      ))}
    </div>
  )
}

interface RowProps {
  row: HistoryRow
  incidents: Incident[]
  model?: Model
  all: ElementInstance[] // all element instances, ordered by key
  x: (t: number) => number
  cursorX: number
  stop: number
  selected: boolean
  onSelect: (id?: string) => void
  isCalled?: boolean
}

// ElementRow draws the instances of one element on the time axis.
function ElementRow(props: RowProps) {
  const { row, incidents, model, x, cursorX, stop, selected, onSelect, isCalled } = props
  const [isExpanded, setExpanded] = useState(true)
  const open = incidents.filter(
    (i) => i.state === 'ACTIVE' && row.elementInstances.some((s) => s.elementInstanceKey === i.elementInstanceKey),
  )
  const called = useElementInstances(row.calledInstance?.processInstanceKey, isExpanded)
  const note = row.calledInstance
    ? `calls ${row.calledInstance.processDefinitionName || row.calledInstance.processDefinitionId}`
    : row.elementInstances.length > 1
      ? `${row.elementInstances.length} times`
      : open.length
        ? 'incident'
        : ''
  const times = row.elementInstances
    .map((s) => Math.min(endTime(s), stop) - Date.parse(s.startDate))
    .filter((t) => t >= 1000)
  const each = times.map(formatDuration).join(', ')
  const branch =
    /EXCLUSIVE|INCLUSIVE/.test(row.type) && model && ((s: ElementInstance) => takenFlowName(row, s, model, props.all))
  return (
    <>
      <li
        className={[selected && 'selected-row', open.length && 'has-error', isCalled && 'called']
          .filter(Boolean)
          .join(' ')}
        style={{ '--depth': row.depth + (isCalled ? 1 : 0) } as CSSProperties}
      >
        <span className="name truncate">
          <button onClick={() => (isCalled ? setExpanded(!isExpanded) : onSelect(row.id))}>
            <b>{row.name}</b>
          </button>{' '}
          {row.calledInstance ? <Link href={`/instances/${row.calledInstance.processInstanceKey}`}>{note}</Link> : note}
        </span>
        <svg viewBox={`0 0 ${width} 30`} width="100%" height="30" preserveAspectRatio="none" aria-hidden="true">
          <path d={`M0 15H${width}`} stroke="var(--frame-line)" opacity=".7" />
          {row.elementInstances.map((s) => (
            <DurationBar
              key={s.elementInstanceKey}
              elementInstance={s}
              x={x}
              stop={stop}
              incident={open.find((i) => i.elementInstanceKey === s.elementInstanceKey)}
            />
          ))}
          <path d={`M${cursorX} 0v30`} stroke="var(--now)" strokeWidth="2" />
        </svg>
        <span className="d">
          {times.length > 3 || each.length > 18 ? formatDuration(activeDuration(row.elementInstances, stop)) : each}
        </span>
        {branch &&
          row.elementInstances.slice(0, 6).map((s) => (
            <em key={s.elementInstanceKey} style={{ '--at': x(Date.parse(s.startDate)) / width } as CSSProperties}>
              {branch(s)}
            </em>
          ))}
      </li>
      {isExpanded &&
        called
          ?.filter((s) => !s.type.includes('GATEWAY'))
          .slice(-12) // a preview; the row links to the called instance
          .map((s) => (
            <ElementRow
              key={s.elementInstanceKey}
              {...props}
              row={{
                id: s.elementId,
                name: s.elementName || s.elementId,
                type: s.type,
                elementInstances: [s],
                depth: row.depth,
              }}
              model={undefined}
              selected={false}
              isCalled
            />
          ))}
    </>
  )
}

// takenFlowName returns the name of the gateway's outgoing flow whose target was activated next.
function takenFlowName(
  row: HistoryRow,
  elementInstance: ElementInstance,
  model: Model,
  all: ElementInstance[],
): string {
  const after = model.flows
    .filter((f) => f.from === row.id)
    .map((f) => ({
      name: f.name,
      next: all.find(
        (s) => s.elementId === f.to && BigInt(s.elementInstanceKey) > BigInt(elementInstance.elementInstanceKey),
      ),
    }))
    .filter((f) => f.next)
    .sort((a, b) => (BigInt(a.next!.elementInstanceKey) < BigInt(b.next!.elementInstanceKey) ? -1 : 1))
  return after[0]?.name ?? ''
}

// DurationBar draws an element instance from its start to its end or stop. x maps a time to a position.
function DurationBar({
  elementInstance,
  x,
  stop,
  incident,
}: {
  elementInstance: ElementInstance
  x: (t: number) => number
  stop: number
  incident?: Incident
}) {
  const from = x(Date.parse(elementInstance.startDate))
  const to = x(Math.min(endTime(elementInstance), stop))
  const waits = /CATCH|RECEIVE|USER_TASK|CALL|SUB_PROCESS/.test(elementInstance.type)
  const size = Math.max(4, to - from)
  if (!incident) {
    const color =
      waits && size > 5 ? 'var(--chart2)' : /GATEWAY/.test(elementInstance.type) ? 'var(--chart2)' : 'var(--chart)'
    return (
      <rect x={from} y="9" width={size} height="12" rx="2" fill={color}>
        <title>
          {`${formatFullDate(elementInstance.startDate)}, ` +
            `${formatDuration(Math.min(endTime(elementInstance), stop) - Date.parse(elementInstance.startDate))}`}
        </title>
      </rect>
    )
  }
  const incidentX = Math.max(from + 4, x(Date.parse(incident.creationTime)))
  return (
    <>
      <rect x={from} y="9" width={incidentX - from} height="12" rx="2" fill="var(--chart-error)" />
      <rect
        x={incidentX}
        y="9"
        width={Math.max(0, to - incidentX)}
        height="12"
        rx="2"
        fill="url(#stopped)"
        opacity=".8"
      />
    </>
  )
}

interface ScrubberProps {
  rows: HistoryRow[]
  incidents: Incident[]
  x: (t: number) => number
  cursorX: number
  stop: number
  open: boolean
  onSeek: (fraction: number) => void
}

// Scrubber shows the instance's lifetime with a dot per activation and a draggable cursor.
function Scrubber({ rows, incidents, x, cursorX, stop, open, onSeek }: ScrubberProps) {
  const [isDragging, setDragging] = useState(false)
  const to = (e: PointerEvent<HTMLElement>) => {
    const box = e.currentTarget.getBoundingClientRect()
    onSeek(Math.max(0, Math.min(1, (((e.clientX - box.left) / box.width) * width - 6) / (width - 16))))
  }
  const openIncident = incidents.find((i) => i.state === 'ACTIVE')
  const incidentX = openIncident ? x(Date.parse(openIncident.creationTime)) : x(stop)
  const startPoints = rows
    .flatMap((l) => l.elementInstances.map((s) => x(Date.parse(s.startDate))))
    .sort((a, b) => a - b)
    .filter((at, i, all) => !i || at - all[i - 1] > 3)
  return (
    <figure
      aria-label="Instance timeline"
      onPointerDown={(e) => {
        e.currentTarget.setPointerCapture(e.pointerId)
        setDragging(true)
        to(e)
      }}
      onPointerMove={(e) => isDragging && to(e)}
      onPointerUp={() => setDragging(false)}
    >
      <svg viewBox={`0 0 ${width} 52`} width="100%" height="52" preserveAspectRatio="none" aria-hidden="true">
        <defs>
          <pattern id="stopped" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <rect width="6" height="6" fill="#3a1f1a" />
            <path d="M0 0v6" stroke="#ff7a5f" strokeWidth="2.400" />
          </pattern>
        </defs>
        <path d={`M6 26H${incidentX}`} stroke="var(--chart)" strokeWidth="3" />
        {openIncident && (
          <path d={`M${incidentX} 26H${x(stop)}`} stroke="var(--chart-error)" strokeWidth="3" strokeDasharray="3 4" />
        )}
        {startPoints.map((at) => (
          <ellipse
            key={at}
            cx={at}
            cy="26"
            rx="5"
            ry="4.600"
            fill="var(--chart)"
            stroke="var(--frame)"
            strokeWidth="1.600"
          />
        ))}
        {incidents.map((i) => (
          <ellipse
            key={i.incidentKey}
            cx={x(Date.parse(i.creationTime))}
            cy="26"
            rx="5"
            ry="4.600"
            fill="var(--chart-error)"
            stroke="var(--frame)"
            strokeWidth="1.600"
          />
        ))}
        {!open && <path d={`M${x(stop)} 19v14`} stroke="var(--chart2)" strokeWidth="3" />}
        <path d={`M${cursorX} 0v52`} stroke="var(--now)" strokeWidth="2" />
        <path d={`M${cursorX - 7} 0h14l-7 9z`} fill="var(--now)" />
      </svg>
    </figure>
  )
}
