import { useQuery } from '@tanstack/react-query'
import { getConsoleJson, type Schemas } from './client'

export type Authorization = Schemas['AuthorizationResult']
export type ResourceType = Schemas['ResourceTypeEnum']
export type Permission = Schemas['PermissionTypeEnum']
export type ContainerType = 'GROUP' | 'ROLE' | 'TENANT'
export type OwnerType = Exclude<Schemas['OwnerTypeEnum'], 'UNSPECIFIED'>
export type IdentityType = OwnerType | ContainerType

// Catalog lists the valid parts of an authorization, and the IDs of the entries that cannot be changed.
export interface Catalog {
  permissions: Record<ResourceType, Permission[]>
  properties: Record<ResourceType, string[] | null>
  builtIn: Partial<Record<IdentityType | 'AUTHORIZATION', string[]>>
  defaultTenantRoles: string[] // cannot be removed from the default tenant
}

export const useCatalog = () =>
  useQuery({
    queryKey: ['fixed', 'identity catalog'],
    queryFn: ({ signal }) => getConsoleJson<Catalog>('/console/identity/catalog', signal),
  })

// Membership names a group, role or tenant of a member. An inherited membership also names its source.
export interface Membership {
  type: ContainerType
  id: string
  viaType?: ContainerType
  viaId?: string
}

// fetchMemberships also returns the types of which the caller cannot read every entry.
export const fetchMemberships = (type: IdentityType, id: string, signal?: AbortSignal) =>
  getConsoleJson<{ items: Membership[]; restricted: ContainerType[] }>(
    `/console/identity/memberships?${new URLSearchParams({ type, id })}`,
    signal,
  )
