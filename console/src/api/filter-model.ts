import { type Term, termValues } from '../lib/filter-terms'
import { formatEnum, type Total } from '../lib/format'
import { t } from '../lib/i18n'
import { anyOf, comparison, containsText, dateFilter, expect, parseKey, variableFilters } from './filter-conditions'

// Suggestion is a value that a picker offers.
export interface Suggestion {
  value: string
  label?: string | null
}

// Suggest searches for values that match the typed text.
export type Suggest = (text: string, signal: AbortSignal) => Promise<{ items: Suggestion[]; page: Total }>

// FilterField describes one kind of condition. Its key in the model is the URL parameter and the word that users type.
export interface FilterField<F> {
  label: string
  picker?: 'text' | 'choice' | 'date' | 'variable' // without a picker, the condition can only be typed
  choices?: string[]
  suggest?: Suggest
  // toFilter converts all values of this kind to API conditions. It throws an error for the user if one is invalid.
  toFilter: (values: string[]) => F
}

// FilterModel defines the conditions of a list. F is the filter type of the search operation.
export interface FilterModel<F> {
  fields: Record<string, FilterField<F>>
  defaultKind: string // the kind of typed text that does not start with a kind
  hint: string
  parse?: (text: string) => Term[] // replaces parseCondition
  finish?: (filter: F, terms: Term[]) => F // adds conditions that depend on several kinds
}

// only returns the single value of a field for which the API has no alternatives.
export function only(label: string, values: string[]): string {
  expect(values.length === 1, t('one condition on {name}', { name: label.toLowerCase() }), values.join(', '))
  return values[0]
}

// textField matches a part of a string, ignoring case.
export const textField = <F>(label: string, name: keyof F): FilterField<F> => ({
  label,
  picker: 'text',
  toFilter: (values) => ({ [name]: containsText(only(label, values)) }) as F,
})

// exactField matches any of the given values.
export const exactField = <F>(label: string, name: keyof F, suggest?: Suggest): FilterField<F> => ({
  label,
  picker: 'text',
  suggest,
  toFilter: (values) => ({ [name]: anyOf(values) }) as F,
})

// keyField matches any of the given numeric keys.
export const keyField = <F>(label: string, name: keyof F): FilterField<F> => ({
  label,
  picker: 'text',
  toFilter: (values) => ({ [name]: anyOf(values.map(parseKey)) }) as F,
})

// dateField matches a day or a range FROM..TO.
export const dateField = <F>(label: string, name: keyof F): FilterField<F> => ({
  label,
  picker: 'date',
  toFilter: (values) => ({ [name]: dateFilter(only(label, values)) }) as F,
})

// variableField matches conditions such as "region is north".
export const variableField = <F>(label: string, name: keyof F): FilterField<F> => ({
  label,
  picker: 'variable',
  toFilter: (values) => ({ [name]: variableFilters(values) }) as F,
})

// enumField matches any of the selected constants. Users see JOB_NO_RETRIES as "job no retries".
export function enumField<F>(label: string, name: keyof F, constants: readonly string[]): FilterField<F> {
  const choices = constants.map(formatEnum)
  const toConstant = (value: string) => {
    expect(choices.includes(formatEnum(value)), `one of ${choices.join(', ')}`, value)
    return constants[choices.indexOf(formatEnum(value))]
  }
  return { label, picker: 'choice', choices, toFilter: (values) => ({ [name]: anyOf(values.map(toConstant)) }) as F }
}

// maxAlternatives limits the $or branches that a filter expands to.
const maxAlternatives = 64

// compileTerms returns no filter if any term is invalid: ignoring the term would widen a batch operation.
export function compileTerms<F>(model: FilterModel<F>, terms: Term[]): { filter?: F; error?: string } {
  try {
    for (const { kind, value } of terms) expect(!!value.trim(), t('a value after "{kind}"', { kind }), value)
    const filter: { $or?: object[] } = {}
    for (const [kind, field] of Object.entries(model.fields)) {
      const values = termValues(terms, kind)
      if (!values.length) continue
      const { $or, ...conditions } = field.toFilter(values) as typeof filter
      Object.assign(filter, conditions)
      if (!$or) continue
      // The API has a single $or, so it lists every combination of the alternatives.
      filter.$or = (filter.$or ?? [{}]).flatMap((others) => $or.map((option) => ({ ...others, ...option })))
      if (filter.$or.length > maxAlternatives) {
        throw new Error(
          t('The filter has more than {max} combinations. Remove some conditions.', { max: maxAlternatives }),
        )
      }
    }
    return { filter: model.finish?.(filter as F, terms) ?? (filter as F) }
  } catch (failure) {
    return { error: (failure as Error).message }
  }
}

// parseCondition turns typed text such as "state active" into a term, or throws.
export function parseCondition<F>({ fields, defaultKind }: FilterModel<F>, text: string): Term {
  const [, word = '', value = ''] = /^([\w-]+)(?:\s+is\s+|\s*==?\s*|:\s*|\s+|$)(.*)$/is.exec(text) ?? []
  const kind = word.toLowerCase()
  if (!Object.hasOwn(fields, kind) || (kind === defaultKind && !value)) {
    return { kind: fields.variable && comparison.test(text) ? 'variable' : defaultKind, value: text }
  }
  expect(/[^\s,]/.test(value), t('a value after "{kind}"', { kind }), text)
  expect(
    !/^[\w-]+\s+(is\s+not\s|!=|[<>]=?\s)/i.test(text),
    t('"{kind}" and a value, without a comparison', { kind }),
    text,
  )
  return { kind, value }
}
