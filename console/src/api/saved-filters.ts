import { useQuery } from '@tanstack/react-query'
import { readJson, toJson } from '../lib/json'
import { readApiError } from './client'
import { serverInfo } from './server-info'
import { fetchFromServer } from './session'

// SavedFilter is a named console URL that the server stores for the user.
export interface SavedFilter {
  name: string
  address: string
}

// route is the console's endpoint for saved filters.
const route = '/console/saved-filters'

// send writes or deletes the named saved filter. It throws if the request fails.
async function send(method: string, name: string, body?: object) {
  const response = await fetchFromServer(`${route}/${encodeURIComponent(name)}`, {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: body && toJson(body),
  })
  if (!response.ok) throw await readApiError(response)
}

export const saveFilter = ({ name, address }: SavedFilter) => send('PUT', name, { address })
export const deleteSavedFilter = (name: string) => send('DELETE', name)

export function useSavedFilters(): SavedFilter[] {
  const { data } = useQuery<SavedFilter[]>({
    queryKey: ['live', 'views'],
    queryFn: async ({ signal }) => {
      const response = await fetchFromServer(route, { signal })
      return response.ok ? readJson(response) : []
    },
    enabled: serverInfo.hasConsoleRoutes,
  })
  return data ?? []
}
