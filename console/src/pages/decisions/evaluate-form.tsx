import { useState } from 'react'
import { callApi } from '../../api/client'
import type { DecisionLogic } from '../../api/decisions'
import { can, serverInfo } from '../../api/server-info'
import { simulateDecision } from '../../api/simulation'
import { tenantField } from '../../api/tenant'
import { parseVariables } from '../../lib/json'
import { DecisionTable } from './table'

interface EvaluationResult {
  values: (string | undefined)[]
  matched: { index: number; outputs: string[] }[]
  output: string
  failure: string
}

// EvaluateForm evaluates a decision with JSON variables and highlights the matched rules.
export function EvaluateForm({
  definition,
  tenant,
  id,
  logic,
}: {
  definition: string
  tenant: string
  id: string
  logic: DecisionLogic
}) {
  const [text, setText] = useState(`{${logic.inputVariables.map((n) => `"${n}": null`).join(', ')}}`)
  const [result, setResult] = useState<EvaluationResult>()
  const evaluate = async (isRecorded: boolean) => {
    const nothing = { values: [], matched: [], output: '' }
    try {
      const variables = parseVariables(text)
      const response = isRecorded
        ? await callApi('evaluateDecision', {
            body: { decisionDefinitionKey: definition, variables, ...tenantField(tenant) },
          })
        : await simulateDecision(logic.xml, id, variables)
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
      {(serverInfo.simulations || can('evaluateDecision')) && (
        <form
          className="evaluate-form"
          onSubmit={(e) => {
            e.preventDefault()
            if (serverInfo.simulations) void evaluate(false)
          }}
        >
          <input
            className="input mono"
            aria-label="Variables, as JSON"
            spellCheck={false}
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
          {serverInfo.simulations && (
            <button className="btn" type="submit" title="Runs in a temporary cluster and records nothing">
              Evaluate
            </button>
          )}
          {can('evaluateDecision') && (
            <button className="btn" type="button" onClick={() => evaluate(true)}>
              Evaluate and record
            </button>
          )}
          {result && (
            <output className={result.failure ? 'error' : 'mono'}>{result.failure || `= ${result.output}`}</output>
          )}
        </form>
      )}
    </>
  )
}
