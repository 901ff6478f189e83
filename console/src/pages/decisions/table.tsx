import type { DecisionLogic } from '../../api/decisions'

interface DecisionTableProps {
  logic: DecisionLogic
  values?: (string | undefined)[] // evaluated inputs
  matched?: { index: number; outputs: string[] }[] // indexes start at 1
}

// DecisionTable shows the rules of a decision and highlights the matched rules.
export function DecisionTable({ logic, values, matched = [] }: DecisionTableProps) {
  if (logic.expression) return <pre className="expression">{logic.expression}</pre>
  const matchedOutputs = new Map(matched.map((m) => [m.index, m.outputs]))
  return (
    <div className="rules" tabIndex={0} role="region" aria-label={`Rules of ${logic.name}`}>
      <table>
        <thead>
          <tr>
            <th scope="col" title={`Hit policy: ${logic.hitPolicy}`}>
              {logic.hitPolicy.charAt(0).toUpperCase()}
            </th>
            {logic.inputs.map((i, n) => (
              <th scope="col" key={n}>
                <b>{i.label}</b>
                {i.expression !== i.label && <small className="mono">{i.expression}</small>}
                {values && <em className="mono">{values[n] ?? 'null'}</em>}
              </th>
            ))}
            {logic.outputs.map((o, n) => (
              <th scope="col" key={n} className="out">
                <b>{o.label}</b>
              </th>
            ))}
            {logic.rules.some((r) => r.annotation) && (
              <th scope="col">
                <span className="faint">Note</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {logic.rules.map((r, n) => (
            <tr
              key={r.id || n}
              className={matchedOutputs.has(n + 1) ? 'matched' : ''}
              aria-label={matchedOutputs.has(n + 1) ? `Rule ${n + 1}, matched` : undefined}
            >
              <td>{n + 1}</td>
              {r.inputs.map((t, i) => (
                <td key={i} className="mono">
                  {t || '–'}
                </td>
              ))}
              {r.outputs.map((t, i) => (
                <td key={i} className="mono out">
                  {t}
                  {matchedOutputs.has(n + 1) &&
                    matchedOutputs.get(n + 1)![i] !== undefined &&
                    matchedOutputs.get(n + 1)![i] !== t && <small>{matchedOutputs.get(n + 1)![i]}</small>}
                </td>
              ))}
              {logic.rules.some((x) => x.annotation) && <td className="faint">{r.annotation}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
