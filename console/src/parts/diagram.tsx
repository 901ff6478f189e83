import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer'
import 'bpmn-js/dist/assets/diagram-js.css'
import 'bpmn-js/dist/assets/bpmn-js.css'
import { useEffect, useRef, useState } from 'react'
import { toJson } from '../api/json'

export interface Badge {
  at: string // id of an element
  text: string
  tone?: 'run' | 'hurt' | 'done' | 'plain'
  place?: 'corner' | 'below'
}

interface DiagramProps {
  xml: string
  label: string
  marks?: Record<string, string> // id of an element or flow → classes of tokens.css, such as "on" or "heat-3"
  badges?: Badge[]
  chosen?: string
  onChoose?: (id: string) => void
}

interface Shape {
  id: string
  width: number
  height: number
  waypoints?: unknown[]
  businessObject: { name?: string; $type: string }
}

type Service = Record<string, (...args: never[]) => unknown>
type Viewer = InstanceType<typeof NavigatedViewer> & { get(name: string): Service }

// paints gives bpmn-js our colours and letters.
export const paints = {
  bpmnRenderer: { defaultFillColor: 'var(--fill)', defaultStrokeColor: 'var(--stroke)', defaultLabelColor: 'var(--label)' },
  textRenderer: {
    defaultStyle: { fontFamily: '"Hanken Grotesk Variable", sans-serif', fontWeight: '500', fontSize: 11.5, lineHeight: 1.2 },
    externalStyle: { fontSize: 11, lineHeight: 1.2 },
  },
}

// Diagram shows a BPMN model as bpmn-js draws it, in our colours. The same model stays drawn while marks and badges change.
export function Diagram({ xml, label, marks = {}, badges = [], chosen, onChoose }: DiagramProps) {
  const place = useRef<HTMLDivElement>(null)
  const [viewer, setViewer] = useState<Viewer>()
  const [elements, setElements] = useState<Shape[]>([])
  const [failure, setFailure] = useState('')
  const choose = useRef(onChoose)
  choose.current = onChoose

  useEffect(() => {
    const made = new NavigatedViewer({ container: place.current!, ...paints } as never) as Viewer
    const canvas = made.get('canvas') as never as { resized(): void }
    let moved = false
    const size = new ResizeObserver(() => {
      canvas.resized()
      if (!moved) fit(made)
    })
    const bus = made.get('eventBus') as never as { on(event: string, then: (e: { element: Shape }) => void): void }
    bus.on('element.click', ({ element }) => choose.current?.(element.id.replace(/_label$/, '')))
    place.current!.addEventListener('wheel', () => (moved = true), { passive: true })
    let gone = false
    void document.fonts.load('500 12px "Hanken Grotesk Variable"').then(async () => {
      try {
        await made.importXML(xml)
      } catch (e) {
        return gone || setFailure((e as Error).message)
      }
      if (gone) return
      fit(made)
      size.observe(place.current!)
      const registry = made.get('elementRegistry') as never as { filter(keep: (e: Shape) => boolean): Shape[] }
      setElements(registry.filter((e) => !e.waypoints && e.width > 0 && !e.id.endsWith('_label') && /Task|Event|Gateway|Activity|SubProcess/.test(e.businessObject.$type)))
      setViewer(made)
    })
    return () => {
      gone = true
      size.disconnect()
      setViewer(undefined)
      made.destroy()
    }
  }, [xml])

  useMarks(viewer, marks, chosen)
  useBadges(viewer, badges)
  if (failure) return <p className="empty"><b>This model has no diagram.</b>{/no diagram/.test(failure) ? 'It runs all the same.' : failure}</p>
  return (
    <>
      <div className="drawing" ref={place} role="group" aria-label={`Diagram of ${label}`} />
      {onChoose && (
        <ul className="steps" aria-label={`Steps of ${label}`}>
          {elements.map((e) => (
            <li key={e.id}>
              <button data-step={e.id} aria-pressed={e.id === chosen} onClick={() => onChoose(e.id)}>
                {e.businessObject.name || e.id} {badges.filter((b) => b.at === e.id).map((b) => b.text).join(', ')}
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

// fit shows all of the drawing, not larger than it is drawn by much.
export function fit(viewer: Pick<Viewer, 'get'>, left = 0) {
  const canvas = viewer.get('canvas') as never as {
    viewbox(box?: object): { inner: { x: number; y: number; width: number; height: number }; outer: { width: number; height: number } }
  }
  const { inner, outer } = canvas.viewbox()
  if (!outer.width || !outer.height || !inner.width) return
  const [across, down] = [28, 26]
  const scale = Math.min(1.25, (outer.width - left - 2 * across) / inner.width, (outer.height - 2 * down) / inner.height)
  const [width, height] = [outer.width / scale, outer.height / scale]
  canvas.viewbox({ x: inner.x + inner.width / 2 - width / 2 - left / 2 / scale, y: inner.y + inner.height / 2 - height / 2, width, height })
}

function useMarks(viewer: Viewer | undefined, marks: Record<string, string>, chosen?: string) {
  const now = toJson([marks, chosen])
  useEffect(() => {
    if (!viewer) return
    const canvas = viewer.get('canvas') as never as { addMarker(id: string, mark: string): void; removeMarker(id: string, mark: string): void }
    const registry = viewer.get('elementRegistry') as never as { get(id: string): unknown }
    const put: [string, string][] = []
    const add = (id: string, mark: string) => {
      for (const part of [id, id + '_label']) {
        if (!registry.get(part)) continue
        canvas.addMarker(part, mark)
        put.push([part, mark])
      }
    }
    for (const [id, list] of Object.entries(marks)) list.split(' ').filter(Boolean).forEach((mark) => add(id, mark))
    if (chosen) add(chosen, 'chosen')
    return () => put.forEach(([id, mark]) => registry.get(id) && canvas.removeMarker(id, mark))
  }, [viewer, now])
}

function useBadges(viewer: Viewer | undefined, badges: Badge[]) {
  const now = toJson(badges)
  useEffect(() => {
    if (!viewer) return
    const overlays = viewer.get('overlays') as never as { add(id: string, overlay: object): string; remove(id: string): void }
    const registry = viewer.get('elementRegistry') as never as { get(id: string): Shape | undefined }
    const corner = new Map<string, number>()
    const put = badges.flatMap(({ at, text, tone = 'run', place = 'corner' }) => {
      const shape = registry.get(at)
      if (!shape) return []
      const html = document.createElement('div')
      html.className = place === 'below' ? 'below' : `count ${tone}`
      html.textContent = text // never markup: names come from models
      const width = 14 + text.length * 6.6
      const used = corner.get(at) ?? 0
      if (place === 'corner') corner.set(at, used + width + 4)
      const round = shape.width < 60
      const position = place === 'below' ? { left: shape.width / 2, top: shape.height + (round ? 22 : 4) } : { left: shape.width - (round ? 12 : 14) + used, top: round ? -12 : -9 }
      return [overlays.add(at, { position, html, scale: { min: 0.8, max: 1.2 } })]
    })
    return () => put.forEach((id) => {
      try {
        overlays.remove(id)
      } catch {
        // the diagram is gone already
      }
    })
  }, [viewer, now])
}
