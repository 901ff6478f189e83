import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { useConsoleStatistics } from '../../api/console-statistics'
import { useStatistics } from '../../api/element-statistics'
import { type InstanceFilter, instanceFilterModel, parseInput } from '../../api/instance-filter'
import { useAll } from '../../api/list'
import { elementName, useModel } from '../../api/process-model'
import { useApi } from '../../api/query'
import { sum } from '../../api/series'
import { can, serverInfo } from '../../api/server-info'
import { tenantQuery, useTenant } from '../../api/tenant'
import { type FilterState, useFilter } from '../../api/use-filter'
import { useVersionsOf } from '../../api/versions'
import { StateLabel } from '../../components/cells'
import { Diagram, ModelStatus } from '../../components/diagram'
import { FilterBox } from '../../components/filter-box'
import { InstanceList } from '../../components/instance-list'
import { LoadingPage, MessagePage } from '../../components/message-page'
import { usePageActions } from '../../components/page-actions'
import { canRetryAll, confirmRetryAll } from '../../components/retry'
import { SavedFilters } from '../../components/saved-filters'
import { StartDialog } from '../../components/start-dialog'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { findTimeRange, type Term, termValues, timeRangeTerm, withoutKinds } from '../../lib/filter-terms'
import { formatCount, formatEnum, formatTotal, plural } from '../../lib/format'
import { usePageTitle } from '../../lib/page-title'
import { useUrlState } from '../../lib/url-state'
import { confirmDeleteVersion } from './delete-version'
import { ElementRanking } from './element-ranking'
import { buildHeatmap } from './heatmap'
import './processes.css'

