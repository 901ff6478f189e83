import { lazy, Suspense, useState } from 'react'
import type { CurrentUser } from '../../api/current-user'
import { diagramMarkers, useElementInstances } from '../../api/instance-history'
import type { Model } from '../../api/process-model'
import type { Task } from '../../api/tasks'
import { Dialog } from '../../components/dialog'
import { formatDateTime, formatFullDate, initials } from '../../lib/format'

const Diagram = lazy(() => import('../../components/diagram').then((m) => ({ default: m.Diagram })))

// upcomingElements returns the names of up to four following elements, taking the first branch of each gateway.
function upcomingElements(model: Model, from: string): string[] {
  const results: string[] = []
  const seen = new Set([from])
  for (let id: string | undefined = from; id && results.length < 4; ) {
    id = model.flows.find((f) => f.from === id && !seen.has(f.to))?.to
    if (!id) break
    seen.add(id)
    if (model.names[id] && !/Gateway$/.test(model.types[id])) results.push(model.names[id])
  }
  return results
}

// ProcessProgress lists the elements before and after a task, and its assignee and candidates.
export function ProcessProgress({
  task,
  noun,
  model,
  user,
}: {
  task: Task
  noun: string
  model?: Model
  user: CurrentUser
}) {
  const [showsDiagram, setShowsDiagram] = useState(false)
  const elementInstances = useElementInstances(task.processInstanceKey)
  const past = (elementInstances ?? []).filter(
    (s) =>
      s.endDate && s.elementName && !s.type.includes('GATEWAY') && s.elementInstanceKey !== task.elementInstanceKey,
  )
  const parallel = (elementInstances ?? []).filter(
    (s) => !s.endDate && s.elementName && s.elementInstanceKey !== task.elementInstanceKey,
  )
  return (
    <aside className="process-progress" aria-label="Process progress">
      <h2>Progress of this {noun}</h2>
      <ol className="path">
        {past.slice(-7).map((s) => (
          <li key={s.elementInstanceKey}>
            <b>{s.elementName}</b>
            <small title={formatFullDate(s.endDate!)}>{formatDateTime(s.endDate!)}</small>
          </li>
        ))}
        {parallel.map((s) => (
          <li key={s.elementInstanceKey} className="parallel">
            <b>{s.elementName}</b>
            <small>active since {formatDateTime(s.startDate)}</small>
          </li>
        ))}
        <li className={task.state === 'CREATED' ? 'now' : ''}>
          <b>{task.name || task.elementId}</b>
          <small title={formatFullDate(task.creationDate)}>created {formatDateTime(task.creationDate)}</small>
        </li>
        {task.state === 'CREATED' &&
          model &&
          upcomingElements(model, task.elementId).map((name) => (
            <li key={name} className="next">
              {name}
            </li>
          ))}
      </ol>
      {model && (
        <button className="btn small" onClick={() => setShowsDiagram(true)}>
          Show diagram
        </button>
      )}
      <div className="assignment">
        {task.assignee && (
          <div>
            <span className="avatar">{initials(task.assignee)}</span>
            <span>{task.assignee === user.name ? 'Assigned to me' : task.assignee}</span>
          </div>
        )}
        {task.candidateGroups.length > 0 && <p>Candidate groups: {task.candidateGroups.join(', ')}</p>}
        {task.candidateUsers.length > 0 && <p>Candidate users: {task.candidateUsers.join(', ')}</p>}
      </div>
      {showsDiagram && model && elementInstances && (
        <Dialog wide title={task.processName || task.processDefinitionId} onClose={() => setShowsDiagram(false)}>
          <div className="canvas in-dialog">
            <Suspense>
              <Diagram
                xml={model.xml}
                label={task.processName || task.processDefinitionId}
                markers={diagramMarkers(elementInstances, model, [], Infinity)}
              />
            </Suspense>
          </div>
          <div className="dialog-actions">
            <button className="btn" autoFocus onClick={() => setShowsDiagram(false)}>
              Close
            </button>
          </div>
        </Dialog>
      )}
    </aside>
  )
}
