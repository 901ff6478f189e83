import { useRef, useState } from 'react'
import { ApiError } from '../../api/client'
import { refetchLiveQueries } from '../../api/query'
import { t } from '../../lib/i18n'

const messagesByStatus: Record<number, string> = {
  0: t('The server cannot be reached. Check your connection and try again.'),
  400: t('The server rejected a value. Correct it and try again.'),
  401: t('Your session has expired. Log in again.'),
  403: t('You do not have permission to change this task. Ask an administrator for access.'),
  404: t('This task is no longer open. It was completed or canceled.'),
  409: t('The task is taken, suspended or being changed, or a listener denied the change. Check it and try again.'),
  413: t('The input is too large. Use smaller files or less text.'),
  503: t('The server is busy or unavailable. Try again in a moment.'),
  504: t('The change was not confirmed in time and may still be applied. Check the task before you try again.'),
}

// describeFailure explains why a command on a task failed and what the user can do.
export const describeFailure = (failure: Error) =>
  failure instanceof ApiError
    ? (messagesByStatus[failure.status] ?? t('The server failed. Try again, or contact an administrator.'))
    : failure.message

// CommandFailure shows describeFailure with the server's own explanation, which is always in English.
export const CommandFailure = ({ failure }: { failure?: Error }) =>
  failure && (
    <p className="task-notice failed" role="alert">
      {describeFailure(failure)}
      {failure instanceof ApiError && failure.status > 0 && <small lang="en">{failure.message}</small>}
    </p>
  )

// useTaskCommand runs one command at a time and keeps its failure. It also refetches after a failure, which often means
// that another user changed the task.
export function useTaskCommand() {
  const [state, setState] = useState<{ isPending?: boolean; failure?: Error }>({})
  const isRunning = useRef(false)
  async function run(command: () => unknown) {
    if (isRunning.current) return
    isRunning.current = true
    setState({ isPending: true })
    try {
      await command()
      setState({})
    } catch (failure) {
      setState({ failure: failure as Error })
    }
    isRunning.current = false
    void refetchLiveQueries()
  }
  return { ...state, run }
}
