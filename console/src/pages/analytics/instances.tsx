import type { ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import { type Report, type ReportRequest, type Selection, useSelectedInstances } from '../../api/analytics'
import type { InstanceFilter } from '../../api/instance-filter'
import type { Model } from '../../api/process-model'
import { Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { Dialog } from '../../components/dialog'
import { InstanceList } from '../../components/instance-list'
import { InstanceState } from '../../components/instance-state'
import { formatCount, formatDuration } from '../../lib/format'
import { parseJson, toJson } from '../../lib/json'
import { useUrlState } from '../../lib/url-state'
import { narrow, narrowToActiveAt, type Requests, unfinished } from './requests'

// Subset identifies the instances behind a number. It is the URL parameter "instances".
export interface Subset extends Selection {
  filter?: InstanceFilter // replaces the selection for instances that may not have finished
  activeAt?: number // restricts filter to the instances that were active at this time
  bounds?: number[] // replaces the period
  anyDuration?: boolean // ignores the page's range of durations
  isBaseline?: boolean
}

// activeSubset identifies the instances that were active at a time, by default at the end of a report's period.
export const activeSubset = (r: Report, at = r.intervals.at(-1)!.to): Subset =>
  at > r.now ? { filter: unfinished } : { filter: {}, activeAt: at }

// useSubsets returns the functions that link to a subset and that open it.
export function useSubsets() {
  const [pathname, navigate] = useLocation()
  const [params] = useUrlState()
  const hrefOf = (subset: Subset) => {
    params.set('instances', toJson(subset))
    return `${pathname}?${params}`
  }
  return { hrefOf, open: (subset: Subset) => navigate(hrefOf(subset)) }
}

// InstancesLink opens the instances behind a number.
export function InstancesLink({ subset, children }: { subset?: Subset; children: ReactNode }) {
  const { hrefOf } = useSubsets()
  if (!subset) return <>{children}</>
  return (
    <Link className="number" href={hrefOf(subset)} title="Show the instances">
      {children}
    </Link>
  )
}

// CountLink shows a count with its noun, as a link unless it is 0.
export const CountLink = ({ count, noun, subset }: { count: number; noun: string; subset: Subset }) => (
  <InstancesLink subset={count ? subset : undefined}>
    {formatCount(count)} {noun}
  </InstancesLink>
)

function parseSubset(text: string): Subset | undefined {
  try {
    const subset = parseJson(text) as Subset
    return Number.isNaN(new Date(subset.activeAt ?? 0).getTime()) ? undefined : subset
  } catch {
    return undefined
  }
}

// InstancesDialog lists the subset that the URL names, if any.
export function InstancesDialog({ requests, model }: { requests: Requests; model?: Model }) {
  const [params, updateUrl] = useUrlState()
  if (!params.has('instances')) return null
  const subset = parseSubset(params.get('instances')!)
  const { filter, activeAt, bounds, anyDuration, isBaseline, ...selection } = subset ?? {}
  const request = isBaseline ? requests.baseline : requests.current
  const close = () => updateUrl({ instances: undefined })
  return (
    <Dialog wide title={isBaseline ? `Instances: ${requests.baselineName}` : 'Instances'} onClose={close}>
      <div className="analytics-instances">
        {!subset || !request ? (
          <p className="empty failed" role="alert">
            <b>The link is incomplete.</b>Close this dialog and select the number again.
          </p>
        ) : filter ? (
          <InstanceList
            filter={narrow(activeAt ? narrowToActiveAt(request.filter, activeAt) : request.filter, {
              ...filter,
              processDefinitionId: request.process,
            })}
            processId={request.process}
            noun="instance"
            names={model?.names}
          />
        ) : (
          <FinishedInstances
            request={{ ...request, bounds: bounds ?? request.bounds, ...(anyDuration && { duration: undefined }) }}
            selection={selection}
          />
        )}
      </div>
      <div className="dialog-actions">
        <button className="btn" onClick={close}>
          Close
        </button>
      </div>
    </Dialog>
  )
}

const FinishedInstances = ({ request, selection }: { request: ReportRequest; selection: Selection }) => (
  <DataList
    label="Finished instances"
    noun="instance"
    exportsVariables
    summary=", slowest first"
    list={useSelectedInstances(request, selection)}
    rowKey={(i) => i.key}
    rowHref={(i) => `/instances/${i.key}`}
    columns={[
      { header: 'Instance', cell: (i) => <Link href={`/instances/${i.key}`}>{i.businessId ?? i.key}</Link> },
      {
        header: 'State',
        cell: (i) => (i.state ? <InstanceState instance={{ state: i.state, hasIncident: false }} /> : 'Deleted'),
      },
      { header: 'Version', cell: (i) => i.processDefinitionVersion },
      { header: 'Started', cell: (i) => <Timestamp time={i.startDate} /> },
      { header: 'Finished', cell: (i) => <Timestamp time={i.endDate} /> },
      { header: 'Duration', className: 'num', cell: (i) => formatDuration(i.duration) },
    ]}
  />
)
