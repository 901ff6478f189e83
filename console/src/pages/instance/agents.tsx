import { useState } from 'react'
import { documentUrl } from '../../api/documents'
import { type ItemOf, useList } from '../../api/list'
import { Timestamp } from '../../components/cells'
import { Dialog } from '../../components/dialog'
import { capitalize, formatEnum, plural } from '../../lib/format'
import { toJson } from '../../lib/json'
import { type DetailScope, EntryList } from './entry-list'

type Agent = ItemOf<'searchAgentInstances'>
type HistoryItem = ItemOf<'searchAgentInstanceHistory'>

// AgentEntries lists the agent instances of a process instance with their usage, and opens their history.
export function AgentEntries({ filter: { processInstanceKey }, name }: DetailScope) {
  const [opened, open] = useState<Agent>()
  return (
    <>
      <EntryList
        list={useList('searchAgentInstances', { filter: { processInstanceKey } })}
        noun="agent instance"
        entry={(a) => ({
          key: a.agentInstanceKey,
          title: name(a.elementId),
          note: formatEnum(a.status),
          details: (
            <>
              {a.definition.model}, {plural(a.metrics.modelCalls, 'model call')},{' '}
              {plural(a.metrics.toolCalls, 'tool call')},{' '}
              {plural(a.metrics.inputTokens + a.metrics.outputTokens, 'token')}
              <button className="btn small" onClick={() => open(a)}>
                Show history
              </button>
            </>
          ),
        })}
      />
      {opened && (
        <Dialog title={`Agent history of ${name(opened.elementId)}`} wide onClose={() => open(undefined)}>
          <AgentHistory agentInstanceKey={opened.agentInstanceKey} />
          <div className="dialog-actions">
            <button className="btn" onClick={() => open(undefined)}>
              Close
            </button>
          </div>
        </Dialog>
      )}
    </>
  )
}

function AgentHistory(path: { agentInstanceKey: string }) {
  const list = useList('searchAgentInstanceHistory', {
    path,
    filter: { commitStatus: { $in: ['COMMITTED', 'PENDING', 'DISCARDED'] } },
    sort: [{ field: 'historyItemKey', order: 'ASC' }],
  })
  return (
    <div className="agent-history">
      <EntryList
        list={list}
        noun="history item"
        entry={(item) => ({
          key: item.historyItemKey,
          title: capitalize(formatEnum(item.role)),
          note: (
            <>
              {item.commitStatus !== 'COMMITTED' && `${formatEnum(item.commitStatus)}, `}
              iteration {item.loopIteration}, <Timestamp time={item.producedAt} />
            </>
          ),
          details: (
            <>
              {item.model && <p>Model: {item.model}</p>}
              {[...(item.systemPrompt ?? []), ...item.content].map((part, i) => (
                <ContentPart key={i} part={part} />
              ))}
              {item.toolCalls.map((call) => (
                <p key={call.toolCallId} className="mono">
                  {call.toolName}({call.arguments && toJson(call.arguments)})
                </p>
              ))}
            </>
          ),
        })}
      />
    </div>
  )
}

function ContentPart({ part }: { part: HistoryItem['content'][number] }) {
  if ('text' in part) return <p>{part.text}</p>
  if ('object' in part) return <p className="mono">{toJson(part.object, 2)}</p>
  const reference = part.documentReference
  return (
    <p>
      <a className="link" href={documentUrl(reference)} download={reference.metadata?.fileName ?? ''}>
        {reference.metadata?.fileName || reference.documentId}
      </a>
    </p>
  )
}
