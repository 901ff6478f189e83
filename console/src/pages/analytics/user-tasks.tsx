import { elementName } from '../../api/process-model'
import { type Analysis, type Metric, MetricTable, ratio } from './metrics'
import { Panel, useChoice } from './panel'

export function UserTasks(analysis: Analysis) {
  const { report, model } = analysis
  const options = ['Task', 'Group', ...(report.hidden.assignees ? [] : ['Assignee'])]
  const [header, buttons] = useChoice('tasks', 'Group user tasks by', options)
  const fact = header.toLowerCase() as 'task' | 'group' | 'assignee'
  const key = `${fact}s` as const
  const subset = (id: string) => ({ fact, id })
  const times = (name: string, phase: 'unassigned' | 'assigned'): Metric<string>[] => [
    { name: `${name}, median`, unit: 'duration', value: (r, id) => r[key][id]?.[phase]?.p50, subset },
    { name: `${name}, p90`, unit: 'duration', value: (r, id) => r[key][id]?.[phase]?.p90, subset },
  ]
  if (report.hidden.tasks)
    return (
      <Panel isWide title="User tasks">
        <p className="empty">You do not have permission to see the user tasks of this process.</p>
      </Panel>
    )
  return (
    <Panel
      isWide
      title="User tasks"
      note="Completed tasks of the instances that finished in the period"
      controls={buttons}
    >
      <MetricTable
        analysis={analysis}
        noun={fact}
        empty={`These instances have no completed user tasks${fact === 'task' ? '' : ` with any ${fact}`}.`}
        rows={Object.keys({ ...report[key], ...analysis.baseline?.[key] })}
        columns={[{ header, className: 'truncate', cell: (id) => (fact === 'task' ? elementName(model, id) : id) }]}
        metrics={[
          {
            name: 'Completed',
            unit: 'count',
            value: (r, id) => r[key][id]?.count ?? (r.truncated[key] ? undefined : 0),
            subset,
          },
          ...times('Unassigned', 'unassigned'),
          ...times('Assigned', 'assigned'),
          {
            name: 'Overdue',
            unit: 'share',
            value: (r, id) => ratio(r[key][id]?.overdue, r[key][id]?.withDueDate),
            subset: (id) => ({ fact, id, overdue: true }),
          },
        ]}
      />
    </Panel>
  )
}
