import { serverNow } from '../../lib/clock'
import { t } from '../../lib/i18n'
import '@bpmn-io/form-js-viewer/dist/assets/form-js.css'
import { type CSSProperties, type Ref, useEffect, useImperativeHandle, useRef, useState } from 'react'
import { type Variable, valuesByName } from '../../api/variables'
import { parseJson } from '../../lib/json'
import { changedInputs } from './edits'
import { FormSession } from './session'

// FormHandle is the common interface of deployed forms and the JSON form.
export interface FormHandle {
  submit(): Promise<Record<string, unknown> | undefined> // undefined if validation fails
  discardDraft(): void
}

interface FormProps {
  ref: Ref<FormHandle>
  draftId?: string // identifies the draft; without it no draft is read or saved
  schema: string
  tenantId: string | undefined // owns the uploaded files
  variables: Variable[]
  loadVariables?: () => Promise<Variable[]> // detects stale values on submission
  readOnly: boolean
  onDraftSaved: (time: number) => void
}

// fixedLabels translates, through tasks.css, the labels that form-js does not pass to its translate service.
const fixedLabels = () =>
  ({ '--select-label': `"${t('Select')}"`, '--browse-label': `"${t('Browse')}"` }) as CSSProperties

// Form displays a deployed form. Edited fields are saved in this browser until the form is submitted.
export function Form({ ref, draftId, schema, tenantId, variables, loadVariables, readOnly, onDraftSaved }: FormProps) {
  const container = useRef<HTMLDivElement>(null)
  const session = useRef<FormSession>(undefined)
  const [failure, setFailure] = useState('')
  const [shown, setShown] = useState(variables) // live updates must not interrupt typing
  const [droppedLists, setDroppedLists] = useState<string[]>([])
  const changedSinceShown = (current: Variable[]) =>
    changedInputs(parseJson(schema), valuesByName(shown), valuesByName(current))
  const changed = changedSinceShown(variables)

  useEffect(() => {
    if (readOnly && changed.length) setShown(variables)
  }, [variables])
  useEffect(() => {
    const opened = new FormSession(container.current!, valuesByName(shown), draftId && `draft-${draftId}`)
    session.current = opened
    setDroppedLists(opened.edits.droppedLists.map((path) => path.join('.')))
    opened.viewer.setProperty('readOnly', readOnly)
    opened.open(schema, () => onDraftSaved(serverNow())).catch((e: Error) => setFailure(e.message))
    return () => {
      opened.close()
      setFailure('')
    }
  }, [draftId, schema, shown])
  useEffect(() => session.current?.viewer.setProperty('readOnly', readOnly), [readOnly])
  useImperativeHandle(ref, () => ({
    async submit() {
      const result = failure ? undefined : await session.current?.submit(tenantId)
      if (!result || !loadVariables) return result
      const current = await loadVariables()
      const stale = changedSinceShown(current)
      if (!stale.length) return result
      setShown(current) // reruns expressions, conditions and validation
      throw new Error(
        t('The task was not completed because variables changed: {names}.', { names: stale.join(', ') }) +
          ' ' +
          t('Review the updated form, select any files again, and complete the task.'),
      )
    },
    discardDraft: () => session.current?.discardDraft(),
  }))
  return (
    <>
      {failure && <p className="error-message">{t('The form cannot be shown: {failure}', { failure })}</p>}
      <div className="task-form" ref={container} style={fixedLabels()} />
      {droppedLists.length > 0 && (
        <p role="alert">
          {t('Your edits to {names} were discarded because the list changed on the server.', {
            names: droppedLists.join(', '),
          })}
        </p>
      )}
      {!readOnly && changed.length > 0 && (
        <p role="status">
          {t('Variables changed since you opened this form: {names}.', { names: changed.join(', ') })}{' '}
          <button className="link" onClick={() => setShown(variables)}>
            {t('Reload form')}
          </button>
        </p>
      )}
    </>
  )
}
