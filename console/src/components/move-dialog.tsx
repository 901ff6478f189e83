import { useState } from 'react'
import { callApi } from '../api/client'
import { activeCountsByElement, useStatistics } from '../api/element-statistics'
import { intersect } from '../api/instance-filter'
import type { InstanceSelection } from '../api/instances'
import { canActivate, elementName, type Model } from '../api/process-model'
import { useApi, useCommand } from '../api/query'
import { describeMatches } from '../lib/format'
import { type Badge, Diagram } from './diagram'
import { Dialog } from './dialog'
import { QueryStatus } from './query-status'

interface MoveDialogProps {
  selection: InstanceSelection
  model: Model
  noun: string
  onClose: () => void
  onDone: () => void
}

// MoveDialog moves the selected instances from one element to another in a batch operation.
export function MoveDialog({ selection, model, noun, onClose, onDone }: MoveDialogProps) {
  const [from, setFrom] = useState<string>()
  const [to, setTo] = useState<string>()
  const { processDefinitionKey: definition = '', ...rest } = selection.filter as { processDefinitionKey?: string }
  const statistics = useStatistics([definition], rest, model)
  const activeCounts = activeCountsByElement(statistics.data)
  const countAt = (id: string) => activeCounts.get(id) ?? 0
  const badges: Badge[] = [...activeCounts].map(([elementId, count]) => ({ elementId, text: String(count) }))
  // The statistics count a process instance twice if it has active instances of an element with and without incidents.
  const filter = intersect(selection.filter, { elementId: from, elementInstanceState: 'ACTIVE' })
  const matches = useApi(
    'searchProcessInstances',
    { body: { filter, page: { limit: 1 } } },
    { enabled: !!from, discardPrevious: true },
  )
  const count = matches.data?.page.totalItems
  const label = describeMatches(matches.data?.page, noun)
  const click = (id: string) => {
    if (!model.types[id] || /Flow$/.test(model.types[id])) return
    if (id === from) {
      setFrom(undefined)
      setTo(undefined)
      return
    }
    if (!from) return countAt(id) > 0 && setFrom(id)
    if (canActivate(model, id)) setTo(id)
  }
  const move = useCommand(
    () => {
      const moveInstructions = [{ sourceElementId: from!, targetElementId: to! }]
      return callApi('modifyProcessInstancesBatchOperation', { body: { filter, moveInstructions } })
    },
    () => {
      onDone()
      return `Moving ${label} to ${elementName(model, to!)}.`
    },
  )
  return (
    <Dialog title={`Move ${noun}s to another element`} onClose={onClose} wide>
      <p aria-live="polite">
        {!from ? (
          'Select the source element.'
        ) : !to ? (
          <>
            Select the target element for {label} at <b>{elementName(model, from)}</b>.
          </>
        ) : (
          <>
            {label} {count === 1 ? 'moves' : 'move'} from <b>{elementName(model, from)}</b> to{' '}
            <b>{elementName(model, to)}</b>. The source element is terminated.
          </>
        )}
      </p>
      <div className="canvas in-dialog">
        <Diagram
          xml={model.xml}
          label={model.title || model.process}
          badges={badges}
          markers={{ ...(from ? { [from]: 'unvisited' } : {}), ...(to ? { [to]: 'is-active' } : {}) }}
          selected={to ?? from}
          onSelect={click}
        />
      </div>
      <div className="dialog-actions">
        <button className="btn primary" disabled={!to || !count || move.isPending} onClick={() => move.mutate()}>
          {to ? `Move ${label}` : 'Move'}
        </button>
        <button className="btn" onClick={onClose}>
          Back
        </button>
      </div>
      {matches.error && <QueryStatus query={matches} subject="the number of matches" compact />}
      {statistics.error && <QueryStatus query={statistics} subject="active elements" compact />}
    </Dialog>
  )
}
