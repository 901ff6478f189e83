import { Redirect } from 'wouter'
import { sessionUser } from '../../api/session'
import { AdminSection } from './layout'
import { SessionList } from './session-list'
import { TokenList } from './token-list'
import './admin.css'

// Account shows the API tokens and sessions of the logged-in user. It needs no permission.
export default function Account() {
  const username = sessionUser()
  if (!username) return <Redirect to="/" replace />
  return (
    <main className="admin account">
      <AdminSection title="API tokens and sessions" scrolls>
        <h2>API tokens</h2>
        <TokenList username={username} />
        <h2>Sessions</h2>
        <SessionList username={username} />
      </AdminSection>
    </main>
  )
}
