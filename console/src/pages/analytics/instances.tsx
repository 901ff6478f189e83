import type { ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import { type ReportRequest, type Selection, useSelectedInstances } from '../../api/analytics'
import type { InstanceFilter } from '../../api/instance-filter'
import type { Model } from '../../api/process-model'
import { Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { Dialog } from '../../components/dialog'
import { InstanceList } from '../../components/instance-list'
import { InstanceState } from '../../components/instance-state'
import { formatDuration } from '../../lib/format'
import { parseJson, toJson } from '../../lib/json'
import { useUrlState } from '../../lib/url-state'
import { narrow, type Requests } from './requests'

// Subset identifies the instances behind a number. It is the URL parameter "instances".
export interface Subset extends Selection {
  filter?: InstanceFilter // replaces the selection for instances that may not have finished
  bounds?: number[] // replaces the period
  anyDuration?: boolean // ignores the page's range of durations
  isBaseline?: boolean
}

// InstancesLink opens the instances behind a number.
export function InstancesLink({ subset, children }: { subset?: Subset; children: ReactNode }) {
  const [pathname] = useLocation()
  const [params] = useUrlState()
  if (!subset) return <>{children}</>
  params.set('instances', toJson(subset))
  return (
    <Link className="number" href={`${pathname}?${params}`} title="Show the instances">
      {children}
    </Link>
  )
}

function parseSubset(text: string): Subset | undefined {
  try {
    return parseJson(text) as Subset
  } catch {
    return undefined
  }
}

// InstancesDialog lists the subset that the URL names, if any.
export function InstancesDialog({ requests, model }: { requests: Requests; model?: Model }) {
  const [params, updateUrl] = useUrlState()
  if (!params.has('instances')) return null
  const subset = parseSubset(params.get('instances')!)
  const { filter, bounds, anyDuration, isBaseline, ...selection } = subset ?? {}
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
            filter={narrow(request.filter, { ...filter, processDefinitionId: request.process })}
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
