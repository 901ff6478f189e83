import { Link } from 'wouter'
import { type IncidentGroup, useConsoleStatistics } from '../../api/console-statistics'
import { compileTerms } from '../../api/filter-model'
import { causeTerms, causeUrl, describeCause, incidentFilterModel } from '../../api/incident-filter'
import type { Incident } from '../../api/incidents'
import { elementInstanceUrl, useInstancesOf } from '../../api/instances'
import { completeList, useList, useSortedList } from '../../api/list'
import { useFilter } from '../../api/use-filter'
import { StateLabel, Timestamp } from '../../components/cells'
import { DataList } from '../../components/data-list'
import { FilterBox } from '../../components/filter-box'
import { canRetryAll, confirmRetryAll, confirmRetryIncidents } from '../../components/retry'
import { SavedFilters } from '../../components/saved-filters'
import { keyCondition, useSelection } from '../../components/selection'
import { SortSelect } from '../../components/sort-select'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { termValues, withoutKinds } from '../../lib/filter-terms'
import { formatCount, formatEnum, formatRoughDuration, formatTotal } from '../../lib/format'
import { useNow } from '../../lib/use-now'
import './incidents.css'

const causeOrders = {
  '-incidents': 'Most incidents',
  '-since': 'Newest first',
  since: 'Oldest first',
  process: 'Process',
}

// Incidents lists incidents next to their causes. Without a state condition, it shows the open ones.
export default function Incidents() {
  const state = useFilter(incidentFilterModel)
  const { terms, filter } = state
  const list = useList('searchIncidents', {
    filter,
    filterError: state.error,
    sort: [{ field: 'creationTime', order: 'DESC' }],
  })
  const selection = useSelection(list)
  const instances = useInstancesOf(list.visibleItems)
  const now = useNow(5000)

  // The other causes stay visible while one is selected.
  const isCauseSelected = ['process', 'element', 'type'].every((kind) => termValues(terms, kind).length === 1)
  const otherTerms = withoutKinds(terms, 'process', 'element', 'type', 'tenant')
  const groups = useConsoleStatistics(
    'incident-groups',
    filter && isCauseSelected ? compileTerms(incidentFilterModel, otherTerms).filter : filter,
  )
  const causes = useSortedList(
    completeList(groups, groups.data),
    { incidents: (g) => g.incidents, since: (g) => g.oldestAt, process: (g) => g.processName || g.processDefinitionId },
    'causeSort',
  )
  const current = groups.data?.find((g) => causeTerms(g).every((t) => termValues(terms, t.kind).includes(t.value)))
  const groupOf = (i: Incident) =>
    groups.data?.find(
      (g) =>
        g.processDefinitionId === i.processDefinitionId && g.tenantId === i.tenantId && g.elementId === i.elementId,
    )
  const instanceName = (i: Incident) => instances[i.processInstanceKey]?.businessId || i.processInstanceKey
  const isRetryable = filter?.state === 'ACTIVE' && !!list.data?.totalItems
  const retrySelected = () =>
    confirmRetryIncidents({ ...filter, incidentKey: keyCondition(selection) }, selection.clear)
  return (
    <>
      <main className="incidents list-page">
        <div className="flex-row title">
          <h1 className="grow">Incidents</h1>
          {canRetryAll() && (
            <button
              className="btn primary"
              disabled={!isRetryable}
              onClick={() => (terms.length ? confirmRetryIncidents(filter!) : confirmRetryAll({}))}
            >
              Retry {terms.length ? 'these' : 'all'} {isRetryable && formatTotal(list.data!)}
            </button>
          )}
        </div>
        <div className="card master-detail">
          <DataList
            label="Causes"
            noun="cause"
            className="master"
            hideHeader
            list={{ ...causes, filterError: state.error }}
            actions={<SortSelect list={causes} orders={causeOrders} />}
            rowKey={causeUrl}
            empty={false}
            columns={[
              {
                header: 'Cause',
                cell: (g) => (
                  <Cause
                    group={g}
                    isSelected={g === current}
                    onClick={() => state.setTerms([...otherTerms, ...(g === current ? [] : causeTerms(g))])}
                  />
                ),
              },
            ]}
          />
          <DataList
            label="Incidents"
            noun="incident"
            className=""
            list={list}
            rowKey={(i) => i.incidentKey}
            rowLabel={instanceName}
            rowHref={elementInstanceUrl}
            toolbar={
              <>
                <FilterBox state={state} />
                <SavedFilters />
              </>
            }
            selection={canRetryAll() ? selection : undefined}
            selectionActions={
              <button className="btn small" disabled={!isRetryable} onClick={retrySelected}>
                Retry selected
              </button>
            }
            empty={
              terms.length ? undefined : (
                <>
                  <b>No open incidents.</b>Failed jobs and expression errors appear here.
                </>
              )
            }
            columns={[
              {
                header: 'Instance',
                sort: 'processInstanceKey',
                className: 'truncate',
                cell: (i) => (
                  <Link href={elementInstanceUrl(i)}>
                    <b>{instanceName(i)}</b>
                  </Link>
                ),
              },
              {
                header: 'Process',
                sort: 'processDefinitionId',
                className: 'truncate',
                cell: (i) => groupOf(i)?.processName || i.processDefinitionId,
              },
              {
                header: 'Element',
                sort: 'elementId',
                className: 'truncate',
                cell: (i) => groupOf(i)?.elementName || i.elementId,
              },
              {
                header: 'Error message',
                className: 'truncate fill',
                cell: (i) => (
                  <span title={i.errorMessage}>
                    <StateLabel
                      status={[i.state === 'ACTIVE' ? 'error' : 'done', i.errorMessage || formatEnum(i.errorType)]}
                    />
                  </span>
                ),
              },
              { header: 'Created', sort: 'creationTime', cell: (i) => <Timestamp time={i.creationTime} /> },
              {
                header: 'Age',
                className: 'num',
                cell: (i) =>
                  i.state === 'ACTIVE' ? formatRoughDuration(now - Date.parse(i.creationTime)) : formatEnum(i.state),
              },
            ]}
          />
        </div>
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}

function Cause({ group, isSelected, onClick }: { group: IncidentGroup; isSelected: boolean; onClick: () => void }) {
  const { title, place, details } = describeCause(group)
  return (
    <button className="entry" aria-pressed={isSelected} onClick={onClick}>
      <b className="truncate">{title}</b>
      <span>{formatCount(group.incidents)}</span>
      <small className="truncate">{place}</small>
      {details && <small className="truncate mono">{details}</small>}
    </button>
  )
}
