import type { Schemas } from '../api/client'

type InstanceStateFields = Pick<Schemas['ProcessInstanceResult'], 'state' | 'hasIncident'>

// instanceStatus returns the CSS class and the label for an instance's state.
export const instanceStatus = ({ state, hasIncident }: InstanceStateFields): [string, string] =>
  state === 'COMPLETED'
    ? ['done', 'Completed']
    : state === 'TERMINATED'
      ? ['done', 'Canceled']
      : hasIncident
        ? ['error', 'Incident']
        : ['run', 'Active']

export function InstanceState({ instance }: { instance: InstanceStateFields }) {
  const [tone, text] = instanceStatus(instance)
  return (
    <span className={`state ${tone}`}>
      <i />
      {text}
    </span>
  )
}
