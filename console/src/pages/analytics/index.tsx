import { useState } from 'react'
import { Link } from 'wouter'
import { type Report, type ReportRequest, useReport } from '../../api/analytics'
import { type InstanceFilter, parseInput } from '../../api/instance-filter'
import { useModel } from '../../api/process-model'
import { tenantQuery, useTenant } from '../../api/tenant'
import { type FilterState, useFilter } from '../../api/use-filter'
import { useVersionsOf } from '../../api/versions'
import { LoadingPage, MessagePage } from '../../components/message-page'
import { QueryStatus } from '../../components/query-status'
import { withBasePath } from '../../lib/base-path'
import { serverNow } from '../../lib/clock'
import { type Term, termValues } from '../../lib/filter-terms'
import { formatDateTime, formatDuration } from '../../lib/format'
import { toJson } from '../../lib/json'
import { usePageTitle } from '../../lib/page-title'
import { useUrlState } from '../../lib/url-state'
import { Bottlenecks } from './bottlenecks'
import { Ages, DurationHistogram, DurationTrend, Volume } from './charts'
import { Controls } from './controls'
import { Drivers } from './drivers'
import { OpenIncidents, ResolvedIncidents } from './incidents'
import { InstancesDialog } from './instances'
import { between, buildRequests, filterModel, narrow, type Requests } from './requests'
import { Rules } from './rules'
import { Tiles } from './tiles'
import { UserTasks } from './user-tasks'
import { Variants } from './variants'
import './analytics.css'

// Analytics shows where one process is slow, and why.
export default function Analytics({ params }: { params: { id: string } }) {
  const id = decodeURIComponent(params.id)
  const [query] = useUrlState()
  const [now, setNow] = useState(() => Math.round(serverNow()))
  const state: FilterState<InstanceFilter> = useFilter<InstanceFilter>({
    ...filterModel,
    parse: (text): Term[] => parseInput(text, model?.names ?? {}),
  })
  const requests = buildRequests(id, query, state.terms, now)
  const current = useReport(requests.current, now)
  const compared = useReport(requests.baseline, now)

  const versions = useVersionsOf(id)
  const allows = (kind: string, value: string) => !query.has(kind) || termValues(state.terms, kind).includes(value)
  const definition =
    versions.data?.find((d) => allows('version', String(d.version)) && allows('tenant', d.tenantId)) ??
    versions.data?.[0]
  const model = useModel(definition?.processDefinitionKey, id)
  const title = `Analytics: ${definition?.name || id}`
  usePageTitle(title)
  if (!versions.data) return <LoadingPage query={versions} subject="the process" />
  if (!definition)
    return (
      <MessagePage title={`Process ${id} not found.`} link={['/processes', 'All processes']}>
        It was never deployed here, it was deleted, or you do not have permission to see it.
      </MessagePage>
    )

  const { current: request, baselineName } = requests
  const baseline = compared.data && hasInstances(compared.data) ? compared.data : undefined
  const analysis = request && current.data && { request, report: current.data, baseline, baselineName, model }
  return (
    <main className="analytics">
      <div className="flex-row full-width">
        <h1 className="truncate">{title}</h1>
        <span className="grow" />
        {analysis && <Downloads {...analysis.request} />}
        <Link className="btn" href={`/processes/${encodeURIComponent(id)}${tenantQuery(query.get('tenant') ?? '')}`}>
          Open process
        </Link>
        <button className="btn" onClick={() => setNow(Math.max(now + 1, Math.round(serverNow())))}>
          Refresh
        </button>
      </div>
      <Controls state={state} definitions={versions.data} names={model?.names} />
      <div className="full-width">
        {requests.error ? (
          <p className="empty failed" role="alert">
            <b>The filter is invalid.</b>
            {requests.error}
          </p>
        ) : (
          <QueryStatus query={current} subject="analytics" />
        )}
        {analysis && <Coverage report={analysis.report} baseline={compared.data} requests={requests} />}
        {analysis && requests.baseline && <QueryStatus compact query={compared} subject="the comparison" />}
      </div>
      {analysis && (
        <>
          <Tiles {...analysis} />
          <Volume {...analysis} />
          <Ages {...analysis} />
          <DurationHistogram {...analysis} />
          <DurationTrend {...analysis} />
          <Bottlenecks
            {...analysis}
            definition={{ key: definition.processDefinitionKey, version: definition.version }}
          />
          <Variants {...analysis} />
          <Drivers {...analysis} />
          <UserTasks {...analysis} />
          <ResolvedIncidents {...analysis} />
          <OpenIncidents {...analysis} />
          <Rules {...analysis} tenantId={definition.tenantId} />
        </>
      )}
      <InstancesDialog requests={requests} model={model} />
    </main>
  )
}

const hasInstances = (report: Report) => report.intervals.some((i) => i.started || i.finished || i.active)

// Downloads links to the event logs of the matching instances that finished in the period.
function Downloads({ process, filter, bounds }: ReportRequest) {
  const tenantId = useTenant() // a download cannot send the tenant header
  const matches = narrow(filter, { endDate: between(bounds[0], bounds.at(-1)!), ...(tenantId && { tenantId }) })
  return ['csv', 'xes'].map((format) => (
    <a
      key={format}
      download
      className="btn plain"
      title="The matching instances that finished in the period, of any duration"
      href={withBasePath(
        `/console/export/event-log?${new URLSearchParams({ process, format, filter: toJson(matches) })}`,
      )}
    >
      Event log ({format.toUpperCase()})
    </a>
  ))
}

// Coverage says which instances the figures include, and which are missing.
function Coverage({ report, baseline, requests }: { report: Report; baseline?: Report; requests: Requests }) {
  const truncated = Object.keys(report.truncated).filter((part) => report.truncated[part])
  return (
    <p className="analytics-coverage">
      <span>As of {formatDateTime(report.now)}.</span>
      {baseline && (
        <span>
          Compared with: {requests.baselineName}
          {!hasInstances(baseline) && ', which has no instances'}.
        </span>
      )}
      {requests.current?.duration && <span>The duration range does not apply to started and active instances.</span>}
      <Retention report={report} baseline={baseline} />
      {truncated.length > 0 && (
        <span className="wait">There are too many {truncated.join(' and ')} to count them all. Narrow the filter.</span>
      )}
    </p>
  )
}

// Retention says where history retention cuts off the data. A called instance has the retention of its root's process,
// which cannot be determined once the instance is removed.
function Retention({ report, baseline }: { report: Report; baseline?: Report }) {
  const { now, retention, rootRetentions } = report
  const dependsOnRoot = rootRetentions.length > 1
  const isCut = (r?: Report) => r && now - retention > r.intervals[0].from
  const incomplete = isCut(report) ? 'This period' : isCut(baseline) ? 'The previous period' : ''
  return (
    <>
      {retention > 0 && (
        <span className={incomplete && 'wait'}>
          History retention ({formatDuration(retention)}) removes {dependsOnRoot && 'directly started '}instances that
          finished before {formatDateTime(now - retention)}.
          {incomplete && ` ${incomplete} ${dependsOnRoot ? 'may be' : 'is'} incomplete.`}
        </span>
      )}
      {dependsOnRoot && (
        <span>
          Instances started by a call activity have the retention of their root process, which can be as short as{' '}
          {formatDuration(rootRetentions.find((age) => age > 0)!)}.
        </span>
      )}
    </>
  )
}
