import { useState } from 'react'
import type { Suggest } from '../../api/filter-model'
import { Combobox } from '../../components/combobox'
import { t } from '../../lib/i18n'

interface NameListProps {
  label: string
  name: string
  initial: string[]
  suggest: Suggest
}

// readNames returns the values of a NameList, including a value that was typed but not added yet.
export const readNames = (data: FormData, name: string) =>
  [...new Set([...data.getAll(name).map(String), String(data.get(`${name}-typed`)).trim()])].filter(Boolean)

// NameList is a form field for several names. Names may contain commas, as those of LDAP groups do.
export function NameList({ label, name, initial, suggest }: NameListProps) {
  const [values, setValues] = useState(initial)
  const [additions, setAdditions] = useState(0) // resets the input
  return (
    <div className="name-list">
      <Combobox key={additions} label={label} name={`${name}-typed`} suggest={suggest} />
      <button
        type="button"
        className="btn"
        aria-label={`${t('Add')}: ${label}`}
        onClick={(e) => {
          setValues(readNames(new FormData(e.currentTarget.form!), name))
          setAdditions(additions + 1)
        }}
      >
        {t('Add')}
      </button>
      <ul>
        {values.map((value) => (
          <li className="pill" key={value}>
            <input type="hidden" name={name} value={value} />
            <span className="truncate">{value}</span>
            <button
              type="button"
              aria-label={t('Remove {name}', { name: value })}
              onClick={() => setValues(values.filter((v) => v !== value))}
            >
              ×
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
