import { type Schemas, ask } from './ask'
import { parseJson } from './json'

const pageSize = 1000

// variablesOf reads all variables that one sees in the innermost of some scopes, each at full length and as JSON. The scopes lead from the instance inwards:
// what has the same name further in counts.
export async function variablesOf(instance: string, scopes = [instance]): Promise<Map<string, string>> {
  const found: { name: string; value: string; scopeKey: string }[] = []
  for (let after: string | undefined, more = true; more; ) {
    const page = after ? { limit: pageSize, after } : { limit: pageSize }
    const answer = await ask('searchVariables', { body: { filter: { processInstanceKey: instance, scopeKey: { $in: scopes } }, sort: [{ field: 'name', order: 'ASC' }], page } as never, query: { truncateValues: 'false' } })
    found.push(...answer.items)
    after = answer.page.endCursor ?? undefined
    more = !!after && answer.items.length === pageSize
  }
  const depth = (v: { scopeKey: string }) => scopes.indexOf(v.scopeKey)
  return new Map(found.sort((a, b) => depth(a) - depth(b)).map((v) => [v.name, v.value]))
}

export type Variable = Schemas['VariableSearchResult']

export const valuesByName = (variables: Variable[]): Record<string, unknown> =>
  Object.fromEntries(variables.map((v) => [v.name, parseJson(v.value)]))

// loadTaskVariables reads every variable that is visible to a user task, untruncated.
export async function loadTaskVariables(userTaskKey: string, signal?: AbortSignal): Promise<Variable[]> {
  const all: Variable[] = []
  for (;;) {
    const body = { page: { from: all.length, limit: pageSize } }
    const request = { path: { userTaskKey }, query: { truncateValues: 'false' }, body }
    const { items } = await ask('searchUserTaskEffectiveVariables', request, signal)
    all.push(...items)
    if (items.length < pageSize) return all
  }
}
