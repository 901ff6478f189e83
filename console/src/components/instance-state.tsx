import type { Schemas } from '../api/client'
import { StateLabel } from './cells'

type InstanceStateFields = Pick<Schemas['ProcessInstanceResult'], 'state' | 'hasIncident'>

// instanceStatus returns the CSS class and the label for an instance's state.
export const instanceStatus = ({ state, hasIncident }: InstanceStateFields): [string, string] =>
  state === 'COMPLETED'
    ? ['done', 'Completed']
    : state === 'TERMINATED'
      ? ['done', 'Canceled']
      : state === 'SUSPENDED'
        ? ['wait', hasIncident ? 'Suspended, incident' : 'Suspended']
        : hasIncident
          ? ['error', 'Incident']
          : ['run', 'Active']

export const InstanceState = ({ instance }: { instance: InstanceStateFields }) => (
  <StateLabel status={instanceStatus(instance)} />
)

// suspensionEffect explains a suspension in confirmations.
export const suspensionEffect =
  'Jobs, tasks and timers wait until you resume. Signals, and messages that expire meanwhile, are not received. ' +
  'Called instances continue unless they are suspended too.'
