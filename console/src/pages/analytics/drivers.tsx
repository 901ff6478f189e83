import type { Selection } from '../../api/analytics'
import { elementName } from '../../api/process-model'
import { formatDuration, plural } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'
import { InstancesLink } from './instances'
import { type Analysis, MetricTable, ratio } from './metrics'
import { Panel } from './panel'

// Drivers ranks the variable values that are over-represented among the slowest instances or at an end event.
export function Drivers(analysis: Analysis) {
  const { report, model } = analysis
  const [params, updateUrl] = useUrlState()
  const { endEvent, instances, drivers } =
    report.outcomes.find((o) => o.endEvent === params.get('outcome')) ?? report.outcomes[0]
  const outcome = { completed: true, ...(endEvent ? { element: endEvent } : { duration: { from: report.slowFrom } }) }
  const withValue = ({ name, value }: (typeof drivers)[number]): Selection => ({
    completed: true,
    fact: 'variable',
    id: name,
    value,
  })
  const verb = endEvent ? 'End here' : 'Slow'
  const note = instances > 0 && (
    <>
      Variable values that are unusually frequent in the{' '}
      <InstancesLink subset={outcome}>{plural(instances, 'instance')}</InstancesLink> that{' '}
      {endEvent ? `ended at ${elementName(model, endEvent)}` : `took at least ${formatDuration(report.slowFrom)}`}
      {analysis.baseline && '. The comparison does not apply to drivers.'}
    </>
  )
  const menu = (
    <select
      className="btn small"
      aria-label="Outcome"
      value={endEvent}
      onChange={(e) => updateUrl({ outcome: e.currentTarget.value || undefined })}
    >
      {report.outcomes.map((o) => (
        <option key={o.endEvent} value={o.endEvent}>
          {o.endEvent ? `Ended at ${elementName(model, o.endEvent)}` : 'Slowest 10 %'}
        </option>
      ))}
    </select>
  )
  return (
    <Panel isWide title="Drivers" note={note} controls={menu}>
      <MetricTable
        analysis={{ ...analysis, baseline: undefined }}
        noun="driver"
        summary={drivers.length > 1 && ', strongest first'}
        empty="No value stands out. A value needs at least 30 instances, and its variable at most 50 distinct values."
        rows={drivers}
        columns={[
          { header: 'Variable', className: 'truncate', cell: (d) => d.name },
          { header: 'Value', className: 'truncate mono', cell: (d) => d.value },
        ]}
        metrics={[
          { name: 'Instances', unit: 'count', value: (_, d) => d.completed.count, subset: withValue },
          { name: 'Median', unit: 'duration', value: (_, d) => d.completed.p50, subset: withValue },
          {
            name: `${verb} with this value`,
            unit: 'share',
            value: (_, d) => ratio(d.matches, d.completed.count),
            subset: (d) => ({ ...withValue(d), ...outcome }),
          },
          {
            name: `${verb} overall`,
            unit: 'share',
            value: (r) => ratio(instances, r.completed.count),
            subset: () => outcome,
          },
        ]}
      />
    </Panel>
  )
}
