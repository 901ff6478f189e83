import { Link, useLocation } from 'wouter'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { plural } from '../../lib/format'
import './modeler.css'

// Models lists the deployed BPMN and DMN resources.
export default function Models() {
  const [, navigate] = useLocation()
  const processes = useApi('searchProcessDefinitions', {
    body: { filter: { isLatestVersion: true }, sort: [{ field: 'name', order: 'ASC' }], page: { limit: 2000 } },
  }).data
  const decisions = useApi('searchDecisionRequirements', {
    body: { sort: [{ field: 'decisionRequirementsName', order: 'ASC' }], page: { limit: 2000 } },
  }).data
  const latest = Object.values(
    Object.fromEntries(
      (decisions?.items ?? [])
        .sort((a, b) => a.version - b.version)
        .map((d) => [`${d.tenantId} ${d.decisionRequirementsId}`, d]),
    ),
  )
  const drafts = Object.keys(localStorage)
    .filter((k) => k.startsWith('model-'))
    .map((k) => k.slice(6))
  return (
    <>
      <main className="models">
        <div className="flex-row title">
          <h1>Modeler</h1>
          <span className="grow" />
          {can('createDeployment') && (
            <button className="btn" onClick={pickFilesToDeploy}>
              Deploy files
            </button>
          )}
          <Link className="btn primary" href="/models/new">
            New process
          </Link>
        </div>
        {processes && !processes.items.length && !latest.length ? (
          <p className="card empty">
            <b>Nothing is deployed.</b>Drop BPMN, DMN or form files anywhere, or draw a process.
          </p>
        ) : (
          <div className="card">
            <table className="grid">
              <thead>
                <tr>
                  <th>Name</th>
                  <th>Kind</th>
                  <th>File</th>
                  <th className="num">Version</th>
                  <th>
                    <span className="faint">Draft</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {processes?.items.map((p) => (
                  <tr
                    key={p.processDefinitionKey}
                    data-row
                    onClick={() =>
                      navigate(`/models/${encodeURIComponent(p.processDefinitionId)}${tenantQuery(p.tenantId)}`)
                    }
                  >
                    <td className="truncate">
                      <Link href={`/models/${encodeURIComponent(p.processDefinitionId)}${tenantQuery(p.tenantId)}`}>
                        <b>{p.name || p.processDefinitionId}</b>
                      </Link>
                      {showsMultipleTenants() && <span className="faint"> {p.tenantId}</span>}
                    </td>
                    <td>process</td>
                    <td className="mono faint truncate">{p.resourceName}</td>
                    <td className="num">{p.version}</td>
                    <td>
                      {drafts.includes(
                        p.processDefinitionId + (showsMultipleTenants() ? `?tenant=${p.tenantId}` : ''),
                      ) && <span className="pill wait">in this browser</span>}
                    </td>
                  </tr>
                ))}
                {latest.map((d) => (
                  <tr key={d.decisionRequirementsKey} data-row onClick={() => navigate('/decisions')}>
                    <td className="truncate">
                      <Link href="/decisions">
                        <b>{d.decisionRequirementsName}</b>
                      </Link>
                      {showsMultipleTenants() && <span className="faint"> {d.tenantId}</span>}
                    </td>
                    <td>decisions</td>
                    <td className="mono faint truncate">{d.resourceName}</td>
                    <td className="num">{d.version}</td>
                    <td />
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
        )}
        {processes && (
          <p className="faint">
            {plural(processes.page.totalItems, 'process', 'processes')}, {plural(latest.length, 'DMN file')}
          </p>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
