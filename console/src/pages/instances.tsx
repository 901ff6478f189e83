import { useLocation, useSearch } from 'wouter'
import { compileFilter } from '../api/instance-filter'
import { FilterBox, InvalidFilter } from '../components/filter-box'
import { InstanceList } from '../components/instance-list'
import { SavedFilters } from '../components/saved-filters'
import { ActivityStrip, Timeline } from '../components/timeline'
import { findTimeRange, parseTerms, timeRangeTerm, urlWithTerms, withoutKinds } from '../lib/filter-terms'
import './processes/processes.css'

// AllInstances lists the instances of all processes.
export default function AllInstances() {
  const [pathname, navigate] = useLocation()
  const search = useSearch()
  const terms = parseTerms(search)
  const setTerms = (next: typeof terms) => navigate(urlWithTerms(pathname, search, next), { replace: true })
  const { filter, error } = compileFilter(terms)
  const tools = (
    <div className="toolbar">
      <FilterBox terms={terms} onChange={setTerms} />
      <SavedFilters />
    </div>
  )
  return (
    <>
      <main className="all-instances">
        <h1>Instances</h1>
        {filter && <InstanceList filter={filter} showProcess toolbar={tools} />}
        {error && <InvalidFilter error={error} toolbar={tools} />}
      </main>
      <Timeline>
        <ActivityStrip
          range={findTimeRange(terms)}
          onRangeChange={(s) =>
            setTerms(
              s ? [...withoutKinds(terms, 'started'), timeRangeTerm('started', s)] : withoutKinds(terms, 'started'),
            )
          }
        />
      </Timeline>
    </>
  )
}
