import { useSyncExternalStore } from 'react'
import { createEmitter } from '../lib/emitter'
import { useApi } from './query'
import { can } from './server-info'
import { isLoggedIn, sessionUser } from './session'

// With authentication off, the user enters a username, which is kept in local storage.
const changes = createEmitter()
// getLocalUsername returns the name stored in this browser, which is used when no user is logged in.
export const getLocalUsername = () => localStorage.getItem('me') ?? ''
export function setLocalUsername(name: string) {
  localStorage.setItem('me', name.trim())
  changes.emit()
}

export interface CurrentUser {
  name: string // the assignee name for tasks; empty if not set
  groups: string[]
  isAuthenticated: boolean
}

export function useCurrentUser(): CurrentUser {
  const name = useSyncExternalStore(changes.subscribe, getLocalUsername)
  const { data } = useApi('getAuthentication', {}, { enabled: can('getAuthentication') && isLoggedIn() })
  return data?.username
    ? { name: data.username, groups: data.groups ?? [], isAuthenticated: true }
    : { name: sessionUser() || name, groups: [], isAuthenticated: isLoggedIn() }
}
