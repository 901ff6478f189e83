import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { type AnswerOf, ask } from '../../api/ask'
import { inInstance } from '../../api/decisions'
import { can } from '../../api/facts'
import { at, count, exact, plural } from '../../api/words'
import { confirmAction } from '../../parts/confirm'
import { Box } from '../../parts/instances'
import { Rows } from '../../parts/rows'

// Made lists what a decision decided, to open one or to choose some and delete them.
export function Made({ found }: { found?: AnswerOf<'searchDecisionInstances'> }) {
  const [, go] = useLocation()
  const [chosen, setChosen] = useState<string[]>([])
  const items = found?.items ?? []
  const keys = items.map((d) => d.decisionEvaluationInstanceKey).filter((k) => chosen.includes(k)) // others may have deleted some
  const many = plural(keys.length, 'decision')
  const filter = { decisionEvaluationInstanceKey: { $in: keys } }
  const remove = () => confirmAction({
    action: `Delete ${many}`,
    effect: 'The selected decision instances are removed from the history. This cannot be undone.',
    run: () => (setChosen([]), ask('deleteDecisionInstancesBatchOperation', { body: { filter } })),
    success: `Deleting ${many}.`,
  })
  const all = items.length > 0 && keys.length === items.length
  const choosing = can('deleteDecisionInstancesBatchOperation')
  const toggle = (key: string) => setChosen(keys.includes(key) ? keys.filter((k) => k !== key) : [...keys, key])
  return (
    <>
      <div className="between made">
        <h2 className="grow">What it decided {!!found?.page.totalItems && <span className="faint">{count(found.page.totalItems)}{found.page.hasMoreTotalItems && '+'}</span>}</h2>
        {keys.length > 0 && <><span>{count(keys.length)} chosen</span><button className="btn small danger" onClick={remove}>Delete</button></>}
      </div>
      {found && !items.length ? (
        <p className="quiet">It was not asked yet.</p>
      ) : (
        <Rows
          items={items}
          columns={choosing ? 5 : 4}
          head={<tr>{choosing && <th><Box on={all} label="Choose all that are loaded" onChange={() => setChosen(all ? [] : items.map((d) => d.decisionEvaluationInstanceKey))} /></th>}<th>Result</th><th>Version</th><th>When</th><th>For</th></tr>}
          row={(d) => (
            <tr key={d.decisionEvaluationInstanceKey} aria-selected={keys.includes(d.decisionEvaluationInstanceKey)} data-row onClick={() => go(`/decisions/instances/${d.decisionEvaluationInstanceKey}`)}>
              {choosing && <td onClick={(e) => e.stopPropagation()}><Box on={keys.includes(d.decisionEvaluationInstanceKey)} label={`Choose ${d.result || d.decisionEvaluationInstanceKey}`} onChange={() => toggle(d.decisionEvaluationInstanceKey)} /></td>}
              <td className="cut mono">{d.state === 'FAILED' ? <span className="hurt">{d.evaluationFailure}</span> : d.result}</td>
              <td>{d.decisionDefinitionVersion}</td>
              <td title={exact(d.evaluationDate)}>{at(d.evaluationDate)}</td>
              <td className="mono faint">{inInstance(d) ? <Link href={`/instances/${d.processInstanceKey}`} onClick={(e) => e.stopPropagation()}>{d.processInstanceKey}</Link> : 'no instance'}</td>
            </tr>
          )}
        />
      )}
    </>
  )
}
