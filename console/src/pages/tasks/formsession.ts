import { Form as Viewer } from '@bpmn-io/form-js-viewer'
import { addressOf, withDocuments } from '../../api/documents'
import { type JsonObject, parseJson, toJson } from '../../api/json'
import { type Field, numberRestorer, toFormValue } from './formnumbers'

type Path = (string | number)[]
type FieldInstance = { id: string; valuePath: Path }

const getAt = (data: unknown, path: Path) => path.reduce((value: any, step) => value?.[step], data)

function setAt(data: any, [step, ...rest]: Path, value: unknown) {
  if (step === '__proto__') return
  if (!rest.length) return void (data[step] = value)
  if (!data[step] || typeof data[step] !== 'object') data[step] = {}
  setAt(data[step], rest, value)
}

// editPath returns the unit of editing for a field. A dynamic list is one unit, because its rows have no identity.
function editPath(path: Path): Path {
  const row = path.findIndex((step) => typeof step === 'number')
  return row < 0 ? path : path.slice(0, row)
}

const afterPaint = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 1)))

// FormSession is an open form-js form. It tracks which fields the user edited and stores only those as the draft.
export class FormSession {
  readonly viewer: InstanceType<typeof Viewer>
  private edits = new Map<string, unknown>() // by path as JSON
  private isClosed = false
  private schema: unknown

  constructor(private container: HTMLElement, private variables: JsonObject, private draftKey?: string) {
    const documents = { documentEndpointBuilder: ['value', { buildUrl: addressOf }] }
    // Number fields report changes while they render, so debouncing is minimal instead of off.
    const options = { container, additionalModules: [documents], debounce: 1 }
    this.viewer = new Viewer(options)
  }

  async open(schema: string, onDraftSaved: () => void) {
    const draft = parseJson((this.draftKey && localStorage.getItem(this.draftKey)) || '{}').edits
    this.edits = new Map(draft)
    const data = toFormValue(this.variables) as JsonObject
    for (const [path, value] of this.edits) setAt(data, parseJson(path), value)
    this.schema = parseJson(schema)
    await this.viewer.importSchema(toFormValue(this.schema), data)

    const save = () => {
      if (!this.draftKey || this.isClosed) return
      localStorage.setItem(this.draftKey, toJson({ edits: [...this.edits] }))
      onDraftSaved()
    }
    const focused = new Set<string>()
    this.viewer.on('formField.focus', ({ formField }: { formField: Field }) => void focused.add(formField.id))
    this.viewer.on('reset', () => ((this.edits = new Map(draft)), save()))
    this.viewer.on('field.updated', (update: { fieldInstance: FieldInstance; value: unknown }) => {
      const { id, valuePath } = update.fieldInstance
      const { type } = this.field(id)
      // These fields also update themselves without user input.
      if (type === 'expression' || (type === 'datetime' && !focused.has(id))) return
      if (type === 'filepicker' && !update.value) return
      const { data, initialData } = this.viewer._getState()
      const path = editPath(valuePath)
      if (!this.edits.has(toJson(path)) && toJson(update.value) === toJson(getAt(initialData, valuePath))) return
      this.edits.set(toJson(path), getAt(data, path))
      save()
    })
  }

  // submit returns the variables to send, or undefined if the form is invalid. Fields that the user did not edit get
  // the values from loadCurrent if those changed since the form was opened.
  async submit(loadCurrent?: () => Promise<JsonObject>): Promise<JsonObject | undefined> {
    // Date and time fields commit their text on blur, through two rounds of effects.
    this.container.querySelector<HTMLElement>(':focus')?.blur()
    await afterPaint()
    await afterPaint()
    if (this.isClosed) throw new Error('The form was closed before it was submitted.')
    const { data, errors, files } = this.viewer.submit()
    if (Object.keys(errors).length) {
      this.container.querySelector<HTMLElement>('.fjs-has-errors :is(input, textarea, [tabindex])')?.focus()
      return
    }
    const registry = this.viewer.get('formFieldInstanceRegistry') as { getAllKeyed(): FieldInstance[] }
    const fields = registry.getAllKeyed()
      .map(({ id, valuePath }) => ({ field: this.field(id), path: valuePath, unit: editPath(valuePath) }))
      .filter(({ field }) => !field.disabled)
    const restore = numberRestorer([this.variables, this.schema])
    for (const { field, path, unit } of fields) {
      setAt(data, path, restore(field, getAt(data, path), getAt(this.variables, path), unit !== path))
    }
    const result = await withDocuments(data, files, this.variables)
    const current = (await loadCurrent?.()) ?? this.variables
    for (const { field, unit } of fields) {
      if (field.type === 'expression' || this.edits.has(toJson(unit))) continue
      const value = getAt(current, unit)
      if (toJson(value) !== toJson(getAt(this.variables, unit))) setAt(result, unit, value)
    }
    return result
  }

  discardDraft() {
    if (this.draftKey) localStorage.removeItem(this.draftKey)
    this.draftKey = undefined
  }

  close() {
    this.isClosed = true
    this.viewer.destroy()
  }

  private field(id: string) {
    return (this.viewer.get('formFieldRegistry') as { get(id: string): Field }).get(id)
  }
}
