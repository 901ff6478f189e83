import type { Schemas } from '../api/client'
import { StateLabel } from './cells'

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

export const InstanceState = ({ instance }: { instance: InstanceStateFields }) => (
  <StateLabel status={instanceStatus(instance)} />
)
