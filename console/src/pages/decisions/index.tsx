import { useLocation } from 'wouter'
import { useDecisionLogic } from '../../api/decisions'
import { completeList, useAll } from '../../api/list'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { DataList } from '../../components/data-list'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { QueryStatus } from '../../components/query-status'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { usePageTitle } from '../../lib/page-title'
import { useUrlState } from '../../lib/url-state'
import { Drd } from './drd'
import { EvaluateForm } from './evaluate-form'
import { DecisionInstanceList } from './instance-list'
import './decisions.css'

// Decisions lists the deployed decisions, with the rules and instances of the selected decision.
export default function Decisions() {
  const [params, updateUrl] = useUrlState()
  const [, navigate] = useLocation()
  // The API cannot search decisions by a part of their name, so all of them are loaded.
  const definitions = useAll('searchDecisionDefinitions', {
    filter: { isLatestVersion: true },
    sort: [{ field: 'name', order: 'ASC' }],
  })
  const [id, tenant, text] = ['decision', 'tenant', 'name'].map((name) => params.get(name) ?? '')
  const matching = definitions.data?.filter((d) =>
    `${d.name} ${d.decisionDefinitionId}`.toLowerCase().includes(text.toLowerCase()),
  )
  const selected = id
    ? definitions.data?.find((d) => d.decisionDefinitionId === id && (!tenant || d.tenantId === tenant))
    : matching?.[0]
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
        {definitions.data?.length === 0 && !definitions.error ? (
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
              list={completeList(definitions, matching)}
              rowKey={(d) => d.decisionDefinitionKey}
              toolbar={
                <input
                  className="input"
                  aria-label="Find a decision"
                  placeholder="Find a decision"
                  maxLength={200}
                  value={text}
                  onInput={(e) => updateUrl({ name: e.currentTarget.value || undefined })}
                />
              }
              columns={[
                {
                  header: 'Decision',
                  cell: (d) => (
                    <button
                      className="entry"
                      aria-pressed={d === selected}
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
            {id && definitions.data && !selected && (
              <p className="empty">
                <b>Decision {id} not found.</b>
              </p>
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
