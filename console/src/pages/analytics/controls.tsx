import { useLayoutEffect, useRef } from 'react'
import type { Schemas } from '../../api/client'
import type { InstanceFilter } from '../../api/instance-filter'
import type { FilterState } from '../../api/use-filter'
import { FilterBox } from '../../components/filter-box'
import { serverNow } from '../../lib/clock'
import { startOfDay, toLocalTime } from '../../lib/time-zone'
import { useUrlState } from '../../lib/url-state'
import { defaultPeriod, readComparison } from './requests'

interface ControlProps {
  label: string
  value: string
  onChange: (value: string) => void
}

// Menu also offers its current value, which may come from a typed URL.
const Menu = ({ label, value, onChange, options }: ControlProps & { options: string[][] }) => (
  <label className="field">
    <span>{label}</span>
    <select className="input" value={value} onChange={(e) => onChange(e.currentTarget.value)}>
      {[...options, ...(options.some(([key]) => key === value) ? [] : [[value]])].map(([key, text = key]) => (
        <option key={key} value={key}>
          {text}
        </option>
      ))}
    </select>
  </label>
)

// TextControl applies its text on Enter and when it loses the focus.
function TextControl({ label, value, onChange, ...rest }: ControlProps & { placeholder?: string; type?: 'date' }) {
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => {
    input.current!.value = value
  }, [value])
  const apply = () => input.current && input.current.value !== value && onChange(input.current.value.trim())
  return (
    <label className="field">
      <span>{label}</span>
      <input {...rest} ref={input} className="input" onBlur={apply} onKeyDown={(e) => e.key === 'Enter' && apply()} />
    </label>
  )
}

const periods = [['1d', 'Today'], ...[7, 30, 90, 365].map((days) => [`${days}d`, `Last ${days} days`])]

interface ControlsProps {
  state: FilterState<InstanceFilter>
  definitions: Schemas['ProcessDefinitionResult'][]
  names?: Record<string, string>
}

export function Controls({ state, definitions, names }: ControlsProps) {
  const [params, updateUrl] = useUrlState()
  const bind = (name: string) => ({
    value: params.getAll(name).join(', '),
    onChange: (value: string) => updateUrl({ [name]: value || undefined }),
  })
  const period = params.get('period') ?? defaultPeriod
  const [from, to] = period.split('..')
  const isCustom = to !== undefined
  const lastMonth = [-29, 0].map((days) => toLocalTime(startOfDay(serverNow(), days)).slice(0, 10)).join('..')
  const versions = [...new Set(definitions.map((d) => String(d.version)))]
  const tenants = [...new Set(definitions.map((d) => d.tenantId))]
  const comparison = readComparison(params)
  return (
    <div className="card analytics-controls full-width">
      <Menu
        {...bind('period')}
        label="Period"
        value={period}
        options={[...periods, [isCustom ? period : lastMonth, 'Custom']]}
      />
      {isCustom && (
        <>
          <TextControl
            label="From"
            type="date"
            value={from}
            onChange={(day) => updateUrl({ period: `${day}..${to}` })}
          />
          <TextControl label="To" type="date" value={to} onChange={(day) => updateUrl({ period: `${from}..${day}` })} />
        </>
      )}
      <Menu
        {...bind('version')}
        label="Version"
        options={[['', 'All versions'], ...versions.map((v) => [v, `Version ${v}`])]}
      />
      {tenants.length > 1 && (
        <Menu {...bind('tenant')} label="Tenant" options={[['', 'All tenants'], ...tenants.map((id) => [id])]} />
      )}
      <TextControl {...bind('target')} label="Target duration" placeholder="such as 4h" />
      <TextControl {...bind('duration')} label="Duration range" placeholder="such as 1h..2d" />
      <Menu
        {...bind('compare')}
        label="Compare with"
        value={comparison.kind === 'variable' ? 'variable' : (params.get('compare') ?? 'previous')}
        options={[
          ['previous', 'Previous period'],
          ...versions.map((v) => [`version:${v}`, `Version ${v}`]),
          ['variable', 'A variable value'],
          ['none', 'Nothing'],
        ]}
      />
      {comparison.kind === 'variable' && (
        <TextControl
          label="Variable value"
          placeholder="NAME is VALUE"
          value={comparison.value}
          onChange={(condition) => updateUrl({ compare: `variable:${condition}` })}
        />
      )}
      <div className="toolbar">
        <FilterBox state={state} names={names} />
      </div>
    </div>
  )
}
