import type { ReactNode } from 'react'
import { formatTotal } from '../lib/format'
import { t } from '../lib/i18n'
import { CsvExport } from './csv-export'
import { DataTable, type DataTableProps } from './data-table'
import { QueryStatus } from './query-status'

interface DataListProps<T> extends DataTableProps<T> {
  noun: string
  nouns?: string // the plural, if it is not noun + "s"
  empty?: ReactNode
  toolbar?: ReactNode // usually a FilterBox
  summary?: ReactNode // shown after the total
  actions?: ReactNode // shown while no row is selected
  selectionActions?: ReactNode
  exportsVariables?: boolean
  className?: string // defaults to "card"
}

// DataList shows a list with its toolbar, total, selection and status. It scrolls within the height that it is given.
export function DataList<T extends object>(props: DataListProps<T>) {
  const { label, list, noun, nouns = noun + 's', selection, toolbar, className = 'card' } = props
  const {
    empty = (
      <>
        <b>{t('No results.')}</b>
        {t('Remove a condition to see more.')}
      </>
    ),
  } = props
  const total = list.data
  const hasSelection = !!selection && selection.total.totalItems > 0 && !!total
  const canSelectMore =
    hasSelection &&
    !selection.isInverted &&
    total.totalItems > list.items.length &&
    list.items.every((item) => selection.has(props.rowKey(item)))
  return (
    <section className={`list data-list ${className}`} aria-label={label}>
      {toolbar && <div className="toolbar">{toolbar}</div>}
      {list.filterError ? (
        <p className="empty failed" role="alert">
          <b>{t('The filter is invalid.')}</b>
          {list.filterError}
        </p>
      ) : (
        <>
          <div className="flex-row count-line">
            {total && (
              <span>
                <b>
                  {formatTotal(total)} {total.totalItems === 1 ? noun : nouns}
                </b>
                {props.summary}
              </span>
            )}
            <span className="grow" />
            {canSelectMore && (
              <button className="link" onClick={selection.selectAllMatches}>
                {t('Select all {total} that match', { total: formatTotal(total) })}
              </button>
            )}
            {hasSelection && <span>{t('{total} selected', { total: formatTotal(selection.total) })}</span>}
            {hasSelection ? props.selectionActions : props.actions}
            {!hasSelection && <CsvExport name={nouns} list={list} offersVariables={props.exportsVariables} />}
          </div>
          <DataTable {...props} />
          <QueryStatus query={list} subject={nouns} empty={!list.items.length && empty} />
        </>
      )}
    </section>
  )
}
