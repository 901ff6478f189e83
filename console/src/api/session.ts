import { useSyncExternalStore } from 'react'
import { withBasePath } from '../lib/base-path'
import { createEmitter } from '../lib/emitter'
import { t } from '../lib/i18n'
import { parseJson, toJson } from '../lib/json'

// The session is stored on the server and identified by an HttpOnly cookie.
let isLoginRequired = false
// changes notifies subscribers when isLoginRequired changes.
const changes = createEmitter()

export const useLoginRequired = () => useSyncExternalStore(changes.subscribe, () => isLoginRequired)

// requireLogin replaces the current page with the login page.
export function requireLogin() {
  isLoginRequired = true
  changes.emit()
}

// All tabs share one session, so a tab reloads when the user changes in another tab.
const storageKey = 'logged-in'
// user is the name of the logged-in user, or "".
let user = localStorage.getItem(storageKey) ?? ''
window.addEventListener('storage', (e) => e.key === storageKey && (e.newValue ?? '') !== user && location.reload())

// setSessionUser records the authenticated username, which is empty for an anonymous user.
export function setSessionUser(name: string) {
  user = name
  if (name) localStorage.setItem(storageKey, name)
  else localStorage.removeItem(storageKey)
}

export const sessionUser = () => user
export const isLoggedIn = () => !!user

// logIn reloads the page on success. Otherwise it returns an error message.
export async function logIn(username: string, password: string): Promise<string | undefined> {
  const response = await fetchFromServer('/console/login', {
    method: 'POST',
    body: toJson({ username, password }),
  }).catch(() => null)
  if (!response) return t('The server cannot be reached.')
  if (response.ok) {
    setSessionUser(username)
    return void location.reload()
  }
  if (response.status === 401) return t('The username or password is incorrect.')
  const text = await response.text()
  try {
    return parseJson(text).detail
  } catch {
    return text
  }
}

export async function logOut() {
  const response = await fetchFromServer('/console/logout', { method: 'POST' })
  for (const key of Object.keys(localStorage)) if (/^(draft|model|logged)-/.test(key)) localStorage.removeItem(key)
  // A body names the identity provider's logout page.
  location.href = response.status === 200 ? parseJson(await response.text()).url : withBasePath('/')
}

// consoleHeaders are sent with every request. The server requires X-Requested-With for commands that a session
// authenticates. It also prevents the browser's login prompt on a 401.
export const consoleHeaders: Record<string, string> = { 'X-Requested-With': 'console' }

// fetchFromServer sends a request with the console's headers to a path below the base path.
export const fetchFromServer = (path: string, init: RequestInit = {}) =>
  fetch(withBasePath(path), { ...init, headers: { ...consoleHeaders, ...init.headers } })
