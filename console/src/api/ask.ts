import type { components, operations } from './contract'
import { readJson, toJson } from './json'
import { fromPage, requireLogin } from './login'
import { routes } from './routes'

export type Schemas = components['schemas']
export type Operation = keyof operations & keyof typeof routes

type Json<T> = T extends { content: { 'application/json': infer A } } ? A : never
type BodyOf<O extends Operation> = operations[O] extends { requestBody?: infer B } ? Json<NonNullable<B>> : never
type PathOf<O extends Operation> = operations[O] extends { parameters: { path: infer P } } ? P : never
export type AnswerOf<O extends Operation> = operations[O] extends { responses: { 200: infer A } } ? Json<A> : void

export interface Question<O extends Operation> {
  path?: PathOf<O>
  body?: BodyOf<O> | FormData
  query?: Record<string, string>
}

// Refusal is an answer that is no success. Its message is the server's own sentence, made to be read by people.
export class Refusal extends Error {
  constructor(readonly status: number, message: string, readonly title = '') {
    super(message)
  }
}

// ask calls an operation of the public API by its id in the contract. Another base leads to the API of a rehearsal.
export async function ask<O extends Operation>(operation: O, question: Question<O> = {}, signal?: AbortSignal, base = '/v2'): Promise<AnswerOf<O>> {
  const [method, template] = routes[operation].split(' ') as [string, string]
  const path = template.replace(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent((question.path as Record<string, string>)[name]))
  const form = question.body instanceof FormData
  const search = question.query ? '?' + new URLSearchParams(question.query) : ''
  let answer: Response
  try {
    answer = await fetch(base + path + search, {
      method,
      signal,
      headers: form || method === 'GET' ? fromPage : { ...fromPage, 'Content-Type': 'application/json' },
      body: form ? (question.body as FormData) : method === 'GET' || method === 'DELETE' ? undefined : toJson(question.body ?? {}),
    })
  } catch (failure) {
    if (signal?.aborted) throw failure
    throw new Refusal(0, 'The server cannot be reached.')
  }
  if (answer.status === 401 && operation !== 'getAuthentication') requireLogin()
  if (!answer.ok) throw await refusal(answer)
  if (answer.status === 204) return undefined as AnswerOf<O>
  const kind = answer.headers.get('Content-Type') ?? ''
  return (kind.includes('json') ? await readJson(answer) : await answer.text()) as AnswerOf<O>
}

export async function refusal(answer: Response): Promise<Refusal> {
  try {
    const problem = (await readJson(answer)) as { detail?: string; title?: string }
    return new Refusal(answer.status, problem.detail || problem.title || answer.statusText, problem.title)
  } catch {
    return new Refusal(answer.status, `The server answered with ${answer.status}.`)
  }
}
