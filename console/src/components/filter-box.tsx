import { type ReactNode, type RefObject, useId, useRef, useState } from 'react'
import { compileFilter, parseInput, splitVariable, stateNames } from '../api/instance-filter'
import { useApi } from '../api/query'
import { can } from '../api/server-info'
import { findTimeRange, type Term, termKinds } from '../lib/filter-terms'
import { formatDateTime, formatTime } from '../lib/format'
import { FilterPicker } from './filter-picker'

interface FilterProps {
  terms: Term[]
  names?: Record<string, string> // element ID → name
  onChange: (terms: Term[]) => void
}

// hint explains what to type in the filter box.
const hint = 'Add a condition, such as state incident, started today or VARIABLE is VALUE'

// labelOf returns the displayed name and value of a filter term.
function labelOf({ kind, value }: Term, names: Record<string, string>): [string, string] {
  const range =
    (kind === 'started' || kind === 'ended') && value.includes(':') && findTimeRange([{ kind, value }], kind)
  if (range) {
    const format = Date.now() - range.from < 86_400_000 ? formatTime : formatDateTime
    return [kind, `${format(range.from)} to ${format(range.to)}`]
  }
  if (kind !== 'variable') return [kind, (kind === 'at' && names[value]) || value]
  const { name, operator, value: operand } = splitVariable(value)
  return [name, operator ? `${operator} ${operand}` : 'is set']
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
      No instance has a variable named "{name}". Fields inside an object cannot be searched.
    </p>
  )
}

// InvalidFilter replaces the instance list and its actions while the filter in the URL is invalid.
export const InvalidFilter = ({ error, toolbar }: { error?: string; toolbar: ReactNode }) => (
  <section className="card list" aria-label="Instances">
    {toolbar}
    <p className="empty" role="alert">
      <b>The filter is invalid.</b>
      {error}
    </p>
  </section>
)

// FilterBox shows the filter terms and parses new terms from typed text.
export function FilterBox({ terms, names = {}, onChange }: FilterProps) {
  const [text, setText] = useState('')
  const list = useId()
  const box = useRef<HTMLInputElement>(null) as RefObject<HTMLInputElement>
  const [error, setError] = useState<string>()
  const [isPicking, setPicking] = useState(false)
  const append = (added: Term[]) => {
    const { error } = compileFilter(added)
    setError(error)
    if (error) return
    onChange([...terms, ...added.filter((a) => !terms.some((t) => t.kind === a.kind && t.value === a.value))])
    setText('')
  }
  const add = () => {
    try {
      if (text.trim()) append(parseInput(text, names))
    } catch (failure) {
      setError((failure as Error).message)
    }
  }
  const variables = new Set(terms.filter((t) => t.kind === 'variable').map((t) => splitVariable(t.value).name))
  const field = (
    <div className="filter" role="search" onClick={() => box.current?.focus()}>
      {terms.map((t, i) => {
        const [kind, value] = labelOf(t, names)
        return (
          <span className="term" key={i}>
            <b>{kind}</b>
            <span className="truncate">{value}</span>
            <button aria-label={`Remove ${kind} ${value}`} onClick={() => onChange(terms.filter((_, n) => n !== i))}>
              ×
            </button>
          </span>
        )
      })}
      <input
        ref={box}
        className="grow"
        aria-label="Filter"
        data-key="/"
        placeholder={terms.length ? '' : hint}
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
        {stateNames.map((s) => (
          <option key={s} value={`state ${s}`} />
        ))}
        {Object.values(names)
          .filter(Boolean)
          .map((n) => (
            <option key={n} value={`at ${n}`} />
          ))}
        {termKinds
          .filter((k) => !['state', 'at', 'variable', 'started', 'ended'].includes(k))
          .map((k) => (
            <option key={k} value={k + ' '} />
          ))}
      </datalist>
      <kbd>/</kbd>
      {error && (
        <p className="filter-message error" role="alert">
          The condition was not applied. {error}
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
        Add conditions
      </button>
      {isPicking && <FilterPicker onAdd={append} onClose={() => setPicking(false)} />}
    </>
  )
}
