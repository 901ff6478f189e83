import { useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { useCommand } from '../api/query'
import { deleteSavedFilter, saveFilter, useSavedFilters } from '../api/saved-filters'
import { serverInfo } from '../api/server-info'
import { t } from '../lib/i18n'
import { confirmAction } from './confirm'
import { Dialog } from './dialog'

// SavedFilters saves an address, by default the current URL, under a name and lists the saved filters.
export function SavedFilters(props: { address?: string }) {
  const [pathname] = useLocation()
  const search = useSearch()
  const filters = useSavedFilters()
  const [open, show] = useState(false)
  const [name, setName] = useState('')
  const address = props.address ?? pathname + (search && '?' + search)
  const save = useCommand(
    async () => {
      await saveFilter({ name: name.trim(), address })
      show(false)
      setName('')
    },
    () => t('Saved as {name}.', { name: name.trim() }),
  )
  const remove = (name: string) =>
    confirmAction({
      action: t('Delete saved filter'),
      effect: t('"{name}" is removed from all your devices.', { name }),
      run: () => deleteSavedFilter(name),
    })
  if (!serverInfo.hasConsoleRoutes) return null
  return (
    <>
      <button className="btn small" onClick={() => show(true)}>
        {t('Saved filters')}
      </button>
      {open && (
        <Dialog title={t('Saved filters')} onClose={() => show(false)}>
          {filters.length > 0 && (
            <ul className="item-list">
              {filters.map((v) => (
                <li key={v.name}>
                  <Link
                    className="grow truncate link"
                    href={v.address}
                    aria-current={v.address === address ? 'page' : undefined}
                    onClick={() => show(false)}
                  >
                    {v.name}
                  </Link>
                  <button
                    className="faint"
                    aria-label={t('Delete {name}', { name: v.name })}
                    onClick={() => remove(v.name)}
                  >
                    ×
                  </button>
                </li>
              ))}
            </ul>
          )}
          <form
            className="form"
            onSubmit={(e) => {
              e.preventDefault()
              save.mutate()
            }}
          >
            <label className="field">
              <span>{t('Save the current filter as')}</span>
              <input
                className="input"
                required
                autoFocus
                maxLength={100}
                value={name}
                onInput={(e) => setName(e.currentTarget.value)}
              />
            </label>
            <div className="dialog-actions">
              <button className="btn primary" type="submit" disabled={save.isPending}>
                {t('Save')}
              </button>
              <button className="btn" type="button" onClick={() => show(false)}>
                {t('Close')}
              </button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  )
}
