import { createPreference } from './preference'

// periodLabels maps the selectable lengths in hours to their labels.
export const periodLabels: Record<string, string> = {
  1: 'Last hour',
  6: 'Last 6 hours',
  24: 'Last 24 hours',
  168: 'Last 7 days',
  720: 'Last 30 days',
}

// period is the number of hours that the timeline and the job statistics cover.
export const period = createPreference('period', '1', (hours) => hours in periodLabels)
