import { useState } from 'react'
import { compileFilter, stateNames } from '../api/instance-filter'
import type { Term } from '../lib/filter-terms'
import { capitalize } from '../lib/format'
import { Dialog } from './dialog'

// termsOf converts the fields of the filter form to filter terms.
function termsOf(data: FormData): Term[] {
  const get = (name: string) => String(data.get(name)).trim()
  const terms = data.getAll('state').map((value) => ({ kind: 'state', value: String(value) }))
  for (const kind of ['started', 'ended']) {
    const value = `${get(`${kind}-from`)}..${get(`${kind}-to`)}`
    if (value !== '..') terms.push({ kind, value })
  }
  const [name, operator, value] = ['variable', 'operator', 'value'].map(get)
  if (name || value) terms.push({ kind: 'variable', value: `${name} ${operator} ${value}` })
  return terms
}

const Input = ({ label, name, type = 'text' }: { label: string; name: string; type?: string }) => (
  <label className="field grow">
    <span>{label}</span>
    <input className="input" name={name} type={type} />
  </label>
)

// FilterPicker adds state, date and variable conditions without the text syntax.
export function FilterPicker({ onAdd, onClose }: { onAdd: (terms: Term[]) => void; onClose: () => void }) {
  const [error, setError] = useState<string>()
  const submit = (form: HTMLFormElement) => {
    const terms = termsOf(new FormData(form))
    const { error } = compileFilter(terms)
    if (error) return setError(error)
    onAdd(terms)
    onClose()
  }
  return (
    <Dialog title="Add conditions" onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          submit(e.currentTarget)
        }}
      >
        <div className="flex-row state-options" role="group" aria-label="State">
          {stateNames.map((name) => (
            <label key={name}>
              <input type="checkbox" name="state" value={name} /> {capitalize(name)}
            </label>
          ))}
        </div>
        {[
          ['started', 'Started'],
          ['ended', 'Finished'],
        ].map(([kind, label]) => (
          <div className="flex-row" key={kind}>
            <Input label={`${label} on or after`} name={`${kind}-from`} type="date" />
            <Input label={`${label} on or before`} name={`${kind}-to`} type="date" />
          </div>
        ))}
        <div className="flex-row">
          <Input label="Variable" name="variable" />
          <label className="field">
            <span>Operator</span>
            <select className="input" name="operator">
              <option>is</option>
              <option>is not</option>
            </select>
          </label>
          <Input label="Value" name="value" />
        </div>
        {error && (
          <p className="error-message" role="alert">
            {error}
          </p>
        )}
        <div className="dialog-actions">
          <button className="btn primary" type="submit">
            Apply
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Back
          </button>
        </div>
      </form>
    </Dialog>
  )
}
