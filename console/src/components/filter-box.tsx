import { type RefObject, useId, useRef, useState } from 'react'
import { splitVariable } from '../api/filter-conditions'
import { compileTerms, parseCondition } from '../api/filter-model'
import { useApi } from '../api/query'
import { can } from '../api/server-info'
import type { FilterState } from '../api/use-filter'
import { serverNow } from '../lib/clock'
import { findTimeRange, type Term } from '../lib/filter-terms'
import { formatDateTime, formatTime } from '../lib/format'
import { t } from '../lib/i18n'
import { FilterPicker } from './filter-picker'

interface FilterProps<F> {
  state: FilterState<F>
  names?: Record<string, string> // element ID → name
}

// labelOf returns the displayed name and value of a filter term.
function labelOf({ kind, value }: Term, names: Record<string, string>, picker?: string): [string, string] {
  const range = picker === 'date' && value.includes(':') && findTimeRange([{ kind, value }], kind)
  if (range) {
    const format = serverNow() - range.from < 86_400_000 ? formatTime : formatDateTime
    return [t(kind), t('{from} to {to}', { from: format(range.from), to: format(range.to) })]
  }
  if (picker !== 'variable') return [t(kind), (kind === 'at' && names[value]) || value]
  const { name, operator, value: operand } = splitVariable(value)
  return [name, operator ? `${t(operator)} ${operand}` : t('is set')]
}

// UnknownVariable explains an empty result that is caused by a misspelled variable name.
function UnknownVariable({ name }: { name: string }) {
  const body = { filter: { name }, page: { limit: 1 } }
  const { data } = useApi(
    'searchVariables',
    { body },
    { enabled: !!name && can('searchVariables'), discardPrevious: true },
  )
  if (!data || data.items.length) return null
  return (
    <p className="filter-message muted" role="status">
      {t('No instance has a variable named "{name}". Fields inside an object cannot be searched.', { name })}
    </p>
  )
}

// FilterBox shows the filter terms and parses new terms from typed text.
export function FilterBox<F>({ state: { model, terms, setTerms: onChange }, names = {} }: FilterProps<F>) {
  const [text, setText] = useState('')
  const list = useId()
  const box = useRef<HTMLInputElement>(null) as RefObject<HTMLInputElement>
  const [error, setError] = useState<string>()
  const [isPicking, setPicking] = useState(false)
  const append = (added: Term[]) => {
    const next = [...terms, ...added.filter((a) => !terms.some((t) => t.kind === a.kind && t.value === a.value))]
    const { error } = compileTerms(model, next)
    if (error) throw new Error(error)
    if (onChange(next)) setText('')
  }
  const add = () => {
    try {
      if (text.trim()) append(model.parse?.(text) ?? [parseCondition(model, text.trim())])
    } catch (failure) {
      setError((failure as Error).message)
    }
  }
  const variables = new Set(terms.filter((t) => t.kind === 'variable').map((t) => splitVariable(t.value).name))
  const field = (
    <div className="filter" role="search" onClick={() => box.current?.focus()}>
      {terms.map((term, i) => {
        const [kind, value] = labelOf(term, names, model.fields[term.kind].picker)
        return (
          <span className="term" key={i}>
            <b>{kind}</b>
            <span className="truncate">{value}</span>
            <button
              aria-label={t('Remove {name}', { name: `${kind} ${value}` })}
              onClick={() => onChange(terms.filter((_, n) => n !== i))}
            >
              ×
            </button>
          </span>
        )
      })}
      <input
        ref={box}
        className="grow"
        aria-label={t('Filter')}
        data-key="/"
        placeholder={terms.length ? '' : model.hint}
        value={text}
        list={list}
        aria-invalid={!!error}
        onInput={(e) => {
          setText(e.currentTarget.value)
          setError(undefined)
        }}
        onKeyDown={(e) => {
          if (e.key === 'Enter') add()
          if (e.key === 'Backspace' && !text) onChange(terms.slice(0, -1))
          if (e.key === 'Escape') e.currentTarget.blur()
        }}
      />
      <datalist id={list}>
        {Object.entries(model.fields).flatMap(([kind, { choices = [''] }]) =>
          choices.map((choice) => <option key={kind + choice} value={`${kind} ${choice}`} />),
        )}
        {Object.values(names)
          .filter(Boolean)
          .map((n) => (
            <option key={n} value={`at ${n}`} />
          ))}
      </datalist>
      <kbd>/</kbd>
      {error && (
        <p className="filter-message error" role="alert">
          {t('The condition was not applied.')} {error}
        </p>
      )}
      {[...variables].map((name) => (
        <UnknownVariable key={name} name={name} />
      ))}
    </div>
  )
  return (
    <>
      {field}
      <button className="btn small" onClick={() => setPicking(true)}>
        {t('Add conditions')}
      </button>
      {isPicking && <FilterPicker fields={model.fields} onAdd={append} onClose={() => setPicking(false)} />}
    </>
  )
}
