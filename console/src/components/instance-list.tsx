import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import type { Schemas } from '../api/client'
import { intersect } from '../api/instance-filter'
import { formatCellValue, type Instance, type Sort, useInstances, useVariableColumns } from '../api/instances'
import type { Model } from '../api/process-model'
import { useApi } from '../api/query'
import { capitalize, formatCount, formatDateTime, formatDuration, formatFullDate, plural } from '../lib/format'
import { parseJson, toJson } from '../lib/json'
import { useNow } from '../lib/use-now'
import { BulkActions } from './bulk-actions'
import { Checkbox } from './checkbox'
import { Dialog } from './dialog'
import { InstanceState } from './instance-state'
import { VirtualTable } from './virtual-table'

interface InstanceListProps {
  filter: Schemas['ProcessInstanceFilter']
  unfilteredCount?: number
  noun?: string
  processId?: string // enables variable columns, which are stored per process
  showProcess?: boolean
  names?: Record<string, string>
  definition?: { key: string; id: string; model: Model } // set if all instances have the same version
  toolbar?: ReactNode
}

// InstanceList shows the matching instances with sorting, selection and bulk actions.
export function InstanceList({
  filter,
  unfilteredCount,
  noun = 'instance',
  processId,
  showProcess,
  names = {},
  definition,
  toolbar,
}: InstanceListProps) {
  const [, navigate] = useLocation()
  const [sort, setSort] = useState<Sort>({ field: 'startDate', order: 'DESC' })
  const list = useInstances(filter, sort)
  const storageKey = `columns-${processId}`
  const [picked, pick] = useState<string[] | undefined>(
    () => parseJson(localStorage.getItem(storageKey) ?? 'null') ?? undefined,
  )
  const [isEditingColumns, setEditingColumns] = useState(false)
  const defaultColumns = useDefaultColumns(list.items[0], !picked && !!processId)
  const columns = processId ? (picked ?? defaultColumns) : []
  const values = useVariableColumns(list.items, columns)
  const [selected, setSelected] = useState<Set<string>>(new Set())
  const [isInverted, setInverted] = useState(false) // if true, the set holds the excluded keys
  const filterJson = toJson(filter)
  const clearSelection = () => {
    setSelected(new Set())
    setInverted(false)
  }
  // While list.isStale is true, the rows belong to the previous filter and must not be selected.
  const selectLoaded = () => {
    if (list.isStale) return
    setSelected(new Set(list.items.map((i) => i.processInstanceKey)))
    setInverted(false)
  }
  useEffect(clearSelection, [filterJson])
  const now = useNow(5000)

  const toggle = (key: string) =>
    !list.isStale &&
    setSelected((old) => {
      const next = new Set(old)
      if (!next.delete(key)) next.add(key)
      return next
    })
  const isSelected = (i: Instance) => selected.has(i.processInstanceKey) !== isInverted
  const isAllSelected = list.items.length > 0 && list.items.every(isSelected)
  const hasSelection = !list.isStale && !list.failure && (isInverted ? selected.size < list.total : selected.size > 0)
  const selectionFilter = isInverted
    ? selected.size
      ? intersect(list.filter, { processInstanceKey: { $notIn: [...selected] } })
      : list.filter
    : { ...(definition && { processDefinitionKey: definition.key }), processInstanceKey: { $in: [...selected] } }
  const total = (n: number) => formatCount(n) + (list.hasMore ? '+' : '')
  const sortableHeader = (field: Sort['field'], text: string, side = '') => (
    <th
      className={side}
      aria-sort={sort.field === field ? (sort.order === 'ASC' ? 'ascending' : 'descending') : undefined}
    >
      <button onClick={() => setSort({ field, order: sort.field === field && sort.order === 'DESC' ? 'ASC' : 'DESC' })}>
        {text}
        {sort.field === field && (sort.order === 'ASC' ? ' ↑' : ' ↓')}
      </button>
    </th>
  )
  const numeric = (name: string) =>
    list.items.slice(0, 20).every((i) => /^-?[\d.]+$|^$/.test(values[i.processInstanceKey]?.[name] ?? ''))
  const digits = (name: string) =>
    numeric(name) && list.items.some((i) => /\.\d/.test(values[i.processInstanceKey]?.[name] ?? '')) ? 2 : 0
  const hasIds = list.items.some((i) => i.businessId)
  const width = 6 + columns.length + (showProcess ? 1 : 0) + (hasIds ? 1 : 0)

  return (
    <section className="card list" aria-label="Instances">
      {toolbar}
      <div className="flex-row count-line">
        <span>
          <b>{plural(list.total, noun).replace(/^([\d,]+)/, list.hasMore ? '$1+' : '$1')}</b>
          {unfilteredCount !== undefined && unfilteredCount > list.total && ` of ${formatCount(unfilteredCount)}`}
        </span>
        {list.newer > 0 && (
          <button className="pill run" onClick={list.showNewer}>
            {formatCount(list.newer)} new
          </button>
        )}
        <span className="grow" />
        {processId && !hasSelection && !!list.items.length && (
          <button className="btn small" onClick={() => setEditingColumns(true)}>
            Columns
          </button>
        )}
        {isAllSelected && !isInverted && list.total > selected.size && (
          <button
            className="link"
            onClick={() => {
              setSelected(new Set())
              setInverted(true)
            }}
          >
            Select all {total(list.total)} that match
          </button>
        )}
        {hasSelection && (
          <BulkActions
            filter={selectionFilter}
            countLabel={isInverted ? total(list.total - selected.size) : formatCount(selected.size)}
            noun={noun}
            definition={definition}
            onDone={clearSelection}
          />
        )}
      </div>
      {isEditingColumns && (
        <ColumnsDialog
          instance={list.items[0]}
          shown={columns}
          onChange={(now) => {
            localStorage.setItem(storageKey, toJson(now))
            pick(now)
          }}
          onClose={() => setEditingColumns(false)}
        />
      )}
      {list.failure ? (
        <p className="empty">
          <b>The search failed.</b>
          {list.failure.message}
        </p>
      ) : list.isLoaded && !list.total ? (
        unfilteredCount === 0 ? (
          <p className="empty">
            <b>No instances yet.</b>New instances appear automatically.
          </p>
        ) : (
          <p className="empty">
            <b>No results.</b>
            {list.newer ? 'New instances have started.' : 'Remove a condition to see more.'}
          </p>
        )
      ) : (
        <VirtualTable
          items={list.items}
          columns={width}
          onEnd={list.loadNextPage}
          head={
            <tr>
              <th>
                <Checkbox
                  checked={isAllSelected}
                  label="Select all loaded rows"
                  onChange={isAllSelected ? clearSelection : selectLoaded}
                />
              </th>
              {sortableHeader('state', 'State')}
              {showProcess && sortableHeader('processDefinitionName', 'Process')}
              {hasIds && sortableHeader('businessId', capitalize(noun))}
              {columns.map((c) => (
                <th key={c} className={numeric(c) ? 'num' : ''}>
                  {capitalize(c)}
                </th>
              ))}
              <th>Current element</th>
              {sortableHeader('startDate', 'Started')}
              <th className="num">Duration</th>
              {sortableHeader('processInstanceKey', 'Key')}
            </tr>
          }
          row={(i: Instance) => {
            const variables = values[i.processInstanceKey] ?? {}
            const end = i.endDate ? Date.parse(i.endDate) : now
            return (
              <tr
                key={i.processInstanceKey}
                aria-selected={isSelected(i)}
                data-row
                onClick={() => navigate(`/instances/${i.processInstanceKey}`)}
              >
                <td onClick={(e) => e.stopPropagation()}>
                  <Checkbox
                    checked={isSelected(i)}
                    label={`Select ${i.businessId || i.processInstanceKey}`}
                    onChange={() => toggle(i.processInstanceKey)}
                  />
                </td>
                <td>
                  <InstanceState instance={i} />
                </td>
                {showProcess && (
                  <td className="truncate">
                    {i.processDefinitionName || i.processDefinitionId}{' '}
                    <span className="faint">v{i.processDefinitionVersion}</span>
                  </td>
                )}
                {hasIds && (
                  <td className="truncate">
                    <b>{i.businessId}</b>
                  </td>
                )}
                {columns.map((c) => (
                  <td key={c} className={numeric(c) ? 'num truncate' : 'truncate'} title={variables[c]}>
                    {formatCellValue(variables[c], digits(c))}
                  </td>
                ))}
                <td className="truncate">
                  <CurrentElements instance={i} names={names} />
                </td>
                <td title={formatFullDate(i.startDate)}>{formatDateTime(i.startDate)}</td>
                <td className="num">{formatDuration(end - Date.parse(i.startDate))}</td>
                <td className="mono faint">
                  <a href={`/instances/${i.processInstanceKey}`} onClick={(e) => e.preventDefault()}>
                    {i.processInstanceKey}
                  </a>
                </td>
              </tr>
            )
          }}
        />
      )}
    </section>
  )
}

