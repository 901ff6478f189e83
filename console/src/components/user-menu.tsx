import { useState } from 'react'
import { Link } from 'wouter'
import { setLocalUsername, useCurrentUser } from '../api/current-user'
import { serverInfo } from '../api/server-info'
import { logOut } from '../api/session'
import { setTaskNotifications, supportsTaskNotifications, useTaskNotificationsEnabled } from '../api/task-notifications'
import { tenants } from '../api/tenant'
import { initials } from '../lib/format'
import { t } from '../lib/i18n'
import { timeZone, timeZones } from '../lib/time-zone'
import { Dialog } from './dialog'
import { LanguageSelect } from './language-select'
import { ChangePasswordDialog } from './password-dialog'
import { docsUrl } from './shortcuts'
import { TenantSwitcher } from './tenant-switcher'

const themes = ['light', 'dark', 'system'] as const

function applyTheme(theme: (typeof themes)[number]) {
  if (theme === 'system') localStorage.removeItem('theme')
  else localStorage.setItem('theme', theme)
  const dark = theme === 'dark' || (theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
  document.documentElement.dataset.theme = dark ? 'dark' : 'light'
}

// UsernameForm sets the name that is used for tasks when no user is logged in.
export function UsernameForm({ onDone }: { onDone?: () => void }) {
  const user = useCurrentUser()
  const [name, setName] = useState(user.name)
  return (
    <form
      className="flex-row"
      onSubmit={(e) => {
        e.preventDefault()
        setLocalUsername(name)
        onDone?.()
      }}
    >
      <input
        className="input grow"
        aria-label={t('Username')}
        required
        value={name}
        onInput={(e) => setName(e.currentTarget.value)}
      />
      <button className="btn" type="submit">
        {t('Save')}
      </button>
    </form>
  )
}

// UserMenu shows the current user and the preferences.
export function UserMenu() {
  const user = useCurrentUser()
  const [open, setOpen] = useState(false)
  const [isChangingPassword, setChangingPassword] = useState(false)
  const notificationsEnabled = useTaskNotificationsEnabled()
  const [isBlocked, setBlocked] = useState(false)
  const themeLabels = { light: t('light'), dark: t('dark'), system: t('system') }
  const [theme, setTheme] = useState(localStorage.getItem('theme') ?? 'system')
  return (
    <>
      <button
        className="avatar"
        aria-label={user.name ? `${t('User menu')}: ${user.name}` : t('User menu')}
        title={user.name || t('User menu')}
        onClick={() => setOpen(true)}
      >
        {user.name ? (
          initials(user.name)
        ) : (
          <svg width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
            <circle cx="6.500" cy="4" r="2.700" fill="currentColor" />
            <path d="M1.200 12.500c.3-3.200 2.400-4.700 5.300-4.700s5 1.500 5.300 4.700z" fill="currentColor" />
          </svg>
        )}
      </button>
      {isChangingPassword && <ChangePasswordDialog onClose={() => setChangingPassword(false)} />}
      {open && (
        <Dialog title={user.name || t('User menu')} onClose={() => setOpen(false)}>
          {!user.isAuthenticated && (
            <div className="field">
              <span>{t('Username for task assignment')}</span>
              <UsernameForm onDone={() => setOpen(false)} />
            </div>
          )}
          {tenants().length > 1 && (
            <label className="field narrow">
              <span>{t('Tenant')}</span>
              <TenantSwitcher className="input" />
            </label>
          )}
          <div className="field">
            <span>{t('Theme')}</span>
            <div className="segmented" role="group" aria-label={t('Theme')}>
              {themes.map((t) => (
                <button
                  key={t}
                  aria-pressed={t === theme}
                  onClick={() => {
                    applyTheme(t)
                    setTheme(t)
                  }}
                >
                  {themeLabels[t]}
                </button>
              ))}
            </div>
          </div>
          <LanguageSelect />
          <label className="field">
            <span>{t('Time zone')}</span>
            <select
              className="input"
              defaultValue={timeZone.get()}
              onChange={(e) => timeZone.set(e.currentTarget.value)}
            >
              {timeZones().map((zone) => (
                <option key={zone}>{zone}</option>
              ))}
            </select>
          </label>
          {supportsTaskNotifications() && (
            <div className="field">
              <span>{t('New tasks')}</span>
              <label className="flex-row">
                <input
                  type="checkbox"
                  checked={notificationsEnabled}
                  onChange={async (e) => setBlocked(!(await setTaskNotifications(e.currentTarget.checked)))}
                />{' '}
                <span className="grow">{t('Show desktop notifications')}</span>
              </label>
              {isBlocked && <small>{t("Notifications are blocked. Allow them in the browser's site settings.")}</small>}
            </div>
          )}
          {user.isAuthenticated && (
            <div className="flex-row">
              {serverInfo.canChangePassword && (
                <button
                  className="btn"
                  onClick={() => {
                    setOpen(false)
                    setChangingPassword(true)
                  }}
                >
                  {t('Change password')}
                </button>
              )}
              {serverInfo.hasConsoleRoutes && (
                <Link className="btn" href="/account" onClick={() => setOpen(false)}>
                  {t('Tokens and sessions')}
                </Link>
              )}
              <button className="btn" onClick={() => void logOut()}>
                {t('Log out')}
              </button>
            </div>
          )}
          <p className="faint flex-row">
            <span className="grow">Tutti {serverInfo.version}</span>
            {serverInfo.hasConsoleRoutes && (
              <a className="link" href={docsUrl} target="_blank" rel="noopener">
                {t('Documentation')}
              </a>
            )}
          </p>
        </Dialog>
      )}
    </>
  )
}
