import { useLocation } from 'wouter'
import { useDecisionLogic } from '../../api/decisions'
import { likeQuery } from '../../api/filter-conditions'
import { useAll, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { DataList } from '../../components/data-list'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { QueryStatus } from '../../components/query-status'
import { SearchInput, useSearchText } from '../../components/search-input'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { usePageTitle } from '../../lib/page-title'
import { useUrlState } from '../../lib/url-state'
import { Drd } from './drd'
import { EvaluateForm } from './evaluate-form'
import { DecisionInstanceList } from './instance-list'
import './decisions.css'

// Decisions lists the deployed decisions, with the rules and instances of the selected decision.
export default function Decisions() {
  const [params] = useUrlState()
  const [, navigate] = useLocation()
  const text = useSearchText('name')
  const definitions = useList('searchDecisionDefinitions', {
    filter: { isLatestVersion: true },
    query: likeQuery(text),
    sort: [{ field: 'name', order: 'ASC' }],
    sortParam: 'decisionSort',
  })
  // The decision in the URL may not be among the loaded rows.
  const [id, tenantId] = ['decision', 'tenant'].map((name) => params.get(name) || undefined)
  const requested = useAll(
    'searchDecisionDefinitions',
    { filter: { isLatestVersion: true, decisionDefinitionId: id, tenantId } },
    !!id,
  )
  const selected = id ? requested.data?.[0] : definitions.items.at(0)
  const logicQuery = useDecisionLogic(selected?.decisionDefinitionKey, selected?.decisionDefinitionId)
  const logic = logicQuery.data
  const urlOf = (id: string, tenant: string) =>
    `/decisions?${new URLSearchParams({ decision: id, ...(text && { name: text }) })}${tenantQuery(tenant, '&')}`
  usePageTitle(selected?.name)
  return (
    <>
      <main className="decisions list-page">
        <div className="flex-row title">
          <h1>Decisions</h1>
          <span className="grow" />
          {can('createDeployment') && (
            <button className="btn" onClick={pickFilesToDeploy}>
              Deploy
            </button>
          )}
        </div>
        {definitions.data?.totalItems === 0 && !text && !definitions.error ? (
          <p className="card empty">
            <b>No decision is deployed.</b>
            {can('createDeployment') && 'Drop a DMN file here to deploy and evaluate it.'}
          </p>
        ) : (
          <div className="card master-detail">
            <DataList
              label="Decisions"
              noun="decision"
              className="master"
              hideHeader
              list={definitions}
              rowKey={(d) => d.decisionDefinitionKey}
              toolbar={<SearchInput label="Find a decision" param="name" />}
              columns={[
                {
                  header: 'Decision',
                  cell: (d) => (
                    <button
                      className="entry"
                      aria-pressed={d.decisionDefinitionKey === selected?.decisionDefinitionKey}
                      onClick={() => navigate(urlOf(d.decisionDefinitionId, d.tenantId), { replace: true })}
                    >
                      <b className="truncate">{d.name || d.decisionDefinitionId}</b>
                      <span className="faint">v{d.version}</span>
                      <small className="truncate">
                        {d.decisionRequirementsName}
                        {showsMultipleTenants() && `, ${d.tenantId}`}
                      </small>
                    </button>
                  ),
                },
              ]}
            />
            {id && !selected && (
              <QueryStatus query={requested} subject="the decision" empty={<b>Decision {id} not found.</b>} />
            )}
            {selected && (
              <div className="decision">
                <div className="flex-row head">
                  <h2>{selected.name || selected.decisionDefinitionId}</h2>
                  {!!logic?.requiredDecisions.length && (
                    <span className="muted">requires {logic.requiredDecisions.join(', ')}</span>
                  )}
                </div>
                <QueryStatus query={logicQuery} subject="the rules" />
                {logic && (
                  <Drd
                    graph={logic.graph}
                    currentId={selected.decisionDefinitionId}
                    hrefOf={(id) => urlOf(id, selected.tenantId)}
                  />
                )}
                {logic && (
                  <EvaluateForm
                    key={selected.decisionDefinitionKey}
                    definition={selected.decisionDefinitionKey}
                    tenant={selected.tenantId}
                    id={selected.decisionDefinitionId}
                    logic={logic}
                  />
                )}
                <h2>Decision instances</h2>
                <DecisionInstanceList
                  decisionDefinitionId={selected.decisionDefinitionId}
                  tenantId={selected.tenantId}
                />
              </div>
            )}
          </div>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
