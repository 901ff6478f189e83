import { formatSort, type List, parseSort } from '../api/list'
import { t } from '../lib/i18n'

interface SortSelectProps {
  list: List<unknown>
  orders: Record<string, string> // labels by "field" or "-field"; the first is shown if the list has no order
}

// SortSelect sorts a list that has no column headers.
export function SortSelect({ list, orders }: SortSelectProps) {
  const current = list.sort ? formatSort(list.sort) : Object.keys(orders)[0]
  return (
    <select
      className="input sort"
      aria-label={t('Sort by')}
      title={t('Sort by')}
      value={current}
      onChange={(e) => list.setSort?.(parseSort(e.currentTarget.value))}
    >
      {!(current in orders) && <option value={current}>{t('As in the table')}</option>}
      {Object.entries(orders).map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  )
}
