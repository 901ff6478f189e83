import { callApi, type Schemas } from '../../api/client'
import { completeList, useAll } from '../../api/list'
import { Timestamp } from '../../components/cells'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { entityHref } from './entity-kinds'
import { canManageCredentials, OptionalLink } from './layout'

const end = ({ sessionId, username, ipAddress }: Schemas['SessionResult']) =>
  confirmAction({
    action: 'End session',
    effect: `The browser of ${username} at ${ipAddress} is logged out.`,
    run: () => callApi('endSession', { path: { sessionId } }),
    success: 'Session ended.',
  })

const endAll = (username: string) =>
  confirmAction({
    action: 'End all sessions',
    effect: `Every browser of ${username} is logged out. API tokens stay valid.`,
    run: () => callApi('endUserSessions', { path: { username } }),
    success: 'Sessions ended.',
  })

// SessionList lists and ends the browser sessions of one user, or of all users.
export function SessionList({ username }: { username?: string }) {
  const query = useAll('searchSessions', { filter: { username }, sort: [{ field: 'creationDate', order: 'DESC' }] })
  return (
    <DataList
      label="Sessions"
      noun="session"
      list={completeList(query, query.data)}
      rowKey={(s) => s.sessionId}
      empty={false}
      actions={
        username &&
        !!query.data?.length &&
        canManageCredentials(username) && (
          <button className="btn small" onClick={() => endAll(username)}>
            End all sessions
          </button>
        )
      }
      columns={[
        !username && {
          header: 'User',
          className: 'truncate',
          cell: (s) => <OptionalLink href={entityHref('USER', s.username)}>{s.username}</OptionalLink>,
        },
        { header: 'Logged in', cell: (s) => <Timestamp time={s.creationDate} /> },
        { header: 'Address', className: 'mono', cell: (s) => s.ipAddress },
        { header: 'Browser', className: 'fill truncate', cell: (s) => <span title={s.userAgent}>{s.userAgent}</span> },
        {
          header: 'Actions',
          className: 'num',
          cell: (s) =>
            s.isCurrent ? (
              <span className="pill">This browser</span>
            ) : (
              canManageCredentials(s.username) && (
                <button className="btn small danger" onClick={() => end(s)}>
                  End session
                </button>
              )
            ),
        },
      ]}
    />
  )
}
