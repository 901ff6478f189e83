import { type Term, termValues } from '../lib/filter-terms'
import { useUrlState } from '../lib/url-state'
import { compileTerms, type FilterModel } from './filter-model'

// FilterState is the filter in the URL. Exactly one of filter and error is set.
export interface FilterState<F> {
  model: FilterModel<F>
  terms: Term[]
  setTerms: (terms: Term[]) => boolean // false if the URL would become too long
  filter?: F
  error?: string
}

// useFilter reads the conditions of a model from the URL and compiles them for searches, counts and batch operations.
export function useFilter<F>(model: FilterModel<F>): FilterState<F> {
  const [params, update] = useUrlState()
  const kinds = Object.keys(model.fields)
  const terms = [...params].filter(([kind]) => kinds.includes(kind)).map(([kind, value]) => ({ kind, value }))
  const setTerms = (next: Term[]) =>
    update(Object.fromEntries([...next.map((t) => t.kind), ...kinds].map((kind) => [kind, termValues(next, kind)])))
  return { model, terms, setTerms, ...compileTerms(model, terms) }
}
