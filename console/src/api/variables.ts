import { parseJson } from '../lib/json'
import { callApi, type Schemas } from './client'

const pageSize = 1000

// loadScopeVariables returns untruncated JSON values by name. Scopes are ordered from the process instance inwards, and
// inner variables shadow outer ones.
export async function loadScopeVariables(instance: string, scopes = [instance]): Promise<Map<string, string>> {
  const results: { name: string; value: string; scopeKey: string }[] = []
  for (let after: string | undefined, more = true; more; ) {
    const page = after ? { limit: pageSize, after } : { limit: pageSize }
    const response = await callApi('searchVariables', {
      body: {
        filter: { processInstanceKey: instance, scopeKey: { $in: scopes } },
        sort: [{ field: 'name', order: 'ASC' }],
        page,
      },
      query: { truncateValues: 'false' },
    })
    results.push(...response.items)
    after = response.page.endCursor ?? undefined
    more = !!after && response.items.length === pageSize
  }
  const depth = (v: { scopeKey: string }) => scopes.indexOf(v.scopeKey)
  return new Map(results.sort((a, b) => depth(a) - depth(b)).map((v) => [v.name, v.value]))
}

export type Variable = Pick<Schemas['VariableSearchResult'], 'name' | 'value'>

export const valuesByName = (variables: Variable[]): Record<string, unknown> =>
  Object.fromEntries(variables.map((v) => [v.name, parseJson(v.value)]))

// loadTaskVariables reads every variable that is visible to a user task, untruncated.
export async function loadTaskVariables(userTaskKey: string, signal?: AbortSignal): Promise<Variable[]> {
  const all: Variable[] = []
  for (;;) {
    const body = { page: { from: all.length, limit: pageSize } }
    const request = { path: { userTaskKey }, query: { truncateValues: 'false' }, body }
    const { items } = await callApi('searchUserTaskEffectiveVariables', request, signal)
    all.push(...items)
    if (items.length < pageSize) return all
  }
}
