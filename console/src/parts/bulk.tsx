import { type ReactNode, useState } from 'react'
import { type Schemas, ask } from '../api/ask'
import { withState } from '../api/conditions'
import { can } from '../api/facts'
import type { Model } from '../api/model'
import { useAct, useAsk } from '../api/query'
import { useOthers } from '../api/versions'
import { plural } from '../api/words'
import { Migrate } from '../pages/instance/migrate'
import { Dialog } from './dialog'
import { Move } from './move'
import { canRetryAll, confirmRetryAll } from './retry'

type Filter = Schemas['ProcessInstanceFilter']

// Some is a part of what was chosen: a filter, and how many match it.
export interface Some {
  filter: Filter
  count: number
  label: string // such as "3 orders" or "more than 10,000 orders"
}

function useSome(filter: Filter, state: string, noun: string): Some | undefined {
  const own = withState(filter, state)
  const page = useAsk('searchProcessInstances', { body: { filter: own, page: { limit: 1 } } }, { when: !!own, afresh: true }).data?.page
  if (!own || !page?.totalItems) return
  const label = (page.hasMoreTotalItems ? 'more than ' : '') + plural(page.totalItems, noun)
  return { filter: own, count: page.totalItems, label }
}

interface BulkProps {
  filter: Filter // what was chosen
  chosen: string // how many, in words
  noun: string
  definition?: { key: string; id: string; model: Model } // where all of them are of one version of a process
  onDone: () => void
}

// Bulk offers what can be done with the chosen instances. The server does it in the background, one after the other, as a batch that can be followed.
export function Bulk({ filter, chosen, noun, definition, onDone }: BulkProps) {
  const [asked, put] = useState<'cancel' | 'delete' | 'move' | 'version'>()
  const stopped = useSome(filter, 'incident', noun)
  const running = useSome(filter, 'active', noun)
  const ended = useSome(filter, 'finished', noun)
  const done = (text: string) => (put(undefined), onDone(), text)
  const close = () => put(undefined)
  const cancel = useAct(() => ask('cancelProcessInstancesBatchOperation', { body: { filter: running!.filter } as never }), () => done(`Cancelling ${running!.label}.`))
  const remove = useAct(() => ask('deleteProcessInstancesBatchOperation', { body: { filter: ended!.filter } as never }), () => done(`Deleting ${ended!.label}.`))
  const others = useOthers(definition?.id, definition?.key)
  return (
    <>
      <span>{chosen} chosen</span>
      {stopped && canRetryAll() && (
        <button className="btn small" onClick={() => confirmRetryAll(stopped.filter, noun, onDone)}>Retry</button>
      )}
      {running && definition && can('modifyProcessInstancesBatchOperation') && <button className="btn small" onClick={() => put('move')}>Move</button>}
      {running && others.length > 0 && can('migrateProcessInstancesBatchOperation') && <button className="btn small" onClick={() => put('version')}>Change version</button>}
      {running && can('cancelProcessInstancesBatchOperation') && <button className="btn small danger" onClick={() => put('cancel')}>Cancel</button>}
      {ended && can('deleteProcessInstancesBatchOperation') && <button className="btn small danger" onClick={() => put('delete')}>Delete</button>}
      {asked === 'cancel' && running && (
        <Question title={`Cancel ${running.label}?`} yes={`Cancel ${running.label}`} one={running.count === 1} busy={cancel.isPending} onYes={() => cancel.mutate()} onClose={close}>
          {running.count === 1 ? 'It ends' : 'They end'} at once, with everything called from there. What was done stays in the history.
          A called instance is canceled only together with its root instance.
        </Question>
      )}
      {asked === 'delete' && ended && (
        <Question title={`Delete ${ended.label}?`} yes={`Delete ${ended.label}`} one={ended.count === 1} busy={remove.isPending} onYes={() => remove.mutate()} onClose={close}>
          {ended.count === 1 ? 'It disappears' : 'They disappear'} from the history, with variables, tasks and incidents. Nobody can bring that back.
        </Question>
      )}
      {asked === 'move' && running && definition && <Move some={running} model={definition.model} noun={noun} onClose={close} onDone={() => (close(), onDone())} />}
      {asked === 'version' && running && definition && <Migrate some={running} process={definition.id} definition={definition.key} model={definition.model} noun={noun} onClose={() => (close(), onDone())} />}
    </>
  )
}

interface QuestionProps {
  title: string
  yes: string
  one: boolean
  busy: boolean
  onYes: () => void
  onClose: () => void
  children: ReactNode
}

// Question asks before something that cannot be taken back.
export function Question({ title, yes, one, busy, onYes, onClose, children }: QuestionProps) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{children}</p>
      <div className="foot">
        <button className="btn main" disabled={busy} onClick={onYes}>{yes}</button>
        <button className="btn" autoFocus onClick={onClose}>Keep {one ? 'it' : 'them'}</button>
      </div>
    </Dialog>
  )
}
