import type { Schemas } from './client'
import { type FilterModel, textField } from './filter-model'
import { useList } from './list'
import { useFilter } from './use-filter'

const model: FilterModel<Schemas['ProcessDefinitionFilter']> = {
  fields: { name: textField('Name', 'name'), id: textField('Process ID', 'processDefinitionId') },
  defaultKind: 'name',
  hint: 'Type a part of a name, or "id" and a part of a process ID',
}

// useProcessList lists the latest version of each process that matches the filter in the URL.
export function useProcessList() {
  const state = useFilter(model)
  const list = useList('searchProcessDefinitions', {
    filter: { ...state.filter, isLatestVersion: true },
    filterError: state.error,
    sort: [{ field: 'name', order: 'ASC' }],
  })
  return { state, list }
}
