import { useState } from 'react'
import { ask } from '../api/ask'
import { intersect } from '../api/conditions'
import { type Model, title } from '../api/model'
import { useAct } from '../api/query'
import { plural } from '../api/words'
import { mayBegin } from '../pages/instance/modify'
import { standingAt, useStatistics } from '../pages/processes/heat'
import type { Some } from './bulk'
import { type Badge, Diagram } from './diagram'
import { Dialog } from './dialog'

interface MoveProps {
  some: Some
  model: Model
  noun: string
  onClose: () => void
  onDone: () => void
}

// Move takes many instances from one step to another, both chosen in the diagram.
export function Move({ some, model, noun, onClose, onDone }: MoveProps) {
  const [from, setFrom] = useState<string>()
  const [to, setTo] = useState<string>()
  const { processDefinitionKey: definition = '', ...rest } = some.filter as { processDefinitionKey?: string }
  const standing = standingAt(useStatistics([definition], rest))
  const at = (id: string) => standing.get(id) ?? 0
  const badges: Badge[] = [...standing].map(([at, count]) => ({ at, text: String(count) }))
  const count = from ? at(from) : 0
  const click = (id: string) => {
    if (!model.types[id] || /Flow$/.test(model.types[id])) return
    if (id === from) return setFrom(undefined), setTo(undefined)
    if (!from) return at(id) > 0 && setFrom(id)
    if (mayBegin(model, id)) setTo(id)
  }
  const move = useAct(
    () => {
      const filter = intersect(some.filter, { elementId: from, elementInstanceState: 'ACTIVE' })
      const moveInstructions = [{ sourceElementId: from!, targetElementId: to! }]
      return ask('modifyProcessInstancesBatchOperation', { body: { filter, moveInstructions } as never })
    },
    () => (onDone(), `Moving ${plural(count, noun)} to ${title(model, to!)}.`),
  )
  return (
    <Dialog title={`Move ${noun}s to another step`} onClose={onClose} wide>
      <p aria-live="polite">
        {!from ? 'Click the step where they stand.' : !to ? <>Now click where {plural(count, noun)} {count === 1 ? 'goes' : 'go'} on from <b>{title(model, from)}</b>.</> : (
          <>{plural(count, noun)} {count === 1 ? 'moves' : 'move'} from <b>{title(model, from)}</b> to <b>{title(model, to)}</b>. What was begun there is given up.</>
        )}
      </p>
      <div className="canvas in-dialog"><Diagram xml={model.xml} label={model.title || model.process} badges={badges} marks={{ ...(from ? { [from]: 'never' } : {}), ...(to ? { [to]: 'on' } : {}) }} chosen={to ?? from} onChoose={click} /></div>
      <div className="foot">
        <button className="btn main" disabled={!to || move.isPending} onClick={() => move.mutate()}>{to ? `Move ${plural(count, noun)}` : 'Move'}</button>
        <button className="btn" onClick={onClose}>Leave them</button>
      </div>
    </Dialog>
  )
}
