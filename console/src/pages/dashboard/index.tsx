import { useApi } from '../../api/query'
import { QueryStatus } from '../../components/query-status'
import { FirstRun } from './first-run'
import { Overview } from './overview'
import './dashboard.css'

export default function Dashboard() {
  const query = useApi('searchProcessDefinitions', { body: { page: { limit: 1 } } })
  const { data } = query
  if (!data)
    return (
      <main>
        <QueryStatus query={query} subject="the dashboard" />
      </main>
    )
  return data.page.totalItems === 0 ? <FirstRun /> : <Overview />
}
