import { type ReactNode, useMemo, useRef, useState } from 'react'
import { Link } from 'wouter'
import type { Schemas } from '../api/client'
import { intersect } from '../api/instance-filter'
import { formatCellValue, type Instance, useInstances, useVariableColumns } from '../api/instances'
import { useAll } from '../api/list'
import type { Model } from '../api/process-model'
import { useApi } from '../api/query'
import { capitalize, formatCount, formatDuration, formatTotal } from '../lib/format'
import { parseJson, toJson } from '../lib/json'
import { useNow } from '../lib/use-now'
import { BulkActions } from './bulk-actions'
import { Timestamp } from './cells'
import { Checkbox } from './checkbox'
import { DataList } from './data-list'
import type { Column } from './data-table'
import { Dialog } from './dialog'
import { InstanceState } from './instance-state'
import { QueryStatus } from './query-status'
import { useSelection } from './selection'

interface InstanceListProps {
  filter?: Schemas['ProcessInstanceFilter']
  filterError?: string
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
  filterError,
  unfilteredCount,
  noun = 'instance',
  processId,
  showProcess,
  names = {},
  definition,
  toolbar,
}: InstanceListProps) {
  const list = useInstances(filter, filterError)
  const storageKey = `columns-${processId}`
  const [picked, pick] = useState<string[] | undefined>(
    () => parseJson(localStorage.getItem(storageKey) ?? 'null') ?? undefined,
  )
  const [isEditingColumns, setEditingColumns] = useState(false)
  const defaultColumns = useDefaultColumns(list.items[0], !picked && !!processId)
  const columns = processId ? (picked ?? defaultColumns) : []
  const values = useVariableColumns(list.visibleItems, columns)
  const selection = useSelection(list)
  const now = useNow(5000)
  const { keys, isInverted } = selection
  const selectionFilter = isInverted
    ? keys.length
      ? intersect(list.filter, { processInstanceKey: { $notIn: keys } })
      : list.filter
    : { ...(definition && { processDefinitionKey: definition.key }), processInstanceKey: { $in: keys } }
  const variableColumn = (name: string): Column<Instance> => {
    const json = (i: Instance) => values[i.processInstanceKey]?.[name]
    const isNumeric = list.visibleItems.every((i) => /^-?[\d.]+$|^$/.test(json(i) ?? ''))
    const digits = isNumeric && list.visibleItems.some((i) => /\.\d/.test(json(i) ?? '')) ? 2 : 0
    return {
      header: capitalize(name),
      className: isNumeric ? 'num truncate' : 'truncate',
      cell: (i) => <span title={json(i)}>{formatCellValue(json(i), digits)}</span>,
    }
  }
  const href = (i: Instance) => `/instances/${i.processInstanceKey}`
  return (
    <>
      <DataList
        exportsVariables
        label="Instances"
        noun={noun}
        list={list}
        toolbar={toolbar}
        selection={selection}
        rowKey={(i) => i.processInstanceKey}
        rowLabel={(i) => i.businessId || i.processInstanceKey}
        rowHref={href}
        summary={
          <>
            {!!unfilteredCount &&
              unfilteredCount > (list.data?.totalItems ?? 0) &&
              ` of ${formatCount(unfilteredCount)}`}
            {!!list.newer?.totalItems && (
              <button className="pill run" onClick={list.showNewer}>
                {formatTotal(list.newer)} new
              </button>
            )}
          </>
        }
        actions={
          processId && (
            <button className="btn small" disabled={!list.items.length} onClick={() => setEditingColumns(true)}>
              Columns
            </button>
          )
        }
        selectionActions={
          <BulkActions filter={selectionFilter} noun={noun} definition={definition} onDone={selection.clear} />
        }
        empty={
          list.newer?.totalItems ? (
            'New instances have started.'
          ) : unfilteredCount === 0 ? (
            <b>No instances yet.</b>
          ) : undefined
        }
        columns={[
          { header: 'State', sort: 'state', cell: (i) => <InstanceState instance={i} /> },
          showProcess && {
            header: 'Process',
            sort: 'processDefinitionName',
            className: 'truncate',
            cell: (i) => (
              <>
                {i.processDefinitionName || i.processDefinitionId}{' '}
                <span className="faint">v{i.processDefinitionVersion}</span>
              </>
            ),
          },
          (list.sort?.field === 'businessId' || list.items.some((i) => i.businessId)) && {
            header: capitalize(noun),
            sort: 'businessId',
            className: 'truncate',
            cell: (i) => <b>{i.businessId}</b>,
          },
          ...columns.map(variableColumn),
          {
            header: 'Current element',
            className: 'truncate',
            cell: (i) => <CurrentElements instance={i} names={names} />,
          },
          { header: 'Started', sort: 'startDate', cell: (i) => <Timestamp time={i.startDate} /> },
          {
            header: 'Duration',
            className: 'num',
            cell: (i) => formatDuration((i.endDate ? Date.parse(i.endDate) : now) - Date.parse(i.startDate)),
          },
          {
            header: 'Key',
            sort: 'processInstanceKey',
            className: 'mono faint',
            cell: (i) => <Link href={href(i)}>{i.processInstanceKey}</Link>,
          },
        ]}
      />
      {isEditingColumns && list.items[0] && (
        <ColumnsDialog
          instance={list.items[0]}
          shown={columns}
          onChange={(next) => {
            localStorage.setItem(storageKey, toJson(next))
            pick(next)
          }}
          onClose={() => setEditingColumns(false)}
        />
      )}
    </>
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
  const variables = useAll('searchVariables', {
    filter: { processInstanceKey: key, scopeKey: key },
    sort: [{ field: 'name', order: 'ASC' }],
  })
  const names = [...new Set([...shown, ...(variables.data ?? []).map((v) => v.name)])]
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
      <QueryStatus query={variables} subject="variables" empty={!names.length && 'No variables.'} compact />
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
  const { data, error } = useApi(
    'searchElementInstances',
    {
      body: {
        filter: { processInstanceKey: instance.processInstanceKey, state: 'ACTIVE' },
        sort: [{ field: 'startDate', order: 'DESC' }],
        page: { limit: 4 },
      },
    },
    { enabled: !instance.endDate },
  )
  if (instance.endDate)
    return <span className="faint">{instance.state === 'COMPLETED' ? 'completed' : 'canceled'}</span>
  if (error) return <span title={error.message}>?</span>
  const places = [
    ...new Set(
      data?.items.filter((e) => e.type !== 'PROCESS').map((e) => e.elementName || names[e.elementId] || e.elementId),
    ),
  ]
  return (
    <>
      {places.join(', ')}
      {data && data.page.totalItems > data.items.length && ', …'}
    </>
  )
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
