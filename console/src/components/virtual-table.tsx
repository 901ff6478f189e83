import { type ReactNode, useEffect, useRef, useState } from 'react'

// rowHeight is the fixed height of a table row in pixels.
const rowHeight = 34

interface VirtualTableProps<T> {
  items: T[]
  columns: number
  row: (item: T, index: number) => ReactNode
  head: ReactNode
  onEnd?: () => void
}

// VirtualTable renders only the visible rows and ten more on each side.
export function VirtualTable<T>({ items, columns, row, head, onEnd }: VirtualTableProps<T>) {
  const box = useRef<HTMLDivElement>(null)
  const [visible, setVisible] = useState({ from: 0, to: 40 })
  const updateVisible = () => {
    const b = box.current
    if (!b) return
    const from = Math.max(0, Math.floor(b.scrollTop / rowHeight) - 10)
    const to = Math.ceil((b.scrollTop + b.clientHeight) / rowHeight) + 10
    setVisible((old) => (old.from === from && old.to === to ? old : { from, to }))
    if (to >= items.length && items.length) onEnd?.()
  }
  useEffect(() => {
    updateVisible()
    const size = new ResizeObserver(updateVisible)
    size.observe(box.current!)
    return () => size.disconnect()
  }, [items.length])
  const last = Math.min(visible.to, items.length)
  const gap = (rows: number) =>
    rows > 0 && (
      <tr aria-hidden="true">
        <td colSpan={columns} style={{ height: rows * rowHeight, padding: 0, border: 0 }} />
      </tr>
    )
  return (
    <div className="table-scroll" ref={box} onScroll={updateVisible} tabIndex={-1}>
      <table className="grid">
        <thead>{head}</thead>
        <tbody>
          {gap(visible.from)}
          {items.slice(visible.from, last).map((item, i) => row(item, visible.from + i))}
          {gap(items.length - last)}
        </tbody>
      </table>
    </div>
  )
}
