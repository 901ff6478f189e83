import { useQuery } from '@tanstack/react-query'
import { ApiError, callApi } from '../../api/client'
import { completeList } from '../../api/list'
import { useCommand } from '../../api/query'
import { can } from '../../api/server-info'
import { StateLabel, Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { capitalize, formatEnum, formatFullDate } from '../../lib/format'
import { AdminSection } from './layout'

// fetchBackups returns the backups of the runtime API and the history API, newest first. Both are complete backups.
async function fetchBackups(signal: AbortSignal) {
  const runtime = await callApi('listRuntimeBackups', {}, signal)
  const history = await callApi('listHistoryBackups', {}, signal)
  const all = [
    ...history.map((b) => ({ ...b, time: b.details[0]?.startTime, file: b.details[0]?.snapshotName })),
    ...runtime.map((b) => ({ ...b, time: b.details[0]?.createdAt, file: b.details[0]?.snapshotId })),
  ]
  const byId = new Map(all.map((b) => [String(b.backupId), b]))
  return [...byId.values()].sort((a, b) => Date.parse(b.time ?? '') - Date.parse(a.time ?? ''))
}

const tones: Record<string, string> = { COMPLETED: 'run', IN_PROGRESS: 'wait' }

// Backups shows the state of all backups and can start one.
export function Backups() {
  const query = useQuery({
    queryKey: ['live', 'backups'],
    queryFn: ({ signal }) => fetchBackups(signal),
    // Backups cause no live updates.
    refetchInterval: ({ state }) => (state.data?.some((b) => b.state === 'IN_PROGRESS') ? 1000 : 30_000),
  })
  const take = useCommand(() => callApi('takeRuntimeBackup'), 'Backup started.')
  const latest = query.data?.find((b) => b.state === 'COMPLETED')
  return (
    <AdminSection
      title="Backups"
      actions={
        can('takeRuntimeBackup') && (
          <button className="btn primary" disabled={!query.data || take.isPending} onClick={() => take.mutate()}>
            Back up now
          </button>
        )
      }
    >
      {query.error instanceof ApiError && query.error.status === 400 ? (
        <div className="card">
          <p className="empty failed" role="alert">
            <b>Backups are not configured.</b>
            {capitalize(query.error.message)}
          </p>
        </div>
      ) : (
        <DataList
          label="Backups"
          noun="backup"
          list={completeList(query, query.data)}
          rowKey={(b) => String(b.backupId)}
          summary={
            latest?.time ? (
              `. Latest completed backup: ${formatFullDate(latest.time)}`
            ) : (
              <span className="pill error">No completed backup</span>
            )
          }
          empty={<b>No backups.</b>}
          columns={[
            { header: 'Started', cell: (b) => <Timestamp time={b.time} /> },
            {
              header: 'State',
              cell: (b) => <StateLabel status={[tones[b.state] ?? 'error', capitalize(formatEnum(b.state))]} />,
            },
            { header: 'ID', className: 'mono', cell: (b) => String(b.backupId) },
            { header: 'File', className: 'mono', cell: (b) => b.file },
            { header: 'Error message', className: 'fill wraps', cell: (b) => b.failureReason },
          ]}
        />
      )}
    </AdminSection>
  )
}
