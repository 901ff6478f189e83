import { instanceFilterModel } from '../api/instance-filter'
import { suggestProcesses } from '../api/suggestions'
import { useFilter } from '../api/use-filter'

import { FilterBox } from '../components/filter-box'
import { InstanceList } from '../components/instance-list'
import { SavedFilters } from '../components/saved-filters'
import { ActivityStrip, Timeline } from '../components/timeline'
import { findTimeRange, timeRangeTerm, withoutKinds } from '../lib/filter-terms'

const { fields } = instanceFilterModel
const model: typeof instanceFilterModel = {
  ...instanceFilterModel,
  fields: { ...fields, process: { ...fields.process, picker: 'text', suggest: suggestProcesses } },
}

// AllInstances lists the instances of all processes.
export default function AllInstances() {
  const state = useFilter(model)
  const { terms, setTerms } = state
  return (
    <>
      <main className="all-instances list-page">
        <h1>Instances</h1>
        <InstanceList
          filter={state.filter}
          filterError={state.error}
          showProcess
          toolbar={
            <>
              <FilterBox state={state} />
              <SavedFilters />
            </>
          }
        />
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
