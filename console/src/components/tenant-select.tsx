import { showsMultipleTenants, tenants } from '../api/tenant'

// TenantSelect is the tenant input of a dialog. It is hidden if only one tenant is shown.
export function TenantSelect({ value, onChange }: { value: string; onChange: (tenant: string) => void }) {
  if (!showsMultipleTenants()) return null
  return (
    <label className="field">
      <span>Target tenant</span>
      <select className="input" required value={value} onChange={(e) => onChange(e.currentTarget.value)}>
        <option value="">Select</option>
        {tenants().map((t) => (
          <option key={t.id} value={t.id}>
            {t.name || t.id}
          </option>
        ))}
      </select>
    </label>
  )
}
