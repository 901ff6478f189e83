import { useSyncExternalStore } from 'react'
import { createEmitter } from '../lib/emitter'
import { consoleHeaders } from './session'

// A user with several tenants can select one per browser tab. The selection is sent as a header, and the server applies
// it to searches, statistics and batch operations.
export interface Tenant {
  id: string
  name: string
}

const storageKey = 'tenant'
const header = 'X-Tenant'
const changes = createEmitter()
let userTenants: Tenant[] = []

export const tenants = () => userTenants
const selectedTenant = () => consoleHeaders[header] ?? ''
export const useTenant = () => useSyncExternalStore(changes.subscribe, selectedTenant)

// setUserTenants stores the user's tenants and restores the selected tenant if it is among them.
export function setUserTenants(results: Tenant[]) {
  userTenants = results
  const before = sessionStorage.getItem(storageKey)
  if (results.some((t) => t.id === before)) consoleHeaders[header] = before!
}

// selectTenant limits all requests to a tenant. An empty ID selects all tenants.
export function selectTenant(id: string) {
  if (id) consoleHeaders[header] = id
  else delete consoleHeaders[header]
  sessionStorage.setItem(storageKey, id)
  changes.emit()
}

// showsMultipleTenants reports whether pages mix tenants, in which case definition IDs are ambiguous.
export const showsMultipleTenants = () => !selectedTenant() && userTenants.length > 1

// tenantQuery returns the tenant parameter for a link, or an empty string if only one tenant is shown.
export const tenantQuery = (id?: string, separator = '?') =>
  showsMultipleTenants() && id ? `${separator}tenant=${encodeURIComponent(id)}` : ''

// tenantField returns the tenantId field of a command, defaulting to the selected tenant. It is empty without multi-
// tenancy.
export function tenantField(tenantId?: string): { tenantId?: string } {
  const id = tenantId || selectedTenant() || (userTenants.length === 1 ? userTenants[0].id : '')
  return userTenants.length && id ? { tenantId: id } : {}
}
