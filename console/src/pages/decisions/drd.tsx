import { Link } from 'wouter'
import type { DrdNode } from '../../api/decisions'

const box = { width: 170, height: 36, gapX: 56, gapY: 14 }

// layOut places each node one column to the right of everything that it requires, so a file needs no diagram data.
function layOut(graph: DrdNode[]) {
  const columns: DrdNode[][] = []
  for (let rest = graph; rest.length; ) {
    const ready = rest.filter((node) => !rest.some((other) => node.requires.includes(other.id)))
    const column = ready.length ? ready : rest // a cycle
    columns.push(column)
    rest = rest.filter((node) => !column.includes(node))
  }
  const rows = Math.max(...columns.map((c) => c.length))
  const [stepX, stepY] = [box.width + box.gapX, box.height + box.gapY]
  return {
    nodes: columns.flatMap((column, i) =>
      column.map((node, row) => ({
        ...node,
        x: 4 + i * stepX,
        y: box.gapY / 2 + (row + (rows - column.length) / 2) * stepY,
      })),
    ),
    width: columns.length * stepX - box.gapX + 8,
    height: rows * stepY,
  }
}

interface DrdProps {
  graph: DrdNode[]
  currentId: string
  hrefOf: (decisionId: string) => string | undefined
}

// Drd draws the decision requirements diagram of a DMN file that has more than one node.
export function Drd({ graph, currentId, hrefOf }: DrdProps) {
  if (graph.length < 2) return null
  const { nodes, width, height } = layOut(graph)
  const arrows = nodes.flatMap((to) =>
    nodes
      .filter((from) => to.requires.includes(from.id))
      .map((from) => {
        const [x, y, toY] = [from.x + box.width, from.y + box.height / 2, to.y + box.height / 2]
        // An arrow that skips a column bends around it.
        const bend = to.x - x > box.gapX ? box.height * 0.9 : 0
        return `M${x} ${y}C${x + 30} ${y + bend} ${to.x - 36} ${toY + bend} ${to.x - 8} ${toY}h8m-7 -4l7 4l-7 4`
      }),
  )
  return (
    <nav className="drd" aria-label="Decision requirements diagram">
      <svg width={width} height={height}>
        <path d={arrows.join('')} />
        {nodes.map(({ id, name, isDecision, x, y }) => {
          const href = isDecision && hrefOf(id)
          const shape = (
            <g key={id}>
              {name.length > 25 && <title>{name}</title>}
              <rect x={x} y={y} width={box.width} height={box.height} rx={isDecision ? 3 : box.height / 2} />
              <text x={x + box.width / 2} y={y + 22}>
                {name.length > 25 ? `${name.slice(0, 24)}…` : name}
              </text>
            </g>
          )
          return href ? (
            <Link key={id} href={href} aria-label={name} aria-current={id === currentId ? 'page' : undefined}>
              {shape}
            </Link>
          ) : (
            shape
          )
        })}
      </svg>
    </nav>
  )
}
