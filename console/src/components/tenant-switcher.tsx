import { queryClient } from '../api/query'
import { selectTenant, tenants, useTenant } from '../api/tenant'
import { t } from '../lib/i18n'
import { useUrlState } from '../lib/url-state'

// TenantSwitcher selects the tenant for all pages and clears the cached queries.
export function TenantSwitcher({ className }: { className: string }) {
  const tenant = useTenant()
  const [, updateUrl] = useUrlState()
  if (tenants().length < 2) return null
  const change = (id: string) => {
    updateUrl({ tenant: undefined })
    selectTenant(id)
    void queryClient.resetQueries({ queryKey: ['live'] })
  }
  return (
    <select
      className={className}
      aria-label={t('Tenant')}
      title={t('Tenant')}
      value={tenant}
      onChange={(e) => change(e.currentTarget.value)}
    >
      <option value="">{t('All tenants')}</option>
      {tenants().map((t) => (
        <option key={t.id} value={t.id}>
          {t.name || t.id}
        </option>
      ))}
    </select>
  )
}
