import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { t } from '../lib/i18n'
import { parseJson } from '../lib/json'
import { ApiError, callApi, getConsoleJson, type Schemas } from './client'
import { can, serverInfo } from './server-info'

// Task is a user task. For a job-based user task, userTaskKey is the job key.
export type Task = Omit<Schemas['UserTaskResult'], 'processDefinitionVersion' | 'tags'> & { isJob?: boolean }

export const userTaskJobType = 'io.camunda.zeebe:userTask'
const jobPrefix = 'job-'

// taskId identifies a task of either kind in URLs.
export const taskId = (task: Task) => (task.isJob ? jobPrefix : '') + task.userTaskKey
export const taskName = (task: Task, details?: TaskDetails) => task.name || details?.name || task.elementId
export const processName = (task: Task, details?: TaskDetails) =>
  task.processName || details?.processName || task.processDefinitionId

// jobAsTask reads the attributes of a job-based user task from the headers of its job.
export function jobAsTask(job: Schemas['JobSearchResult']): Task {
  const header = (name: string): string | null => job.customHeaders[`io.camunda.zeebe:${name}`] ?? null
  const date = (name: string) => {
    const text = header(name)?.replace(/[[@].*/, '') // removes the name of the time zone
    return text && !Number.isNaN(Date.parse(text)) ? text : null
  }
  const list = (name: string): string[] => {
    try {
      return parseJson(header(name) ?? '[]').map(String)
    } catch {
      return [header(name)!] // the model sets this header itself
    }
  }
  const isCompleted = job.state === 'COMPLETED'
  return {
    ...job,
    isJob: true,
    userTaskKey: job.jobKey,
    elementId: job.elementId ?? '',
    state: isCompleted ? 'COMPLETED' : job.endTime || job.state === 'ERROR_THROWN' ? 'CANCELED' : 'CREATED',
    assignee: header('assignee'),
    candidateGroups: list('candidateGroups'),
    candidateUsers: list('candidateUsers'),
    dueDate: date('dueDate'),
    followUpDate: date('followUpDate'),
    creationDate: job.creationTime!,
    completionDate: isCompleted ? job.endTime : null,
    name: null,
    processName: null,
    formKey: null,
    externalFormReference: null,
  }
}

// useTask loads the task with the given taskId.
export const useTask = (id: string) =>
  useQuery({
    queryKey: ['live', 'task', id],
    gcTime: 0,
    async queryFn({ signal }): Promise<Task> {
      if (!id.startsWith(jobPrefix)) return callApi('getUserTask', { path: { userTaskKey: id } }, signal)
      const filter = { jobKey: id.slice(jobPrefix.length), type: userTaskJobType }
      const [job] = (await callApi('searchJobs', { body: { filter } }, signal)).items
      if (!job) throw new ApiError(404, t('Task not found.'))
      return jobAsTask(job)
    },
  })

// TaskDetails holds the current user's permissions on one task, and the data that the public API lacks.
export interface TaskDetails {
  name?: string
  processName?: string
  isSuspended?: boolean
  variables?: Record<string, string>
  canClaim: boolean
  canUpdate: boolean // includes reassigning and unassigning
  canComplete: boolean
  canReadInstance: boolean
  canReadModel: boolean
}

// defaultDetails applies to servers without console routes.
const defaultDetails = { canClaim: true, canUpdate: true, canComplete: true, canReadInstance: true, canReadModel: true }

// useTaskDetails loads the details and the named variables of up to 200 tasks, by key.
export function useTaskDetails(tasks: Task[], variables: string[] = []) {
  const keys = tasks.map((task) => task.userTaskKey)
  return useQuery<Record<string, TaskDetails | undefined>>({
    queryKey: ['live', 'taskDetails', keys, variables],
    queryFn: ({ signal }) =>
      serverInfo.hasConsoleRoutes
        ? getConsoleJson('/console/tasks/details', signal, { keys, variables })
        : Object.fromEntries(keys.map((key) => [key, defaultDetails])),
    enabled: keys.length > 0,
    placeholderData: keepPreviousData,
    gcTime: 0,
    // Only users who may read an instance get live updates about its suspension.
    refetchInterval: ({ state }) => Object.values(state.data ?? {}).some((d) => !d?.canReadInstance) && 15_000,
  })
}

// TaskDefinition holds the parts of the model that describe a task.
export interface TaskDefinition {
  documentation?: string
  schema?: string // of a linked or embedded form
  externalForm?: string | null
  scopeKeys?: string[] // innermost first
}

export const useTaskDefinition = ({ userTaskKey, processDefinitionKey, externalFormReference }: Task) =>
  useQuery<TaskDefinition>({
    queryKey: ['fixed', 'taskDefinition', userTaskKey, processDefinitionKey],
    async queryFn({ signal }) {
      if (serverInfo.hasConsoleRoutes) {
        return getConsoleJson('/console/tasks/definition', signal, { keys: [userTaskKey] })
      }
      const form = await callApi('getUserTaskForm', { path: { userTaskKey } }, signal)
      return { schema: form?.schema, externalForm: externalFormReference }
    },
  })

// startsOnTasks reports whether the task list replaces the dashboard, which the user may not read.
export const startsOnTasks = () => can('searchUserTasks') && !can('searchProcessDefinitions', 'searchProcessInstances')
