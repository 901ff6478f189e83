import { ask } from './ask'
import { decodeModel } from './encoding'
import { parseJson } from './json'
import { forTenant } from './tenant'
import type { Stage } from './stage'

// What the browser itself reads from a file that is to be deployed.
export interface Draft {
  file: File
  text: string
  kind: 'process' | 'decision' | 'form' | 'other'
  id: string
  name: string
  problem?: string
  deployed?: number // version of the same id that is deployed
  same?: boolean // and it is equal to this file
}

const first = (doc: Document, name: string) => doc.getElementsByTagNameNS('*', name)[0]

// read takes a file for a tenant, which can be empty.
export async function read(file: File, tenant = ''): Promise<Draft> {
  const text = decodeModel(new Uint8Array(await file.arrayBuffer()))
  const draft: Draft = { file, text, kind: 'other', id: '', name: file.name }
  if (file.name.endsWith('.form')) {
    draft.kind = 'form'
    try {
      draft.id = parseJson(text).id ?? ''
    } catch (failure) {
      draft.problem = `It is no JSON: ${(failure as Error).message}`
    }
    return draft
  }
  if (!/\.(bpmn|dmn|xml)$/.test(file.name)) return draft
  const doc = new DOMParser().parseFromString(text, 'application/xml')
  const broken = doc.querySelector('parsererror')
  if (broken) return { ...draft, problem: broken.textContent?.split('\n').find((l) => l.includes('error on line')) ?? 'It is no XML.' }
  const element = first(doc, 'process') ?? first(doc, 'decision')
  if (!element) return { ...draft, problem: 'It has neither a process nor a decision.' }
  draft.kind = element.localName === 'process' ? 'process' : 'decision'
  draft.id = element.getAttribute('id') ?? ''
  draft.name = element.getAttribute('name') || draft.id
  return draft.kind === 'process' ? compare(draft, tenant) : draft
}

// compare finds the version that is deployed under the same id, and whether this one differs.
async function compare(draft: Draft, tenant: string): Promise<Draft> {
  const { items } = await ask('searchProcessDefinitions', { body: { filter: { processDefinitionId: draft.id, isLatestVersion: true, tenantId: tenant || undefined }, page: { limit: 1 } } })
  if (!items.length) return draft
  const xml = await ask('getProcessDefinitionXML', { path: { processDefinitionKey: items[0].processDefinitionKey } })
  return { ...draft, deployed: items[0].version, same: (xml as unknown as string).trim() === draft.text.trim() }
}

export interface Deployed {
  key: string
  id: string
  version: number
}

// deploy sends files as they are, in one deployment, and gives the processes in it.
export async function deploy(files: File[], to: Pick<Stage, 'ask'> = { ask }, tenant = ''): Promise<Deployed[]> {
  const form = new FormData()
  for (const f of files) form.append('resources', f, f.name)
  if (to.ask === ask) for (const [name, id] of Object.entries(forTenant(tenant))) form.append(name, id)
  const answer = await to.ask('createDeployment', { body: form })
  return answer.deployments.flatMap(({ processDefinition: p }) =>
    p ? [{ key: p.processDefinitionKey, id: p.processDefinitionId, version: p.processDefinitionVersion }] : [],
  )
}
