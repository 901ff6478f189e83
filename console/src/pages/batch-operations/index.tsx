import { Link, useLocation } from 'wouter'
import { batchOperationStatus, batchOperationTitle, processedCount } from '../../api/batch-operations'
import { useApi } from '../../api/query'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { formatCount, formatDateTime, formatDuration, formatFullDate } from '../../lib/format'
import './batch-operations.css'

// BatchOperations lists the latest 200 batch operations.
export default function BatchOperations() {
  const [, navigate] = useLocation()
  const results = useApi('searchBatchOperations', {
    body: { sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 200 } },
  }).data
  return (
    <>
      <main className="batches">
        <h1>Batch operations</h1>
        {results && !results.items.length ? (
          <p className="card empty">
            <b>No batch operations.</b>Select instances in a list to retry, migrate, cancel or delete them.
          </p>
        ) : (
          <div className="card">
            <table className="grid">
              <thead>
                <tr>
                  <th>Operation</th>
                  <th>State</th>
                  <th className="wide">Progress</th>
                  <th className="num">Failed</th>
                  <th>Started</th>
                  <th className="num">Duration</th>
                  <th>Started by</th>
                </tr>
              </thead>
              <tbody>
                {results?.items.map((b) => {
                  const [tone, state] = batchOperationStatus(b)
                  return (
                    <tr key={b.batchOperationKey} data-row onClick={() => navigate(`/batches/${b.batchOperationKey}`)}>
                      <td>
                        <Link href={`/batches/${b.batchOperationKey}`}>
                          <b>{batchOperationTitle(b)}</b>
                        </Link>
                      </td>
                      <td>
                        <span className={`state ${tone}`}>
                          <i />
                          {state}
                        </span>
                      </td>
                      <td>
                        <span className="flex-row">
                          <span className="meter">
                            <i
                              style={{ width: `${(100 * processedCount(b)) / Math.max(1, b.operationsTotalCount)}%` }}
                            />
                          </span>
                          <span className="muted">
                            {formatCount(processedCount(b))} of {formatCount(b.operationsTotalCount)}
                          </span>
                        </span>
                      </td>
                      <td className={b.operationsFailedCount ? 'num error' : 'num faint'}>
                        {b.operationsFailedCount ? formatCount(b.operationsFailedCount) : '–'}
                      </td>
                      <td title={b.startDate ? formatFullDate(b.startDate) : ''}>
                        {b.startDate && formatDateTime(b.startDate)}
                      </td>
                      <td className="num">
                        {b.startDate && b.endDate && formatDuration(Date.parse(b.endDate) - Date.parse(b.startDate))}
                      </td>
                      <td className="truncate">{b.actorId}</td>
                    </tr>
                  )
                })}
              </tbody>
            </table>
          </div>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
