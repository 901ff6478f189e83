import '@bpmn-io/form-js-viewer/dist/assets/form-js.css'
import { type Ref, useEffect, useImperativeHandle, useRef, useState } from 'react'
import { type Variable, valuesByName } from '../../api/variables'
import { parseJson } from '../../api/json'
import { changedInputs } from './formedits'
import { FormSession } from './formsession'

// FormHandle is what a task asks of its form, whichever kind it is.
export interface FormHandle {
  result(): Promise<Record<string, unknown> | undefined> // undefined: something is missing, and the form says what
  forget(): void // the draft is not needed any more
}

interface FormProps {
  ref: Ref<FormHandle>
  task?: string // identifies the draft; without it no draft is read or saved
  schema: string
  variables: Variable[]
  loadVariables?: () => Promise<Variable[]> // reads the current values on submission
  readOnly: boolean
  onKept: (when: number) => void
}

// Form displays a deployed form. Edited fields are saved in this browser until the form is submitted.
export function Form({ ref, task, schema, variables, loadVariables, readOnly, onKept }: FormProps) {
  const container = useRef<HTMLDivElement>(null)
  const session = useRef<FormSession>(undefined)
  const [failure, setFailure] = useState('')
  const [shown, setShown] = useState(variables) // live updates must not interrupt typing
  const [droppedLists, setDroppedLists] = useState<string[]>([])
  const changedSinceShown = (current: Variable[]) => changedInputs(parseJson(schema), valuesByName(shown), valuesByName(current))
  const changed = changedSinceShown(variables)

  useEffect(() => {
    if (readOnly && changed.length) setShown(variables)
  }, [variables])
  useEffect(() => {
    const opened = new FormSession(container.current!, valuesByName(shown), task && `draft-${task}`)
    session.current = opened
    setDroppedLists(opened.edits.droppedLists.map((path) => path.join('.')))
    opened.viewer.setProperty('readOnly', readOnly)
    opened.open(schema, () => onKept(Date.now())).catch((e: Error) => setFailure(e.message))
    return () => (opened.close(), setFailure(''))
  }, [task, schema, shown])
  useEffect(() => session.current?.viewer.setProperty('readOnly', readOnly), [readOnly])
  useImperativeHandle(ref, () => ({
    async result() {
      const result = failure ? undefined : await session.current?.submit()
      if (!result || !loadVariables) return result
      const current = await loadVariables()
      const stale = changedSinceShown(current)
      if (!stale.length) return result
      setShown(current) // reruns expressions, conditions and validation
      throw new Error(`The task was not completed because variables changed: ${stale.join(', ')}. ` + 'Review the updated form, select any files again, and complete the task.')
    },
    forget: () => session.current?.discardDraft(),
  }))
  return (
    <>
      {failure && <p className="refused">The form cannot be shown: {failure}</p>}
      <div className="task-form" ref={container} />
      {droppedLists.length > 0 && <p role="alert">Your edits to {droppedLists.join(', ')} were discarded because the list changed on the server.</p>}
      {!readOnly && changed.length > 0 && (
        <p role="status">
          Variables changed since you opened this form: {changed.join(', ')}.{' '}
          <button className="link" onClick={() => setShown(variables)}>Reload form</button>
        </p>
      )}
    </>
  )
}
