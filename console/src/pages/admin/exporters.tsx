import { useQuery } from '@tanstack/react-query'
import { callApi, getConsoleJson } from '../../api/client'
import { useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { QueryStatus } from '../../components/query-status'
import { withBasePath } from '../../lib/base-path'
import { capitalize, formatBytes, formatDuration, formatEnum, plural } from '../../lib/format'

interface ExporterStatus {
  name: string
  target: string
  status: 'EXPORTING' | 'PAUSED' | 'SOFT_PAUSED'
  lagMillis: number
  backlogBatches: number
  backlogBytes: number
  skippedBatches: number
  error?: string
}

// Exporters shows the lag of each exporter, and pauses or resumes all of them.
export function Exporters() {
  const query = useQuery({
    queryKey: ['live', 'exporters'],
    queryFn: ({ signal }) => getConsoleJson<ExporterStatus[]>('/console/exporters', signal),
    refetchInterval: 2000,
  })
  const isPaused = query.data?.some((e) => e.status !== 'EXPORTING')
  const toggle = useCommand(
    () => (isPaused ? callApi('resumeExporting') : callApi('pauseExporting')),
    isPaused ? 'Exporting is resumed.' : 'Exporting is paused.',
  )
  if (!query.data || query.error) return <QueryStatus query={query} subject="the exporters" compact />
  return (
    <section className="card exporters" aria-label="Exporters">
      <div className="flex-row">
        <h2>Exporters</h2>
        <span className="grow" />
        {query.data.length === 0 && (
          <span className="muted">
            None configured. <a href={withBasePath('/docs/exporters')}>Send events to Kafka or a webhook</a>
          </span>
        )}
        {query.data.length > 0 && can('pauseExporting') && (
          <button className="btn small" disabled={toggle.isPending} onClick={() => toggle.mutate()}>
            {isPaused ? 'Resume exporting' : 'Pause exporting'}
          </button>
        )}
      </div>
      {query.data.length > 0 && (
        <table className="grid">
          <thead>
            <tr>
              <th>Name</th>
              <th>Destination</th>
              <th>Status</th>
              <th>Lag</th>
              <th>Backlog</th>
            </tr>
          </thead>
          <tbody>
            {query.data.map((e) => (
              <ExporterRow key={e.name} exporter={e} />
            ))}
          </tbody>
        </table>
      )}
    </section>
  )
}

function ExporterRow({ exporter: e }: { exporter: ExporterStatus }) {
  const isFailing = !!e.error && e.status !== 'PAUSED'
  return (
    <tr>
      <td>{e.name}</td>
      <td className="mono">{e.target}</td>
      <td>
        <span className={`state ${isFailing ? 'error' : e.status === 'EXPORTING' ? 'run' : ''}`}>
          <i />
          {isFailing ? 'Retrying' : capitalize(formatEnum(e.status))}
        </span>
        {isFailing && <div className="muted">{e.error}</div>}
        {e.skippedBatches > 0 && (
          <div className="error">Skipped the events of {plural(e.skippedBatches, 'log entry', 'log entries')}</div>
        )}
      </td>
      <td>{e.backlogBatches ? formatDuration(e.lagMillis) : 'Up to date'}</td>
      <td>{formatBytes(e.backlogBytes)}</td>
    </tr>
  )
}
