import { isClientError, useApi } from '../../api/query'
import { FirstRun } from './first-run'
import { Overview } from './overview'
import './dashboard.css'

export default function Dashboard() {
  const { data, error } = useApi('searchProcessDefinitions', { body: { page: { limit: 1 } } })
  if (isClientError(error, data)) throw error
  if (!data) return <main className="dashboard" />
  return data.page.totalItems === 0 ? <FirstRun /> : <Overview />
}
