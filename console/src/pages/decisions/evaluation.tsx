import { Link, useLocation } from 'wouter'
import { callApi } from '../../api/client'
import { hasProcessInstance, useDecisionLogic } from '../../api/decisions'
import { useAll } from '../../api/list'
import { isClientError, useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { tenantQuery } from '../../api/tenant'
import { confirmAction } from '../../components/confirm'
import { MessagePage } from '../../components/message-page'
import { lookupFailureTitle, QueryStatus } from '../../components/query-status'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { formatDateTime, formatFullDate } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { Drd } from './drd'
import { DecisionTable } from './table'
import './decisions.css'

// Evaluation shows a decision instance with its inputs, matched rules, result and required decisions.
export default function Evaluation({ params }: { params: { key: string } }) {
  const [, navigate] = useLocation()
  const remove = () =>
    confirmAction({
      title: 'Delete this decision instance?',
      action: 'Delete decision instance',
      effect: 'The instance is removed from the history, with those of its required decisions. This cannot be undone.',
      success: 'Decision instance deleted.',
      async run() {
        await callApi('deleteDecisionInstance', { path: { decisionEvaluationKey: data!.decisionEvaluationKey } })
        navigate('/decisions')
      },
    })
  const { data, error } = useApi(
    'getDecisionInstance',
    { path: { decisionEvaluationInstanceKey: params.key } },
    { immutable: true, discardPrevious: true },
  )
  usePageTitle(data?.decisionDefinitionName)
  const logicQuery = useDecisionLogic(data?.decisionDefinitionKey, data?.decisionDefinitionId)
  const logic = logicQuery.data
  const others = useAll(
    'searchDecisionInstances',
    { filter: { decisionEvaluationKey: data?.decisionEvaluationKey } },
    !!data,
  ).data
  const hrefOf = (id: string) => {
    const other = others?.find((o) => o.decisionDefinitionId === id)
    return other && `/decisions/instances/${other.decisionEvaluationInstanceKey}`
  }
  if (isClientError(error, data))
    return (
      <MessagePage title={lookupFailureTitle(error, 'Decision instance')} link={['/decisions', 'All decisions']}>
        {error.message}
      </MessagePage>
    )
  const outputs = data?.matchedRules.map((r) => ({
    index: r.ruleIndex,
    outputs: r.evaluatedOutputs.map((o) => o.outputValue),
  }))
  return (
    <>
      <main className="decisions one">
        <QueryStatus query={{ data, error }} subject="the decision instance" />
        {data && (
          <>
            <div className="title flex-row">
              <div className="grow">
                <p className="muted">
                  <Link href="/decisions">Decisions</Link> /{' '}
                  <Link
                    href={
                      `/decisions?decision=${encodeURIComponent(data.decisionDefinitionId)}` +
                      `${tenantQuery(data.tenantId, '&')}`
                    }
                  >
                    {data.decisionDefinitionName}, version {data.decisionDefinitionVersion}
                  </Link>
                </p>
                <h1 className="truncate">
                  {data.state === 'FAILED' ? (
                    <span className="error">{data.evaluationFailure}</span>
                  ) : (
                    <span className="mono">{data.result}</span>
                  )}
                </h1>
                <p className="muted" title={formatFullDate(data.evaluationDate)}>
                  Evaluated {formatDateTime(data.evaluationDate)}
                  {hasProcessInstance(data) && (
                    <>
                      {' '}
                      for instance{' '}
                      <Link className="mono" href={`/instances/${data.processInstanceKey}`}>
                        {data.processInstanceKey}
                      </Link>
                    </>
                  )}
                </p>
              </div>
              {can('deleteDecisionInstance') && (
                <button className="btn danger" onClick={remove}>
                  Delete
                </button>
              )}
            </div>

            <div className="card decision">
              <QueryStatus query={logicQuery} subject="the rules" />
              {logic && <Drd graph={logic.graph} currentId={data.decisionDefinitionId} hrefOf={hrefOf} />}
              {logic ? (
                <DecisionTable logic={logic} values={data.evaluatedInputs.map((i) => i.inputValue)} matched={outputs} />
              ) : null}
            </div>
          </>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
