import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { useInstanceCounts } from '../../api/instance-counts'
import { useApi } from '../../api/query'
import { sumSeries, useSeries } from '../../api/series'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { usePageActions } from '../../components/page-actions'
import { PublishDialog } from '../../components/publish-dialog'
import { StartDialog } from '../../components/start-dialog'
import { ActivityChart, ActivityStrip, maxCount, Timeline } from '../../components/timeline'
import { formatCount, plural } from '../../lib/format'
import './processes.css'

const processUrl = (p: { processDefinitionId: string; tenantId: string }) =>
  `/processes/${encodeURIComponent(p.processDefinitionId)}${tenantQuery(p.tenantId)}`

// Processes lists the deployed processes with their activity in the last hour.
export default function Processes() {
  const [, navigate] = useLocation()
  const [starting, setStarting] = useState(false)
  const [sending, setSending] = useState(false)
  const [text, setText] = useState('')
  const series = useSeries()
  usePageActions(
    '',
    can('correlateMessage') ? [{ text: 'Publish message', note: 'or a signal', run: () => setSending(true) }] : [],
  )
  const definitions = useApi('searchProcessDefinitions', {
    body: { filter: { isLatestVersion: true }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 5000 } },
  }).data
  const running = useInstanceCounts()
  const results = (definitions?.items ?? [])
    .filter((d) => `${d.name} ${d.processDefinitionId}`.toLowerCase().includes(text.toLowerCase()))
    .map((d) => ({
      ...d,
      ...(running?.(d.processDefinitionId, d.tenantId) ?? { active: 0, withIncident: 0 }),
      counts: sumSeries(series, d.processDefinitionId, d.tenantId),
    }))
    .sort((a, b) => b.withIncident - a.withIncident || b.active - a.active)
  const highest = maxCount(results.slice(0, 50).map((f) => f.counts))
  return (
    <>
      <main className="processes">
        <div className="flex-row title">
          <h1>Processes</h1>
          <span className="muted">{definitions && plural(definitions.page.totalItems, 'process', 'processes')}</span>
          <span className="grow" />
          <Link className="btn" href="/instances">
            All instances
          </Link>
          {can('correlateMessage') && (
            <button className="btn" onClick={() => setSending(true)}>
              Publish message
            </button>
          )}
          {can('createDeployment') && (
            <button className="btn" onClick={pickFilesToDeploy}>
              Deploy
            </button>
          )}
          {can('createProcessInstance') && (
            <button className="btn primary" onClick={() => setStarting(true)}>
              Start a process
            </button>
          )}
        </div>
        <div className="card">
          <div className="toolbar">
            <div className="filter" role="search">
              <input
                className="grow"
                aria-label="Filter by name"
                data-key="/"
                placeholder="Filter by name"
                value={text}
                onInput={(e) => setText(e.currentTarget.value)}
              />
              <kbd>/</kbd>
            </div>
          </div>
          {definitions && !results.length && (
            <p className="empty">
              <b>{text ? 'No matching processes.' : 'No process is deployed.'}</b>
              {!text && can('createDeployment') && 'Drop a BPMN file here.'}
            </p>
          )}
          {results.length > 0 && (
            <table className="grid">
              <thead>
                <tr>
                  <th>Name</th>
                  <th>ID</th>
                  <th className="num">Version</th>
                  <th className="num">Active</th>
                  <th className="num">Incidents</th>
                  <th>Last hour</th>
                </tr>
              </thead>
              <tbody>
                {results.slice(0, 500).map((p) => (
                  <tr key={p.processDefinitionKey} data-row onClick={() => navigate(processUrl(p))}>
                    <td className="truncate">
                      <Link href={processUrl(p)}>
                        <b>{p.name || p.processDefinitionId}</b>
                      </Link>
                    </td>
                    <td className="mono faint truncate">
                      {p.processDefinitionId}
                      {showsMultipleTenants() && `, ${p.tenantId}`}
                    </td>
                    <td className="num">{p.version}</td>
                    <td className="num">{formatCount(p.active)}</td>
                    <td className={p.withIncident ? 'num error' : 'num faint'}>
                      {p.withIncident ? formatCount(p.withIncident) : '–'}
                    </td>
                    <td className="spark">
                      <ActivityChart
                        counts={p.counts}
                        max={highest}
                        height={30}
                        slots={p.counts.started.length || 120}
                      />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </div>
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
      {sending && <PublishDialog onClose={() => setSending(false)} />}
      {starting && <StartDialog onClose={() => setStarting(false)} />}
    </>
  )
}
