import NavigatedViewer from 'bpmn-js/lib/NavigatedViewer'
import { useModelXml } from '../api/process-model'
import { QueryStatus } from './query-status'
import 'bpmn-js/dist/assets/diagram-js.css'
import 'bpmn-js/dist/assets/bpmn-js.css'
import { useEffect, useRef, useState } from 'react'
import { toJson } from '../lib/json'

// Badge is a small label drawn on a diagram element.
export interface Badge {
  elementId: string
  text: string
  tone?: 'run' | 'error' | 'done' | 'plain'
  place?: 'corner' | 'below'
}

interface DiagramProps {
  xml: string
  label: string
  markers?: Record<string, string> // id of an element or flow → classes of tokens.css, such as "is-active" or "heat-3"
  badges?: Badge[]
  selected?: string
  onSelect?: (id: string) => void
}

// Shape is a bpmn-js diagram element. Only connections have waypoints.
interface Shape {
  id: string
  width: number
  height: number
  waypoints?: { x: number; y: number }[]
  businessObject: { name?: string; $type: string }
}

// Service is an untyped bpmn-js service, such as the canvas.
type Service = Record<string, (...args: never[]) => unknown>
// Viewer is a read-only bpmn-js diagram with access to its services.
type Viewer = InstanceType<typeof NavigatedViewer> & { get(name: string): Service }

// rendererOptions applies the console's colors and font to bpmn-js.
export const rendererOptions = {
  bpmnRenderer: {
    defaultFillColor: 'var(--fill)',
    defaultStrokeColor: 'var(--stroke)',
    defaultLabelColor: 'var(--label)',
  },
  textRenderer: {
    defaultStyle: {
      fontFamily: '"Hanken Grotesk Variable", sans-serif',
      fontWeight: '500',
      fontSize: 11.5,
      lineHeight: 1.2,
    },
    externalStyle: { fontSize: 11, lineHeight: 1.2 },
  },
}

