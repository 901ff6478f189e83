// This file validates typed values and converts them to conditions of the API.

import { parseDateRange } from '../lib/date-range'
import { t } from '../lib/i18n'
import { parseJson, toJson } from '../lib/json'

// expect returns input if isValid, and otherwise throws an error that quotes it.
export function expect(isValid: boolean, expected: string, input: string): string {
  if (!isValid) throw new Error(t('Expected {expected}, found "{input}".', { expected, input }))
  return input
}

// dateFilter converts a date range to an API condition with an exclusive end.
export function dateFilter(text: string) {
  const { from, to } = parseDateRange(text)
  const iso = (ms?: number) => (ms === undefined ? undefined : new Date(ms).toISOString())
  return { $gte: iso(from), $lt: iso(to) }
}

// anyOf returns an API condition that matches any of the values.
export const anyOf = <T>(values: T[]) => (values.length === 1 ? values[0] : { $in: values })
// containsText returns an API condition that matches text as a literal substring, ignoring case.
export const containsText = (text: string) => ({ $like: `(?i)*${text.replace(/[\\*?]/g, '\\$&')}*` })
// likeQuery returns the query parameter that searches IDs and names where the filter has no $like.
export const likeQuery = (text: string) => (text ? { like: containsText(text).$like } : undefined)
// parseKey returns text if it has 1 to 19 digits and nothing else, and throws otherwise.
export const parseKey = (text: string) => expect(/^\d{1,19}$/.test(text), t('a numeric key'), text)
export const parseVersion = (text: string) => +expect(/^[1-9]\d{0,8}$/.test(text), 'a version number', text)
// parseId returns text if it is a single ID (no white space, commas or "="), and throws otherwise.
export const parseId = (text: string) => expect(!/[\s,=]/.test(text), 'one ID', text)

// comparison splits a variable condition into name, operator and value.
export const comparison = /^(.*?)(\sis\s+not(?:\s|$)|\sis(?:\s|$)|[!<>=]=|[<>=])(.*)$/is

// splitVariable splits "region != north". A name alone has no operator and means that the variable exists.
export function splitVariable(text: string) {
  const [, name = text, operator = '', value = ''] = comparison.exec(text) ?? []
  return { name: name.trim(), operator: operator.trim(), value: value.trim(), isNegated: /!|not/i.test(operator) }
}

// encodings returns the stored values that a typed value matches: 10115 matches the number and the string.
function encodings(value: string): string[] {
  try {
    const json = toJson(parseJson(value))
    return [...new Set(value.startsWith('"') ? [json] : [json, value, toJson(value)])]
  } catch {
    expect(!/^["'[{]/.test(value), t('valid JSON, or text in double quotes'), value)
    expect(!/^[=<>]|\s(and|or)\s/i.test(value), t('one value per condition, or text in double quotes'), value)
    return [toJson(value)]
  }
}

// variableFilters converts conditions such as "total is 5" to one API filter per variable.
export function variableFilters(conditions: string[]) {
  const byName = new Map<string, { $in?: string[]; $notIn?: string[]; $exists?: true }>()
  for (const text of conditions) {
    const { name, operator, value, isNegated } = splitVariable(text)
    expect(!/[<>]/.test(operator), t('"is" or "is not" (variables cannot be searched by range)'), text)
    expect(!!name && (!operator || !!value), t('a variable name and a value, such as region is north'), text)
    const filter = byName.get(name) ?? {}
    const key = isNegated ? '$notIn' : '$in'
    if (operator) filter[key] = [...(filter[key] ?? []), ...encodings(value)]
    else filter.$exists = true
    byName.set(name, filter)
  }
  return [...byName].map(([name, value]) => ({ name, value }))
}
