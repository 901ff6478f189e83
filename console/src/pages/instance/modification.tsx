import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import type { ElementInstance } from '../../api/instance-history'
import { canActivate, elementName, type Model } from '../../api/process-model'
import { useCommand } from '../../api/query'
import { parseVariables } from '../../lib/json'

// TokenChange is one modification: it terminates an element, activates an element, or does both to move a token.
export interface TokenChange {
  from?: string // ID of the element to terminate
  to?: string // ID of the element to activate
}

// useModificationPlan turns clicks in the diagram into token changes: first the source, then the target.
export function useModificationPlan(model: Model | undefined, elementInstances: ElementInstance[]) {
  const [changes, setChanges] = useState<TokenChange[]>()
  const [sourceId, setSourceId] = useState<string>()
  const hasToken = (id: string) =>
    elementInstances.some((s) => s.elementId === id && !s.endDate) && !changes?.some((c) => c.from === id)
  const click = (id: string) => {
    if (!changes || !model?.types[id] || /Flow$/.test(model.types[id])) return
    if (sourceId === id) setSourceId(undefined)
    else if (!sourceId && hasToken(id)) setSourceId(id)
    else if (canActivate(model, id)) {
      setChanges([...changes, { from: sourceId, to: id }])
      setSourceId(undefined)
    }
  }
  return {
    isOpen: !!changes,
    changes: changes ?? [],
    sourceId,
    click,
    begin: (...initial: TokenChange[]) => setChanges(initial),
    countActive: (id?: string) =>
      elementInstances.filter((s) => s.elementId === id && !s.endDate && s.type !== 'MULTI_INSTANCE_BODY').length,
    end: () => {
      setChanges(undefined)
      setSourceId(undefined)
    },
    cancel: () => {
      setChanges([...(changes ?? []), { from: sourceId }])
      setSourceId(undefined)
    },
    undo: (i: number) => setChanges(changes?.filter((_, n) => n !== i)),
    markers: Object.fromEntries(
      (changes ?? []).flatMap((c) => [
        ...(c.from ? [[c.from, 'unvisited']] : []),
        ...(c.to ? [[c.to, 'is-active']] : []),
      ]),
    ) as Record<string, string>,
  }
}

// toInstructions converts planned token changes to a process instance modification request.
function toInstructions(
  changes: TokenChange[],
  variables: Record<string, unknown>,
): Schemas['ProcessInstanceModificationInstruction'] {
  const given = Object.keys(variables).length ? { variableInstructions: [{ variables }] } : {}
  return {
    moveInstructions: changes
      .filter((c) => c.from && c.to)
      .map((c) => ({
        sourceElementInstruction: { sourceType: 'byId', sourceElementId: c.from! },
        targetElementId: c.to!,
        ancestorScopeInstruction: { ancestorScopeType: 'inferred' },
        ...given,
      })),
    activateInstructions: changes.filter((c) => !c.from).map((c) => ({ elementId: c.to!, ...given })),
    terminateInstructions: changes.filter((c) => !c.to).map((c) => ({ elementId: c.from! })),
  }
}

interface ModificationPanelProps {
  plan: ReturnType<typeof useModificationPlan>
  instance: string
  noun: string
  model?: Model
}

// ModificationPanel lists the planned changes and applies them atomically.
export function ModificationPanel({ plan, instance, noun, model }: ModificationPanelProps) {
  const [text, setText] = useState('{}')
  const apply = useCommand(
    async () => {
      const body = toInstructions(plan.changes, parseVariables(text))
      await callApi('modifyProcessInstance', { path: { processInstanceKey: instance }, body })
      plan.end()
    },
    () => `The ${noun} was modified.`,
  )
  const name = (id: string) => <b>{elementName(model, id)}</b>
  return (
    <section className="card plan" aria-label="Changes">
      <h2>Planned modifications</h2>
      <ol>
        {plan.changes.map((c, i) => (
          <li key={i} className="flex-row">
            <span className="grow">
              {c.from && c.to ? (
                <>
                  Move from {name(c.from)} to {name(c.to)}
                </>
              ) : c.to ? (
                <>Activate {name(c.to)}</>
              ) : (
                <>Terminate {name(c.from!)}</>
              )}
            </span>
            <button className="faint" aria-label={`Undo change ${i + 1}`} onClick={() => plan.undo(i)}>
              ×
            </button>
          </li>
        ))}
      </ol>
      {plan.changes
        .filter((c) => plan.countActive(c.from) > 1)
        .map((c) => (
          <p key={c.from} className="error">
            All {plan.countActive(c.from)} active instances of {name(c.from!)} will be terminated, including any without
            an incident.
          </p>
        ))}
      <p className="muted">
        {plan.sourceId ? (
          <>
            Select the target element for {name(plan.sourceId)}, or{' '}
            <button className="link" onClick={plan.cancel}>
              terminate it
            </button>
            .
          </>
        ) : (
          'Select an active element to move its token, or another element to activate it.'
        )}
      </p>
      {plan.changes.some((c) => c.to) && (
        <label className="field">
          <span>Variables to set, as JSON</span>
          <textarea
            className="input mono"
            rows={3}
            spellCheck={false}
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
        </label>
      )}
      <div className="out">
        <button
          className="btn primary"
          disabled={!plan.changes.length || apply.isPending}
          onClick={() => apply.mutate()}
        >
          Apply
        </button>
        <button className="btn" onClick={plan.end}>
          Back
        </button>
      </div>
    </section>
  )
}
