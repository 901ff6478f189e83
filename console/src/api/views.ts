import { useQuery } from '@tanstack/react-query'
import { refusal } from './ask'
import { facts } from './facts'
import { readJson, toJson } from './json'
import { fromPage } from './login'

// View is an address that somebody keeps by a name. The server has them, so they are there on every device.
export interface View {
  name: string
  address: string
}

const route = '/console/views'

async function send(method: string, name: string, body?: object) {
  const answer = await fetch(`${route}/${encodeURIComponent(name)}`, { method, headers: { ...fromPage, 'Content-Type': 'application/json' }, body: body && toJson(body) })
  if (!answer.ok) throw await refusal(answer)
}

export const keepView = ({ name, address }: View) => send('PUT', name, { address })
export const forgetView = (name: string) => send('DELETE', name)

export function useViews(): View[] {
  const { data } = useQuery<View[]>({
    queryKey: ['live', 'views'],
    queryFn: async ({ signal }) => {
      const answer = await fetch(route, { signal, headers: fromPage })
      return answer.ok ? readJson(answer) : []
    },
    enabled: facts.own,
  })
  return data ?? []
}
