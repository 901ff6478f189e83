import type { Report, Selection } from '../../api/analytics'
import { useLatestRules } from '../../api/decisions'
import { type Analysis, MetricTable, ratio, union } from './metrics'
import { Panel } from './panel'

// Rules counts the hits of each rule in the decision tables that the instances evaluated. The rules without hits come
// from the latest version of each table in a tenant.
export function Rules({ tenantId, ...analysis }: Analysis & { tenantId: string }) {
  const { report, baseline } = analysis
  const decisions = { ...baseline?.decisions, ...report.decisions }
  const ids = Object.keys(decisions).sort()
  const latest = useLatestRules(ids, tenantId)
  const rows = ids.flatMap((decision, n) => {
    const matched = union(
      report.decisions[decision]?.rules,
      baseline?.decisions[decision]?.rules,
      (r) => `${r.index} ${r.id}`,
    )
    const unmatched = (latest.data?.[n] ?? [])
      .map(({ id }, position) => ({ id, index: position + 1 }))
      .filter(({ id, index }) => !matched.some((rule) => (id ? rule.id === id : rule.index === index)))
    return [...matched, ...unmatched]
      .sort((a, b) => a.index - b.index)
      .map(({ id, index }) => ({ decision, id, index }))
  })
  const unavailable = ids.filter((_, n) => !latest.isPending && !latest.data?.[n])
  const note = `Hits in the instances that finished in the period. ${
    unavailable.length
      ? `Rules without hits could not be loaded for ${unavailable.join(', ')}.`
      : 'Rules without hits are those of the latest version.'
  }`
  type Row = (typeof rows)[number]
  const hits = (r: Report, { decision, id, index }: Row) =>
    r.decisions[decision]?.rules.find((rule) => rule.id === id && rule.index === index)?.hits ?? 0
  const subset = ({ decision, id, index }: Row): Selection => ({ fact: 'rule', id: decision, value: id, index })
  const forbidden = report.hidden.decisions && 'You do not have permission to see some decisions.'
  return (
    <Panel isWide title="Decision rules" note={note}>
      <MetricTable
        analysis={analysis}
        noun="rule"
        actions={rows.length > 0 && forbidden}
        empty={forbidden || 'These instances evaluated no decision table.'}
        rows={rows}
        columns={[
          { header: 'Decision', className: 'truncate', cell: (row) => decisions[row.decision].name || row.decision },
          { header: 'Rule', cell: (row) => (row.index ? `Rule ${row.index}` : 'No rule matched') },
          { header: 'Rule ID', className: 'truncate mono', cell: (row) => row.id },
        ]}
        metrics={[
          { name: 'Hits', unit: 'count', value: hits, subset },
          {
            name: 'Share of evaluations',
            unit: 'share',
            value: (r, row) => ratio(hits(r, row), r.decisions[row.decision]?.evaluations),
            subset,
          },
        ]}
      />
    </Panel>
  )
}
