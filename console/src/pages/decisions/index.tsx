import { useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { ask } from '../../api/ask'
import { useLogic } from '../../api/decisions'
import { parseVariables } from '../../api/json'
import { useAsk } from '../../api/query'
import { can } from '../../api/facts'
import { forTenant, ofTenant, several } from '../../api/tenant'
import { bring } from '../../parts/deploy'
import { Score, Strip } from '../../parts/score'
import { Made } from './made'
import { Table } from './table'
import './decisions.css'

// Decisions has the deployed decisions on the left; the chosen one with its rules, room to try it, and what it decided.
export default function Decisions() {
  const [here, go] = useLocation()
  const search = new URLSearchParams(useSearch())
  const all = useAsk('searchDecisionDefinitions', { body: { filter: { isLatestVersion: true }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 1000 } } }).data
  const chosen = all?.items.find((d) => d.decisionDefinitionId === search.get('decision') && (d.tenantId === search.get('tenant') || !search.get('tenant'))) ?? all?.items[0]
  const logic = useLogic(chosen?.decisionDefinitionKey, chosen?.decisionDefinitionId)
  const found = useAsk(
    'searchDecisionInstances',
    { body: { filter: { decisionDefinitionId: chosen?.decisionDefinitionId, tenantId: chosen?.tenantId }, sort: [{ field: 'evaluationDate', order: 'DESC' }], page: { limit: 200 } } },
    { when: !!chosen },
  ).data
  return (
    <>
      <main className="decisions">
        <div className="between title"><h1>Decisions</h1><span className="grow" />{can('createDeployment') && <button className="btn" onClick={bring}>Deploy</button>}</div>
        {all && !all.items.length ? (
          <p className="sheet empty"><b>No decision is deployed.</b>{can('createDeployment') && 'Drop a DMN file here, and its tables can be tried at once.'}</p>
        ) : (
          <div className="sheet both">
            <ul className="reasons" aria-label="Decisions">
              {all?.items.map((d) => (
                <li key={d.decisionDefinitionKey} data-row>
                  <button aria-pressed={d === chosen} onClick={() => go(`${here}?decision=${encodeURIComponent(d.decisionDefinitionId)}${ofTenant(d.tenantId, '&')}`, { replace: true })}>
                    <b className="cut">{d.name || d.decisionDefinitionId}</b><span className="faint">v{d.version}</span>
                    <small className="cut">{d.decisionRequirementsName}{several() && `, ${d.tenantId}`}</small>
                  </button>
                </li>
              ))}
            </ul>
            {chosen && (
              <div className="decision">
                <div className="between head"><h2>{chosen.name || chosen.decisionDefinitionId}</h2>{!!logic?.needs.length && <span className="quiet">needs {logic.needs.join(', ')}</span>}</div>
                {logic && <Try key={chosen.decisionDefinitionKey} definition={chosen.decisionDefinitionKey} tenant={chosen.tenantId} id={chosen.decisionDefinitionId} logic={logic} />}
                <Made key={`made ${chosen.decisionDefinitionKey}`} found={found} />
              </div>
            )}
          </div>
        )}
      </main>
      <Score><Strip /></Score>
    </>
  )
}

interface Tried {
  values: (string | undefined)[]
  matched: { index: number; outputs: string[] }[]
  output: string
  failure: string
}

// Try evaluates the decision with variables as JSON, and lights the rules that held.
function Try({ definition, tenant, id, logic }: { definition: string; tenant: string; id: string; logic: NonNullable<ReturnType<typeof useLogic>> }) {
  const [text, setText] = useState(`{${logic.asks.map((n) => `"${n}": null`).join(', ')}}`)
  const [tried, setTried] = useState<Tried>()
  const evaluate = async () => {
    const nothing = { values: [], matched: [], output: '' }
    try {
      const answer = await ask('evaluateDecision', { body: { decisionDefinitionKey: definition, variables: parseVariables(text), ...forTenant(tenant) } as never })
      const own = answer.evaluatedDecisions.find((d) => d.decisionDefinitionId === id)
      setTried({
        values: logic.inputs.map((_, i) => own?.evaluatedInputs[i]?.inputValue),
        matched: own?.matchedRules.map((r) => ({ index: r.ruleIndex, outputs: r.evaluatedOutputs.map((o) => o.outputValue) })) ?? [],
        output: answer.output, failure: answer.failureMessage ?? '',
      })
    } catch (failure) {
      setTried({ ...nothing, failure: (failure as Error).message })
    }
  }
  return (
    <>
      <Table logic={logic} values={tried && !tried.failure ? tried.values : undefined} matched={tried?.matched} />
      <form className="try" onSubmit={(e) => (e.preventDefault(), void evaluate())}>
        <input className="input mono" aria-label="Variables, as JSON" spellCheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} />
        <button className="btn" type="submit">Try it</button>
        {tried && <output className={tried.failure ? 'hurt' : 'mono'}>{tried.failure || `= ${tried.output}`}</output>}
      </form>
    </>
  )
}
