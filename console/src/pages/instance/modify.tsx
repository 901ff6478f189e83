import { useState } from 'react'
import { type Schemas, ask } from '../../api/ask'
import { parseVariables } from '../../api/json'
import { type Model, title } from '../../api/model'
import { useAct } from '../../api/query'
import type { Step } from '../../api/story'

// Change is one thing that is going to happen to the tokens of an instance.
export interface Change {
  from?: string // where one is taken away
  to?: string // where one begins
}

// mayBegin leaves out where no token can be put: start and boundary events, and what waits behind an event-based gateway.
export const mayBegin = (model: Model, id: string) =>
  !/^(startEvent|boundaryEvent|process|participant)$/.test(model.types[id]) && !model.flows.some((f) => f.to === id && model.types[f.from] === 'eventBasedGateway')

// usePlan turns clicks in the diagram into changes: first where one stands, then where it goes on.
export function usePlan(model: Model | undefined, steps: Step[]) {
  const [changes, setChanges] = useState<Change[]>()
  const [held, hold] = useState<string>()
  const stands = (id: string) => steps.some((s) => s.elementId === id && !s.endDate) && !changes?.some((c) => c.from === id)
  const click = (id: string) => {
    if (!changes || !model?.types[id] || /Flow$/.test(model.types[id])) return
    if (held === id) hold(undefined)
    else if (!held && stands(id)) hold(id)
    else if (mayBegin(model, id)) {
      setChanges([...changes, { from: held, to: id }])
      hold(undefined)
    }
  }
  return {
    on: !!changes, changes: changes ?? [], held, click,
    begin: (...initial: Change[]) => setChanges(initial),
    countActive: (id?: string) =>
      steps.filter((s) => s.elementId === id && !s.endDate && s.type !== 'MULTI_INSTANCE_BODY').length,
    end: () => (setChanges(undefined), hold(undefined)),
    cancel: () => (setChanges([...(changes ?? []), { from: held }]), hold(undefined)),
    undo: (i: number) => setChanges(changes?.filter((_, n) => n !== i)),
    marks: Object.fromEntries((changes ?? []).flatMap((c) => [...(c.from ? [[c.from, 'never']] : []), ...(c.to ? [[c.to, 'on']] : [])])) as Record<string, string>,
  }
}

function instruction(changes: Change[], variables: Record<string, unknown>): Schemas['ProcessInstanceModificationInstruction'] {
  const given = Object.keys(variables).length ? { variableInstructions: [{ variables }] } : {}
  return {
    moveInstructions: changes.filter((c) => c.from && c.to).map((c) => ({ sourceElementInstruction: { sourceType: 'byId', sourceElementId: c.from! }, targetElementId: c.to!, ancestorScopeInstruction: { ancestorScopeType: 'inferred' }, ...given })),
    activateInstructions: changes.filter((c) => !c.from).map((c) => ({ elementId: c.to!, ...given })),
    terminateInstructions: changes.filter((c) => !c.to).map((c) => ({ elementId: c.from! })),
  } as never
}

interface PlanProps {
  plan: ReturnType<typeof usePlan>
  instance: string
  noun: string
  model?: Model
}

// Plan lists what is going to happen. Nothing did until one applies it, and then all of it does or nothing.
export function Plan({ plan, instance, noun, model }: PlanProps) {
  const [text, setText] = useState('{}')
  const apply = useAct(async () => {
    const body = instruction(plan.changes, parseVariables(text))
    await ask('modifyProcessInstance', { path: { processInstanceKey: instance }, body })
    plan.end()
  }, () => `The ${noun} goes on as you said.`)
  const name = (id: string) => <b>{title(model, id)}</b>
  return (
    <section className="sheet plan" aria-label="Changes">
      <h2>What is going to happen</h2>
      <ol>
        {plan.changes.map((c, i) => (
          <li key={i} className="between">
            <span className="grow">{c.from && c.to ? <>It moves from {name(c.from)} to {name(c.to)}</> : c.to ? <>{name(c.to)} begins</> : <>{name(c.from!)} is cancelled</>}</span>
            <button className="faint" aria-label={`Undo change ${i + 1}`} onClick={() => plan.undo(i)}>×</button>
          </li>
        ))}
      </ol>
      {plan.changes.filter((c) => plan.countActive(c.from) > 1).map((c) => (
        <p key={c.from} className="hurt">
          All {plan.countActive(c.from)} active instances of {name(c.from!)} will be terminated, including any
          without an incident.
        </p>
      ))}
      <p className="quiet">
        {plan.held ? <>Click where it goes on from {name(plan.held)}, or <button className="link" onClick={plan.cancel}>cancel it there</button>.</> : 'Click a step where it stands to move it, or any other to begin there.'}
      </p>
      {plan.changes.some((c) => c.to) && <label className="field"><span>Variables to go on with, as JSON</span><textarea className="input mono" rows={3} spellCheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} /></label>}
      <div className="out">
        <button className="btn main" disabled={!plan.changes.length || apply.isPending} onClick={() => apply.mutate()}>Apply</button>
        <button className="btn" onClick={plan.end}>Leave it</button>
      </div>
    </section>
  )
}
