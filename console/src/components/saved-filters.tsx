import { useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { useCommand } from '../api/query'
import { deleteSavedFilter, saveFilter, useSavedFilters } from '../api/saved-filters'
import { serverInfo } from '../api/server-info'
import { confirmAction } from './confirm'
import { Dialog } from './dialog'

// SavedFilters saves the current URL under a name and lists the saved filters.
export function SavedFilters() {
  const [pathname] = useLocation()
  const search = useSearch()
  const filters = useSavedFilters()
  const [open, show] = useState(false)
  const [name, setName] = useState('')
  const address = pathname + (search && '?' + search)
  const save = useCommand(
    async () => {
      await saveFilter({ name: name.trim(), address })
      show(false)
      setName('')
    },
    () => `Saved as ${name.trim()}.`,
  )
  const remove = (name: string) =>
    confirmAction({
      action: 'Delete saved filter',
      effect: `"${name}" is removed from all your devices.`,
      run: () => deleteSavedFilter(name),
    })
  if (!serverInfo.hasConsoleRoutes) return null
  return (
    <>
      <button className="btn small" onClick={() => show(true)}>
        Saved filters
      </button>
      {open && (
        <Dialog title="Saved filters" onClose={() => show(false)}>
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
                  <button className="faint" aria-label={`Delete ${v.name}`} onClick={() => remove(v.name)}>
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
              <span>Save the current filter as</span>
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
                Save
              </button>
              <button className="btn" type="button" onClick={() => show(false)}>
                Close
              </button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  )
}
