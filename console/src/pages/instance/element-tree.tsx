import { useState } from 'react'
import type { InstanceIncident } from '../../api/incidents'
import type { ElementInstance } from '../../api/instance-history'
import { useList } from '../../api/list'
import { useApi } from '../../api/query'
import { StateLabel } from '../../components/cells'
import { instanceStatus } from '../../components/instance-state'
import { QueryStatus } from '../../components/query-status'
import { formatCount, formatTotal } from '../../lib/format'

interface TreeProps {
  instanceKey: string
  incidents: InstanceIncident[]
  selectedKey?: string
  onSelect: (elementId: string, path: string[]) => void // path holds the keys from the outermost scope to the element
}

// ElementTree shows the element instances by scope. It loads the children of a scope when the scope is expanded.
export const ElementTree = (props: TreeProps) => (
  <nav className="card element-tree" aria-label="Element instances">
    <h2>Element instances</h2>
    <Scope {...props} path={[]} />
  </nav>
)

function Scope({ isMultiInstance, ...props }: TreeProps & { path: string[]; isMultiInstance?: boolean }) {
  const list = useList('searchElementInstances', {
    filter: { processInstanceKey: props.instanceKey, elementInstanceScopeKey: props.path.at(-1) ?? props.instanceKey },
    sort: [{ field: 'elementInstanceKey', order: 'ASC' }],
  })
  return (
    <>
      <ul>
        {list.items.map((e, i) => (
          <TreeNode key={e.elementInstanceKey} {...props} element={e} iteration={isMultiInstance ? i + 1 : undefined} />
        ))}
      </ul>
      <QueryStatus query={list} subject="element instances" compact />
      {list.hasNextPage && (
        <button className="btn small plain" onClick={list.loadNextPage}>
          Show more ({formatCount(list.items.length)} of {formatTotal(list.data!)})
        </button>
      )}
    </>
  )
}

function TreeNode({
  element,
  iteration,
  ...props
}: TreeProps & { path: string[]; element: ElementInstance; iteration?: number }) {
  const key = element.elementInstanceKey
  const path = [...props.path, key]
  const isMultiInstance = element.type === 'MULTI_INSTANCE_BODY'
  const isScope = isMultiInstance || element.type.includes('SUB_PROCESS')
  const [isExpanded, setExpanded] = useState(!element.endDate && !iteration)
  const name =
    (iteration ? `#${iteration} ` : '') +
    (element.elementName || element.elementId) +
    (isMultiInstance ? ' (multi-instance)' : '')
  // A collapsed scope must not hide the incidents inside it.
  const nested = useApi(
    'searchElementInstanceIncidents',
    { path: { elementInstanceKey: key }, body: { filter: { state: 'ACTIVE' }, page: { limit: 1 } } },
    { enabled: isScope && !element.endDate && props.incidents.length > 0 },
  ).data
  const hasIncident = props.incidents.some((i) => i.localKey === key || i.incidentKey === nested?.items[0]?.incidentKey)
  const [tone, state] = instanceStatus({ state: element.state, hasIncident })
  return (
    <li>
      <div className="node">
        <button
          aria-pressed={key === props.selectedKey}
          title={`${name}: ${state}, key ${key}`}
          onClick={() => props.onSelect(element.elementId, path)}
        >
          <StateLabel status={[tone, name]} />
        </button>
        {isScope && (
          <button
            aria-expanded={isExpanded}
            aria-label={`Children of ${name}`}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? '−' : '+'}
          </button>
        )}
      </div>
      {isScope && isExpanded && <Scope {...props} path={path} isMultiInstance={isMultiInstance} />}
    </li>
  )
}
