import { Link } from 'wouter'
import { callApi, type Schemas } from '../../api/client'
import { hasProcessInstance } from '../../api/decisions'
import { parseKey, parseVersion } from '../../api/filter-conditions'
import { dateField, enumField, type FilterModel, only, textField } from '../../api/filter-model'
import { countMatches, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { useFilter } from '../../api/use-filter'
import { Timestamp } from '../../components/cells'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { keyCondition, useSelection } from '../../components/selection'

const model: FilterModel<Schemas['DecisionInstanceFilter']> = {
  fields: {
    state: enumField('State', 'state', ['EVALUATED', 'FAILED']),
    evaluated: dateField('Evaluated', 'evaluationDate'),
    id: textField('Business ID', 'businessId'),
    version: {
      label: 'Version',
      picker: 'text',
      toFilter: (values) => ({ decisionDefinitionVersion: parseVersion(only('version', values)) }),
    },
    instance: {
      label: 'Process instance key',
      picker: 'text',
      toFilter: (values) => ({ processInstanceKey: parseKey(only('instance', values)) }),
    },
  },
  defaultKind: 'id',
  hint: 'Add a condition, such as state failed, evaluated today or instance KEY',
}

const href = (d: Schemas['DecisionInstanceResult']) => `/decisions/instances/${d.decisionEvaluationInstanceKey}`

// DecisionInstanceList lists the instances of a decision and can delete the selected ones.
export function DecisionInstanceList(decision: { decisionDefinitionId: string; tenantId: string }) {
  const state = useFilter(model)
  const listed = { ...state.filter, ...decision }
  const list = useList('searchDecisionInstances', {
    filter: listed,
    filterError: state.error,
    sort: [{ field: 'evaluationDate', order: 'DESC' }],
  })
  const selection = useSelection(list)
  const filter = { ...listed, decisionEvaluationInstanceKey: keyCondition(selection) }
  const remove = () =>
    confirmAction({
      noun: 'decision',
      count: () => countMatches('searchDecisionInstances', filter),
      describe: (target) => ({
        action: `Delete ${target}`,
        effect: 'The selected decision instances are removed from the history. This cannot be undone.',
        run: () => callApi('deleteDecisionInstancesBatchOperation', { body: { filter } }).finally(selection.clear),
        success: `Deleting ${target}.`,
      }),
    })
  return (
    <DataList
      label="Decision instances"
      noun="decision instance"
      className=""
      list={list}
      rowKey={(d) => d.decisionEvaluationInstanceKey}
      rowHref={href}
      toolbar={<FilterBox state={state} />}
      selection={can('deleteDecisionInstancesBatchOperation') ? selection : undefined}
      selectionActions={
        <button className="btn small danger" onClick={remove}>
          Delete
        </button>
      }
      empty={state.terms.length ? undefined : 'This decision has not been evaluated.'}
      columns={[
        {
          header: 'Result',
          className: 'truncate mono',
          cell: (d) => (
            <Link href={href(d)}>
              {d.state === 'FAILED' ? <span className="error">{d.evaluationFailure || 'Failed'}</span> : d.result}
            </Link>
          ),
        },
        { header: 'Version', sort: 'decisionDefinitionVersion', cell: (d) => d.decisionDefinitionVersion },
        { header: 'Time', sort: 'evaluationDate', cell: (d) => <Timestamp time={d.evaluationDate} /> },
        {
          header: 'Process instance',
          sort: 'processInstanceKey',
          className: 'mono faint',
          cell: (d) =>
            hasProcessInstance(d) ? (
              <Link href={`/instances/${d.processInstanceKey}`}>{d.businessId || d.processInstanceKey}</Link>
            ) : (
              'no instance'
            ),
        },
      ]}
    />
  )
}
