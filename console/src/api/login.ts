import { useSyncExternalStore } from 'react'
import { parseJson, readJson, toJson } from './json'

// Where the API asks who one is, the pages wait behind a login. The server keeps the session; no script can read its cookie.
let needed = false
const watchers = new Set<() => void>()

export const useLogin = () => useSyncExternalStore((w) => (watchers.add(w), () => watchers.delete(w)), () => needed)

export function requireLogin() {
  needed = true
  watchers.forEach((w) => w())
}

// Who is logged in is the same in all tabs, as they have one session: a tab that shows what somebody else may see begins anew.
const kept = 'logged-in'
let user = localStorage.getItem(kept) ?? ''
window.addEventListener('storage', (e) => e.key === kept && (e.newValue ?? '') !== user && location.reload())

// remember takes what the server says when a page begins, however one came in: by a password, an identity provider or as the first administrator.
export function remember(name: string) {
  user = name
  if (name) localStorage.setItem(kept, name)
  else localStorage.removeItem(kept)
}

export const loggedIn = () => !!user

// logIn gives the reason why it was refused.
export async function logIn(username: string, password: string): Promise<string | undefined> {
  const answer = await fetch('/console/login', { method: 'POST', headers: fromPage, body: toJson({ username, password }) }).catch(() => null)
  if (!answer) return 'The server cannot be reached.'
  if (answer.ok) {
    remember(username)
    return void location.reload()
  }
  const text = await answer.text()
  try {
    return parseJson(text).detail
  } catch {
    return text
  }
}

export async function logOut() {
  await fetch('/console/logout', { method: 'POST', headers: fromPage })
  for (const key of Object.keys(localStorage)) if (/^(draft|model|logged)-/.test(key)) localStorage.removeItem(key)
  location.href = '/'
}

// fromPage tells the server that a page asks. Without it a browser would answer a 401 with a window of its own.
export const fromPage: Record<string, string> = { 'X-Requested-With': 'console' }

// fromServer reads one of the routes that the server has for its console beside the public API.
export async function fromServer<T>(path: string, signal: AbortSignal): Promise<T> {
  const answer = await fetch(path, { signal, headers: fromPage })
  if (!answer.ok) throw new Error(await answer.text())
  return readJson(answer)
}
