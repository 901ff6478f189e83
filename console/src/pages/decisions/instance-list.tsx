import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { callApi, type ResponseOf } from '../../api/client'
import { hasProcessInstance } from '../../api/decisions'
import { can } from '../../api/server-info'
import { Checkbox } from '../../components/checkbox'
import { confirmAction } from '../../components/confirm'
import { VirtualTable } from '../../components/virtual-table'
import { formatCount, formatDateTime, formatFullDate, plural } from '../../lib/format'

// DecisionInstanceList lists decision instances and can delete the selected ones.
export function DecisionInstanceList({ results }: { results?: ResponseOf<'searchDecisionInstances'> }) {
  const [, navigate] = useLocation()
  const [selected, setSelected] = useState<string[]>([])
  const items = results?.items ?? []
  // Omits deleted instances.
  const keys = items.map((d) => d.decisionEvaluationInstanceKey).filter((k) => selected.includes(k))
  const label = plural(keys.length, 'decision')
  const filter = { decisionEvaluationInstanceKey: { $in: keys } }
  const remove = () =>
    confirmAction({
      action: `Delete ${label}`,
      effect: 'The selected decision instances are removed from the history. This cannot be undone.',
      run: () => {
        setSelected([])
        return callApi('deleteDecisionInstancesBatchOperation', { body: { filter } })
      },
      success: `Deleting ${label}.`,
    })
  const isAllSelected = items.length > 0 && keys.length === items.length
  const canSelect = can('deleteDecisionInstancesBatchOperation')
  const toggle = (key: string) => setSelected(keys.includes(key) ? keys.filter((k) => k !== key) : [...keys, key])
  return (
    <>
      <div className="flex-row instances-header">
        <h2 className="grow">
          Decision instances{' '}
          {!!results?.page.totalItems && (
            <span className="faint">
              {formatCount(results.page.totalItems)}
              {results.page.hasMoreTotalItems && '+'}
            </span>
          )}
        </h2>
        {keys.length > 0 && (
          <>
            <span>{formatCount(keys.length)} selected</span>
            <button className="btn small danger" onClick={remove}>
              Delete
            </button>
          </>
        )}
      </div>
      {results && !items.length ? (
        <p className="muted">This decision has not been evaluated.</p>
      ) : (
        <VirtualTable
          items={items}
          columns={canSelect ? 5 : 4}
          head={
            <tr>
              {canSelect && (
                <th>
                  <Checkbox
                    checked={isAllSelected}
                    label="Select all loaded rows"
                    onChange={() => setSelected(isAllSelected ? [] : items.map((d) => d.decisionEvaluationInstanceKey))}
                  />
                </th>
              )}
              <th>Result</th>
              <th>Version</th>
              <th>Time</th>
              <th>Process instance</th>
            </tr>
          }
          row={(d) => (
            <tr
              key={d.decisionEvaluationInstanceKey}
              aria-selected={keys.includes(d.decisionEvaluationInstanceKey)}
              data-row
              onClick={() => navigate(`/decisions/instances/${d.decisionEvaluationInstanceKey}`)}
            >
              {canSelect && (
                <td onClick={(e) => e.stopPropagation()}>
                  <Checkbox
                    checked={keys.includes(d.decisionEvaluationInstanceKey)}
                    label={`Select ${d.result || d.decisionEvaluationInstanceKey}`}
                    onChange={() => toggle(d.decisionEvaluationInstanceKey)}
                  />
                </td>
              )}
              <td className="truncate mono">
                {d.state === 'FAILED' ? <span className="error">{d.evaluationFailure}</span> : d.result}
              </td>
              <td>{d.decisionDefinitionVersion}</td>
              <td title={formatFullDate(d.evaluationDate)}>{formatDateTime(d.evaluationDate)}</td>
              <td className="mono faint">
                {hasProcessInstance(d) ? (
                  <Link href={`/instances/${d.processInstanceKey}`} onClick={(e) => e.stopPropagation()}>
                    {d.processInstanceKey}
                  </Link>
                ) : (
                  'no instance'
                )}
              </td>
            </tr>
          )}
        />
      )}
    </>
  )
}
