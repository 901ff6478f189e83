import { type Schemas, ask } from './ask'
import { mapScalars, toJson } from './json'

type Reference = Schemas['DocumentReference']

const isReference = (value: unknown) => !!value && typeof value === 'object' && 'camunda.document.type' in value

// documentsIn finds the documents that variables name.
export const documentsIn = (variables: Record<string, unknown>) => Object.values(variables).flat().filter(isReference) as Reference[]

// addressOf is where a document can be read by those who know its whole reference.
export const addressOf = ({ documentId, contentHash, storeId }: Partial<Reference>) =>
  `${location.origin}/v2/documents/${encodeURIComponent(documentId ?? '')}?${new URLSearchParams({ ...(contentHash && { contentHash }), ...(storeId && { storeId }) })}`

// What was stored is not stored again when a task is refused and completed once more.
const stored = new WeakMap<File, Reference>()

async function store(file: File): Promise<Reference> {
  const known = stored.get(file)
  if (known) return known
  const body = new FormData()
  body.append('file', file, file.name)
  const reference = (await ask('createDocument', { body })) as unknown as Reference
  stored.set(file, reference)
  return reference
}

// withDocuments is what a form gives, with the files that were chosen as documents of the cluster: a form names them by keys of its own. Where
// nothing was chosen, the documents that were there before stay.
export async function withDocuments(data: Record<string, unknown>, files: Map<string, File[]>) {
  const text = toJson(data)
  const documents = new Map<string, Reference[]>()
  for (const [key, chosen] of files) {
    if (!text.includes(toJson(key))) continue // its field is hidden
    documents.set(key, [])
    for (const file of chosen) documents.get(key)!.push(await store(file))
  }
  return mapScalars(data, (scalar) => documents.get(scalar as string) ?? scalar) as Record<string, unknown>
}
