import { useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { callApi } from '../../api/client'
import { useDecisionLogic } from '../../api/decisions'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantField, tenantQuery } from '../../api/tenant'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { parseVariables } from '../../lib/json'
import { DecisionInstanceList } from './instance-list'
import { DecisionTable } from './table'
import './decisions.css'

// Decisions lists the deployed decisions, with the rules and instances of the selected decision.
export default function Decisions() {
  const [pathname, navigate] = useLocation()
  const search = new URLSearchParams(useSearch())
  const definitions = useApi('searchDecisionDefinitions', {
    body: { filter: { isLatestVersion: true }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 1000 } },
  }).data
  const selected =
    definitions?.items.find(
      (d) =>
        d.decisionDefinitionId === search.get('decision') &&
        (d.tenantId === search.get('tenant') || !search.get('tenant')),
    ) ?? definitions?.items[0]
  const logic = useDecisionLogic(selected?.decisionDefinitionKey, selected?.decisionDefinitionId)
  const results = useApi(
    'searchDecisionInstances',
    {
      body: {
        filter: { decisionDefinitionId: selected?.decisionDefinitionId, tenantId: selected?.tenantId },
        sort: [{ field: 'evaluationDate', order: 'DESC' }],
        page: { limit: 200 },
      },
    },
    { enabled: !!selected },
  ).data
  return (
    <>
      <main className="decisions">
        <div className="flex-row title">
          <h1>Decisions</h1>
          <span className="grow" />
          {can('createDeployment') && (
            <button className="btn" onClick={pickFilesToDeploy}>
              Deploy
            </button>
          )}
        </div>
        {definitions && !definitions.items.length ? (
          <p className="card empty">
            <b>No decision is deployed.</b>
            {can('createDeployment') && 'Drop a DMN file here to deploy and evaluate it.'}
          </p>
        ) : (
          <div className="card master-detail">
            <ul className="master-list" aria-label="Decisions">
              {definitions?.items.map((d) => (
                <li key={d.decisionDefinitionKey} data-row>
                  <button
                    aria-pressed={d === selected}
                    onClick={() =>
                      navigate(
                        `${pathname}?decision=${encodeURIComponent(d.decisionDefinitionId)}` +
                          `${tenantQuery(d.tenantId, '&')}`,
                        { replace: true },
                      )
                    }
                  >
                    <b className="truncate">{d.name || d.decisionDefinitionId}</b>
                    <span className="faint">v{d.version}</span>
                    <small className="truncate">
                      {d.decisionRequirementsName}
                      {showsMultipleTenants() && `, ${d.tenantId}`}
                    </small>
                  </button>
                </li>
              ))}
            </ul>
            {selected && (
              <div className="decision">
                <div className="flex-row head">
                  <h2>{selected.name || selected.decisionDefinitionId}</h2>
                  {!!logic?.requiredDecisions.length && (
                    <span className="muted">requires {logic.requiredDecisions.join(', ')}</span>
                  )}
                </div>
                {logic && (
                  <EvaluateForm
                    key={selected.decisionDefinitionKey}
                    definition={selected.decisionDefinitionKey}
                    tenant={selected.tenantId}
                    id={selected.decisionDefinitionId}
                    logic={logic}
                  />
                )}
                <DecisionInstanceList key={`made ${selected.decisionDefinitionKey}`} results={results} />
              </div>
            )}
          </div>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}

interface EvaluationResult {
  values: (string | undefined)[]
  matched: { index: number; outputs: string[] }[]
  output: string
  failure: string
}

// EvaluateForm evaluates a decision with JSON variables and highlights the matched rules.
function EvaluateForm({
  definition,
  tenant,
  id,
  logic,
}: {
  definition: string
  tenant: string
  id: string
  logic: NonNullable<ReturnType<typeof useDecisionLogic>>
}) {
  const [text, setText] = useState(`{${logic.inputVariables.map((n) => `"${n}": null`).join(', ')}}`)
  const [result, setResult] = useState<EvaluationResult>()
  const evaluate = async () => {
    const nothing = { values: [], matched: [], output: '' }
    try {
      const response = await callApi('evaluateDecision', {
        body: { decisionDefinitionKey: definition, variables: parseVariables(text), ...tenantField(tenant) },
      })
      const evaluated = response.evaluatedDecisions.find((d) => d.decisionDefinitionId === id)
      setResult({
        values: logic.inputs.map((_, i) => evaluated?.evaluatedInputs[i]?.inputValue),
        matched:
          evaluated?.matchedRules.map((r) => ({
            index: r.ruleIndex,
            outputs: r.evaluatedOutputs.map((o) => o.outputValue),
          })) ?? [],
        output: response.output,
        failure: response.failureMessage ?? '',
      })
    } catch (failure) {
      setResult({ ...nothing, failure: (failure as Error).message })
    }
  }
  return (
    <>
      <DecisionTable
        logic={logic}
        values={result && !result.failure ? result.values : undefined}
        matched={result?.matched}
      />
      <form
        className="evaluate-form"
        onSubmit={(e) => {
          e.preventDefault()
          void evaluate()
        }}
      >
        <input
          className="input mono"
          aria-label="Variables, as JSON"
          spellCheck={false}
          value={text}
          onInput={(e) => setText(e.currentTarget.value)}
        />
        <button className="btn" type="submit">
          Evaluate
        </button>
        {result && (
          <output className={result.failure ? 'error' : 'mono'}>{result.failure || `= ${result.output}`}</output>
        )}
      </form>
    </>
  )
}
