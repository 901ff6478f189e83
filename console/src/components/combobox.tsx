import { useQuery } from '@tanstack/react-query'
import { useCombobox } from 'downshift'
import { useId, useLayoutEffect, useState } from 'react'
import type { Suggest } from '../api/filter-model'
import { t } from '../lib/i18n'
import { useDebounced } from '../lib/use-debounced'
import { QueryStatus } from './query-status'

interface ComboboxProps {
  label: string
  suggest: Suggest
  name?: string // the name in a form
  defaultValue?: string
  onChange?: (value: string) => void
}

// Combobox is a text input with suggestions from the server. It also accepts values that were not suggested.
export function Combobox({ label, suggest, name, defaultValue = '', onChange }: ComboboxProps) {
  const [text, setText] = useState(defaultValue)
  const [wasOpened, setOpened] = useState(false)
  const searched = useDebounced(text.trim())
  const query = useQuery({
    queryKey: ['suggestions', useId(), label, searched],
    queryFn: ({ signal }) => suggest(searched, signal),
    enabled: wasOpened,
    gcTime: 0,
  })
  const items = query.data?.items ?? []
  const box = useCombobox({
    items,
    initialInputValue: defaultValue,
    itemToString: (item) => item?.value ?? '',
    onIsOpenChange: () => setOpened(true),
  })
  useLayoutEffect(() => {
    if (box.inputValue === text) return
    setText(box.inputValue)
    onChange?.(box.inputValue)
  }, [box.inputValue])
  const page = query.data?.page
  return (
    <div className="field combobox">
      <label {...box.getLabelProps()}>{label}</label>
      <input className="input" name={name} {...box.getInputProps()} />
      <div className="suggestions" hidden={!box.isOpen || (!!page && !items.length)}>
        <ul {...box.getMenuProps({ 'aria-label': t('Suggestions') })}>
          {box.isOpen &&
            items.map((item, index) => (
              <li key={item.value} className="truncate" {...box.getItemProps({ item, index })}>
                {item.label} <span className="mono muted">{item.value}</span>
              </li>
            ))}
        </ul>
        {box.isOpen && <QueryStatus query={query} subject="suggestions" compact />}
        {page && (page.hasMoreTotalItems || page.totalItems > items.length) && <small>{t('Type to find more.')}</small>}
      </div>
    </div>
  )
}
