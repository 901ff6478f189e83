import type { Report } from '../../api/analytics'
import { elementName, type Model, type SequenceFlow } from '../../api/process-model'
import { sum } from '../../api/series'
import { type Badge, Diagram, ModelStatus } from '../../components/diagram'
import { useUrlState } from '../../lib/url-state'
import { heatClass } from '../processes/heatmap'
import { useSubsets } from './instances'
import { type Analysis, formats, type Metric, MetricTable, ratio, union } from './metrics'
import { Panel, useChoice } from './panel'

const ran = (element: string) => ({ element })

const elementMetrics: Metric<string>[] = [
  { name: 'Total time', unit: 'duration', value: (r, id) => r.elements[id]?.durations.total, subset: ran },
  { name: 'Median', unit: 'duration', value: (r, id) => r.elements[id]?.durations.p50, subset: ran },
  { name: 'p90', unit: 'duration', value: (r, id) => r.elements[id]?.durations.p90, subset: ran },
  { name: 'Count', unit: 'count', value: (r, id) => r.elements[id]?.executions ?? 0, subset: ran },
  {
    name: 'Rework',
    unit: 'count',
    value: (r, id) => r.elements[id]?.repeats,
    subset: (element) => ({ element, repeated: true }),
  },
  {
    name: 'Incidents',
    unit: 'count',
    value: (r, id) => r.elements[id] && sum(r.incidents.filter((i) => i.elementId === id).map((i) => i.count)),
    subset: (id) => ({ fact: 'incident', id }),
  },
]

// branchesOf returns the sequence flows between which a gateway chooses.
export const branchesOf = (model?: Model) =>
  model?.flows.filter(
    (flow) =>
      /^(exclusive|inclusive|eventBased)Gateway$/.test(model.types[flow.from]) &&
      model.flows.some((other) => other !== flow && other.from === flow.from),
  ) ?? []

function branchShare(r: Report, flow: SequenceFlow) {
  const gateway = r.elements[flow.from]
  return ratio(r.flows[flow.id] ?? 0, gateway && gateway.executions - gateway.terminated)
}

// heatmap colors the elements by a metric and labels the branches with their shares.
function heatmap(report: Report, model: Model, metric: Metric<string>) {
  const markers: Record<string, string> = {}
  const badges: Badge[] = []
  const values = Object.keys(report.elements)
    .filter((id) => id in model.types)
    .map((id) => [id, metric.value(report, id) ?? 0] as const)
  const max = Math.max(1, ...values.map(([, value]) => value))
  for (const [elementId, value] of values) {
    markers[elementId] = heatClass(value, max)
    if (value) badges.push({ elementId, text: formats[metric.unit](value), place: 'below' })
  }
  for (const flow of branchesOf(model)) {
    const share = branchShare(report, flow)
    if (share !== undefined) badges.push({ elementId: flow.id, text: formats.share(share), place: 'below' })
  }
  return { markers, badges }
}

function highlight(model: Model, flows: string[]) {
  const taken = new Set(model.flows.filter((f) => flows.includes(f.id)).flatMap((f) => [f.id, f.from, f.to]))
  const ids = [...Object.keys(model.names), ...model.flows.map((f) => f.id)]
  return { markers: Object.fromEntries(ids.map((id) => [id, taken.has(id) ? 'visited' : 'unvisited'])) }
}

export const variantsOf = ({ report, baseline }: Analysis) => union(report.variants, baseline?.variants, (v) => v.id)

export const diagramId = 'analytics-diagram'

// Bottlenecks shows the figures of each element on the diagram and in a table. A selected variant replaces the heatmap.
export function Bottlenecks({ definition, ...analysis }: Analysis & { definition: { key: string; version: number } }) {
  const { report, model } = analysis
  const [params, updateUrl] = useUrlState()
  const [chosen, metricButtons] = useChoice(
    'heatmap',
    'Heatmap metric',
    elementMetrics.map((m) => m.name),
  )
  const [table, tableButtons] = useChoice('rows', 'Rows of the table', ['Elements', 'Gateway flows'])
  const metric = elementMetrics.find((m) => m.name === chosen)!
  const variants = variantsOf(analysis)
  const variant = variants.find((v) => v.id === params.get('variant'))
  const valueAt = (id: string) => metric.value(report, id) ?? 0
  const took = (flow: SequenceFlow) => ({ flow: flow.id })
  const subsets = useSubsets()
  const openInstances = (id: string) => {
    if (report.flows[id]) subsets.open({ flow: id })
    else if (report.elements[id]) subsets.open(metric.subset(id, report))
  }
  const showHeatmap = (
    <button className="btn small" onClick={() => updateUrl({ variant: undefined })}>
      Show heatmap
    </button>
  )
  const subject = variant ? `Variant ${variants.indexOf(variant) + 1}` : 'Instances that finished in the period'
  return (
    <Panel
      isWide
      title="Bottlenecks"
      note={`${subject}, on the diagram of version ${definition.version}`}
      controls={variant ? showHeatmap : metricButtons}
    >
      <div className="canvas" id={diagramId}>
        {model ? (
          <Diagram
            xml={model.xml}
            onSelect={variant ? undefined : openInstances}
            label={model.title || model.process}
            {...(variant ? highlight(model, variant.flows) : heatmap(report, model, metric))}
          />
        ) : (
          <ModelStatus definition={definition.key} />
        )}
      </div>
      {table === 'Elements' ? (
        <MetricTable
          analysis={analysis}
          noun="element"
          actions={tableButtons}
          empty="No instance finished in this period."
          rows={Object.keys({ ...report.elements, ...analysis.baseline?.elements }).sort(
            (a, b) => valueAt(b) - valueAt(a),
          )}
          columns={[{ header: 'Element', className: 'truncate', cell: (id) => elementName(model, id) }]}
          metrics={elementMetrics}
        />
      ) : (
        <MetricTable
          analysis={analysis}
          noun="gateway flow"
          actions={tableButtons}
          empty="No gateway of this diagram chooses between flows."
          rows={branchesOf(model)}
          columns={[
            { header: 'Gateway', className: 'truncate', cell: (flow) => elementName(model, flow.from) },
            { header: 'Flow', className: 'truncate', cell: (flow) => flow.name },
            { header: 'Target', className: 'truncate', cell: (flow) => elementName(model, flow.to) },
          ]}
          metrics={[
            { name: 'Count', unit: 'count', value: (r, flow) => r.flows[flow.id] ?? 0, subset: took },
            { name: 'Share', unit: 'share', value: branchShare, subset: took },
          ]}
        />
      )}
    </Panel>
  )
}
