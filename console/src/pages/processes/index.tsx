import { useState } from 'react'
import { Link } from 'wouter'
import { useInstanceCounts } from '../../api/instance-counts'
import { useProcessList } from '../../api/process-list'
import { sumSeries, useSeries } from '../../api/series'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { FailureCount } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { FilterBox } from '../../components/filter-box'
import { usePageActions } from '../../components/page-actions'
import { PublishDialog } from '../../components/publish-dialog'
import { QueryStatus } from '../../components/query-status'
import { StartDialog } from '../../components/start-dialog'
import { ActivityChart, ActivityStrip, maxCount, Timeline } from '../../components/timeline'
import { formatCount, formatEnum } from '../../lib/format'
import { period, periodLabels } from '../../lib/period'
import './processes.css'

const processUrl = (p: { processDefinitionId: string; tenantId: string }) =>
  `/processes/${encodeURIComponent(p.processDefinitionId)}${tenantQuery(p.tenantId)}`

// Processes lists the deployed processes with their recent activity.
export default function Processes() {
  const [starting, setStarting] = useState(false)
  const [sending, setSending] = useState(false)

  const series = useSeries()
  usePageActions(
    '',
    can('correlateMessage') ? [{ text: 'Publish message', note: 'or a signal', run: () => setSending(true) }] : [],
  )
  const { state, list } = useProcessList()
  const running = useInstanceCounts()
  type Process = (typeof list.items)[number]
  const countsOf = (p: Process) => running.data?.(p.processDefinitionId, p.tenantId)
  const activityOf = (p: Process) => sumSeries(series, p.processDefinitionId, p.tenantId)
  const highest = maxCount(list.visibleItems.map(activityOf))
  return (
    <>
      <main className="processes list-page">
        <div className="flex-row title">
          <h1>Processes</h1>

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
        <DataList
          label="Processes"
          noun="process"
          nouns="processes"
          list={list}
          rowKey={(p) => p.processDefinitionKey}
          rowHref={processUrl}
          toolbar={<FilterBox state={state} />}
          actions={running.error && <QueryStatus query={running} subject="instance counts" compact />}
          empty={
            state.terms.length ? undefined : (
              <>
                <b>No process is deployed.</b>
                {can('createDeployment') && 'Drop a BPMN file here.'}
              </>
            )
          }
          columns={[
            {
              header: 'Name',
              sort: 'name',
              className: 'truncate',
              cell: (p) => (
                <Link href={processUrl(p)}>
                  <b>{p.name || p.processDefinitionId}</b>{' '}
                  {p.state !== 'ACTIVE' && <span className="pill wait">{formatEnum(p.state)}</span>}
                </Link>
              ),
            },
            {
              header: 'ID',
              sort: 'processDefinitionId',
              className: 'mono faint truncate',
              cell: (p) => p.processDefinitionId + (showsMultipleTenants() ? `, ${p.tenantId}` : ''),
            },
            { header: 'Version', sort: 'version', className: 'num', cell: (p) => p.version },
            {
              header: 'Active',
              className: 'num',
              cell: (p) => (running.data ? formatCount(countsOf(p)!.active) : '?'),
            },
            {
              header: 'With incident',
              className: 'num',
              cell: (p) => <FailureCount count={countsOf(p)?.withIncident} />,
            },
            {
              header: periodLabels[period.get()],
              className: 'spark',
              cell: (p) => <ActivityChart counts={activityOf(p)} max={highest} height={30} slots={120} />,
            },
          ]}
        />
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
      {sending && <PublishDialog onClose={() => setSending(false)} />}
      {starting && <StartDialog onClose={() => setStarting(false)} />}
    </>
  )
}
