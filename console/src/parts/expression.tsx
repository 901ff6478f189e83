import { useEffect, useRef, useState } from 'react'
import { type AnswerOf, ask } from '../api/ask'
import type { Instance } from '../api/instances'
import { parseJson, toJson } from '../api/json'
import { forTenant } from '../api/tenant'
import { variablesOf } from '../api/variables'
import { at } from '../api/words'
import { Dialog } from './dialog'

interface ExpressionProps {
  process: string // whose instances lend their variables
  instance?: string // the one that does; without it the newest
  scopes?: string[] // of the step that one looks at, from the instance inwards
  where?: string // the name of that step
  onClose: () => void
}

// Expression tries an expression on the variables of a real instance, as the engine would evaluate it there.
export function Expression({ process, instance, scopes, where, onClose }: ExpressionProps) {
  const [lenders, setLenders] = useState<Instance[]>([])
  const [chosen, choose] = useState(instance ?? '')
  const [text, setText] = useState('')
  const [told, tell] = useState<AnswerOf<'evaluateExpression'> | string>()
  const asked = useRef(0)
  useEffect(() => {
    const filter = instance ? { processInstanceKey: instance } : { processDefinitionId: process }
    ask('searchProcessInstances', { body: { filter, sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 20 } } }).then(
      ({ items }) => (setLenders(items), choose((c) => c || (items[0]?.processInstanceKey ?? ''))),
      (failure: Error) => tell(failure.message),
    )
  }, [])
  const evaluate = async () => {
    const turn = ++asked.current
    const answer = async () => {
      const found = chosen ? await variablesOf(chosen, scopes) : new Map<string, string>()
      const variables = Object.fromEntries([...found].map(([name, value]) => [name, parseJson(value)]))
      const tenant = lenders.find((i) => i.processInstanceKey === chosen)?.tenantId
      return ask('evaluateExpression', { body: { expression: text.replace(/^\s*=?/, '='), variables, ...forTenant(tenant) } })
    }
    const now = await answer().catch((failure: Error) => failure.message)
    if (turn === asked.current) tell(now) // else something newer was asked, and its answer may be there already
  }
  return (
    <Dialog title="Try an expression" onClose={onClose}>
      <form className="form" onSubmit={(e) => (e.preventDefault(), void evaluate())}>
        <label className="field"><span>Expression</span><input className="input mono" required autoFocus spellCheck={false} placeholder="total > 100 and customer.tier" value={text} onInput={(e) => setText(e.currentTarget.value)} /></label>
        {where && <p className="quiet">With the variables that {where} sees.</p>}
        {!instance && lenders.length > 0 && (
          <label className="field">
            <span>On the variables of</span>
            <select className="input" value={chosen} onChange={(e) => choose(e.currentTarget.value)}>
              {lenders.map((i) => <option key={i.processInstanceKey} value={i.processInstanceKey}>{i.businessId || i.processInstanceKey}, started {at(i.startDate)}</option>)}
            </select>
          </label>
        )}
        <div role="status" aria-label="Result">
          {typeof told === 'string' ? <pre className="refused">{told}</pre> : told && <pre className="mono result" tabIndex={0}>{toJson(told.result, 2)}</pre>}
          {typeof told === 'object' && told.warnings.map((w, i) => <p key={i} className="quiet">{w.message}</p>)}
        </div>
        <div className="foot">
          <button className="btn main" type="submit">Try it</button>
          <button className="btn" type="button" onClick={onClose}>Close</button>
        </div>
      </form>
    </Dialog>
  )
}
