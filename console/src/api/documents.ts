import { basePath } from '../lib/base-path'
import { mapScalars, toJson } from '../lib/json'
import { callApi, type Schemas } from './client'
import { tenantHeader } from './tenant'

// Reference identifies an uploaded document in a variable.
type Reference = Schemas['DocumentReference']

// isReference reports whether a variable value is a document reference.
const isReference = (value: unknown) => !!value && typeof value === 'object' && 'camunda.document.type' in value

// findDocuments returns the document references in top-level variables and arrays.
export const findDocuments = (variables: Record<string, unknown>) =>
  Object.values(variables).flat().filter(isReference) as Reference[]

export const documentUrl = ({ documentId, contentHash, storeId }: Partial<Reference>) => {
  const query = new URLSearchParams({ ...(contentHash && { contentHash }), ...(storeId && { storeId }) })
  return `${location.origin}${basePath}/v2/documents/${encodeURIComponent(documentId ?? '')}?${query}`
}

// Uploads are cached so that resubmitting a form does not upload its files twice.
const uploads = new WeakMap<File, Reference>()

// uploadFile stores a file as a document of a tenant, unless it was already uploaded.
async function uploadFile(file: File, tenantId?: string): Promise<Reference> {
  const uploaded = uploads.get(file)
  if (uploaded) return uploaded
  const body = new FormData()
  body.append('file', file, file.name)
  const reference = (await callApi('createDocument', { body, headers: tenantHeader(tenantId) })) as unknown as Reference
  uploads.set(file, reference)
  return reference
}

// uploadFormFiles uploads the selected files and replaces their form-js placeholders with document references.
export async function uploadFormFiles(data: Record<string, unknown>, files: Map<string, File[]>, tenantId?: string) {
  const text = toJson(data)
  const documents = new Map<string, Reference[]>()
  for (const [key, selected] of files) {
    if (!text.includes(toJson(key))) continue // its field is hidden
    documents.set(key, [])
    for (const file of selected) documents.get(key)!.push(await uploadFile(file, tenantId))
  }
  return mapScalars(data, (scalar) => documents.get(scalar as string) ?? scalar) as Record<string, unknown>
}
