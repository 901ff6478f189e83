import { useState } from 'react'
import { callApi } from '../../api/client'
import { containsText } from '../../api/filter-conditions'
import type { ElementInstance } from '../../api/instance-history'
import type { Instance } from '../../api/instances'
import { useList } from '../../api/list'
import { useApi, useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { Dialog } from '../../components/dialog'
import { QueryStatus } from '../../components/query-status'
import { formatCount, formatTotal, plural } from '../../lib/format'
import { parseJson, toJson } from '../../lib/json'
import { useDebounced } from '../../lib/use-debounced'

interface VariablesProps {
  instance: Instance
  elementInstance?: ElementInstance // limits the list to this scope
  name: (element: string) => string
  elementInstances: ElementInstance[]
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
      if (list.length > 2 || value.length > 60) return `[ ${plural(list.length, 'item')} ]`
    } catch {
      // The server truncated the value.
    }
  }
  return value
}

const searchThreshold = 30 // the search field appears above this number of variables

export function Variables({ instance, elementInstance, elementInstances, name, adding, onAdded }: VariablesProps) {
  const key = instance.processInstanceKey
  const [edited, setEdited] = useState<Edited>()
  const scope = elementInstance?.elementInstanceKey ?? key
  const [text, setText] = useState('')
  const scopeFilter = elementInstance ? { scopeKey: scope } : { processInstanceKey: key }
  const searched = useDebounced(text.trim())
  const nameFilter = searched && { name: containsText(searched) }
  const list = useList('searchVariables', {
    filter: { ...scopeFilter, ...nameFilter },
    sort: [{ field: 'name', order: 'ASC' }],
  })
  const [isSearchable, setSearchable] = useState(false)
  if (!isSearchable && list.items.length > searchThreshold) setSearchable(true)
  const scopeLabel = (s: string) =>
    s === key
      ? ''
      : 'in ' + name(elementInstances.find((x) => x.elementInstanceKey === s)?.elementId ?? 'a finished element')
  const items = [...list.items].sort((a, b) => Number(a.scopeKey !== key) - Number(b.scopeKey !== key))
  const open = adding ? { name: '', scope } : edited
  return (
    <>
      {isSearchable && (
        <input
          className="input find"
          aria-label="Find a variable"
          placeholder="Search variables by name"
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
      {list.hasNextPage && (
        <button className="btn small plain" onClick={list.loadNextPage}>
          Show more ({formatCount(items.length)} of {formatTotal(list.data!)})
        </button>
      )}
      <QueryStatus
        query={list}
        subject="variables"
        compact
        empty={
          !items.length &&
          (nameFilter ? 'No matching variables.' : elementInstance ? 'No local variables.' : 'No variables.')
        }
      />
      {open && (
        <VariableDialog
          {...open}
          readOnly={!!instance.endDate || !!elementInstance?.endDate || !can('createElementInstanceVariables')}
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
            <button className="btn primary" type="submit" disabled={isLoading || save.isPending}>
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
