import type { Report, Selection } from '../../api/analytics'
import { type Analysis, MetricTable, ratio } from './metrics'
import { Panel } from './panel'

// Rules counts the hits of each rule in the decision tables that the instances evaluated.
export function Rules(analysis: Analysis) {
  const { decisions, hidden } = analysis.report
  const rows = Object.entries(decisions).flatMap(([decision, { rules }]) =>
    rules.map((rule) => ({ decision, ...rule })),
  )
  type Row = (typeof rows)[number]
  const hits = (r: Report, { decision, id, index }: Row) =>
    r.decisions[decision]?.rules.find((rule) => rule.id === id && rule.index === index)?.hits ?? 0
  const subset = ({ decision, id, index }: Row): Selection => ({ fact: 'rule', id: decision, value: id, index })
  const forbidden = hidden.decisions && 'You do not have permission to see some decisions.'
  return (
    <Panel isWide title="Decision rules" note="Rules that matched in the instances that finished in the period">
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
