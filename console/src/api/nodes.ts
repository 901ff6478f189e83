import { useQuery } from '@tanstack/react-query'
import { readJson } from '../lib/json'
import { readApiError } from './client'
import { can, serverInfo } from './server-info'
import { fetchFromServer } from './session'

// NodeStatus is the status of a node that the topology API does not include.
export interface NodeStatus {
  nodeId: number
  address: string // address for traffic between nodes
  version: string
  isLocal: boolean // whether this node served the request
  state: 'ACTIVE' | 'DRAINING' | 'UNREACHABLE'
  partitions: number[] // partitions that the node leads
}

// route is the console's endpoint for cluster nodes.
const route = '/console/nodes'

const canTransferLeadership = () => serverInfo.hasConsoleRoutes && can('pinClock')

// useNodes polls the node status, because an unreachable node causes no live update.
export function useNodes(): NodeStatus[] {
  const { data } = useQuery<NodeStatus[]>({
    queryKey: ['live', 'nodes'],
    queryFn: async ({ signal }) => {
      const response = await fetchFromServer(route, { signal })
      return response.ok ? readJson(response) : []
    },
    enabled: canTransferLeadership(),
    refetchInterval: 1000,
  })
  return data ?? []
}

// useDiskSpace returns the free bytes in the data directory, and whether the server rejects new work for lack of space.
export function useDiskSpace(): { free: number; full: boolean } | undefined {
  const { data } = useQuery<{ free: number; full: boolean }>({
    queryKey: ['live', 'room'],
    queryFn: async ({ signal }) => {
      const response = await fetchFromServer('/console/info', { signal })
      return response.ok ? readJson(response) : { free: 0, full: false }
    },
    enabled: !!serverInfo.data,
    refetchInterval: 5000,
  })
  return data?.free || data?.full ? data : undefined
}

// transferLeadership makes a node the leader of a partition.
export async function transferLeadership({ node, partition }: { node: number; partition: number }) {
  const response = await fetchFromServer(`${route}/${node}/partitions/${partition}`, { method: 'POST' })
  if (!response.ok) throw await readApiError(response)
}
