import { useState } from 'react'
import type { FilterField, FilterModel } from '../api/filter-model'
import type { Term } from '../lib/filter-terms'
import { capitalize } from '../lib/format'
import { t } from '../lib/i18n'
import { Combobox } from './combobox'
import { Dialog } from './dialog'

// termsOf converts the fields of the filter form to filter terms.
function termsOf(fields: FilterModel<unknown>['fields'], data: FormData): Term[] {
  return Object.entries(fields).flatMap(([kind, { picker }]) => {
    const inputs = data.getAll(kind).map((value) => String(value).trim())
    if (picker === 'date') return inputs.some(Boolean) ? [{ kind, value: inputs.join('..') }] : []
    if (picker === 'variable') return inputs[0] || inputs[2] ? [{ kind, value: inputs.join(' ') }] : []
    return inputs.filter(Boolean).map((value) => ({ kind, value }))
  })
}

const Input = ({ label, name, type = 'text' }: { label: string; name: string; type?: string }) => (
  <label className="field grow">
    <span>{label}</span>
    <input className="input" name={name} type={type} />
  </label>
)

// FieldInputs renders the form controls of one field. All of them are named after its kind.
function FieldInputs({
  kind,
  field: { label, picker, choices, suggest },
}: {
  kind: string
  field: FilterField<unknown>
}) {
  switch (picker) {
    case 'choice':
      return (
        <fieldset className="flex-row state-options">
          <legend className="label-like">{label}</legend>
          {choices?.map((name) => (
            <label key={name}>
              <input type="checkbox" name={kind} value={name} /> {capitalize(name)}
            </label>
          ))}
        </fieldset>
      )
    case 'date':
      return (
        <div className="flex-row">
          <Input label={t('{label} on or after', { label })} name={kind} type="date" />
          <Input label={t('{label} on or before', { label })} name={kind} type="date" />
        </div>
      )
    case 'variable':
      return (
        <div className="flex-row">
          <Input label={label} name={kind} />
          <label className="field">
            <span>{t('Operator')}</span>
            <select className="input" name={kind}>
              <option value="is">{t('is')}</option>
              <option value="is not">{t('is not')}</option>
            </select>
          </label>
          <Input label={t('Value')} name={kind} />
        </div>
      )
    case 'text':
      return suggest ? <Combobox label={label} name={kind} suggest={suggest} /> : <Input label={label} name={kind} />
  }
}

interface FilterPickerProps {
  fields: FilterModel<unknown>['fields']
  onAdd: (terms: Term[]) => void // throws if the terms are invalid
  onClose: () => void
}

// FilterPicker adds conditions without the text syntax.
export function FilterPicker({ fields, onAdd, onClose }: FilterPickerProps) {
  const [error, setError] = useState<string>()
  const submit = (form: HTMLFormElement) => {
    try {
      onAdd(termsOf(fields, new FormData(form)))
      onClose()
    } catch (failure) {
      setError((failure as Error).message)
    }
  }
  return (
    <Dialog title={t('Add conditions')} onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          submit(e.currentTarget)
        }}
      >
        {Object.entries(fields).map(([kind, field]) => (
          <FieldInputs key={kind} kind={kind} field={field} />
        ))}
        {error && (
          <p className="error-message" role="alert">
            {error}
          </p>
        )}
        <div className="dialog-actions">
          <button className="btn primary" type="submit">
            {t('Apply')}
          </button>
          <button className="btn" type="button" onClick={onClose}>
            {t('Back')}
          </button>
        </div>
      </form>
    </Dialog>
  )
}
