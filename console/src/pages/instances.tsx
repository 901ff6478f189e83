import { useLocation, useSearch } from 'wouter'
import { compileFilter } from '../api/conditions'
import { address, span, spanTerm, terms, without } from '../api/filter'
import { FilterBox, InvalidFilter } from '../parts/filter'
import { Instances } from '../parts/instances'
import { Score, Strip } from '../parts/score'
import { Views } from '../parts/views'
import './processes/processes.css'

// All instances, of all processes.
export default function AllInstances() {
  const [here, go] = useLocation()
  const search = useSearch()
  const now = terms(search)
  const set = (next: typeof now) => go(address(here, search, next), { replace: true })
  const { filter, error } = compileFilter(now)
  const tools = <div className="tools"><FilterBox terms={now} onChange={set} /><Views /></div>
  return (
    <>
      <main className="all-instances">
        <h1>Instances</h1>
        {filter && <Instances filter={filter} showProcess above={tools} />}
        {error && <InvalidFilter error={error} above={tools} />}
      </main>
      <Score>
        <Strip span={span(now)} onSpan={(s) => set(s ? [...without(now, 'started'), spanTerm('started', s)] : without(now, 'started'))} />
      </Score>
    </>
  )
}
