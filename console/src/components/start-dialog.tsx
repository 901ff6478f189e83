import { lazy, Suspense, useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { callApi } from '../api/client'
import { refetchLiveQueries, useApi } from '../api/query'
import { tenantField, tenants, useTenant } from '../api/tenant'
import { loadScopeVariables } from '../api/variables'
import { useLatestVersions } from '../api/versions'
import { formatDateTime } from '../lib/format'
import { parseVariables, toJson } from '../lib/json'
import { Dialog } from './dialog'
import type { FormHandle } from './form'
import { QueryStatus } from './query-status'

const Form = lazy(() => import('./form').then((m) => ({ default: m.Form })))

interface StartDialogProps {
  process?: string // initially selected process ID
  definition?: string // process definition key; defaults to the latest version
  tenant?: string
  onClose: () => void
}

// StartDialog creates a process instance from its start form or from JSON variables. It then opens the instance or,
// after a start form, its first user task.
export function StartDialog({ process, definition, tenant: owner, onClose }: StartDialogProps) {
  const [, navigate] = useLocation()
  const tenant = useTenant()
  // By ID, since a deployment changes the key.
  const [picked, pick] = useState(process && owner ? { id: process, tenant: owner } : undefined)
  const [text, setText] = useState('{}')
  const [errorText, setErrorText] = useState('')
  const [busy, setBusy] = useState(false)
  const definitionsQuery = useLatestVersions('ACTIVE')
  const definitions = definitionsQuery.data
  const latest = definitions?.find((d) =>
    picked
      ? d.processDefinitionId === picked.id && d.tenantId === picked.tenant
      : !process || d.processDefinitionId === process,
  )
  const selected = latest?.processDefinitionId ?? process ?? ''
  const processOf = (key?: string) =>
    definitions
      ?.filter((d) => d.processDefinitionKey === key)
      .map((d) => ({ id: d.processDefinitionId, tenant: d.tenantId }))[0]
  // Pins the default against list changes.
  useEffect(() => pick((current) => current ?? processOf(latest?.processDefinitionKey)), [latest])
  const { data: earlier } = useApi(
    'searchProcessInstances',
    {
      body: {
        filter: { processDefinitionId: selected, tenantId: latest?.tenantId },
        sort: [{ field: 'startDate', order: 'DESC' }],
        page: { limit: 5 },
      },
    },
    { enabled: !!selected },
  )

  const key = definition ?? latest?.processDefinitionKey ?? ''
  const { data: form, error: formError } = useApi(
    'getStartProcessForm',
    { path: { processDefinitionKey: key } },
    { enabled: !!key && !!latest?.hasStartForm, immutable: true, discardPrevious: true },
  )
  const isFormLoading = !!latest?.hasStartForm && !form && !formError
  const handle = useRef<FormHandle>(null)

  const latestRequest = useRef(0)
  const copy = async (key: string) => {
    if (!key) return
    const requestId = ++latestRequest.current
    try {
      const results = await loadScopeVariables(key)
      if (requestId === latestRequest.current)
        setText('{\n' + [...results].map(([name, value]) => `  ${toJson(name)}: ${value}`).join(',\n') + '\n}')
    } catch (failure) {
      setErrorText((failure as Error).message)
    }
  }
  const start = async () => {
    setBusy(true) // prevents a second submission during file uploads
    let variables: Record<string, unknown> | undefined
    try {
      variables = form ? await handle.current!.submit() : parseVariables(text)
    } catch (failure) {
      setErrorText(form ? (failure as Error).message : `Invalid variables: ${(failure as Error).message}`)
    }
    if (!variables) return setBusy(false) // the form shows the validation errors
    try {
      const target = definition ? { processDefinitionKey: definition } : { processDefinitionId: selected }
      const started = await callApi('createProcessInstance', {
        body: { ...target, ...tenantField(owner ?? latest?.tenantId), variables },
      })
      handle.current?.discardDraft()
      const tasks = form
        ? await callApi('searchUserTasks', {
            body: { filter: { processInstanceKey: started.processInstanceKey, state: 'CREATED' }, page: { limit: 1 } },
          }).catch(() => undefined)
        : undefined // the instance was created regardless
      await refetchLiveQueries()
      onClose()
      navigate(
        tasks?.items.length ? `/tasks/${tasks.items[0].userTaskKey}` : `/instances/${started.processInstanceKey}`,
      )
    } catch (failure) {
      setErrorText((failure as Error).message)
      setBusy(false)
    }
  }
  return (
    <Dialog title="Start a process" onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          void start()
        }}
      >
        {!definition && (
          <label className="field">
            <span>Process</span>
            <select
              className="input"
              value={latest?.processDefinitionKey}
              onChange={(e) => pick(processOf(e.currentTarget.value))}
            >
              {definitions?.map((d) => (
                <option key={d.processDefinitionKey} value={d.processDefinitionKey}>
                  {d.name || d.processDefinitionId}
                  {!tenant && tenants().length > 1 && `, ${d.tenantId}`}
                </option>
              ))}
            </select>
          </label>
        )}
        {form && (
          <Suspense>
            <Form
              ref={handle}
              draftId={`start-${key}`}
              schema={form.schema}
              tenantId={form.tenantId}
              variables={[]}
              readOnly={false}
              onDraftSaved={() => {}}
            />
          </Suspense>
        )}
        {!form && !isFormLoading && (
          <label className="field">
            <span>Variables</span>
            <textarea
              className="input mono"
              rows={9}
              spellCheck={false}
              value={text}
              onChange={(e) => setText(e.currentTarget.value)}
            />
          </label>
        )}
        {!form && !isFormLoading && !!earlier?.items.length && (
          <label className="field">
            <span>Copy from a previous instance</span>
            <select className="input" defaultValue="" onChange={(e) => void copy(e.currentTarget.value)}>
              <option value="">Select</option>
              {earlier.items.map((i) => (
                <option key={i.processInstanceKey} value={i.processInstanceKey}>
                  {i.businessId || i.processInstanceKey}, started {formatDateTime(i.startDate)}
                </option>
              ))}
            </select>
          </label>
        )}
        {errorText && <pre className="error-message">{errorText}</pre>}
        <div className="dialog-actions">
          <button className="btn primary" type="submit" autoFocus disabled={busy || !selected || isFormLoading}>
            Start
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Cancel
          </button>
        </div>
      </form>
      {definitionsQuery.error && <QueryStatus query={definitionsQuery} subject="processes" compact />}
    </Dialog>
  )
}
