import type { ReactNode } from 'react'
import { ApiError, isCatchingUp } from '../api/client'
import { t } from '../lib/i18n'

// QueryState is the part of a query's result that determines its status. useApi and useList return one.
export interface QueryState {
  data?: unknown
  error?: Error | null
  failureReason?: Error | null // why the query is being retried
  refetch?: () => unknown
}

interface QueryStatusProps {
  query: QueryState
  subject: string // what is loaded, such as "incidents"
  empty?: ReactNode // shown only after a successful response; pass false if the response has content
  compact?: boolean
}

// QueryStatus shows that data is loading, forbidden, failed, out of date or empty. Otherwise it renders nothing.
export function QueryStatus({ query, subject, empty, compact }: QueryStatusProps) {
  const { data, error, failureReason, refetch } = query
  const className = compact || (error && data) ? 'empty compact' : 'empty'
  if (!error && data === undefined)
    return (
      <p className={className} role="status" aria-busy="true">
        {t('Loading {subject}…', { subject })}
        {isCatchingUp(failureReason) && ` (${failureReason?.message})`}
      </p>
    )
  if (!error) return empty ? <p className={className}>{empty}</p> : null
  const status = error instanceof ApiError ? error.status : 0
  return (
    <p className={`${className} failed`} role="alert">
      <b>
        {status === 403
          ? t('You do not have permission to see {subject}.', { subject })
          : data
            ? t('Could not refresh {subject}. The data may be out of date.', { subject })
            : t('Could not load {subject}.', { subject })}
      </b>
      {error.message}{' '}
      {refetch && status !== 403 && (
        <button type="button" className="link" onClick={() => refetch()}>
          {t('Reload')}
        </button>
      )}
    </p>
  )
}

// combineQueries returns a state that has data once all queries have data, and the first error.
export const combineQueries = (...queries: QueryState[]): QueryState => ({
  data: queries.every((q) => q.data !== undefined) || undefined,
  error: queries.find((q) => q.error)?.error,
  refetch: () => queries.map((q) => q.refetch?.()),
})

// lookupFailureTitle returns the heading of a page whose entity is missing or forbidden.
export const lookupFailureTitle = (error: Error, entity: string) =>
  error instanceof ApiError && error.status === 403 ? 'Permission denied.' : `${entity} not found.`
