import { keepPreviousData, type Query, QueryClient, useMutation, useQuery } from '@tanstack/react-query'
import { useRef } from 'react'
import { notify } from '../lib/toasts'
import { ApiError, type ApiRequest, callApi, isCatchingUp, type Operation, type ResponseOf } from './client'

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: Infinity, // live-updates.ts invalidates queries
      refetchOnWindowFocus: false,
      networkMode: 'always', // an offline browser must show a failure, and can still reach a local server
      retryDelay: (count, failure) => (isCatchingUp(failure) ? 2000 : 250 * 2 ** count),
      retry: (count, failure) =>
        isCatchingUp(failure) ||
        (count < 3 && failure instanceof ApiError && (failure.status === 503 || failure.status === 0)),
    },
  },
})

// Options controls when useApi fetches and which data it keeps.
interface Options {
  enabled?: boolean // false skips the request
  immutable?: boolean // exempts the query from live updates
  discardPrevious?: boolean // hides the previous request's data while loading
}

// useApi runs a read operation and refetches it whenever the cluster's data changes.
export function useApi<O extends Operation>(
  operation: O,
  request: ApiRequest<O> = {},
  { enabled = true, immutable = false, discardPrevious = false }: Options = {},
) {
  return useQuery<ResponseOf<O>>({
    queryKey: [immutable ? 'fixed' : 'live', operation, request],
    queryFn: async ({ signal }) => (await callApi(operation, request, signal)) ?? (null as unknown as ResponseOf<O>),
    enabled: enabled,
    placeholderData: discardPrevious ? undefined : keepPreviousData,
  })
}

// isClientError reports whether a query failed permanently, as with 403 or 404. If the server is unavailable, it
// returns false so that cached data stays visible, or throws to the error boundary if there is no cached data.
export function isClientError(failure: Error | null, cachedData: unknown): failure is Error {
  const isUnavailable = failure instanceof ApiError && (failure.status === 0 || failure.status >= 500)
  if (isUnavailable && !cachedData) throw failure
  return !!failure && !isUnavailable
}

// invalidateLiveQueries refetches the matching queries that receive live updates. react-query does not restart a
// query's first request, whose response may be older than the change, so such a query is refetched when it has loaded.
export async function invalidateLiveQueries(predicate?: (query: Query) => boolean) {
  const filters = { queryKey: ['live'], predicate }
  for (const query of queryClient.getQueryCache().findAll({ ...filters, fetchStatus: 'fetching' })) {
    if (query.state.data !== undefined) continue
    const refetch = () => queryClient.invalidateQueries({ predicate: (q) => q === query })
    query.fetch().then(refetch, () => {}) // joins the pending request; the page shows a failure
  }
  await queryClient.invalidateQueries(filters)
}

// refetchLiveQueries invalidates all queries that receive live updates.
export const refetchLiveQueries = () => invalidateLiveQueries()

// useCommand runs a write operation, refetches live queries and shows the outcome as a toast. The callbacks are kept in
// a ref because react-query adopts new ones only after the next paint, which a fast click can precede.
export function useCommand<T = void>(
  execute: (input: T) => Promise<unknown>,
  successMessage?: string | ((input: T) => string),
) {
  const latest = useRef({ execute, successMessage })
  latest.current = { execute, successMessage }
  return useMutation({
    mutationFn: async (input: T) => {
      const message = latest.current.successMessage // read before the command changes the page
      const response = (await latest.current.execute(input)) as { batchOperationKey?: string } | undefined
      return { message, href: response?.batchOperationKey && `/batches/${response.batchOperationKey}` }
    },
    onSuccess: async ({ message, href }, input) => {
      await refetchLiveQueries()
      if (message) notify(typeof message === 'function' ? message(input) : message, 'run', href)
    },
    onError: (failure) => notify(failure.message, 'error'),
  })
}
