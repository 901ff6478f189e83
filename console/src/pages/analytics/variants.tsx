import type { Report } from '../../api/analytics'
import { elementName, type Model } from '../../api/process-model'
import { formatCount } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'
import { branchesOf, diagramId, variantsOf } from './bottlenecks'
import { type Analysis, MetricTable, ratio } from './metrics'
import { Panel } from './panel'

type Variant = Report['variants'][number]

const completedIn = (r: Report, { id }: Variant) => r.variants.find((v) => v.id === id)?.completed
// countIn returns undefined if the variant may be one of the rare ones that the report omits.
const countIn = (r: Report, v: Variant) =>
  completedIn(r, v)?.count ?? (r.variantCount > r.variants.length ? undefined : 0)
const subset = (v: Variant) => ({ completed: true, variant: v.id })

// fitsModel reports whether a model has all the flows, and they lead to each other and to the end events without gaps.
// That can fail for another version, even if it has the same flow IDs, and for a modified instance.
function fitsModel(model: Model, flows: string[], endEvents: string[]) {
  const taken = model.flows.filter((flow) => flows.includes(flow.id))
  const isReached = (id: string) => taken.some((flow) => flow.to === id) || !model.flows.some((flow) => flow.to === id)
  return taken.length === flows.length && [...taken.map((flow) => flow.from), ...endEvents].every(isReached)
}

export function Variants(analysis: Analysis) {
  const { report, model } = analysis
  const [params, updateUrl] = useUrlState()
  const rows = variantsOf(analysis)
  const selected = rows.find((v) => v.id === params.get('variant'))
  const names = (ids: string[]) => ids.map((id) => elementName(model, id)).join(', ')
  const describe = ({ flows, endEvents }: Variant) => {
    const choices = branchesOf(model)
      .filter((flow) => flows.includes(flow.id))
      .map((flow) => (flow.name ? `${model?.names[flow.from]} ${flow.name}`.trim() : elementName(model, flow.to)))
      .join(', ')
    return !model || fitsModel(model, flows, endEvents) ? choices : `${choices} (another version, or modified)`.trim()
  }
  const button = (v: Variant) => (
    <button
      className="btn small"
      aria-pressed={v === selected}
      onClick={() => {
        updateUrl({ variant: v === selected ? undefined : v.id })
        document.getElementById(diagramId)?.scrollIntoView({ block: 'nearest' })
      }}
    >
      Variant {rows.indexOf(v) + 1}
    </button>
  )
  return (
    <Panel
      isWide
      title="Variants"
      note="Completed instances by the flows they took. Select one to see it in the diagram."
    >
      <MetricTable
        analysis={analysis}
        noun="variant"
        summary={
          report.variantCount > report.variants.length && `, the most frequent of ${formatCount(report.variantCount)}`
        }
        empty="No instance completed in this period."
        rows={rows}
        current={selected}
        columns={[
          { header: 'Variant', cell: button },
          { header: 'Branches taken', className: 'truncate fill', cell: describe },
          { header: 'End event', className: 'truncate', cell: (v) => names(v.endEvents) },
        ]}
        metrics={[
          { name: 'Instances', unit: 'count', value: countIn, subset },
          { name: 'Share', unit: 'share', value: (r, v) => ratio(countIn(r, v), r.completed.count), subset },
          { name: 'Median', unit: 'duration', value: (r, v) => completedIn(r, v)?.p50, subset },
        ]}
      />
    </Panel>
  )
}
