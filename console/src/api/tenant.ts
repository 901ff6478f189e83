import { useSyncExternalStore } from 'react'
import { createEmitter } from '../lib/emitter'
import { consoleHeaders } from './session'

// A user with several tenants can select one per browser tab. The selection is sent as a header, and the server applies
// it to searches, statistics and batch operations.
export interface Tenant {
  id: string
  name: string
}

// storageKey is the localStorage key of the selected tenant.
const storageKey = 'tenant'
// header is the request header that carries the selected tenant.
const header = 'X-Tenant'
// changes notifies subscribers when the selected tenant changes.
const changes = createEmitter()
let userTenants: Tenant[] = []

// tenants returns the tenants that the user belongs to.
export const tenants = () => userTenants
// selectedTenant returns the ID of the selected tenant, or "" for all tenants.
export const selectedTenant = () => consoleHeaders[header] ?? ''
// useTenant returns selectedTenant() and renders again when it changes.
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

// tenantHeader returns the header that limits one request to a tenant. It is empty without multi-tenancy.
export const tenantHeader = (id?: string): Record<string, string> => (userTenants.length && id ? { [header]: id } : {})

// tenantField returns the tenantId field of a command, defaulting to the selected tenant. It is empty without multi-
// tenancy.
export function tenantField(tenantId?: string): { tenantId?: string } {
  const id = tenantId || selectedTenant() || (userTenants.length === 1 ? userTenants[0].id : '')
  return userTenants.length && id ? { tenantId: id } : {}
}
