import type { Report } from '../../api/analytics'
import { elementName } from '../../api/process-model'
import { formatCount } from '../../lib/format'
import { useUrlState } from '../../lib/url-state'
import { branchesOf, diagramId } from './bottlenecks'
import { type Analysis, MetricTable, ratio } from './metrics'
import { Panel } from './panel'

type Variant = Report['variants'][number]

const completedIn = (r: Report, { id }: Variant) => r.variants.find((v) => v.id === id)?.completed
const subset = (v: Variant) => ({ completed: true, variant: v.id })

export function Variants(analysis: Analysis) {
  const { report, model } = analysis
  const [params, updateUrl] = useUrlState()
  const selected = report.variants.find((v) => v.id === params.get('variant'))
  const names = (ids: string[]) => ids.map((id) => elementName(model, id)).join(', ')
  const describe = ({ flows }: Variant) => {
    const choices = branchesOf(model)
      .filter((flow) => flows.includes(flow.id))
      .map((flow) => (flow.name ? `${model?.names[flow.from]} ${flow.name}` : elementName(model, flow.to)))
      .join(', ')
    const isOtherVersion = model && flows.some((id) => !model.flows.some((flow) => flow.id === id))
    return isOtherVersion ? `${choices} (another version)` : choices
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
      Variant {report.variants.indexOf(v) + 1}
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
        rows={report.variants}
        current={selected}
        columns={[
          { header: 'Variant', cell: button },
          { header: 'Branches taken', className: 'truncate fill', cell: describe },
          { header: 'End event', className: 'truncate', cell: (v) => names(v.endEvents) },
        ]}
        metrics={[
          { name: 'Instances', unit: 'count', value: (r, v) => completedIn(r, v)?.count, subset },
          { name: 'Share', unit: 'share', value: (r, v) => ratio(completedIn(r, v)?.count, r.completed.count), subset },
          { name: 'Median', unit: 'duration', value: (r, v) => completedIn(r, v)?.p50, subset },
        ]}
      />
    </Panel>
  )
}
