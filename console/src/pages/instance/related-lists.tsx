import type { Schemas } from '../../api/client'
import type { InstanceIncident } from '../../api/incidents'
import { elementInstanceUrl } from '../../api/instances'
import { type List, type Sort, useList } from '../../api/list'
import { can } from '../../api/server-info'
import { Timestamp } from '../../components/cells'
import { InstanceState } from '../../components/instance-state'
import { capitalize, formatDateTime, formatEnum, plural } from '../../lib/format'
import { toJson } from '../../lib/json'
import { type DetailScope, type Entry, EntryList } from './entry-list'

const newestFirst = (field: string): Sort[] => [{ field, order: 'DESC' }]

export const IncidentEntries = ({ list, filter, name }: DetailScope & { list: List<InstanceIncident> }) => (
  <EntryList
    list={list}
    noun="open incident"
    entry={(i) => ({
      key: i.incidentKey,
      title:
        i.processInstanceKey === filter.processInstanceKey
          ? name(i.elementId)
          : `${i.elementId} in ${i.processDefinitionId}`,
      note: <Timestamp time={i.creationTime} />,
      details: i.errorMessage.split('\n')[0],
      href: elementInstanceUrl(i),
    })}
  />
)

export const JobEntries = ({ filter, name }: DetailScope) => (
  <EntryList
    list={useList('searchJobs', { filter, sort: newestFirst('jobKey') })}
    noun="job"
    entry={(j) => ({
      key: j.jobKey,
      title: j.type,
      note: formatEnum(j.state) + (j.worker ? ` by ${j.worker}` : ''),
      isError: j.state === 'FAILED' || j.state === 'ERROR_THROWN',
      details: (
        <>
          {name(j.elementId ?? '')}, {plural(j.retries, 'retry', 'retries')} left
          {j.errorMessage && `: ${j.errorMessage}`}
        </>
      ),
    })}
  />
)

export const TaskEntries = ({ filter }: DetailScope) => (
  <EntryList
    list={useList('searchUserTasks', { filter, sort: newestFirst('creationDate') })}
    noun="user task"
    entry={(t) => ({
      key: t.userTaskKey,
      title: t.name || t.elementId,
      note: t.state === 'CREATED' ? 'open' : formatEnum(t.state),
      details: `${t.assignee ? `Assigned to ${t.assignee}` : 'Unassigned'}, created ${formatDateTime(t.creationDate)}`,
      href: `/tasks/${t.userTaskKey}`,
    })}
  />
)

export const DecisionEntries = ({ filter }: DetailScope) => (
  <EntryList
    list={useList('searchDecisionInstances', { filter, sort: newestFirst('evaluationDate') })}
    noun="decision instance"
    entry={(d) => ({
      key: d.decisionEvaluationInstanceKey,
      title: d.decisionDefinitionName || d.decisionDefinitionId,
      note: formatEnum(d.state),
      isError: d.state === 'FAILED',
      details: d.evaluationFailure || d.result,
      href: `/decisions/instances/${d.decisionEvaluationInstanceKey}`,
    })}
  />
)

export const CalledEntries = ({ filter }: DetailScope) => (
  <EntryList
    list={useList('searchProcessInstances', {
      filter: {
        parentProcessInstanceKey: filter.processInstanceKey,
        parentElementInstanceKey: filter.elementInstanceKey,
      },
    })}
    noun="called instance"
    entry={(i) => ({
      key: i.processInstanceKey,
      title: i.processDefinitionName || i.processDefinitionId,
      note: <InstanceState instance={i} />,
      details: `${i.processInstanceKey}, started ${formatDateTime(i.startDate)}`,
      href: `/instances/${i.processInstanceKey}`,
    })}
  />
)

export const AuditEntries = ({ filter: { processInstanceKey } }: DetailScope) => (
  <EntryList
    list={useList('searchAuditLogs', { filter: { processInstanceKey }, sort: newestFirst('timestamp') })}
    noun="operation"
    entry={(l) => ({
      key: l.auditLogKey,
      title: `${capitalize(formatEnum(l.operationType))} ${formatEnum(l.entityType)}`,
      note: l.actorId ?? 'anonymous',
      details: <Timestamp time={l.timestamp} />,
    })}
  />
)

export const WaitStateEntries = ({ filter, name }: DetailScope) => (
  <EntryList
    list={useList('searchElementInstanceWaitStates', { filter })}
    noun="wait state"
    entry={(w) => {
      const details = w.details as Schemas['WaitStateDetails'] // the generated type lacks the discriminator
      return {
        key: toJson(w),
        title: name(w.elementId),
        note: formatEnum(details.waitStateType),
        ...describeWaitState(details),
      }
    }}
  />
)

function describeWaitState(w: Schemas['WaitStateDetails']): Pick<Entry, 'details' | 'href'> {
  switch (w.waitStateType) {
    case 'JOB':
      return {
        details: `Waits for a worker to complete ${w.jobType}`,
        href: `/workers?selected=${encodeURIComponent(w.jobType)}`,
      }
    case 'USER_TASK':
      return {
        details: `Waits for a user${w.dueDate ? `, due ${formatDateTime(w.dueDate)}` : ''}`,
        href: can('getUserTask') ? `/tasks/${w.taskKey}` : undefined,
      }
    case 'MESSAGE':
      return { details: `Waits for the message ${w.messageName} with the correlation key ${w.correlationKey ?? '""'}` }
    case 'TIMER':
      return { details: w.dueDate ? `Waits until ${formatDateTime(w.dueDate)}` : 'Waits for a timer' }
    case 'SIGNAL':
      return { details: `Waits for the signal ${w.signalName}` }
    case 'CONDITION':
      return { details: `Waits until ${w.expression} is true` }
  }
}
