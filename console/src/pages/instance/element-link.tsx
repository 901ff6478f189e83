import { Link } from 'wouter'
import type { ElementInstance } from '../../api/instance-history'
import { useAll } from '../../api/list'

// ElementLink leads from a user task to its task, and from a business rule task to its latest decision instance.
export function ElementLink({
  element: { type, elementInstanceKey, processInstanceKey },
}: {
  element: ElementInstance
}) {
  const filter = { processInstanceKey, elementInstanceKey }
  const task = useAll('searchUserTasks', { filter }, type === 'USER_TASK').data?.[0]
  // An evaluation ends with the called decision, or with the required decision that failed.
  const decision = useAll('searchDecisionInstances', { filter }, type === 'BUSINESS_RULE_TASK').data?.at(-1)
  return (
    <>
      {task && (
        <Link className="link" href={`/tasks/${task.userTaskKey}`}>
          Open the task
        </Link>
      )}
      {decision && (
        <Link className="link" href={`/decisions/instances/${decision.decisionEvaluationInstanceKey}`}>
          Open the decision instance
        </Link>
      )}
    </>
  )
}
