import { isJsonObject, type JsonObject, mapScalars, parseJson, toJson } from '../../lib/json'

// Path locates a value in the variables. A number is the index of a row in a dynamic list.
export type Path = (string | number)[]
// Entry is a value and its path in the form data.
type Entry = { path: Path; value: unknown }

export interface SubmittedField extends Entry {
  isComputed?: boolean
}

export const cloneJson = <T>(value: T) => mapScalars(value, (scalar) => scalar) as T
export const isSameJson = (a: unknown, b: unknown) => toJson(a) === toJson(b)
// getAt returns the nested value at path, or undefined.
export const getAt = (data: unknown, path: Path) => path.reduce((value, key) => (value as JsonObject)?.[key], data)

const startsWith = (path: Path, prefix: Path) => prefix.every((key, i) => key === path[i])
// canContain reports whether value is the right container for key: an array for an index, otherwise an object.
const canContain = (value: unknown, key: Path[number]) =>
  typeof key === 'number' ? Array.isArray(value) : isJsonObject(value)
// listPaths returns the paths of the arrays that path passes through.
const listPaths = (path: Path) => path.flatMap((key, i) => (typeof key === 'number' ? [path.slice(0, i)] : []))
// isEmpty reports whether value is null, undefined, an empty string or an empty array.
const isEmpty = (value: unknown) => ['null', '""', '[]'].includes(toJson(value))

// setAt stores a copy of value at a path, creating objects and arrays as needed.
function setAt(data: JsonObject, [key, ...rest]: Path, value: unknown) {
  if (key === '__proto__') return
  if (!rest.length) {
    data[key] = cloneJson(value)
    return
  }
  if (!canContain(data[key], rest[0])) data[key] = typeof rest[0] === 'number' ? [] : {}
  setAt(data[key] as JsonObject, rest, value)
}

// isUnset reports whether a value can be stored at path without replacing an existing value.
const isUnset = (data: unknown, [key, ...rest]: Path): boolean =>
  data === undefined || (key !== undefined && canContain(data, key) && isUnset((data as JsonObject)[key], rest))

// FormEdits records the user's changes to a form. It is needed because form-js submits only the properties that it
// displays, converted to the types of their fields.
export class FormEdits {
  // Rows have no identity, so a draft's edits of a list are dropped if the list has changed on the server.
  readonly droppedLists: Path[]
  private values: Entry[] // edited fields, at their current row indexes
  private lists: Entry[] // lists after rows were added or removed, without the edited fields
  private baseLists: Entry[] // the server's value of each edited list

  constructor(
    private variables: JsonObject,
    draft = '{}',
  ) {
    const { values = [], lists = [], baseLists = [] } = parseJson<Record<string, Entry[]>>(draft)
    this.droppedLists = baseLists
      .filter(({ path, value }) => !isSameJson(getAt(variables, path), value))
      .map(({ path }) => path)
    const isValid = ({ path }: Entry) => !this.droppedLists.some((list) => startsWith(path, list))
    this.values = values.filter(isValid)
    this.lists = lists.filter(isValid)
    this.baseLists = baseLists.filter(isValid)
  }

  toDraft() {
    return toJson({ values: this.values, lists: this.lists, baseLists: this.baseLists })
  }

  // editedVariables returns the variables with all edits applied.
  editedVariables() {
    return this.apply([...this.lists, ...this.values])
  }

  setValue(path: Path, value: unknown, formData: unknown) {
    this.trackLists(path, formData)
    this.values = [...this.values.filter((edit) => !startsWith(edit.path, path)), { path, value }]
  }

  addRow(list: Path, row: unknown, formData: unknown) {
    this.trackLists([...list, 0], formData)
    this.setRows(list, [...this.rows(list), row])
  }

  removeRow(list: Path, index: number, formData: unknown) {
    this.trackLists([...list, index], formData)
    this.setRows(list, this.rows(list).toSpliced(index, 1))
    this.values = this.values
      .filter(({ path }) => !startsWith(path, [...list, index]))
      .map(({ path, value }) => {
        const row = Number(path[list.length])
        return { path: startsWith(path, list) && row > index ? path.with(list.length, row - 1) : path, value }
      })
  }

  // merge returns the variables that the visible fields and lists are bound to. An existing value is replaced only if
  // its field was edited or is computed. Other fields fill in missing values.
  merge(fields: SubmittedField[], visibleLists: Path[]): JsonObject {
    const result = this.apply(this.lists.filter(({ path }) => visibleLists.some((list) => isSameJson(list, path))))
    for (const { path, value, isComputed } of fields) {
      const isEdited = this.values.some((edit) => isSameJson(edit.path, path))
      const isDefault = isUnset(result, path) && !(Object.hasOwn(this.variables, path[0]) && isEmpty(value))
      if (isComputed || isEdited || isDefault) setAt(result, path, value)
    }
    const names = new Set([...fields.map(({ path }) => path), ...visibleLists].map(([name]) => name))
    return Object.fromEntries(Object.entries(result).filter(([name]) => names.has(name)))
  }

  private apply(entries: Entry[]) {
    const result = cloneJson(this.variables)
    for (const { path, value } of entries) setAt(result, path, value)
    return result
  }

  private rows(list: Path) {
    return getAt(this.apply(this.lists), list) as unknown[]
  }

  private setRows(path: Path, rows: unknown) {
    this.lists = [...this.lists.filter((list) => !startsWith(list.path, path)), { path, value: cloneJson(rows) }]
  }

  // trackLists records the outermost list on path, and adopts the form's default rows for lists that do not exist.
  private trackLists(path: Path, formData: unknown) {
    const lists = listPaths(path)
    if (lists.length && !this.baseLists.some((base) => isSameJson(base.path, lists[0]))) {
      this.baseLists.push({ path: lists[0], value: getAt(this.variables, lists[0]) })
    }
    for (const list of lists) if (!Array.isArray(this.rows(list))) this.setRows(list, getAt(formData, list))
  }
}

// changedInputs returns the names of the changed variables that occur as a word in any string of the form schema.
// This includes every variable that a field, condition or expression names.
export function changedInputs(schema: unknown, before: JsonObject, after: JsonObject): string[] {
  const words = (text: string) => ` ${text} `.replace(/[^\p{L}\p{N}_]+/gu, ' ')
  let schemaWords = ''
  mapScalars(schema, (scalar) => {
    schemaWords += words(String(scalar))
  })
  return Object.keys({ ...before, ...after }).filter(
    (name) => toJson({ value: before[name] }) !== toJson({ value: after[name] }) && schemaWords.includes(words(name)),
  )
}
