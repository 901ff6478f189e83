import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { Operation } from '../../api/client'
import { useApi } from '../../api/query'
import { can } from '../../api/server-info'
import { useScrollToCurrentLink } from '../../components/navigation'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { formatTotal } from '../../lib/format'
import { AuditLog } from './audit-log'
import { Authorizations } from './authorizations'
import { Backups } from './backups'
import { Cluster } from './cluster'
import { DisabledUsers } from './disabled-users'
import { EntityDetails } from './entity-details'
import { entityKinds } from './entity-kinds'
import { EntityList } from './entity-list'
import { AdminSection } from './layout'
import { Listeners } from './listeners'
import { SessionList } from './session-list'
import { TokenList } from './token-list'
import { ClusterVariables } from './variables'
import './admin.css'

const Tokens = () => (
  <AdminSection title="API tokens">
    <TokenList />
  </AdminSection>
)

const Sessions = () => (
  <AdminSection title="Sessions">
    <SessionList />
  </AdminSection>
)

// sections lists the admin pages other than entity lists, with the operation that each requires.
const sections: { path: string; name: string; operation: Operation; page: () => ReactNode; showsCount?: boolean }[] = [
  {
    path: 'authorizations',
    name: 'Authorizations',
    operation: 'searchAuthorizations',
    page: Authorizations,
    showsCount: true,
  },
  // Every user can search their own tokens and sessions, so these pages require the permission to read users instead.
  { path: 'tokens', name: 'API tokens', operation: 'searchDisabledUsers', page: Tokens },
  { path: 'sessions', name: 'Sessions', operation: 'searchDisabledUsers', page: Sessions },
  { path: 'disabled-users', name: 'Disabled users', operation: 'searchDisabledUsers', page: DisabledUsers },
  {
    path: 'variables',
    name: 'Cluster variables',
    operation: 'searchClusterVariables',
    page: ClusterVariables,
    showsCount: true,
  },
  {
    path: 'listeners',
    name: 'Task listeners',
    operation: 'searchGlobalTaskListeners',
    page: Listeners,
    showsCount: true,
  },
  { path: 'log', name: 'Audit log', operation: 'searchAuditLogs', page: AuditLog },
  { path: 'backups', name: 'Backups', operation: 'listRuntimeBackups', page: Backups },
  { path: 'cluster', name: 'Cluster', operation: 'getTopology', page: Cluster },
]

// Admin shows the administration sections that the user has permission to read.
export default function Admin({ params }: { params: { area?: string; id?: string } }) {
  const entityPages = entityKinds.filter((k) => can(k.search))
  const otherPages = sections.filter((o) => can(o.operation))
  const area = params.area ?? entityPages[0]?.path ?? otherPages[0]?.path
  const kind = entityPages.find((k) => k.path === area)
  const Other = otherPages.find((o) => o.path === area)?.page
  const requested = [...entityKinds, ...sections].find((p) => p.path === area)
  const nav = useScrollToCurrentLink(area)
  return (
    <>
      <main className="admin">
        <nav ref={nav} aria-label="Administration">
          {entityPages.map((k) => (
            <NavEntry key={k.path} path={k.path} name={k.name} search={k.search} currentPath={area} />
          ))}
          {entityPages.length > 0 && <hr />}
          {otherPages.map((o) => (
            <NavEntry
              key={o.path}
              path={o.path}
              name={o.name}
              search={o.showsCount ? o.operation : undefined}
              currentPath={area}
            />
          ))}
        </nav>
        {kind && params.id ? (
          <EntityDetails key={`${kind.path} ${params.id}`} kind={kind} id={decodeURIComponent(params.id)} />
        ) : kind ? (
          <EntityList key={kind.path} kind={kind} />
        ) : Other ? (
          <Other />
        ) : (
          <AdminSection title={requested?.name ?? 'Page not found.'}>
            {requested && (
              <p className="empty failed" role="alert">
                <b>You do not have permission to see this page.</b>Ask an administrator for access. With OIDC, users are
                managed at the identity provider.
              </p>
            )}
          </AdminSection>
        )}
      </main>
      <Timeline>
        <ActivityStrip />
      </Timeline>
    </>
  )
}

// NavEntry links to an admin page and shows the item count of the search operation, if given.
function NavEntry({
  path,
  name,
  search,
  currentPath,
}: {
  path: string
  name: string
  search?: Operation
  currentPath?: string
}) {
  const { data } = useApi(
    (search ?? 'getTopology') as 'searchUsers',
    { body: { page: { limit: 1 } } },
    { enabled: !!search },
  )
  return (
    <Link href={`/admin/${path}`} aria-current={path === currentPath ? 'page' : undefined}>
      <span className="grow">{name}</span>
      {data && <span className="faint">{formatTotal(data.page)}</span>}
    </Link>
  )
}
