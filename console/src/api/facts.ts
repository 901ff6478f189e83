import type { Operation } from './ask'
import { readJson } from './json'
import { fromPage, requireLogin, remember } from './login'
import { offer } from './tenant'

// Facts is what the server tells of itself at /console/facts to those who may see everything. Another cluster with the same API
// has no such route: then everything is taken to be there.
export interface Facts {
  version: string // empty: it was not told
  data: string
  partitions: number
  rehearsals?: boolean // drafts can play in a cluster of their own
  own: boolean // it has the routes under /console/
}

export let facts: Facts = { version: '', data: '', partitions: 1, own: false }

let denied = new Set<Operation>()

export async function learn() {
  const get = async (path: string) => {
    const answer = await fetch(path, { headers: fromPage }).catch(() => null)
    if (answer?.status === 401) requireLogin()
    return answer?.ok && answer.headers.get('Content-Type')?.includes('json') ? readJson(answer) : undefined
  }
  const rights = await get('/console/rights')
  const about = rights?.seesAll ? await get('/console/facts') : undefined
  facts = { ...facts, ...about, own: !!rights }
  denied = new Set(rights?.denied ?? [])
  if (rights) remember(rights.user)
  offer(rights?.tenants ?? [])
}

// can tells whether the reader may use all of these operations with something. What they may not do is not offered.
export const can = (...operations: Operation[]) => operations.every((id) => !denied.has(id))
