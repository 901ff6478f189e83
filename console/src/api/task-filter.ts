import { t } from '../lib/i18n'
import type { Schemas } from './client'
import { containsText, expect } from './filter-conditions'
import { dateField, exactField, type FilterModel, keyField, only, variableField } from './filter-model'
import { suggestProcesses } from './suggestions'
import { suggestAssignees, suggestCandidateGroups } from './task-assignees'
import { userTaskJobType } from './tasks'

export type TaskFilter = Schemas['UserTaskFilter']
type JobFilter = Schemas['JobFilter']

export type TaskView = 'mine' | 'unassigned' | 'open' | 'completed' | 'jobs'

// viewFilter narrows a filter of taskFilterModel to the tasks of a view.
export function viewFilter(view: TaskView, username: string, filter: TaskFilter = {}): TaskFilter {
  const assignee = view === 'mine' ? { $eq: username } : view === 'unassigned' ? { $exists: false } : undefined
  return {
    ...filter,
    state: view === 'completed' ? 'COMPLETED' : 'CREATED',
    ...(assignee && { assignee: { ...(filter.assignee as object), ...assignee } }),
  }
}

export const taskFilterModel: FilterModel<TaskFilter> = {
  defaultKind: 'text',
  hint: t('Name, process or business ID'),
  fields: {
    text: {
      label: t('Text'),
      toFilter: (values) => ({
        $or: values
          .map(containsText)
          .flatMap((text) => [{ name: text }, { businessId: text }, { processDefinitionId: text }]),
      }),
    },
    process: exactField(t('Process'), 'processDefinitionId', suggestProcesses),
    group: exactField(t('Candidate group'), 'candidateGroup', suggestCandidateGroups),
    assignee: {
      label: t('Assignee'),
      picker: 'text',
      suggest: suggestAssignees,
      toFilter: (values) => ({ assignee: { $in: values } }),
    },
    variable: variableField(t('Variable'), 'processInstanceVariables'),
    due: dateField(t('Due'), 'dueDate'),
    'follow-up': dateField(t('Follow-up'), 'followUpDate'),
    created: dateField(t('Created'), 'creationDate'),
    completed: dateField(t('Completed'), 'completionDate'),
    priority: {
      label: t('Minimum priority'),
      picker: 'text',
      toFilter(values) {
        const text = only(t('Priority'), values)
        return { priority: { $gte: +expect(/^(\d\d?|100)$/.test(text), t('a number from 0 to 100'), text) } }
      },
    },
    candidate: exactField(t('Candidate user'), 'candidateUser', suggestAssignees),
    instance: { ...keyField<TaskFilter>(t('Instance'), 'processInstanceKey'), picker: undefined },
  },
}

// openJobTasks matches the jobs of open job-based user tasks.
export const openJobTasks: JobFilter = {
  type: userTaskJobType,
  endTime: { $exists: false },
  state: { $neq: 'ERROR_THROWN' },
}

// jobTaskFilterModel has few fields, because the API cannot search the headers and variables of jobs.
export const jobTaskFilterModel: FilterModel<JobFilter> = {
  defaultKind: 'element',
  hint: t('Element ID'),
  fields: {
    element: {
      label: t('Element ID'),
      picker: 'text',
      toFilter: (values) => ({ elementId: containsText(only(t('Element ID'), values)) }),
    },
    process: exactField(t('Process'), 'processDefinitionId', suggestProcesses),
    created: dateField(t('Created'), 'creationTime'),
    instance: { ...keyField<JobFilter>(t('Instance'), 'processInstanceKey'), picker: undefined },
  },
  finish: (filter) => ({ ...filter, ...openJobTasks }),
}
