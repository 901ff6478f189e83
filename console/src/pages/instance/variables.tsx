import { useState } from 'react'
import { callApi } from '../../api/client'
import type { ElementInstance } from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { Dialog } from '../../components/dialog'
import { formatCount } from '../../lib/format'
import { parseJson, toJson } from '../../lib/json'

interface VariablesProps {
  instance: Instance
  elementInstance?: ElementInstance // limits the list to this scope
  name: (element: string) => string
  adding: boolean
  onAdded: () => void
}

// Edited identifies the variable that is open in the dialog.
interface Edited {
  name: string
  scope: string
  variable?: string // variable key; undefined for a new variable
}

// summarizeValue replaces a long array with its item count.
function summarizeValue(value: string): string {
  if (value.startsWith('[')) {
    try {
      const list = parseJson(value) as unknown[]
      if (list.length > 2 || value.length > 60) return `[ ${list.length} items ]`
    } catch {
      // The server truncated the value.
    }
  }
  return value
}

const searchThreshold = 30 // the search field appears above this number of variables

export function Variables({ instance, elementInstance, name, adding, onAdded }: VariablesProps) {
  const key = instance.processInstanceKey
  const [edited, setEdited] = useState<Edited>()
  const scope = elementInstance?.elementInstanceKey ?? key
  const [text, setText] = useState('')
  const scopeFilter = elementInstance ? { scopeKey: scope } : { processInstanceKey: key }
  const total =
    useApi('searchVariables', { body: { filter: scopeFilter, page: { limit: 1 } } }).data?.page.totalItems ?? 0
  const nameFilter = text.trim() && { name: { $like: `*${text.trim().replace(/[\\*?]/g, '\\$&')}*` } }
  const { data } = useApi('searchVariables', {
    body: { filter: { ...scopeFilter, ...nameFilter }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 500 } },
  })
  const elementInstances = useApi('searchElementInstances', {
    body: { filter: { processInstanceKey: key, state: 'ACTIVE' }, page: { limit: 100 } },
  }).data?.items
  const scopeLabel = (s: string) =>
    s === key
      ? ''
      : 'in ' + name(elementInstances?.find((x) => x.elementInstanceKey === s)?.elementId ?? 'a finished element')
  const items = [...(data?.items ?? [])].sort((a, b) => Number(a.scopeKey !== key) - Number(b.scopeKey !== key))
  const open = adding ? { name: '', scope } : edited
  return (
    <>
      {total > searchThreshold && (
        <input
          className="input find"
          aria-label="Find a variable"
          placeholder={`Search ${formatCount(total)} variables by name`}
          value={text}
          onInput={(e) => setText(e.currentTarget.value)}
        />
      )}
      <dl>
        {items.map((v) => (
          <div key={v.variableKey}>
            <dt className="truncate" title={v.name}>
              {v.name}
            </dt>
            <dd className="mono truncate">
              <button
                className="truncate"
                onClick={() => setEdited({ name: v.name, scope: v.scopeKey, variable: v.variableKey })}
              >
                {summarizeValue(v.value)}
              </button>
            </dd>
            <dd>
              <small>{!elementInstance && scopeLabel(v.scopeKey)}</small>
            </dd>
          </div>
        ))}
      </dl>
      {data && data.page.totalItems > items.length && (
        <p className="none muted">Showing the first {formatCount(items.length)}. Search by name to find others.</p>
      )}
      {data && !items.length && (
        <p className="none muted">
          {nameFilter ? 'No matching variables.' : elementInstance ? 'No local variables.' : 'No variables.'}
        </p>
      )}
      {open && (
        <VariableDialog
          {...open}
          readOnly={instance.state !== 'ACTIVE' || !!elementInstance?.endDate || !can('createElementInstanceVariables')}
          onClose={() => {
            setEdited(undefined)
            onAdded()
          }}
        />
      )}
    </>
  )
}

function VariableDialog({
  name,
  scope,
  variable,
  readOnly,
  onClose,
}: Edited & { readOnly: boolean; onClose: () => void }) {
  // Search results may be truncated, so only the complete value can be edited.
  const path = { variableKey: variable ?? '' }
  const { data, error } = useApi('getVariable', { path }, { enabled: !!variable, discardPrevious: true })
  const isLoading = !!variable && !data
  const fullValue = data?.value
  const [variableName, setVariableName] = useState(name)
  const [text, setText] = useState<string>()
  const [parseError, setParseError] = useState('')
  const shown = text ?? (isLoading ? '' : pretty(fullValue ?? '""'))
  const save = useCommand(
    async (json: unknown) => {
      await callApi('createElementInstanceVariables', {
        path: { elementInstanceKey: scope },
        body: { variables: { [variableName]: json }, local: true },
      })
      onClose()
    },
    () => `${variableName} is set.`,
  )
  const submit = () => {
    try {
      save.mutate(parseJson(shown))
    } catch (failure) {
      setParseError(`Invalid JSON: ${(failure as Error).message}. Strings need double quotes.`)
    }
  }
  return (
    <Dialog title={name || 'New variable'} onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          submit()
        }}
      >
        {!name && (
          <label className="field">
            <span>Name</span>
            <input
              className="input"
              required
              autoFocus
              value={variableName}
              onInput={(e) => setVariableName(e.currentTarget.value)}
            />
          </label>
        )}
        <label className="field">
          <span>Value, as JSON</span>
          <textarea
            className="input mono"
            rows={12}
            spellCheck={false}
            readOnly={readOnly || isLoading}
            value={shown}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        {error && <pre className="error-message">{error.message}</pre>}
        {parseError && <pre className="error-message">{parseError}</pre>}
        <div className="dialog-actions">
          {!readOnly && (
            <button className="btn primary" type="submit" disabled={save.isPending}>
              Save
            </button>
          )}
          <button className="btn" type="button" onClick={onClose}>
            Close
          </button>
        </div>
      </form>
    </Dialog>
  )
}

// pretty indents JSON and returns invalid JSON unchanged.
function pretty(value: string): string {
  try {
    return toJson(parseJson(value), 2)
  } catch {
    return value
  }
}
