import { setServerTime } from '../lib/clock'
import { readJson } from '../lib/json'
import type { Operation } from './client'
import { fetchFromServer, requireLogin, setSessionUser } from './session'
import { setUserTenants } from './tenant'

// ServerInfo describes the server. Users without full read access, and servers other than Tutti, get the defaults.
export interface ServerInfo {
  version: string // empty if unknown
  data: string
  partitions: number
  simulations?: boolean // whether the server can run simulations
  hasConsoleRoutes: boolean
  canChangePassword?: boolean // false for anonymous users and with OIDC
}

export let serverInfo: ServerInfo = { version: '', data: '', partitions: 1, hasConsoleRoutes: false }

// deniedOperations holds the operations that the user has no permission for.
let deniedOperations = new Set<Operation>()

export async function loadServerInfo() {
  const get = async (path: string) => {
    const response = await fetchFromServer(path).catch(() => null)
    if (response?.status === 401) requireLogin()
    return response?.ok && response.headers.get('Content-Type')?.includes('json') ? readJson(response) : undefined
  }
  const syncClock = async () => {
    const time = await get('/console/clock')
    if (typeof time === 'number') setServerTime(time)
  }
  const permissions = await get('/console/permissions')
  if (permissions) setInterval(syncClock, 60_000)
  const [info] = await Promise.all([
    permissions?.canReadAll ? get('/console/info') : undefined,
    permissions && syncClock(),
  ])
  serverInfo = {
    ...serverInfo,
    ...info,
    hasConsoleRoutes: !!permissions,
    canChangePassword: permissions?.canChangePassword,
  }
  deniedOperations = new Set(permissions?.denied ?? [])
  if (permissions) setSessionUser(permissions.user)
  setUserTenants(permissions?.tenants ?? [])
}

// can reports whether the user may call all the operations on at least one resource. Pages hide denied actions.
export const can = (...operations: Operation[]) => operations.every((id) => !deniedOperations.has(id))
