// form-js copies its data with JSON.parse and cannot hold a LosslessNumber. Inside a form, large integers are
// therefore strings, so that identifiers display exactly, and long decimals are approximated, so that expressions can
// calculate with them. The exact numbers are restored on submission.
import { Numberfield } from '@bpmn-io/form-js-viewer'
import { isInteger, isLosslessNumber, isNumber, isSafeNumber } from 'lossless-json'
import { mapScalars, parseNumber, toJson } from '../../lib/json'

// Field is the part of a form-js field definition that number handling needs.
export interface Field {
  id: string
  type: string
  disabled?: boolean
  serializeToString?: boolean
}

// normalize rewrites typed numbers such as "007", ".5" and "5." in JSON syntax.
const normalize = (text: string) =>
  text
    .trim()
    .replace(/^\+|\.$/g, '')
    .replace(/^(-?)0*(?=\d)/, '$1')
    .replace(/^(-?)\./, (_, sign) => `${sign}0.`)

// The number field calls this function directly; form-js has no option to replace it.
const sanitize = Numberfield.config.sanitizeValue
Numberfield.config.sanitizeValue = (input) => {
  const text = typeof input.value === 'string' && !input.formField.serializeToString ? normalize(input.value) : ''
  return isNumber(text) && !isSafeNumber(text) ? text : sanitize(input)
}

// toFormValue converts lossless numbers for form-js: integers and overflows to strings, the rest to numbers.
export const toFormValue = (value: unknown) =>
  mapScalars(value, (scalar) => {
    if (!isLosslessNumber(scalar)) return scalar
    return isInteger(scalar.value) || !Number.isFinite(+scalar.value) ? scalar.value : +scalar.value
  })

// numberRestorer returns the inverse of toFormValue for a form that was filled from source.
export function numberRestorer(source: unknown) {
  const originals = new Map<unknown, unknown>()
  mapScalars(source, (scalar) => {
    const shown = toFormValue(scalar)
    const isAmbiguous = originals.has(shown) && toJson(originals.get(shown)) !== toJson(scalar)
    originals.set(shown, isAmbiguous ? shown : scalar)
  })
  return (field: Field, value: unknown, original: unknown): unknown => {
    if (field.serializeToString || field.type === 'textfield' || field.type === 'textarea') {
      return isLosslessNumber(original) && value === String(toFormValue(original)) ? original.value : value
    }
    if (field.type === 'number' && typeof value === 'string' && isNumber(value)) return parseNumber(value)
    if (field.type === 'expression' && original !== undefined && toJson(toFormValue(original)) === toJson(value))
      return original
    if (field.type === 'number') return value
    // The value was copied: it is an option or the result of an expression.
    return mapScalars(value, (scalar) => originals.get(scalar) ?? scalar)
  }
}
