import { t } from '../lib/i18n'
import { readJson, toJson } from '../lib/json'
import type { components, operations } from './contract'
import { routes } from './routes'
import { fetchFromServer, requireLogin } from './session'

// Schemas holds the types generated from the OpenAPI schemas, by name.
export type Schemas = components['schemas']
// Operation is the ID of a REST operation, such as "searchIncidents".
export type Operation = keyof operations & keyof typeof routes

// Json extracts the JSON content type of an OpenAPI request or response.
type Json<T> = T extends { content: { 'application/json': infer A } } ? A : never
export type BodyOf<O extends Operation> = operations[O] extends { requestBody?: infer B } ? Json<NonNullable<B>> : never
// PathOf is the type of an operation's path parameters.
type PathOf<O extends Operation> = operations[O] extends { parameters: { path: infer P } } ? P : never
export type ResponseOf<O extends Operation> = operations[O] extends { responses: { 200: infer A } | { 201: infer A } }
  ? Json<A>
  : undefined

export interface ApiRequest<O extends Operation> {
  path?: PathOf<O>
  body?: BodyOf<O> | FormData
  query?: Record<string, string>
  headers?: Record<string, string>
  onHeaders?: (headers: Headers) => void // called for a successful response
}

// ApiError is a failed request, with the server's problem detail as its message. Status 0 means a network error.
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
    readonly title = '',
  ) {
    super(message)
  }
}

// isCatchingUp reports whether the server is still preparing a result. The message then describes its progress.
export const isCatchingUp = (failure?: Error | null) => failure instanceof ApiError && failure.title === 'CATCHING_UP'

// callApi calls an operation of the public API by its operation ID. Simulations pass their own base URL.
export async function callApi<O extends Operation>(
  operation: O,
  request: ApiRequest<O> = {},
  signal?: AbortSignal,
  base = '/v2',
): Promise<ResponseOf<O>> {
  const [method, template] = routes[operation].split(' ') as [string, string]
  const path = template.replace(/\{(\w+)\}/g, (_, name: string) =>
    encodeURIComponent((request.path as Record<string, string>)[name]),
  )
  const isFormData = request.body instanceof FormData
  const search = request.query ? '?' + new URLSearchParams(request.query) : ''
  const response = await send(
    (path.startsWith('/tutti/v1/') ? '' : base) + path + search,
    {
      method,
      signal,
      headers: {
        ...(isFormData || method === 'GET' ? {} : { 'Content-Type': 'application/json' }),
        ...request.headers,
      },
      body: isFormData
        ? (request.body as FormData)
        : method === 'GET' || method === 'DELETE'
          ? undefined
          : toJson(request.body ?? {}),
    },
    operation !== 'getAuthentication',
  )
  request.onHeaders?.(response.headers)
  if (response.status === 204) return undefined as ResponseOf<O>
  const contentType = response.headers.get('Content-Type') ?? ''
  return (contentType.includes('json') ? await readJson(response) : await response.text()) as ResponseOf<O>
}

// getConsoleJson reads one of the /console/ routes, which are not part of the public API. A body is sent with POST.
export async function getConsoleJson<T>(path: string, signal?: AbortSignal, body?: object): Promise<T> {
  const response = await send(path, { signal, ...(body && { method: 'POST', body: toJson(body) }) })
  return response.status === 204 ? (undefined as T) : readJson(response)
}

// send returns a successful response or throws an ApiError.
async function send(path: string, init: RequestInit, needsLogin = true): Promise<Response> {
  const response = await fetchFromServer(path, init).catch((failure) => {
    throw init.signal?.aborted ? failure : new ApiError(0, t('The server cannot be reached.'))
  })
  if (response.status === 401 && needsLogin) requireLogin()
  if (!response.ok) throw await readApiError(response)
  return response
}

export async function readApiError(response: Response): Promise<ApiError> {
  try {
    const problem = (await readJson(response)) as { detail?: string; title?: string }
    return new ApiError(response.status, problem.detail || problem.title || response.statusText, problem.title)
  } catch {
    return new ApiError(response.status, t('The server responded with status {status}.', { status: response.status }))
  }
}