// Diagram renders a BPMN model. Changing markers or badges does not import the model again.
export function Diagram({ xml, label, markers = {}, badges = [], selected, onSelect }: DiagramProps) {
  const container = useRef<HTMLDivElement>(null)
  const [viewer, setViewer] = useState<Viewer>()
  const [elements, setElements] = useState<Shape[]>([])
  const [failed, setFailed] = useState<{ xml: string; message: string }>()
  const failure = failed?.xml === xml && failed.message // another model needs the container again
  const select = useRef(onSelect)
  select.current = onSelect

  useEffect(() => {
    const created = new NavigatedViewer({ container: container.current!, ...rendererOptions }) as Viewer
    const canvas = created.get('canvas') as unknown as { resized(): void }
    let moved = false
    const size = new ResizeObserver(() => {
      canvas.resized()
      if (!moved) fitToViewport(created)
    })
    const bus = created.get('eventBus') as unknown as { on(event: string, then: (e: { element: Shape }) => void): void }
    bus.on('element.click', ({ element }) => select.current?.(element.id.replace(/_label$/, '')))
    container.current!.addEventListener('wheel', () => (moved = true), { passive: true })
    let isDisposed = false
    void document.fonts.load('500 12px "Hanken Grotesk Variable"').then(async () => {
      try {
        await created.importXML(xml)
      } catch (e) {
        return isDisposed || setFailed({ xml, message: (e as Error).message })
      }
      if (isDisposed) return
      fitToViewport(created)
      size.observe(container.current!)
      const registry = created.get('elementRegistry') as unknown as { filter(keep: (e: Shape) => boolean): Shape[] }
      setElements(
        registry.filter(
          (e) =>
            !e.waypoints &&
            e.width > 0 &&
            !e.id.endsWith('_label') &&
            /Task|Event|Gateway|Activity|SubProcess/.test(e.businessObject.$type),
        ),
      )
      setViewer(created)
    })
    return () => {
      isDisposed = true
      size.disconnect()
      setViewer(undefined)
      created.destroy()
    }
  }, [xml])

  useMarkers(viewer, markers, selected)
  useBadges(viewer, badges, (id) => select.current?.(id))
  if (failure)
    return (
      <p className="empty">
        <b>This model has no diagram.</b>
        {/no diagram/.test(failure) ? 'It can still be executed.' : failure}
      </p>
    )
  return (
    <>
      <div className="diagram-container" ref={container} role="group" aria-label={`Diagram of ${label}`} />
      {onSelect && (
        <ul className="element-list" aria-label={`Elements of ${label}`}>
          {elements.map((e) => (
            <li key={e.id}>
              <button data-element={e.id} aria-pressed={e.id === selected} onClick={() => onSelect(e.id)}>
                {e.businessObject.name || e.id}{' '}
                {badges
                  .filter((b) => b.elementId === e.id)
                  .map((b) => b.text)
                  .join(', ')}
              </button>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

// ModelStatus takes the place of a diagram whose model has not loaded.
export const ModelStatus = ({ definition }: { definition?: string }) => (
  <QueryStatus query={useModelXml(definition)} subject="the diagram" />
)

// fitToViewport centers the diagram and zooms to fit, up to 125%. left is a margin in pixels.
export function fitToViewport(viewer: Pick<Viewer, 'get'>, left = 0) {
  const canvas = viewer.get('canvas') as unknown as {
    viewbox(box?: object): {
      inner: { x: number; y: number; width: number; height: number }
      outer: { width: number; height: number }
    }
  }
  const { inner, outer } = canvas.viewbox()
  if (!outer.width || !outer.height || !inner.width) return
  const [across, down] = [28, 26]
  const scale = Math.min(
    1.25,
    (outer.width - left - 2 * across) / inner.width,
    (outer.height - 2 * down) / inner.height,
  )
  const [width, height] = [outer.width / scale, outer.height / scale]
  canvas.viewbox({
    x: inner.x + inner.width / 2 - width / 2 - left / 2 / scale,
    y: inner.y + inner.height / 2 - height / 2,
    width,
    height,
  })
}

// useMarkers applies CSS classes to diagram elements by ID and highlights the selected element.
function useMarkers(viewer: Viewer | undefined, markers: Record<string, string>, selected?: string) {
  const serialized = toJson([markers, selected])
  useEffect(() => {
    if (!viewer) return
    const canvas = viewer.get('canvas') as unknown as {
      addMarker(id: string, mark: string): void
      removeMarker(id: string, mark: string): void
    }
    const registry = viewer.get('elementRegistry') as unknown as { get(id: string): unknown }
    const added: [string, string][] = []
    const add = (id: string, mark: string) => {
      for (const part of [id, id + '_label']) {
        if (!registry.get(part)) continue
        canvas.addMarker(part, mark)
        added.push([part, mark])
      }
    }
    for (const [id, list] of Object.entries(markers)) for (const mark of list.split(' ').filter(Boolean)) add(id, mark)
    if (selected) add(selected, 'is-selected')
    return () => {
      for (const [id, mark] of added) if (registry.get(id)) canvas.removeMarker(id, mark)
    }
  }, [viewer, serialized])
}

// belowFlow returns the position below the last segment of a sequence flow, relative to the flow's bounding box.
function belowFlow(points: NonNullable<Shape['waypoints']>) {
  const middle = (axis: 'x' | 'y') =>
    (points.at(-2)![axis] + points.at(-1)![axis]) / 2 - Math.min(...points.map((point) => point[axis]))
  return { left: middle('x'), top: middle('y') + 5 }
}

// useBadges draws the badges as overlays on the diagram.
function useBadges(viewer: Viewer | undefined, badges: Badge[], onClick: (elementId: string) => void) {
  const serialized = toJson(badges)
  useEffect(() => {
    if (!viewer) return
    const overlays = viewer.get('overlays') as unknown as {
      add(id: string, overlay: object): string
      remove(id: string): void
    }
    const registry = viewer.get('elementRegistry') as unknown as { get(id: string): Shape | undefined }
    const corner = new Map<string, number>()
    const added = badges.flatMap(({ elementId, text, tone = 'run', place = 'corner' }) => {
      const shape = registry.get(elementId)
      if (!shape) return []
      const html = document.createElement('div')
      html.className = place === 'below' ? 'below' : `count ${tone}`
      html.textContent = text // never markup: names come from models
      html.onclick = () => onClick(elementId)
      const width = 14 + text.length * 6.6
      const used = corner.get(elementId) ?? 0
      if (place === 'corner') corner.set(elementId, used + width + 4)
      const round = shape.width < 60
      const position = shape.waypoints
        ? belowFlow(shape.waypoints)
        : place === 'below'
          ? { left: shape.width / 2, top: shape.height + (round ? 22 : 4) }
          : { left: shape.width - (round ? 12 : 14) + used, top: round ? -12 : -9 }
      return [overlays.add(elementId, { position, html, scale: { min: 0.8, max: 1.2 } })]
    })
    return () =>
      added.forEach((id) => {
        try {
          overlays.remove(id)
        } catch {
          // The viewer was already destroyed.
        }
      })
  }, [viewer, serialized])
}
