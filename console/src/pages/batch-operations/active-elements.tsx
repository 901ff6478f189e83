import { useQuery } from '@tanstack/react-query'
import { Link } from 'wouter'
import { callApi } from '../../api/client'
import { activeCountsByElement, useStatistics } from '../../api/element-statistics'
import type { Instance } from '../../api/instances'
import { elementName, useModel } from '../../api/process-model'
import { tenantQuery } from '../../api/tenant'
import { QueryStatus } from '../../components/query-status'
import { formatCount, plural } from '../../lib/format'

// maxVersions limits the process versions whose active elements are shown.
const maxVersions = 3

// useVersions returns one active instance of the batch operation per process definition, up to maxVersions + 1.
function useVersions(batch: string): Instance[] {
  const { data } = useQuery<Instance[]>({
    queryKey: ['live', 'versions', batch],
    queryFn: async ({ signal }) => {
      const results: Instance[] = []
      while (results.length <= maxVersions) {
        const others = results.length
          ? { processDefinitionKey: { $notIn: results.map((i) => i.processDefinitionKey) } }
          : {}
        const { items } = await callApi(
          'searchProcessInstances',
          { body: { filter: { batchOperationKey: batch, state: 'ACTIVE', ...others }, page: { limit: 1 } } },
          signal,
        )
        if (!items.length) break
        results.push(items[0])
      }
      return results
    },
  })
  return data ?? []
}

// ActiveElements shows the current elements of a batch operation's instances, by process version.
export function ActiveElements({ batch }: { batch: string }) {
  const versions = useVersions(batch)
  if (!versions.length) return null
  return (
    <section className="active-elements">
      <h2>Active instances by element</h2>
      {versions.slice(0, maxVersions).map((i) => (
        <Version
          key={i.processDefinitionKey}
          batch={batch}
          definition={i.processDefinitionKey}
          process={i.processDefinitionId}
          name={i.processDefinitionName || i.processDefinitionId}
          version={i.processDefinitionVersion}
          tenant={i.tenantId}
        />
      ))}
      {versions.length > maxVersions && (
        <p>
          <Link className="link" href={`/instances?batch=${batch}&state=active`}>
            Show instances of all versions
          </Link>
        </p>
      )}
    </section>
  )
}

interface VersionProps {
  batch: string
  definition: string
  process: string
  name: string
  version: number
  tenant: string
}

// Version shows the active elements of a batch operation's instances in one process version.
function Version({ batch, definition, process, name, version, tenant }: VersionProps) {
  const model = useModel(definition, process)
  const statistics = useStatistics([definition], { batchOperationKey: batch }, model)
  const elements = [...activeCountsByElement(statistics.data)]
    .map(([id, count]) => ({ id, count }))
    .sort((a, b) => b.count - a.count)
  const rest = elements.slice(5)
  return (
    <>
      <p className="muted">
        {name}, version {version}
      </p>
      <ul>
        {elements.slice(0, 5).map((s) => (
          <li key={s.id}>
            <Link
              className="truncate"
              href={
                `/processes/${encodeURIComponent(process)}?version=${version}` +
                `&at=${encodeURIComponent(s.id)}&batch=${batch}${tenantQuery(tenant, '&')}`
              }
            >
              {elementName(model, s.id)}
            </Link>
            <span>{formatCount(s.count)}</span>
          </li>
        ))}
        {rest.length > 0 && (
          <li>
            <span>{plural(rest.length, 'other element')}</span>
            <span>{formatCount(rest.reduce((sum, s) => sum + s.count, 0))}</span>
          </li>
        )}
      </ul>
      <QueryStatus query={statistics} subject="active elements" compact />
    </>
  )
}
