import type { Report, Selection } from '../../api/analytics'
import { elementName } from '../../api/process-model'
import { formatEnum } from '../../lib/format'
import { type Analysis, forPresent, MetricTable, union } from './metrics'
import { Panel } from './panel'

type Cause = Report['incidents'][number]

const find = (r: Report, { elementId, errorType }: Cause) =>
  r.incidents.find((i) => i.elementId === elementId && i.errorType === errorType)
const subset = (cause: Cause): Selection => ({ fact: 'incident', id: cause.elementId, value: cause.errorType })

export const ResolvedIncidents = (analysis: Analysis) => (
  <Panel title="Resolved incidents" note="In the instances that finished in the period">
    <MetricTable
      analysis={analysis}
      noun="cause"
      empty="These instances had no incidents."
      rows={union(analysis.report.incidents, analysis.baseline?.incidents, (c) => `${c.errorType} ${c.elementId}`)}
      columns={[
        { header: 'Element', className: 'truncate', cell: (c) => elementName(analysis.model, c.elementId) },
        { header: 'Error type', cell: (c) => formatEnum(c.errorType) },
      ]}
      metrics={[
        { name: 'Incidents', unit: 'count', value: (r, c) => find(r, c)?.count ?? 0, subset },
        { name: 'Time to resolve, median', unit: 'duration', value: (r, c) => find(r, c)?.resolved.p50, subset },
        { name: 'p90', unit: 'duration', value: (r, c) => find(r, c)?.resolved.p90, subset },
      ]}
    />
  </Panel>
)

export function OpenIncidents(props: Analysis) {
  const analysis = forPresent(props)
  const limitation = props.baseline && !analysis.baseline ? ', so not compared with the previous period' : ''
  const counts = analysis.report.openIncidents
  return (
    <Panel title="Open incidents" note={`In the instances that are active now${limitation}`}>
      <MetricTable
        analysis={analysis}
        noun="affected element"
        empty="No incident is open."
        rows={Object.keys({ ...counts, ...analysis.baseline?.openIncidents }).sort(
          (a, b) => (counts[b] ?? 0) - (counts[a] ?? 0),
        )}
        columns={[{ header: 'Element', className: 'truncate', cell: (id) => elementName(analysis.model, id) }]}
        metrics={[
          {
            name: 'Incidents',
            unit: 'count',
            value: (r, id) => r.openIncidents[id] ?? 0,
            subset: (elementId) => ({ filter: { elementId, hasElementInstanceIncident: true } }),
          },
        ]}
      />
    </Panel>
  )
}