// ColumnsDialog offers the variables of an instance as columns.
function ColumnsDialog({
  instance,
  shown,
  onChange,
  onClose,
}: {
  instance: Instance
  shown: string[]
  onChange: (now: string[]) => void
  onClose: () => void
}) {
  const key = instance.processInstanceKey
  const { data } = useApi('searchVariables', {
    body: {
      filter: { processInstanceKey: key, scopeKey: key },
      sort: [{ field: 'name', order: 'ASC' }],
      page: { limit: 200 },
    },
  })
  const names = [...new Set([...shown, ...(data?.items ?? []).map((v) => v.name)])]
  return (
    <Dialog title="Columns" onClose={onClose}>
      <ul className="item-list">
        {names.map((n) => (
          <li key={n}>
            <Checkbox
              checked={shown.includes(n)}
              label={n}
              onChange={() => onChange(shown.includes(n) ? shown.filter((s) => s !== n) : [...shown, n])}
            />
            <span className="grow">{capitalize(n)}</span>
          </li>
        ))}
      </ul>
      <div className="dialog-actions">
        <button className="btn primary" autoFocus onClick={onClose}>
          Done
        </button>
      </div>
    </Dialog>
  )
}

// CurrentElements shows the names of an instance's active elements.
function CurrentElements({ instance, names }: { instance: Instance; names: Record<string, string> }) {
  const { data } = useApi(
    'searchElementInstances',
    {
      body: {
        filter: { processInstanceKey: instance.processInstanceKey, state: 'ACTIVE' },
        sort: [{ field: 'startDate', order: 'DESC' }],
        page: { limit: 4 },
      },
    },
    { enabled: instance.state === 'ACTIVE' },
  )
  if (instance.state !== 'ACTIVE')
    return <span className="faint">{instance.state === 'COMPLETED' ? 'completed' : 'canceled'}</span>
  const places = [
    ...new Set(
      data?.items.filter((e) => e.type !== 'PROCESS').map((e) => e.elementName || names[e.elementId] || e.elementId),
    ),
  ]
  return <>{places.join(', ')}</>
}

// useDefaultColumns picks up to two short variables of the first instance.
function useDefaultColumns(first: Instance | undefined, enabled: boolean): string[] {
  const key = useRef<Instance>(undefined)
  if (first && key.current?.processDefinitionId !== first.processDefinitionId) key.current = first
  const instanceKey = key.current?.processInstanceKey ?? ''
  const { data } = useApi(
    'searchVariables',
    {
      body: {
        filter: { processInstanceKey: instanceKey, scopeKey: instanceKey },
        sort: [{ field: 'variableKey', order: 'ASC' }],
        page: { limit: 30 },
      },
    },
    { enabled: enabled && !!instanceKey, immutable: true },
  )
  return useMemo(() => {
    const candidates = (data?.items ?? []).filter((v) => {
      if (v.value === toJson(key.current?.businessId) || v.value === 'null') return false
      return (
        !v.value.startsWith('[') && (!v.value.startsWith('{') || v.value.includes('"name"')) && v.value.length < 120
      )
    })
    const rank = (v: { value: string }) => (v.value.startsWith('{') ? 0 : /^-?\d/.test(v.value) ? 1 : 2)
    return candidates
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, 2)
      .map((v) => v.name)
  }, [data])
}
