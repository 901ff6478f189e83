import { useQuery } from '@tanstack/react-query'
import { refusal } from './ask'
import { can, facts } from './facts'
import { readJson } from './json'
import { fromPage } from './login'

// Standing is how far a node of several is, which the topology does not tell.
export interface Standing {
  nodeId: number
  address: string // for the other nodes
  here: boolean // it answers this page
  silent: boolean
  behind: number // entries of the cluster's log that it lacks
  partitions: number[] // for which it decides
}

const route = '/console/nodes'

export const canMove = () => facts.own && can('pinClock')

// useNodes asks again and again while somebody looks: a node that falls silent changes nothing that the live updates tell of.
export function useNodes(): Standing[] {
  const { data } = useQuery<Standing[]>({
    queryKey: ['live', 'nodes'],
    queryFn: async ({ signal }) => {
      const answer = await fetch(route, { signal, headers: fromPage })
      return answer.ok ? readJson(answer) : []
    },
    enabled: canMove(),
    refetchInterval: 1000,
  })
  return data ?? []
}

// useRoom tells how much space the disk of the data folder has left, in bytes, and whether that is too little for new work.
export function useRoom(): { free: number; full: boolean } | undefined {
  const { data } = useQuery<{ free: number; full: boolean }>({
    queryKey: ['live', 'room'],
    queryFn: async ({ signal }) => {
      const answer = await fetch('/console/facts', { signal, headers: fromPage })
      return answer.ok ? readJson(answer) : { free: 0, full: false }
    },
    enabled: !!facts.data,
    refetchInterval: 5000,
  })
  return data?.free || data?.full ? data : undefined
}

// decide lets a node decide for a partition.
export async function decide({ node, partition }: { node: number; partition: number }) {
  const answer = await fetch(`${route}/${node}/partitions/${partition}`, { method: 'POST', headers: fromPage })
  if (!answer.ok) throw await refusal(answer)
}
