import { useEffect, useState } from 'react'
import { callApi } from '../api/client'
import { activeCountsByElement, useStatistics } from '../api/element-statistics'
import type { InstanceSelection } from '../api/instances'
import { elementName, type Model, useModel } from '../api/process-model'
import { useCommand } from '../api/query'
import { useMigrationTargets } from '../api/versions'
import { plural } from '../lib/format'
import { Dialog } from './dialog'
import { QueryStatus } from './query-status'

// The start event of an event sub-process is mapped so that it keeps its timer or subscription.
const migratableElements = (m: Model) =>
  Object.keys(m.types).filter(
    (id) =>
      /Task$|^task$|Event$|Gateway$|Activity$|subProcess$/i.test(m.types[id]) &&
      m.types[id] !== 'endEvent' &&
      (m.types[id] !== 'startEvent' || m.eventSubProcesses.includes(m.parents[id])),
  )

interface MigrateDialogProps {
  process: string // process ID
  definition: string // key of the source process definition
  instance?: string
  selection?: InstanceSelection // replaces instance for a batch operation
  model: Model
  noun: string
  active?: string[] // IDs of the active elements
  onClose: () => void
}

// MigrateDialog migrates instances to another version. Elements with the same ID are mapped automatically.
export function MigrateDialog({
  process,
  definition,
  instance,
  selection,
  model,
  noun,
  active: activeIds,
  onClose,
}: MigrateDialogProps) {
  const { processDefinitionKey: _, ...rest } = (selection?.filter ?? {}) as Record<string, unknown>
  const statistics = useStatistics(selection ? [definition] : [], rest, model)
  const activeCounts = activeCountsByElement(statistics.data)
  const active = activeIds ?? [...activeCounts.keys()]
  const label = selection ? selection.label : `this ${noun}`
  const targets = useMigrationTargets(process, definition)
  const [selected, select] = useState('')
  const targetKey = selected || targets[0]?.processDefinitionKey
  // A new deployment must not change the target.
  useEffect(() => select((current) => current || (targetKey ?? '')), [targetKey])
  const target = useModel(targetKey, process)
  const [mapping, setMapping] = useState<Record<string, string>>({})
  const version = targets.find((d) => d.processDefinitionKey === targetKey)?.version
  const sourceIds = migratableElements(model)
  const targetIds = target ? migratableElements(target) : []
  const targetOf = (id: string) => mapping[id] ?? (targetIds.includes(id) ? id : '')
  const unmatched = target
    ? sourceIds
        .filter((id) => !targetIds.includes(id))
        .sort((a, b) => Number(active.includes(b)) - Number(active.includes(a)))
    : []
  const unmappedActive = unmatched.filter((id) => active.includes(id) && !targetOf(id))
  const migrate = useCommand(
    async () => {
      const mappingInstructions = sourceIds
        .filter(targetOf)
        .map((id) => ({ sourceElementId: id, targetElementId: targetOf(id) }))
      const plan = { targetProcessDefinitionKey: targetKey!, mappingInstructions }
      const batch =
        selection &&
        (await callApi('migrateProcessInstancesBatchOperation', {
          body: { filter: selection.filter, migrationPlan: plan },
        }))
      if (!selection) await callApi('migrateProcessInstance', { path: { processInstanceKey: instance! }, body: plan })
      onClose()
      return batch
    },
    () => (selection ? `Migrating ${label} to version ${version}.` : `The ${noun} was migrated to version ${version}.`),
  )
  return (
    <Dialog title={`Migrate ${label} to another version`} onClose={onClose}>
      <label className="field">
        <span>Target version</span>
        <select
          className="input"
          value={targetKey}
          onChange={(e) => {
            select(e.currentTarget.value)
            setMapping({})
          }}
        >
          {targets.map((d) => (
            <option key={d.processDefinitionKey} value={d.processDefinitionKey}>
              Version {d.version}
            </option>
          ))}
        </select>
      </label>
      {target && (
        <p className="muted">
          {plural(sourceIds.length - unmatched.length, 'element is', 'elements are')} mapped automatically by ID.
        </p>
      )}
      {unmatched.length > 0 && (
        <ul className="item-list">
          {unmatched.map((id) => (
            <li key={id}>
              <span className="grow truncate">
                <b>{elementName(model, id)}</b> {active.includes(id) && <span className="pill run">active</span>}
              </span>
              <select
                className="input"
                aria-label={`Target for ${elementName(model, id)}`}
                value={targetOf(id)}
                onChange={(e) => setMapping({ ...mapping, [id]: e.currentTarget.value })}
              >
                <option value="">not mapped</option>
                {targetIds
                  .filter((t) => target!.types[t] === model.types[id])
                  .map((t) => (
                    <option key={t} value={t}>
                      {elementName(target, t)}
                    </option>
                  ))}
              </select>
            </li>
          ))}
        </ul>
      )}
      {unmappedActive.length > 0 && (
        <p className="error">Select a target for {unmappedActive.map((id) => elementName(model, id)).join(' and ')}.</p>
      )}
      <div className="dialog-actions">
        <button
          className="btn primary"
          disabled={!target || (selection && !statistics.data) || unmappedActive.length > 0 || migrate.isPending}
          onClick={() => migrate.mutate()}
        >
          Migrate to version {version}
        </button>
        <button className="btn" onClick={onClose}>
          Back
        </button>
      </div>
      {statistics.error && <QueryStatus query={statistics} subject="active elements" compact />}
    </Dialog>
  )
}
