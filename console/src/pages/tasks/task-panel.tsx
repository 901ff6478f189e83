import { useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { Link } from 'wouter'
import { ApiError, callApi } from '../../api/client'
import { useModel } from '../../api/process-model'
import { processName, type Task, taskName, useTask, useTaskDefinition, useTaskDetails } from '../../api/tasks'
import { loadScopeVariables, loadTaskVariables } from '../../api/variables'
import { Form, type FormHandle } from '../../components/form'
import { combineQueries, type QueryState, QueryStatus } from '../../components/query-status'
import { formatDateTime } from '../../lib/format'
import { t } from '../../lib/i18n'
import { usePageTitle } from '../../lib/page-title'
import { Attributes } from './attributes'
import { TaskHistory } from './history'
import { Attachments, JsonForm } from './json-form'
import { ProcessProgress } from './process-progress'
import { TaskActions } from './task-actions'
import { tasksUrl } from './tasks-url'

interface TaskPanelProps {
  username: string
  onDone: () => void
}

const BackLink = () => (
  <Link className="to-list" href={tasksUrl()}>
    {t('All tasks')}
  </Link>
)

// TaskPanel shows a task with its form and actions. A failed refresh keeps the form and its input.
export function TaskPanel({ id, ...props }: TaskPanelProps & { id: string }) {
  const query = useTask(id)
  if (query.data) return <LoadedTask task={query.data} query={query} {...props} />
  const isMissing = query.error instanceof ApiError && [400, 404].includes(query.error.status)
  return (
    <div className="task-panel">
      <div className="task-body">
        <BackLink />
        <QueryStatus
          query={isMissing ? { data: null } : query}
          subject="this task"
          empty={<b>{t('Task not found.')}</b>}
        />
      </div>
    </div>
  )
}

// lockReason explains why a task cannot be changed. It returns undefined if it can.
function lockReason(task: Task, isSuspended?: boolean) {
  if (task.state === 'COMPLETED') return t('Completed: {time}', { time: formatDateTime(task.completionDate!) })
  if (task.state === 'CANCELED') return t('This task was canceled.')
  if (isSuspended)
    return t('The process instance is suspended. You can work on this task after an operator resumes it.')
  if (task.state !== 'CREATED') return t('A task listener is processing a change to this task.')
}

function LoadedTask({ task, query, username, onDone }: TaskPanelProps & { task: Task; query: QueryState }) {
  const key = task.userTaskKey
  const detailsQuery = useTaskDetails([task])
  const details = detailsQuery.data?.[key]
  const definition = useTaskDefinition(task)
  const { schema, documentation, externalForm, scopeKeys = [] } = definition.data ?? {}
  async function loadVariables(signal?: AbortSignal) {
    if (!task.isJob) return loadTaskVariables(key, signal)
    const values = await loadScopeVariables(task.processInstanceKey, [...scopeKeys].reverse())
    return [...values].map(([name, value]) => ({ name, value }))
  }
  const variables = useQuery({
    queryKey: ['live', 'taskVariables', key],
    queryFn: ({ signal }) => loadVariables(signal),
    enabled: !task.isJob || !!definition.data,
    gcTime: 0, // a reopened form must not start from cached values
  })
  const status = combineQueries(query, detailsQuery, definition, variables)
  const model = useModel(details?.canReadModel ? task.processDefinitionKey : undefined, task.processDefinitionId)
  const form = useRef<FormHandle>(null)
  const [draftSavedAt, setDraftSavedAt] = useState<number>()
  const name = taskName(task, details)
  usePageTitle(name)

  async function complete() {
    const input = form.current
    const body = { variables: await input?.submit() }
    if (!body.variables) return
    if (task.isJob) await callApi('completeJob', { path: { jobKey: key }, body })
    else await callApi('completeUserTask', { path: { userTaskKey: key }, body })
    input?.discardDraft()
    if (form.current) onDone() // otherwise the user has already opened another page or task
  }

  const lock = lockReason(task, details?.isSuspended)
  const hasEnded = task.state === 'COMPLETED' || task.state === 'CANCELED'
  const canComplete = !!details?.canComplete && (task.isJob || !!task.assignee)
  const readOnly = !canComplete || !!lock
  const instance = task.businessId || task.processInstanceKey
  return (
    <section className="task-panel" aria-label={name}>
      <div className="scroll">
        <div className="task-body" tabIndex={0} role="group" aria-label={t('Form')}>
          <header>
            <BackLink />
            <h2>{name}</h2>
            <p>
              {processName(task, details)}{' '}
              {details?.canReadInstance ? (
                <Link href={`/instances/${task.processInstanceKey}`}>{instance}</Link>
              ) : (
                instance
              )}
              {task.dueDate && !hasEnded && ` · ${t('Due')}: ${formatDateTime(task.dueDate)}`}
            </p>
          </header>
          {lock && (
            <p className="task-notice" role="status">
              {lock}
            </p>
          )}
          <QueryStatus query={status} subject="this task" />
          {documentation && <p className="task-documentation">{documentation}</p>}
          {externalForm && <ExternalForm reference={externalForm} />}
          {variables.data && <Attachments variables={variables.data} />}
          {!!status.data &&
            (schema ? (
              <Form
                ref={form}
                draftId={task.completionDate ? undefined : key}
                schema={schema}
                tenantId={task.tenantId}
                readOnly={readOnly}
                variables={variables.data!}
                loadVariables={loadVariables}
                onDraftSaved={setDraftSavedAt}
              />
            ) : (
              <JsonForm ref={form} variables={variables.data!} readOnly={readOnly} />
            ))}
        </div>
        <div className="task-context" tabIndex={0} role="group" aria-label={t('About this task')}>
          <Attributes task={task} />
          <TaskHistory task={task} />
          {details?.canReadInstance && <ProcessProgress task={task} name={name} model={model} />}
        </div>
      </div>
      <TaskActions
        task={task}
        username={username}
        permissions={hasEnded ? undefined : details}
        isLocked={!!lock}
        isFormLoaded={!!status.data}
        draftSavedAt={draftSavedAt}
        onComplete={canComplete && !hasEnded ? complete : undefined}
      />
    </section>
  )
}

const ExternalForm = ({ reference }: { reference: string }) => (
  <p className="task-notice">
    {t('External form')}:{' '}
    {/^https?:\/\//i.test(reference) ? (
      <a className="link" href={reference} target="_blank" rel="noopener noreferrer">
        {reference}
      </a>
    ) : (
      <span className="mono">{reference}</span>
    )}
  </p>
)
