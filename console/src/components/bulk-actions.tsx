import { useState } from 'react'
import { callApi, type Schemas } from '../api/client'
import { withState } from '../api/instance-filter'
import type { InstanceSelection } from '../api/instances'
import type { Model } from '../api/process-model'
import { useApi, useCommand } from '../api/query'
import { can } from '../api/server-info'
import { useMigrationTargets } from '../api/versions'
import { plural } from '../lib/format'
import { ConfirmDialog } from './confirm'
import { MigrateDialog } from './migrate-dialog'
import { MoveDialog } from './move-dialog'
import { canRetryAll, confirmRetryAll } from './retry'

type Filter = Schemas['ProcessInstanceFilter']

// useSelectionInState narrows the selected instances to one state and counts them.
function useSelectionInState(filter: Filter, state: string, noun: string): InstanceSelection | undefined {
  const narrowed = withState(filter, state)
  const page = useApi(
    'searchProcessInstances',
    { body: { filter: narrowed, page: { limit: 1 } } },
    { enabled: !!narrowed, discardPrevious: true },
  ).data?.page
  if (!narrowed || !page?.totalItems) return
  const label = (page.hasMoreTotalItems ? 'more than ' : '') + plural(page.totalItems, noun)
  return { filter: narrowed, count: page.totalItems, label }
}

interface BulkActionsProps {
  filter: Filter // matches the selected instances
  countLabel: string
  noun: string
  definition?: { key: string; id: string; model: Model } // set if all instances have the same version
  onDone: () => void
}

// BulkActions shows the batch operations that apply to the selected instances.
export function BulkActions({ filter, countLabel, noun, definition, onDone }: BulkActionsProps) {
  const [dialog, setDialog] = useState<'cancel' | 'delete' | 'move' | 'version'>()
  const withIncident = useSelectionInState(filter, 'incident', noun)
  const running = useSelectionInState(filter, 'active', noun)
  const ended = useSelectionInState(filter, 'finished', noun)
  const done = (text: string) => {
    setDialog(undefined)
    onDone()
    return text
  }
  const close = () => setDialog(undefined)
  const cancel = useCommand(
    () => callApi('cancelProcessInstancesBatchOperation', { body: { filter: running!.filter } }),
    () => done(`Canceling ${running!.label}.`),
  )
  const remove = useCommand(
    () => callApi('deleteProcessInstancesBatchOperation', { body: { filter: ended!.filter } }),
    () => done(`Deleting ${ended!.label}.`),
  )
  const migrationTargets = useMigrationTargets(definition?.id, definition?.key)
  return (
    <>
      <span>{countLabel} selected</span>
      {withIncident && canRetryAll() && (
        <button className="btn small" onClick={() => confirmRetryAll(withIncident.filter, noun, onDone)}>
          Retry
        </button>
      )}
      {running && definition && can('modifyProcessInstancesBatchOperation') && (
        <button className="btn small" onClick={() => setDialog('move')}>
          Move
        </button>
      )}
      {running && migrationTargets.length > 0 && can('migrateProcessInstancesBatchOperation') && (
        <button className="btn small" onClick={() => setDialog('version')}>
          Migrate
        </button>
      )}
      {running && can('cancelProcessInstancesBatchOperation') && (
        <button className="btn small danger" onClick={() => setDialog('cancel')}>
          Cancel
        </button>
      )}
      {ended && can('deleteProcessInstancesBatchOperation') && (
        <button className="btn small danger" onClick={() => setDialog('delete')}>
          Delete
        </button>
      )}
      {dialog === 'cancel' && running && (
        <ConfirmDialog
          title={`Cancel ${running.label}?`}
          confirmLabel={`Cancel ${running.label}`}
          busy={cancel.isPending}
          onConfirm={() => cancel.mutate()}
          onClose={close}
        >
          {running.count === 1 ? 'The instance is' : 'The instances are'} terminated immediately, including called
          instances. The history is kept. A called instance is canceled only together with its root instance.
        </ConfirmDialog>
      )}
      {dialog === 'delete' && ended && (
        <ConfirmDialog
          title={`Delete ${ended.label}?`}
          confirmLabel={`Delete ${ended.label}`}
          busy={remove.isPending}
          onConfirm={() => remove.mutate()}
          onClose={close}
        >
          {ended.count === 1 ? 'The instance is' : 'The instances are'} removed from the history, with variables, tasks
          and incidents. This cannot be undone.
        </ConfirmDialog>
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
