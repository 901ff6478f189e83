import { functionalUpdate, rowSortingFeature, tableFeatures, useTable } from '@tanstack/react-table'
import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { useLocation } from 'wouter'
import type { List } from '../api/list'
import { t } from '../lib/i18n'
import { Checkbox } from './checkbox'
import type { RowSelection } from './selection'

export interface Column<T> {
  header: string
  cell: (item: T) => ReactNode
  sort?: string // the API's sort field
  className?: string // "num" aligns right, "truncate" limits the width
}

export interface DataTableProps<T> {
  label: string
  list: List<T>
  columns: (Column<T> | false | undefined)[]
  rowKey: (item: T) => string
  rowLabel?: (item: T) => string // names the row's checkbox; defaults to rowKey
  rowHref?: (item: T) => string // opened by a click on the row
  onRowClick?: (item: T) => void
  currentKey?: string // the row whose details are open
  selection?: RowSelection
  hideHeader?: boolean
}

const features = tableFeatures({ rowSortingFeature })

// DataTable renders the visible rows of a list and loads the next page near the end. Pages use it through DataList.
export function DataTable<T extends object>(props: DataTableProps<T>) {
  const { list, rowKey, rowLabel = rowKey, rowHref, selection } = props
  const [, navigate] = useLocation()
  const columns = props.columns.filter((c) => !!c)
  const sortFields = columns.map((c) => c.sort)
  const sorting = useMemo(
    () => (list.sort ? [{ id: list.sort.field, desc: list.sort.order === 'DESC' }] : []),
    [list.id],
  )
  const table = useTable({
    features,
    data: list.items as object[],
    columns: useMemo(() => sortFields.map((field, i) => ({ id: field ?? String(i) })), [sortFields.join()]),
    state: { sorting },
    manualSorting: true,
    enableSortingRemoval: false,
    sortDescFirst: false,
    onSortingChange(update) {
      const [{ id, desc }] = functionalUpdate(update, sorting)
      list.setSort?.({ field: id, order: desc ? 'DESC' : 'ASC' })
    },
  })
  const { scroller, rows, before, after, measure } = useVisibleRows(list)
  const open = props.onRowClick ?? (rowHref && ((item: T) => navigate(rowHref(item))))
  const isAllSelected = !!selection && list.items.length > 0 && list.items.every((item) => selection.has(rowKey(item)))
  const spacer = (height: number) => height > 0 && <tr aria-hidden="true" style={{ height }} />
  return (
    // The header stays while another order loads, so that its button keeps the focus.
    <div
      className="table-scroll"
      ref={scroller}
      tabIndex={0}
      role="group"
      aria-label={t('Rows of {name}', { name: props.label })}
      hidden={!list.items.length && !!(list.data || list.error)}
    >
      <table className="grid">
        <thead hidden={props.hideHeader}>
          <tr>
            {selection && (
              <th className="select">
                <Checkbox
                  checked={isAllSelected}
                  disabled={!list.items.length}
                  label={t('Select all loaded rows')}
                  onChange={() => selection.select(isAllSelected ? [] : list.items.map(rowKey))}
                />
              </th>
            )}
            {table.getAllLeafColumns().map((column, i) => {
              const { header, sort, className } = columns[i]
              const order = column.getIsSorted()
              return (
                <th
                  key={column.id}
                  className={className?.includes('num') ? 'num' : undefined}
                  aria-sort={order ? `${order}ending` : undefined}
                >
                  {sort ? (
                    <button onClick={() => column.toggleSorting()}>
                      {header}
                      {order && (order === 'asc' ? ' ↑' : ' ↓')}
                    </button>
                  ) : (
                    header
                  )}
                </th>
              )
            })}
          </tr>
        </thead>
        <tbody>
          {spacer(before)}
          {rows.map(({ index }) => {
            const item = list.items[index]
            const key = rowKey(item)
            return (
              <tr
                key={key}
                ref={measure}
                data-index={index}
                data-row={open && true}
                aria-selected={selection?.has(key)}
                aria-current={key === props.currentKey || undefined}
                onClick={(e) => (e.target as Element).closest('a, button, input, select, .select') || open?.(item)}
              >
                {selection && (
                  <td className="select">
                    <Checkbox
                      checked={selection.has(key)}
                      label={t('Select {name}', { name: rowLabel(item) })}
                      onChange={() => selection.toggle(key)}
                    />
                  </td>
                )}
                {columns.map((c, i) => (
                  <td key={i} className={c.className}>
                    {c.cell(item)}
                  </td>
                ))}
              </tr>
            )
          })}
          {spacer(after)}
        </tbody>
      </table>
    </div>
  )
}

// useVisibleRows returns the rows near the viewport, and the heights of the rows before and after them in pixels.
function useVisibleRows(list: List<unknown>) {
  const scroller = useRef<HTMLDivElement>(null)
  const count = list.items.length
  const virtualizer = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => 34,
    overscan: 12,
    useFlushSync: false,
    useAnimationFrameWithResizeObserver: true,
  })
  const rows = virtualizer.getVirtualItems()
  const [first, last] = [rows.at(0), rows.at(-1)]
  useEffect(() => list.setFirstVisible?.(first?.index ?? 0), [first?.index])
  useEffect(() => {
    if (last?.index === count - 1 && list.hasNextPage && !list.error) list.loadNextPage?.()
  })
  return {
    scroller,
    rows,
    before: first?.start ?? 0,
    after: virtualizer.getTotalSize() - (last?.end ?? 0),
    measure: virtualizer.measureElement,
  }
}
