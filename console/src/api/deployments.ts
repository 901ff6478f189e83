import { decodeModel } from '../lib/encoding'
import { parseJson } from '../lib/json'
import { callApi } from './client'
import { tenantField } from './tenant'

// ResourceFile describes a file that the user selected for deployment.
export interface ResourceFile {
  file: File
  text: string
  kind: 'process' | 'decision' | 'form' | 'other'
  id: string
  name: string
  problem?: string
  deployedVersion?: number // latest version with the same process ID
  isUnchanged?: boolean // whether the file equals that version
}

// firstElement returns the first XML element with a local name, in any namespace.
const firstElement = (doc: Document, name: string) => doc.getElementsByTagNameNS('*', name)[0]

// inspectFile parses a file and compares a process with its latest version in the tenant.
export async function inspectFile(file: File, tenant = ''): Promise<ResourceFile> {
  const text = decodeModel(new Uint8Array(await file.arrayBuffer()))
  const resource: ResourceFile = { file, text, kind: 'other', id: '', name: file.name }
  if (file.name.endsWith('.form')) {
    resource.kind = 'form'
    try {
      resource.id = parseJson(text).id ?? ''
    } catch (failure) {
      resource.problem = `Invalid JSON: ${(failure as Error).message}`
    }
    return resource
  }
  if (!/\.(bpmn|dmn|xml)$/.test(file.name)) return resource
  const doc = new DOMParser().parseFromString(text, 'application/xml')
  const parseError = doc.querySelector('parsererror')
  if (parseError)
    return {
      ...resource,
      problem: parseError.textContent?.split('\n').find((l) => l.includes('error on line')) ?? 'Invalid XML.',
    }
  const element = firstElement(doc, 'process') ?? firstElement(doc, 'decision')
  if (!element) return { ...resource, problem: 'The file contains no process or decision.' }
  resource.kind = element.localName === 'process' ? 'process' : 'decision'
  resource.id = element.getAttribute('id') ?? ''
  resource.name = element.getAttribute('name') || resource.id
  return resource.kind === 'process' ? compareWithDeployed(resource, tenant) : resource
}

// compareWithDeployed adds the latest deployed version to a process file, and whether the file is unchanged.
async function compareWithDeployed(resource: ResourceFile, tenant: string): Promise<ResourceFile> {
  const { items } = await callApi('searchProcessDefinitions', {
    body: {
      filter: { processDefinitionId: resource.id, isLatestVersion: true, tenantId: tenant || undefined },
      page: { limit: 1 },
    },
  })
  if (!items.length) return resource
  const xml = await callApi('getProcessDefinitionXML', {
    path: { processDefinitionKey: items[0].processDefinitionKey },
  })
  return {
    ...resource,
    deployedVersion: items[0].version,
    isUnchanged: (xml as unknown as string).trim() === resource.text.trim(),
  }
}

export interface DeployedProcess {
  key: string
  id: string
  version: number
}

// WarningListener receives the warnings of a deployment, which name the parts of the files that have no effect.
export type WarningListener = (warnings: string[]) => void

// deploy sends the files in one deployment and returns the deployed processes.
export async function deploy(
  files: File[],
  call = callApi,
  tenant = '',
  onWarnings?: WarningListener,
): Promise<DeployedProcess[]> {
  const form = new FormData()
  for (const f of files) form.append('resources', f, f.name)
  if (call === callApi) for (const [name, id] of Object.entries(tenantField(tenant))) form.append(name, id)
  const response = await call('createDeployment', {
    body: form,
    onHeaders: (headers) => onWarnings?.(new URLSearchParams(headers.get('Tutti-Warnings') ?? '').getAll('warning')),
  })
  return response.deployments.flatMap(({ processDefinition: p }) =>
    p ? [{ key: p.processDefinitionKey, id: p.processDefinitionId, version: p.processDefinitionVersion }] : [],
  )
}
