import { useState } from 'react'
import { useApi } from '../../api/query'
import { capitalize, formatDateTime, formatEnum, formatFullDate } from '../../lib/format'

// AuditLog lists the latest 500 audit log entries.
export function AuditLog() {
  const { data, error } = useApi('searchAuditLogs', {
    body: { sort: [{ field: 'timestamp', order: 'DESC' }], page: { limit: 500 } },
  })
  const [text, setText] = useState('')
  const rows = (data?.items ?? []).filter((l) =>
    [l.actorId, l.operationType, l.entityType, l.entityKey, l.processDefinitionId, l.processInstanceKey, l.result]
      .join(' ')
      .replaceAll('_', ' ')
      .toLowerCase()
      .includes(text.toLowerCase()),
  )
  return (
    <section className="admin-section" aria-label="Audit log">
      <div className="title">
        <h1>Audit log</h1>
      </div>
      <div className="card toolbar">
        <div className="filter" role="search">
          <input
            className="grow"
            aria-label="Filter"
            data-key="/"
            placeholder="Filter the latest 500 entries by actor, operation or key"
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
          <kbd>/</kbd>
        </div>
      </div>
      <div className="card" tabIndex={0} role="region" aria-label="Audit log entries">
        {error && (
          <p className="empty">
            <b>The audit log could not be loaded.</b>
            {error.message}
          </p>
        )}
        {data && !data.items.length && (
          <p className="empty">
            <b>No entries.</b>
          </p>
        )}
        {!!data?.items.length && !rows.length && (
          <p className="empty">
            <b>No results.</b>Try a shorter filter.
          </p>
        )}
        {!!rows.length && (
          <table className="grid">
            <thead>
              <tr>
                <th>Time</th>
                <th>Actor</th>
                <th>Operation</th>
                <th>Process</th>
                <th>Key</th>
                <th>Result</th>
              </tr>
            </thead>
            <tbody>
              {rows.map((l) => (
                <tr key={l.auditLogKey}>
                  <td title={formatFullDate(l.timestamp)}>{formatDateTime(l.timestamp)}</td>
                  <td className="truncate">{l.actorId ?? 'anonymous'}</td>
                  <td>
                    {capitalize(formatEnum(l.operationType))} {formatEnum(l.entityType)}
                  </td>
                  <td className="truncate">{l.processDefinitionId}</td>
                  <td className="mono faint truncate">{l.entityKey}</td>
                  <td className={l.result === 'FAIL' ? 'error' : 'muted'}>{formatEnum(l.result)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
    </section>
  )
}
