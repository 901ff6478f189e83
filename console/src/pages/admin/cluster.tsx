import type { ResponseOf } from '../../api/client'
import { canTransferLeadership, type NodeStatus, transferLeadership, useDiskSpace, useNodes } from '../../api/nodes'
import { useApi, useCommand } from '../../api/query'
import { can, serverInfo } from '../../api/server-info'
import { QueryStatus } from '../../components/query-status'
import { withBasePath } from '../../lib/base-path'
import { serverNow } from '../../lib/clock'
import { formatBytes, formatCount, plural } from '../../lib/format'
import { Exporters } from './exporters'
import { AdminSection } from './layout'

// Broker is a cluster node in the topology response.
type Broker = ResponseOf<'getTopology'>['brokers'][number]

// Cluster shows the topology, health and usage of the cluster, and can transfer partition leadership.
export function Cluster() {
  const nodes = useNodes()
  const disk = useDiskSpace()
  const topology = useApi('getTopology')
  const { data } = topology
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
                <dt>Free disk space</dt>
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
          {data.brokers.map((b) => (
            <Node key={b.nodeId} broker={b} status={nodes.find((n) => n.nodeId === b.nodeId)} />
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

// Node shows a cluster node with its partitions and offers leadership transfers.
function Node({ broker: b, status: s }: { broker: Broker; status?: NodeStatus }) {
  const transfer = useCommand(
    transferLeadership,
    ({ partition }) => `Node ${b.nodeId} is now the leader of partition ${partition}.`,
  )
  const isUnreachable = s ? s.silent : b.partitions.some((p) => p.role === 'inactive')
  const isLeader = (partition: number, role: string) =>
    s ? !s.silent && s.partitions.includes(partition) : role === 'leader'
  return (
    <div className="card node-card">
      <div className="flex-row node">
        <h2>Node {b.nodeId}</h2>
        <span className="mono faint">{b.host && `${b.host}:${b.port}`}</span>
        <span className="grow" />
        {s?.here && <span className="muted">serves this page</span>}
        {s && !isUnreachable && (
          <span className="muted">{s.behind ? `${plural(s.behind, 'entry', 'entries')} behind` : 'up to date'}</span>
        )}
        <span className={`state ${isUnreachable ? 'error' : 'run'}`}>
          <i />
          {isUnreachable ? 'Unreachable' : 'Up'}
        </span>
      </div>
      <table className="grid">
        <thead>
          <tr>
            <th>Partition</th>
            <th>Role</th>
            <th>Health</th>
            {canTransferLeadership() && s && <th />}
          </tr>
        </thead>
        <tbody>
          {b.partitions.map((p) => (
            <tr key={p.partitionId}>
              <td>{p.partitionId}</td>
              <td>{isUnreachable ? 'Unreachable' : isLeader(p.partitionId, p.role) ? <b>Leader</b> : 'Follower'}</td>
              <td>
                <span className={`state ${isUnreachable || p.health !== 'healthy' ? 'error' : 'run'}`}>
                  <i />
                  {isUnreachable ? 'unknown' : p.health}
                </span>
              </td>
              {canTransferLeadership() && s && (
                <td>
                  {!isUnreachable && !isLeader(p.partitionId, p.role) && (
                    <button
                      className="btn small plain"
                      disabled={transfer.isPending}
                      onClick={() => transfer.mutate({ node: b.nodeId, partition: p.partitionId })}
                    >
                      Transfer leadership
                    </button>
                  )}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