// Process shows the diagram, statistics and filtered instance list of one process.
export default function Process({ params }: { params: { id: string } }) {
  const id = decodeURIComponent(params.id)
  const [query, updateUrl] = useUrlState()
  const [starting, setStarting] = useState(false)
  const state: FilterState<InstanceFilter> = useFilter({
    ...instanceFilterModel,
    parse: (text): Term[] => parseInput(text, model?.names ?? {}),
  })
  const { terms, setTerms } = state
  const show = (['time', 'incidents'] as const).find((metric) => metric === query.get('show')) ?? 'counts'

  const valuesOf = (kind: string) => termValues(terms, kind)
  const tenants = valuesOf('tenant') // several tenants may have a process with this ID
  const tenant = tenants.length === 1 ? tenants[0] : undefined
  const chosenTenant = useTenant()
  const versionsQuery = useVersionsOf(id, tenant)
  const versions = versionsQuery.data
  const numbers = valuesOf('version').map(Number)
  const selectedVersion = numbers.length === 1 ? numbers[0] : 0
  const matching = versions?.filter((d) => !numbers.length || numbers.includes(d.version)) ?? []
  const showsAllVersions = !selectedVersion && (versions?.length ?? 0) > 1
  const definition =
    versions?.find((d) => d.version === selectedVersion) ?? versions?.find((d) => d.state === 'ACTIVE') ?? versions?.[0]
  const spansTenants = new Set(versions?.map((d) => d.tenantId)).size > 1
  const deleted = !!definition && definition.state !== 'ACTIVE'
  const key = definition?.processDefinitionKey
  const model = useModel(key, id)
  const conditions = withoutKinds(terms, 'version')
  const { filter: compiled, error: syntaxError } = state
  const missingVersion = versions && numbers.find((n) => !matching.some((d) => d.version === n))
  const otherProcess = valuesOf('process').find((other) => other !== id)
  const error =
    syntaxError ||
    (missingVersion ? `Process ${id} has no version ${missingVersion}.` : '') ||
    (otherProcess && `This page shows only process ${id}. Remove the condition "process ${otherProcess}".`)
  const definitionFilter = showsAllVersions
    ? { processDefinitionId: id, tenantId: tenant }
    : { processDefinitionKey: key }
  const { processDefinitionId: _id, processDefinitionVersion, ...instanceFields } = compiled ?? {}
  const filter = { ...definitionFilter, ...instanceFields, ...(showsAllVersions && { processDefinitionVersion }) }

  const countOnly = { page: { limit: 1 } }
  const running = useAll('getProcessDefinitionInstanceVersionStatistics', {
    filter: { processDefinitionId: id },
    byOffset: true,
  }).data?.filter((v) => (showsAllVersions ? !tenant || v.tenantId === tenant : v.processDefinitionKey === key))
  const incidentCount = sum(running?.map((v) => v.activeInstancesWithIncidentCount) ?? [])
  const ended = useApi(
    'searchProcessInstances',
    { body: { filter: { ...definitionFilter, state: { $in: ['COMPLETED', 'TERMINATED'] } }, ...countOnly } },
    { enabled: !!key },
  ).data?.page
  const suspended = useConsoleStatistics(
    'instances-by-process',
    key ? { ...definitionFilter, state: 'SUSPENDED' } : undefined,
  ).data
  const suspendedCount = sum(suspended?.map((row) => row.instances) ?? [])
  const unfinishedCount = incidentCount + sum(running?.map((v) => v.activeInstancesWithoutIncidentCount) ?? [])
  const all = useApi('searchProcessInstances', { body: { filter: definitionFilter, ...countOnly } }, { enabled: !!key })
    .data?.page
  const { elementId: _, elementInstanceState: __, ...rest } = instanceFields
  const counted = showsAllVersions ? matching.map((d) => d.processDefinitionKey) : key ? [key] : []
  const statisticsQuery = useStatistics(error ? [] : counted, rest, model)
  const durationsQuery = useConsoleStatistics(
    'element-durations',
    show === 'time' && key && !error ? filter : undefined,
  )
  const statistics = statisticsQuery.data ?? []
  const durations = durationsQuery.data ?? []
  const { markers, badges } = buildHeatmap(show, statistics, durations, model)

  const name = definition?.name || id
  const noun = model?.noun ?? 'instance'
  const at = terms.find((t) => t.kind === 'at')?.value
  const select = (version: string) => {
    const d = versions?.find((v) => v.processDefinitionKey === version)
    setTerms(
      d
        ? [
            { kind: 'version', value: String(d.version) },
            ...(spansTenants ? [{ kind: 'tenant', value: d.tenantId }] : []),
            ...conditions,
          ]
        : conditions,
    )
  }
  const [, navigate] = useLocation()
  usePageTitle(name)
  const retryAll = () => void confirmRetryAll(filter, noun)
  usePageActions(name, [
    ...(incidentCount && !error && canRetryAll()
      ? [{ text: `Retry ${noun}s`, note: 'in this list', run: retryAll }]
      : []),
    ...statistics
      .filter((s) => s.active + s.incidents > 0)
      .map((s) => ({
        text: `Show ${plural(s.active + s.incidents, noun)}`,
        note: `at ${elementName(model, s.elementId)}`,
        run: () => setTerms([...withoutKinds(terms, 'at'), { kind: 'at', value: s.elementId }]),
      })),
    ...(can('createProcessInstance')
      ? [{ text: `Start ${/^[aeio]/.test(noun) ? 'an' : 'a'} ${noun}`, run: () => setStarting(true) }]
      : []),
  ])

  if (versions && !versions.length) {
    return (
      <MessagePage title={`Process ${id} not found.`} link={['/processes', 'All processes']}>
        It was never deployed here, or it was deleted.
        {(tenant || chosenTenant) && ' It may belong to a different tenant.'}
      </MessagePage>
    )
  }
  if (!versions) return <LoadingPage query={versionsQuery} subject="the process" />
  const inVersionMenu = selectedVersion && !error ? terms.filter((t) => t.kind === 'version') : []
  const shown = terms.filter((t) => !inVersionMenu.includes(t))
  const tools = (
    <>
      <FilterBox
        state={{ ...state, terms: shown, setTerms: (next) => setTerms([...inVersionMenu, ...next]) }}
        names={model?.names}
      />
      <SavedFilters />
    </>
  )
  return (
    <>
      <main className="process">
        <div className="title">
          <h1 className="truncate">{name}</h1>
          <select
            className="btn small"
            aria-label="Version"
            value={showsAllVersions ? '' : (key ?? '')}
            onChange={(e) => select(e.currentTarget.value)}
          >
            {(versions?.length ?? 0) > 1 && <option value="">All versions{spansTenants && ', all tenants'}</option>}
            {versions?.map((v) => (
              <option key={v.processDefinitionKey} value={v.processDefinitionKey}>
                Version {v.version}
                {v.versionTag ? `, ${v.versionTag}` : ''}
                {spansTenants && `, ${v.tenantId}`}
                {v.state !== 'ACTIVE' && `, ${formatEnum(v.state)}`}
              </option>
            ))}
          </select>
          <div className="sum">
            {definition?.state === 'DRAINING' && (
              <span className="pill wait">Draining: deleted when its last instance ends</span>
            )}
            {running && suspended && (
              <StateLabel status={['run', `${formatCount(Math.max(0, unfinishedCount - suspendedCount))} active`]} />
            )}
            {suspendedCount > 0 && <StateLabel status={['wait', `${formatCount(suspendedCount)} suspended`]} />}
            {incidentCount > 0 && <StateLabel status={['error', `${formatCount(incidentCount)} with an incident`]} />}
            {!!ended?.totalItems && <StateLabel status={['done', `${formatTotal(ended)} finished`]} />}
          </div>
          <span className="grow" />
          {definition && !showsAllVersions && !deleted && can('deleteResource') && (
            <button className="btn plain" onClick={() => confirmDeleteVersion(definition, versions, navigate)}>
              Delete version
            </button>
          )}
          {serverInfo.hasConsoleRoutes && can('searchProcessInstances') && (
            <Link className="btn" href={`/analytics/${encodeURIComponent(id)}${tenantQuery(tenant)}`}>
              Analytics
            </Link>
          )}
          {can('createDeployment') && (
            <Link className="btn" href={`/models/${encodeURIComponent(id)}${tenantQuery(definition?.tenantId)}`}>
              Edit model
            </Link>
          )}
          {can('createProcessInstance') && !deleted && (
            <button className="btn primary" onClick={() => setStarting(true)}>
              Start
            </button>
          )}
        </div>
        <div className="card diagram-panel">
          <div className="canvas">
            {!model && <ModelStatus definition={key} />}
            {model && (
              <Diagram
                xml={model.xml}
                label={name}
                markers={markers}
                badges={badges}
                selected={at}
                onSelect={(element) =>
                  setTerms(
                    element in model.names && element !== at
                      ? [...withoutKinds(terms, 'at'), { kind: 'at', value: element }]
                      : withoutKinds(terms, 'at'),
                  )
                }
              />
            )}
            <div className="segmented" role="group" aria-label="Diagram metric">
              {(['counts', 'time', 'incidents'] as const).map((s) => (
                <button
                  key={s}
                  aria-pressed={s === show}
                  onClick={() => updateUrl({ show: s === 'counts' ? undefined : s })}
                >
                  {{ counts: 'Active', time: 'Duration', incidents: 'Incidents' }[s]}
                </button>
              ))}
            </div>
          </div>
          {!error && (
            <ElementRanking
              metric={show}
              query={show === 'time' ? durationsQuery : statisticsQuery}
              statistics={statistics}
              durations={durations}
              name={(element) => elementName(model, element)}
              noun={noun}
              onSelect={(element) => setTerms([...withoutKinds(terms, 'at'), { kind: 'at', value: element }])}
            />
          )}
        </div>
        {key && (
          <InstanceList
            filter={filter}
            filterError={error}
            unfilteredCount={all?.hasMoreTotalItems ? undefined : all?.totalItems}
            processId={id}
            noun={noun}
            names={model?.names}
            definition={model && !showsAllVersions ? { key, id, model } : undefined}
            toolbar={tools}
          />
        )}
      </main>
      <Timeline>
        <ActivityStrip
          process={id}
          tenant={tenant}
          name={name}
          note={definition && !showsAllVersions ? `v${definition.version}` : undefined}
          range={findTimeRange(terms)}
          onRangeChange={(s) =>
            setTerms(
              s ? [...withoutKinds(terms, 'started'), timeRangeTerm('started', s)] : withoutKinds(terms, 'started'),
            )
          }
        />
      </Timeline>

      {starting && (
        <StartDialog
          process={id}
          definition={selectedVersion ? key : undefined}
          tenant={selectedVersion || tenant ? definition?.tenantId : undefined}
          onClose={() => setStarting(false)}
        />
      )}
    </>
  )
}
