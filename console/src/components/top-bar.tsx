import { Link, useLocation } from 'wouter'
import { useApi } from '../api/query'
import { formatTotal } from '../lib/format'
import { t } from '../lib/i18n'
import { navItemAt, useScrollToCurrentLink, visibleNavItems } from './navigation'
import { openPalette } from './page-actions'
import { showHelp } from './shortcuts'
import { TenantSwitcher } from './tenant-switcher'
import { UserMenu } from './user-menu'

export const Logo = () => (
  <svg width="22" height="20" viewBox="0 0 22 20" aria-hidden="true">
    <path d="M2.500 1v18" stroke="currentColor" strokeWidth="3" strokeLinecap="round" />
    <path d="M7 3.500h9M7 8h13M7 12.500h6M7 17h10" stroke="#45d0b5" strokeWidth="2.400" strokeLinecap="round" />
  </svg>
)

const SearchIcon = () => (
  <svg
    width="14"
    height="14"
    viewBox="0 0 14 14"
    fill="none"
    stroke="currentColor"
    strokeWidth="1.600"
    strokeLinecap="round"
    aria-hidden="true"
  >
    <circle cx="6" cy="6" r="4.200" />
    <path d="m9.200 9.200 3 3" />
  </svg>
)

// NavCount shows the number of active incidents or open tasks in a navigation link.
function NavCount({ area }: { area: string }) {
  const incidents = useApi(
    'searchIncidents',
    { body: { filter: { state: 'ACTIVE' }, page: { limit: 1 } } },
    { enabled: area === '/incidents' },
  )
  const tasks = useApi(
    'searchUserTasks',
    { body: { filter: { state: 'CREATED' }, page: { limit: 1 } } },
    { enabled: area === '/tasks' },
  )
  const query = area === '/incidents' ? incidents : tasks
  if (query.error)
    return (
      <span className="n" title={t('The number could not be loaded.')}>
        ?
      </span>
    )
  const results = query.data?.page
  if (!results?.totalItems) return null
  return <span className={area === '/incidents' ? 'n error' : 'n wait'}>{formatTotal(results)}</span>
}

export function TopBar() {
  const [pathname] = useLocation()
  const nav = useScrollToCurrentLink(pathname)
  return (
    <header className="top-bar">
      <Link className="logo" href="/">
        <Logo />
        Tutti
      </Link>
      <nav aria-label={t('Main')} ref={nav}>
        {visibleNavItems().map(({ name, to }) => {
          const current = navItemAt(pathname)?.to === to
          return (
            <Link key={to} href={to} aria-current={current ? 'page' : undefined}>
              {name}
              {(to === '/incidents' || to === '/tasks') && <NavCount area={to} />}
            </Link>
          )
        })}
      </nav>
      <span className="grow" />
      <button className="palette-button" onClick={openPalette}>
        <SearchIcon />
        <span className="grow">{t('Search or run a command')}</span>
        <kbd aria-hidden="true">{t('Ctrl')} K</kbd>
      </button>
      <TenantSwitcher className="tenant" />
      <button className="avatar help" aria-label={t('Help')} title={t('Help (?)')} onClick={showHelp}>
        ?
      </button>
      <UserMenu />
    </header>
  )
}
