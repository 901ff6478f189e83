import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { can } from '../../api/server-info'
import { sessionUser } from '../../api/session'
import { usePageTitle } from '../../lib/page-title'

interface AdminSectionProps {
  title: string
  actions?: ReactNode
  scrolls?: boolean // the page scrolls as a whole, instead of its list
  children: ReactNode
}

// AdminSection is the content of an admin page below its title row.
export function AdminSection({ title, actions, scrolls, children }: AdminSectionProps) {
  usePageTitle(title)
  return (
    <div className={scrolls ? 'admin-section' : 'admin-section fills-page'}>
      <div className="flex-row title">
        <h1 className="truncate">{title}</h1>
        {actions}
      </div>
      {children}
    </div>
  )
}

// OptionalLink shows plain text if there is no page that the user can open.
export const OptionalLink = ({ href, children }: { href?: string | false | null; children: ReactNode }) =>
  href ? (
    <Link className="link" href={href}>
      {children}
    </Link>
  ) : (
    children
  )

// canManageCredentials reports whether the user may change the tokens and sessions of username, or of other users.
export const canManageCredentials = (username?: string) => username === sessionUser() || can('disableUser')

// RowActions shows the buttons of the actions that are given. name identifies the row for screen readers.
export const RowActions = ({
  name,
  onEdit,
  onDelete,
}: { name: string } & Record<'onEdit' | 'onDelete', false | (() => void)>) => (
  <>
    {onEdit && (
      <button className="btn small" aria-label={`Edit ${name}`} onClick={onEdit}>
        Edit
      </button>
    )}{' '}
    {onDelete && (
      <button className="btn small danger" aria-label={`Delete ${name}`} onClick={onDelete}>
        Delete
      </button>
    )}
  </>
)
