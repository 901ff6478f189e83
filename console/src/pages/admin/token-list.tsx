import { useState } from 'react'
import { callApi, type Schemas } from '../../api/client'
import { useCatalog } from '../../api/identity'
import { completeList, useAll } from '../../api/list'
import { Timestamp } from '../../components/cells'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { serverNow } from '../../lib/clock'
import { formatEnum } from '../../lib/format'
import { entityHref } from './entity-kinds'
import { canManageCredentials, OptionalLink } from './layout'
import { resourceLabels } from './resources'
import { type NewToken, NewTokenDialog, TokenDialog } from './token-dialog'

type Token = Schemas['ApiTokenResult']

const describeAccess = ({ permissions, tenantIds }: Token) =>
  (permissions
    .map((p) => `${resourceLabels[p.resourceType]} ${p.resourceId}: ${p.permissionTypes.map(formatEnum).join(', ')}`)
    .join('; ') || 'All permissions of the owner') + (tenantIds.length ? `; only in ${tenantIds.join(', ')}` : '')

const revoke = ({ tokenId, name, username }: Token) =>
  confirmAction({
    action: 'Revoke',
    title: `Revoke the token ${name} of ${username}?`,
    effect: 'Programs that use it lose access immediately. This cannot be undone.',
    run: () => callApi('revokeApiToken', { path: { tokenId } }),
    success: 'Token revoked.',
  })

// TokenList lists, creates and revokes the API tokens of one user, or of all users.
export function TokenList({ username }: { username?: string }) {
  const query = useAll('searchApiTokens', {
    filter: { username },
    sort: [
      { field: 'username', order: 'ASC' },
      { field: 'name', order: 'ASC' },
    ],
  })
  const catalog = useCatalog()
  const [isCreating, setCreating] = useState(false)
  const [created, setCreated] = useState<NewToken>()
  return (
    <>
      <DataList
        label="API tokens"
        noun="token"
        list={completeList(query, query.data)}
        rowKey={(t) => t.tokenId}
        empty={false}
        actions={
          canManageCredentials(username) && (
            <button className="btn small primary" disabled={!catalog.data} onClick={() => setCreating(true)}>
              Create a token
            </button>
          )
        }
        columns={[
          !username && {
            header: 'Owner',
            className: 'truncate',
            cell: (t) => <OptionalLink href={entityHref('USER', t.username)}>{t.username}</OptionalLink>,
          },
          { header: 'Name', className: 'truncate', cell: (t) => <b>{t.name}</b> },
          { header: 'ID', className: 'mono', cell: (t) => t.tokenId },
          { header: 'Access', className: 'fill wraps', cell: describeAccess },
          { header: 'Created', cell: (t) => <Timestamp time={t.creationDate} /> },
          {
            header: 'Expires',
            cell: (t) => (
              <>
                <Timestamp time={t.expirationDate} />{' '}
                {Date.parse(t.expirationDate) < serverNow() && <span className="pill error">Expired</span>}
              </>
            ),
          },
          {
            header: 'Actions',
            className: 'num',
            cell: (t) =>
              canManageCredentials(t.username) && (
                <button className="btn small danger" aria-label={`Revoke ${t.name}`} onClick={() => revoke(t)}>
                  Revoke
                </button>
              ),
          },
        ]}
      />
      {isCreating && catalog.data && (
        <TokenDialog
          username={username}
          catalog={catalog.data}
          onCreated={setCreated}
          onClose={() => setCreating(false)}
        />
      )}
      {created && !isCreating && <NewTokenDialog token={created} onClose={() => setCreated(undefined)} />}
    </>
  )
}
