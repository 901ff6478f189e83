import { useEffect, useRef, useState } from 'react'
import { callApi, type ResponseOf } from '../api/client'
import type { Instance } from '../api/instances'
import { tenantField } from '../api/tenant'
import { loadScopeVariables } from '../api/variables'
import { formatDateTime } from '../lib/format'
import { parseJson, toJson } from '../lib/json'
import { Dialog } from './dialog'

interface ExpressionDialogProps {
  process: string // ID of the process whose instances provide variables
  instance?: string // instance key; defaults to the newest instance
  scopes?: string[] // scope keys, from the process instance inwards
  scopeName?: string
  onClose: () => void
}

// ExpressionDialog evaluates a FEEL expression with the variables of an instance.
export function ExpressionDialog({ process, instance, scopes, scopeName, onClose }: ExpressionDialogProps) {
  const [instances, setInstances] = useState<Instance[]>([])
  const [selected, select] = useState(instance ?? '')
  const [text, setText] = useState('')
  const [outcome, setOutcome] = useState<ResponseOf<'evaluateExpression'> | string>()
  const latestRequest = useRef(0)
  useEffect(() => {
    const filter = instance ? { processInstanceKey: instance } : { processDefinitionId: process }
    callApi('searchProcessInstances', {
      body: { filter, sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 20 } },
    }).then(
      ({ items }) => {
        setInstances(items)
        select((c) => c || (items[0]?.processInstanceKey ?? ''))
      },
      (failure: Error) => setOutcome(failure.message),
    )
  }, [])
  const evaluate = async () => {
    const requestId = ++latestRequest.current
    const request = async () => {
      const results = selected ? await loadScopeVariables(selected, scopes) : new Map<string, string>()
      const variables = Object.fromEntries([...results].map(([name, value]) => [name, parseJson(value)]))
      const tenant = instances.find((i) => i.processInstanceKey === selected)?.tenantId
      return callApi('evaluateExpression', {
        body: { expression: text.replace(/^\s*=?/, '='), variables, ...tenantField(tenant) },
      })
    }
    const response = await request().catch((failure: Error) => failure.message)
    if (requestId === latestRequest.current) setOutcome(response) // ignores outdated responses
  }
  return (
    <Dialog title="Evaluate expression" onClose={onClose}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          void evaluate()
        }}
      >
        <label className="field">
          <span>Expression</span>
          <input
            className="input mono"
            required
            autoFocus
            spellCheck={false}
            placeholder="total > 100 and customer.tier"
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
        {scopeName && <p className="muted">Uses the variables in the scope of {scopeName}.</p>}
        {!instance && instances.length > 0 && (
          <label className="field">
            <span>Use variables from</span>
            <select className="input" value={selected} onChange={(e) => select(e.currentTarget.value)}>
              {instances.map((i) => (
                <option key={i.processInstanceKey} value={i.processInstanceKey}>
                  {i.businessId || i.processInstanceKey}, started {formatDateTime(i.startDate)}
                </option>
              ))}
            </select>
          </label>
        )}
        <div role="status" aria-label="Result">
          {typeof outcome === 'string' ? (
            <pre className="error-message">{outcome}</pre>
          ) : (
            outcome && (
              <pre className="mono result" tabIndex={0}>
                {toJson(outcome.result, 2)}
              </pre>
            )
          )}
          {typeof outcome === 'object' &&
            outcome.warnings.map((w, i) => (
              <p key={i} className="muted">
                {w.message}
              </p>
            ))}
        </div>
        <div className="dialog-actions">
          <button className="btn primary" type="submit">
            Evaluate
          </button>
          <button className="btn" type="button" onClick={onClose}>
            Close
          </button>
        </div>
      </form>
    </Dialog>
  )
}
