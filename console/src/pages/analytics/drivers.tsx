import type { Report, Selection } from '../../api/analytics'
import { elementName } from '../../api/process-model'
import { formatDuration, plural } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'
import { InstancesLink } from './instances'
import { type Analysis, MetricTable, ratio, union } from './metrics'
import { Panel } from './panel'

type Driver = Report['outcomes'][number]['drivers'][number]

const find = (r: Report, { name, value }: Driver) => r.values.find((v) => v.name === name && v.value === value)
// countIn returns undefined if the report may have ignored the variable.
const countIn = (r: Report, d: Driver) =>
  find(r, d)?.completed.count ?? (!r.completed.count || r.values.some((v) => v.name === d.name) ? 0 : undefined)
const withValue = ({ name, value }: Driver): Selection => ({ completed: true, fact: 'variable', id: name, value })

// Drivers ranks the variable values that are over-represented among the slowest instances or at an end event.
export function Drivers(analysis: Analysis) {
  const { report, baseline, model } = analysis
  const [params, updateUrl] = useUrlState()
  const outcomes = union(report.outcomes, baseline?.outcomes, (o) => o.endEvent)
  const { endEvent } = outcomes.find((o) => o.endEvent === params.get('outcome')) ?? outcomes[0]
  const indexIn = (r: Report) => r.outcomes.findIndex((o) => o.endEvent === endEvent)
  const outcomeIn = (r?: Report) => r?.outcomes[indexIn(r)] ?? { instances: 0, drivers: [] }
  const withOutcome = (r: Report): Selection => ({
    completed: true,
    ...(endEvent ? { element: endEvent } : { duration: { from: r.slowFrom } }),
  })
  const drivers = union<Driver>(outcomeIn(report).drivers, outcomeIn(baseline).drivers, (d) => `${d.name}=${d.value}`)
  const verb = endEvent ? 'End here' : 'Slow'
  const describe = (r: Report) => (
    <>
      <InstancesLink subset={{ ...withOutcome(r), isBaseline: r !== report }}>
        {plural(outcomeIn(r).instances, 'instance')}
      </InstancesLink>{' '}
      that {endEvent ? `ended at ${elementName(model, endEvent)}` : `took at least ${formatDuration(r.slowFrom)}`}
    </>
  )
  const note = report.completed.count > 0 && (
    <>
      Variable values that are unusually frequent in the {describe(report)}
      {baseline && baseline.completed.count > 0 && <>, vs {describe(baseline)}</>}
    </>
  )
  const menu = (
    <select
      className="btn small"
      aria-label="Outcome"
      value={endEvent}
      onChange={(e) => updateUrl({ outcome: e.currentTarget.value || undefined })}
    >
      {outcomes.map((o) => (
        <option key={o.endEvent} value={o.endEvent}>
          {o.endEvent ? `Ended at ${elementName(model, o.endEvent)}` : 'Slowest 10 %'}
        </option>
      ))}
    </select>
  )
  return (
    <Panel isWide title="Drivers" note={note} controls={menu}>
      <MetricTable
        analysis={analysis}
        noun="driver"
        summary={drivers.length > 1 && ', strongest first'}
        empty="No value stands out. A value needs at least 30 instances, and its variable at most 50 distinct values."
        rows={drivers}
        columns={[
          { header: 'Variable', className: 'truncate', cell: (d) => d.name },
          { header: 'Value', className: 'truncate mono', cell: (d) => d.value },
        ]}
        metrics={[
          { name: 'Instances', unit: 'count', value: countIn, subset: withValue },
          { name: 'Median', unit: 'duration', value: (r, d) => find(r, d)?.completed.p50, subset: withValue },
          {
            name: `${verb} with this value`,
            unit: 'share',
            value: (r, d) => ratio(find(r, d)?.matches[indexIn(r)] ?? 0, countIn(r, d)),
            subset: (d, r) => ({ ...withValue(d), ...withOutcome(r) }),
          },
          {
            name: `${verb} overall`,
            unit: 'share',
            value: (r) => ratio(outcomeIn(r).instances, r.completed.count),
            subset: (_, r) => withOutcome(r),
          },
        ]}
      />
    </Panel>
  )
}
