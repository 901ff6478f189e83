import { Link } from 'wouter'
import type { Schemas } from '../../api/client'
import { useProcessList } from '../../api/process-list'
import { can } from '../../api/server-info'
import { showsMultipleTenants, tenantQuery } from '../../api/tenant'
import { DataList } from '../../components/data-list'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { FilterBox } from '../../components/filter-box'
import { ActivityStrip, Timeline } from '../../components/timeline'
import './modeler.css'

const editorUrl = (p: Schemas['ProcessDefinitionResult']) =>
  `/models/${encodeURIComponent(p.processDefinitionId)}${tenantQuery(p.tenantId)}`
const hasDraft = (p: Schemas['ProcessDefinitionResult']) =>
  `model-${p.processDefinitionId}${showsMultipleTenants() ? `?tenant=${p.tenantId}` : ''}` in localStorage

// Models lists the deployed processes, which can be opened in the editor.
export default function Models() {
  const { state, list } = useProcessList()
  return (
    <>
      <main className="models list-page">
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
        <DataList
          label="Models"
          noun="process"
          nouns="processes"
          list={list}
          rowKey={(p) => p.processDefinitionKey}
          rowHref={editorUrl}
          toolbar={<FilterBox state={state} />}
          actions={
            <Link className="link" href="/decisions">
              DMN files
            </Link>
          }
          empty={
            state.terms.length ? undefined : (
              <>
                <b>No process is deployed.</b>Drop BPMN, DMN or form files anywhere, or draw a process.
              </>
            )
          }
          columns={[
            {
              header: 'Name',
              sort: 'name',
              className: 'truncate',
              cell: (p) => (
                <Link href={editorUrl(p)}>
                  <b>{p.name || p.processDefinitionId}</b>
                </Link>
              ),
            },
            showsMultipleTenants() && { header: 'Tenant', sort: 'tenantId', cell: (p) => p.tenantId },
            { header: 'File', sort: 'resourceName', className: 'mono faint truncate', cell: (p) => p.resourceName },
            { header: 'Version', sort: 'version', className: 'num', cell: (p) => p.version },
            { header: 'Draft', cell: (p) => hasDraft(p) && <span className="pill wait">in this browser</span> },
          ]}
        />
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}
