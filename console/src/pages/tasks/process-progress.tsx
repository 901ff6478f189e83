import { lazy, Suspense, useState } from 'react'
import { diagramMarkers, useElementInstancesQuery } from '../../api/instance-history'
import type { Model } from '../../api/process-model'
import { processName, type Task } from '../../api/tasks'
import { Dialog } from '../../components/dialog'
import { QueryStatus } from '../../components/query-status'
import { formatDateTime, formatFullDate } from '../../lib/format'
import { t } from '../../lib/i18n'

const Diagram = lazy(() => import('../../components/diagram').then((m) => ({ default: m.Diagram })))

// upcomingSteps describes up to four elements after a task. It ends at the first split and names all its branches.
function upcomingSteps(model: Model, from: string): string[] {
  const steps: string[] = []
  const seen = new Set<string>()
  for (let id = from; !seen.has(id) && steps.length < 4; ) {
    seen.add(id)
    const flows = model.flows.filter((flow) => flow.from === id)
    if (flows.length > 1) {
      const branches = flows.map((flow) => model.names[flow.to] || flow.name || flow.to).join(', ')
      const isParallel = model.types[id] === 'parallelGateway'
      steps.push(isParallel ? t('In parallel: {branches}', { branches }) : t('Possible next: {branches}', { branches }))
    }
    if (flows.length !== 1) break
    id = flows[0].to
    if (model.names[id] && !/Gateway$/.test(model.types[id])) steps.push(model.names[id])
  }
  return steps
}

// ProcessProgress lists the elements before and after a task.
export function ProcessProgress({ task, name, model }: { task: Task; name: string; model?: Model }) {
  const [showsDiagram, setShowsDiagram] = useState(false)
  const query = useElementInstancesQuery(task.processInstanceKey)
  const elements = query.data?.items
  const others = (elements ?? []).filter(
    (e) => e.elementName && !e.type.includes('GATEWAY') && e.elementInstanceKey !== task.elementInstanceKey,
  )
  const isOpen = task.state !== 'COMPLETED' && task.state !== 'CANCELED'
  const past = others.filter((e) => e.endDate && (!task.completionDate || e.endDate < task.completionDate))
  const active = others.filter((e) => !e.endDate && isOpen && e.elementId !== task.elementId)
  return (
    <section aria-label={t('Process progress')}>
      <h3>{t('Progress of this {noun}', { noun: model?.noun ?? 'instance' })}</h3>
      <QueryStatus query={query} subject="the progress" compact />
      <ol className="path">
        {past.slice(-7).map((e) => (
          <li key={e.elementInstanceKey}>
            <b>{e.elementName}</b>
            <small title={formatFullDate(e.endDate!)}>{formatDateTime(e.endDate!)}</small>
          </li>
        ))}
        {active.map((e) => (
          <li key={e.elementInstanceKey} className="parallel">
            <b>{e.elementName}</b>
            <small>{t('active since {time}', { time: formatDateTime(e.startDate) })}</small>
          </li>
        ))}
        <li className={isOpen ? 'now' : ''}>
          <b>{name}</b>
        </li>
        {isOpen &&
          model &&
          upcomingSteps(model, task.elementId).map((step, i) => (
            <li key={i} className="next">
              {step}
            </li>
          ))}
      </ol>
      {model && (
        <button className="btn small" disabled={!elements} onClick={() => setShowsDiagram(true)}>
          {t('Show diagram')}
        </button>
      )}
      {showsDiagram && model && elements && (
        <Dialog wide title={processName(task)} onClose={() => setShowsDiagram(false)}>
          <div className="canvas in-dialog">
            <Suspense>
              <Diagram
                xml={model.xml}
                label={processName(task)}
                markers={diagramMarkers(elements, model, [], Infinity)}
              />
            </Suspense>
          </div>
          <div className="dialog-actions">
            <button className="btn" autoFocus onClick={() => setShowsDiagram(false)}>
              {t('Close')}
            </button>
          </div>
        </Dialog>
      )}
    </section>
  )
}
