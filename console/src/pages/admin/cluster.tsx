import { useEffect } from 'react'
import type { ResponseOf } from '../../api/client'
import { type NodeStatus, transferLeadership, useDiskSpace, useNodes } from '../../api/nodes'
import { useApi, useCommand } from '../../api/query'
import { can, serverInfo } from '../../api/server-info'
import { QueryStatus } from '../../components/query-status'
import { withBasePath } from '../../lib/base-path'
import { serverNow } from '../../lib/clock'
import { formatBytes, formatCount, plural } from '../../lib/format'
import { toJson } from '../../lib/json'
import { Exporters } from './exporters'
import { AdminSection } from './layout'

// Broker is a cluster node in the topology response.
type Broker = ResponseOf<'getTopology'>['brokers'][number]

// Cluster shows the topology, health and usage of the cluster, and can transfer partition leadership.
export function Cluster() {
  const nodes = useNodes()
  const disk = useDiskSpace()
  const topology = useApi('getTopology')
  const { data, refetch } = topology
  const membership = toJson(nodes)
  useEffect(() => {
    if (membership !== '[]') void refetch()
  }, [membership, refetch])
  return (
    <AdminSection title="Cluster" scrolls>
      <QueryStatus query={topology} subject="the cluster status" />
      {data && (
        <>
          <dl className="card key-values">
            <div>
              <dt>Version</dt>
              <dd>{data.gatewayVersion}</dd>
            </div>
            <div>
              <dt>Nodes</dt>
              <dd>{data.clusterSize}</dd>
            </div>
            <div>
              <dt>Partitions</dt>
              <dd>{data.partitionsCount}</dd>
            </div>
            {serverInfo.version && (
              <div>
                <dt>Data</dt>
                <dd className="truncate">{serverInfo.data || 'in memory'}</dd>
              </div>
            )}
            {disk && (
              <div>
                <dt>Free disk space{serverInfo.data === 'PostgreSQL' && " for this node's cache"}</dt>
                <dd className={disk.full ? 'error' : ''}>
                  {formatBytes(disk.free)}
                  {disk.full && ', new work is rejected'}
                </dd>
              </div>
            )}
            <div>
              <dt>OpenAPI spec</dt>
              <dd>
                <a href={withBasePath('/v2/openapi.json')}>openapi.json</a>
              </dd>
            </div>
          </dl>
          {can('getUsageMetrics') && <Usage />}
          {serverInfo.hasConsoleRoutes && can('getExportingStatus') && <Exporters />}
          <LeaderlessPartitions count={data.partitionsCount - data.brokers.flatMap((b) => b.partitions).length} />
          {data.brokers.map((b) => (
            <Node key={b.nodeId} broker={b} nodes={nodes} />
          ))}
        </>
      )}
    </AdminSection>
  )
}

// day is one day in milliseconds.
const day = 86_400_000

// Usage shows metrics for 30 days. The range ends at midnight UTC, which keeps the query key stable.
function Usage() {
  const end = (Math.floor(serverNow() / day) + 1) * day
  const usage = useApi('getUsageMetrics', {
    query: { startTime: new Date(end - 30 * day).toISOString(), endTime: new Date(end).toISOString() },
  })
  const { data } = usage
  if (!data || usage.error) return <QueryStatus query={usage} subject="the usage metrics" compact />
  return (
    <dl className="card key-values" aria-label="The last 30 days">
      <div>
        <dt>In the last 30 days</dt>
        <dd>{plural(data.processInstances, 'root instance')} started</dd>
      </div>
      <div>
        <dt>Decisions</dt>
        <dd>{formatCount(data.decisionInstances)}</dd>
      </div>
      <div>
        <dt>Task assignees</dt>
        <dd>{formatCount(data.assignees)}</dd>
      </div>
      {data.activeTenants > 1 && (
        <div>
          <dt>Tenants</dt>
          <dd>{formatCount(data.activeTenants)}</dd>
        </div>
      )}
    </dl>
  )
}

function LeaderlessPartitions({ count }: { count: number }) {
  return count > 0 && <p className="error">{plural(count, 'partition')} without a leader</p>
}

const stateLabels = { ACTIVE: 'Up', DRAINING: 'Draining', UNREACHABLE: 'Unreachable' }

// Node shows a cluster node with the partitions that it leads, and offers to transfer them to other nodes.
function Node({ broker: b, nodes }: { broker: Broker; nodes: NodeStatus[] }) {
  const transfer = useCommand(
    transferLeadership,
    ({ node, partition }) => `Node ${node} is now the leader of partition ${partition}.`,
  )
  const status = nodes.find((n) => n.nodeId === b.nodeId)
  const state = status?.state ?? (b.partitions.some((p) => p.role === 'inactive') ? 'UNREACHABLE' : 'ACTIVE')
  const targets = nodes.filter((n) => n !== status && n.state === 'ACTIVE')
  return (
    <div className="card node-card">
      <div className="flex-row node">
        <h2>Node {b.nodeId}</h2>
        <span className="mono faint">{b.host && `${b.host}:${b.port}`}</span>
        <span className="grow" />
        {status?.isLocal && <span className="muted">serves this page</span>}
        {status && <span className="muted">{status.version}</span>}
        <span className={`state ${state === 'UNREACHABLE' ? 'error' : 'run'}`}>
          <i />
          {stateLabels[state]}
        </span>
      </div>
      <table className="grid">
        <thead>
          <tr>
            <th>Leader of partition</th>
            <th>Health</th>
            {targets.length > 0 && <th>Transfer to</th>}
          </tr>
        </thead>
        <tbody>
          {b.partitions.map((p) => (
            <tr key={p.partitionId}>
              <td>{p.partitionId}</td>
              <td>
                <span className={`state ${p.health === 'healthy' ? 'run' : 'error'}`}>
                  <i />
                  {p.role === 'inactive' ? 'unknown' : p.health}
                </span>
              </td>
              {targets.length > 0 && (
                <td>
                  {targets.map(({ nodeId }) => (
                    <button
                      key={nodeId}
                      className="btn small plain"
                      aria-label={`Transfer partition ${p.partitionId} to node ${nodeId}`}
                      disabled={transfer.isPending}
                      onClick={() => transfer.mutate({ node: nodeId, partition: p.partitionId })}
                    >
                      Node {nodeId}
                    </button>
                  ))}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
