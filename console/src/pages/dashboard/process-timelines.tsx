import { Link } from 'wouter'
import { useInstanceCounts } from '../../api/instance-counts'
import { useApi } from '../../api/query'
import { sum, sumSeries, useSeries } from '../../api/series'
import { tenantQuery } from '../../api/tenant'
import { useLatestVersions } from '../../api/versions'
import { ActivityChart, maxCount, PeriodAxis } from '../../components/timeline'
import { formatCount, formatDuration, plural } from '../../lib/format'
import { period, periodLabels } from '../../lib/period'

// maxRows limits the processes that get their own timeline row.
const maxRows = 6

// ProcessTimelines shows an activity chart for each of the most active processes.
export function ProcessTimelines() {
  const series = useSeries()
  const latest = useLatestVersions().data ?? []
  const running = useInstanceCounts().data
  const rows = latest
    .map((d) => {
      const { active, withIncident } = running?.(d.processDefinitionId, d.tenantId) ?? { active: 0, withIncident: 0 }
      const counts = sumSeries(series, d.processDefinitionId, d.tenantId)
      return {
        key: d.processDefinitionKey,
        id: d.processDefinitionId,
        tenant: d.tenantId,
        name: d.name || d.processDefinitionId,
        version: d.version,
        withIncident,
        active,
        counts,
        activity: active + 2 * sum(counts.started) + 10 * withIncident,
      }
    })
    .sort((a, b) => b.activity - a.activity || a.name.localeCompare(b.name))
  const top = rows.slice(0, maxRows)
  const highest = maxCount(top.map((r) => r.counts))
  return (
    <div className="timeline-rows">
      <div className="head">
        <h2>{periodLabels[period.get()]}</h2>
        <PeriodAxis series={series} />
        <span>active</span>
        <span>incidents</span>
        <span>median</span>
      </div>
      <ol>
        {top.map((r) => (
          <li key={r.key}>
            <Link
              className="name truncate"
              href={`/processes/${encodeURIComponent(r.id)}${tenantQuery(r.tenant)}`}
              title={r.name}
            >
              <b>{r.name}</b> v{r.version}
            </Link>
            <ActivityChart counts={r.counts} max={highest} height={46} slots={r.counts.started.length || 120} />
            <span className="n">{running ? formatCount(r.active) : '?'}</span>
            <span className={r.withIncident ? 'n h' : 'n d'}>
              {r.withIncident ? formatCount(r.withIncident) : running ? '–' : '?'}
            </span>
            <MedianDuration process={r.id} tenant={r.tenant} />
          </li>
        ))}
      </ol>
      {rows.length > maxRows && (
        <Link className="others" href="/processes">
          {plural(rows.length - maxRows, 'more process', 'more processes')}
        </Link>
      )}
    </div>
  )
}

// MedianDuration shows the median duration of the last 100 completed instances.
function MedianDuration({ process, tenant }: { process: string; tenant: string }) {
  const { data } = useApi('searchProcessInstances', {
    body: {
      filter: { processDefinitionId: process, tenantId: tenant, state: 'COMPLETED' },
      sort: [{ field: 'endDate', order: 'DESC' }],
      page: { limit: 100 },
    },
  })
  const times = (data?.items ?? []).map((i) => Date.parse(i.endDate!) - Date.parse(i.startDate)).sort((a, b) => a - b)
  return (
    <span className="n d" title="Median duration of the last 100 completed instances">
      {times.length ? formatDuration(times[times.length >> 1]) : data ? '–' : '?'}
    </span>
  )
}
