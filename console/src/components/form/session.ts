import { Form as Viewer } from '@bpmn-io/form-js-viewer'
import { documentUrl, uploadFormFiles } from '../../api/documents'
import { t } from '../../lib/i18n'
import { type JsonObject, parseJson } from '../../lib/json'
import { cloneJson, FormEdits, getAt, isSameJson, type Path } from './edits'
import { type Field, numberRestorer, toFormValue } from './numbers'
import { untrustedContent } from './untrusted'

// FieldInstance is a rendered form-js field. A field in a dynamic list has one instance per row.
type FieldInstance = { id: string; valuePath: Path }
// FieldInstanceRegistry is the form-js service that lists the rendered fields.
type FieldInstanceRegistry = { getAll(): FieldInstance[]; getAllKeyed(): FieldInstance[] }
// RowEvent is the form-js event for adding or removing a row of a dynamic list.
type RowEvent = { dataPath: Path; index: number; item: unknown }

// afterPaint resolves after the browser has painted the next frame.
const afterPaint = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 1)))

// FormSession is an open form-js form. It tracks which fields the user edited and stores only those as the draft.
export class FormSession {
  readonly viewer: InstanceType<typeof Viewer>
  edits: FormEdits
  private lifetime = new AbortController()
  private schema: unknown

  constructor(
    private container: HTMLElement,
    private variables: JsonObject,
    private draftKey?: string,
  ) {
    const documents = { documentEndpointBuilder: ['value', { buildUrl: documentUrl }] }
    const additionalModules = [documents, untrustedContent, { translate: ['value', t] }]
    // Number fields report changes while they render, so debouncing is minimal instead of off.
    const options = { container, additionalModules, debounce: 1 }
    this.viewer = new Viewer(options)
    this.edits = new FormEdits(variables, (draftKey && localStorage.getItem(draftKey)) || undefined)
  }

  async open(schema: string, onDraftSaved: () => void) {
    this.schema = parseJson(schema)
    await this.viewer.importSchema(toFormValue(this.schema), toFormValue(this.edits.editedVariables()) as JsonObject)
    this.trackEdits(() => {
      if (!this.draftKey || this.lifetime.signal.aborted) return
      localStorage.setItem(this.draftKey, this.edits.toDraft())
      onDraftSaved()
    })
  }

  // submit uploads the selected files for a tenant. It returns the variables to send, or undefined for an invalid form.
  async submit(tenantId?: string): Promise<JsonObject | undefined> {
    // Date and time fields commit their text on blur, through two rounds of effects.
    this.container.querySelector<HTMLElement>(':focus')?.blur()
    await afterPaint()
    await afterPaint()
    if (this.lifetime.signal.aborted) throw new Error(t('The form was closed before it was submitted.'))
    const { data, errors, files } = this.viewer.submit()
    if (Object.keys(errors).length) {
      this.container.querySelector<HTMLElement>('.fjs-has-errors :is(input, textarea, [tabindex])')?.focus()
      return
    }
    const registry = this.viewer.get('formFieldInstanceRegistry') as FieldInstanceRegistry
    const restoreNumbers = numberRestorer([this.variables, this.schema])
    const edited = this.edits.editedVariables()
    const fields = registry.getAllKeyed().flatMap(({ id, valuePath: path }) => {
      const field = this.field(id)
      const value = restoreNumbers(field, getAt(data, path), getAt(edited, path))
      // A draft cannot store files, so an empty file picker never removes existing documents.
      const keepsDocuments = field.type === 'filepicker' && !value && getAt(this.variables, path)
      return field.disabled || keepsDocuments ? [] : [{ path, value, isComputed: field.type === 'expression' }]
    })
    const lists = registry.getAll().filter(({ id }) => this.field(id).type === 'dynamiclist')
    return uploadFormFiles(
      this.edits.merge(
        fields,
        lists.map((list) => list.valuePath),
      ),
      files,
      tenantId,
    )
  }

  discardDraft() {
    if (this.draftKey) localStorage.removeItem(this.draftKey)
    this.draftKey = undefined
  }

  close() {
    this.lifetime.abort()
    this.viewer.destroy()
  }

  // trackEdits records the user's changes. form-js emits the same event when a field normalizes its own value.
  private trackEdits(onEdit: () => void) {
    const initialDraft = this.edits.toDraft()
    const focusedFields = new Set<string>()
    let previousData = cloneJson(this.viewer._getState().data)
    let hasUserInput = false
    for (const type of ['pointerdown', 'click', 'keydown', 'input', 'change']) {
      this.container.addEventListener(
        type,
        () => {
          hasUserInput = true
        },
        { capture: true, signal: this.lifetime.signal },
      )
    }
    this.viewer.on('changed', () => {
      previousData = cloneJson(this.viewer._getState().data)
    })
    this.viewer.on('formField.focus', ({ formField }: { formField: Field }) => void focusedFields.add(formField.id))
    this.viewer.on('reset', () => {
      this.edits = new FormEdits(this.variables, initialDraft)
      focusedFields.clear()
      hasUserInput = false
      onEdit()
    })
    this.viewer.on('repeatRenderManager.add', ({ dataPath, item }: RowEvent) => {
      this.edits.addRow(dataPath, item, previousData)
      onEdit()
    })
    this.viewer.on('repeatRenderManager.remove', ({ dataPath, index }: RowEvent) => {
      focusedFields.clear()
      this.edits.removeRow(dataPath, index, previousData)
      onEdit()
    })
    this.viewer.on('field.updated', ({ fieldInstance, value }: { fieldInstance: FieldInstance; value: unknown }) => {
      const { id, valuePath } = fieldInstance
      const { type } = this.field(id)
      if (!hasUserInput || type === 'expression' || type === 'dynamiclist') return
      if ((type === 'datetime' && !focusedFields.has(id)) || (type === 'filepicker' && !value)) return
      if (type !== 'filepicker' && isSameJson(value, getAt(previousData, valuePath))) return
      this.edits.setValue(valuePath, value, previousData)
      onEdit()
    })
  }

  private field(id: string) {
    return (this.viewer.get('formFieldRegistry') as { get(id: string): Field }).get(id)
  }
}
