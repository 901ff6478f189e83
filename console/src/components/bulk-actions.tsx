import { useEffect, useState } from 'react'
import { callApi, type Schemas } from '../api/client'
import { forBatchOperation, intersect, withState } from '../api/instance-filter'
import type { InstanceSelection } from '../api/instances'
import { countMatches } from '../api/list'
import type { Model } from '../api/process-model'
import { useApi } from '../api/query'
import { can } from '../api/server-info'
import { useMigrationTargets } from '../api/versions'
import { describeMatches } from '../lib/format'
import { notify } from '../lib/toasts'
import { confirmAction } from './confirm'
import { suspensionEffect } from './instance-state'

import { MigrateDialog } from './migrate-dialog'
import { MoveDialog } from './move-dialog'
import { canRetryAll, confirmRetryAll } from './retry'

type Filter = Schemas['ProcessInstanceFilter']

// useSelectionInState narrows the selected instances to one state and counts them.
function useSelectionInState(filter: Filter, state: string, noun: string): InstanceSelection | undefined {
  const narrowed = withState(filter, state)
  const { data, error } = useApi(
    'searchProcessInstances',
    { body: { filter: narrowed, page: { limit: 1 } } },
    { enabled: !!narrowed, discardPrevious: true },
  )
  const page = data?.page
  useEffect(() => {
    if (error) notify(`Could not count the selected instances: ${error.message}`, 'error')
  }, [!!error])
  if (!narrowed || !page?.totalItems) return
  return { filter: narrowed, count: page.totalItems, label: describeMatches(page, noun) }
}

interface BulkActionsProps {
  filter: Filter // matches the selected instances

  noun: string
  definition?: { key: string; id: string; model: Model } // set if all instances have the same version
  onDone: () => void
}

// filterActions lists the batch operations that need only a filter, with the state of the instances they apply to.
const filterActions = [
  {
    verb: 'Suspend',
    progress: 'Suspending',
    state: 'active',
    operation: 'suspendProcessInstancesBatchOperation',
    tone: '',
    effect: suspensionEffect,
  },
  {
    verb: 'Resume',
    progress: 'Resuming',
    state: 'suspended',
    operation: 'resumeProcessInstancesBatchOperation',
    tone: '',
    effect: 'Jobs are handed out again, and overdue timers fire immediately.',
  },
  {
    verb: 'Cancel',
    progress: 'Canceling',
    state: 'unfinished',
    operation: 'cancelProcessInstancesBatchOperation',
    tone: 'danger',
    effect:
      'Each instance is terminated immediately, including called instances. The history is kept. ' +
      'A called instance is canceled only together with its root instance.',
  },
  {
    verb: 'Delete',
    progress: 'Deleting',
    state: 'finished',
    operation: 'deleteProcessInstancesBatchOperation',
    tone: 'danger',
    effect: 'Each instance is removed from the history, with variables, tasks and incidents. This cannot be undone.',
  },
] as const

// rootsOf narrows a filter to the instances that a batch cancellation selects.
const rootsOf = (filter: Filter) => intersect(filter, { parentProcessInstanceKey: { $exists: false } })

function FilterActionButton({
  action,
  filter,
  noun,
  onDone,
}: BulkActionsProps & { action: (typeof filterActions)[number] }) {
  const narrowed = useSelectionInState(filter, action.state, noun)?.filter
  const confirm = () =>
    confirmAction({
      noun,
      count: () => countMatches('searchProcessInstances', action.verb === 'Cancel' ? rootsOf(narrowed!) : narrowed!),
      describe: (target) => ({
        action: `${action.verb} ${target}`,
        effect: action.effect,
        success: `${action.progress} ${target}.`,
        async run() {
          const batch = await callApi(action.operation, { body: { filter: forBatchOperation(narrowed!) } })
          onDone()
          return batch
        },
      }),
    })
  return (
    <button className={`btn small ${action.tone}`} disabled={!narrowed} onClick={confirm}>
      {action.verb}
    </button>
  )
}

// BulkActions shows the batch operations for the selected instances. One that does not apply is disabled rather than
// hidden, so that the buttons do not move.
export function BulkActions(props: BulkActionsProps) {
  const { filter, noun, definition, onDone } = props
  const [dialog, setDialog] = useState<'move' | 'version'>()
  const withIncident = useSelectionInState(filter, 'incident', noun)
  const running = useSelectionInState(filter, 'active', noun)
  const close = () => setDialog(undefined)
  const migrationTargets = useMigrationTargets(definition?.id, definition?.key)
  return (
    <>
      {canRetryAll() && (
        <button
          className="btn small"
          disabled={!withIncident}
          onClick={() => confirmRetryAll(withIncident!.filter, noun, onDone)}
        >
          Retry
        </button>
      )}
      {definition && can('modifyProcessInstancesBatchOperation') && (
        <button className="btn small" disabled={!running} onClick={() => setDialog('move')}>
          Move
        </button>
      )}
      {definition && can('migrateProcessInstancesBatchOperation') && (
        <button
          className="btn small"
          disabled={!running || !migrationTargets.length}
          onClick={() => setDialog('version')}
        >
          Migrate
        </button>
      )}
      {filterActions.map(
        (action) => can(action.operation) && <FilterActionButton key={action.verb} action={action} {...props} />,
      )}
      {dialog === 'move' && running && definition && (
        <MoveDialog
          selection={running}
          model={definition.model}
          noun={noun}
          onClose={close}
          onDone={() => {
            close()
            onDone()
          }}
        />
      )}
      {dialog === 'version' && running && definition && (
        <MigrateDialog
          selection={running}
          process={definition.id}
          definition={definition.key}
          model={definition.model}
          noun={noun}
          onClose={() => {
            close()
            onDone()
          }}
        />
      )}
    </>
  )
}
