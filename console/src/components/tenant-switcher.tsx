import { useLocation, useSearch } from 'wouter'
import { queryClient } from '../api/query'
import { selectTenant, tenants, useTenant } from '../api/tenant'
import { parseTerms, urlWithTerms, withoutKinds } from '../lib/filter-terms'

// TenantSwitcher selects the tenant for all pages and clears the cached queries.
export function TenantSwitcher({ className }: { className: string }) {
  const tenant = useTenant()
  const [pathname, navigate] = useLocation()
  const search = useSearch()
  if (tenants().length < 2) return null
  const change = (id: string) => {
    const terms = parseTerms(search)
    if (terms.some((t) => t.kind === 'tenant'))
      navigate(urlWithTerms(pathname, search, withoutKinds(terms, 'tenant')), { replace: true })
    selectTenant(id)
    void queryClient.resetQueries({ queryKey: ['live'] })
  }
  return (
    <select
      className={className}
      aria-label="Tenant"
      title="Tenant"
      value={tenant}
      onChange={(e) => change(e.currentTarget.value)}
    >
      <option value="">All tenants</option>
      {tenants().map((t) => (
        <option key={t.id} value={t.id}>
          {t.name || t.id}
        </option>
      ))}
    </select>
  )
}
