import { callApi } from './client'
import { containsText } from './filter-conditions'
import type { Suggest } from './filter-model'

const limit = 20

// suggestProcesses offers the IDs of the processes whose name or ID contains the text.
export const suggestProcesses: Suggest = async (text, signal) => {
  const results = await Promise.all(
    ['name', 'processDefinitionId'].map((field) =>
      callApi(
        'searchProcessDefinitions',
        { body: { filter: { isLatestVersion: true, [field]: containsText(text) }, page: { limit } } },
        signal,
      ),
    ),
  )
  const names = new Map(results.flatMap((r) => r.items).map((d) => [d.processDefinitionId, d.name]))
  return {
    items: [...names].map(([value, label]) => ({ value, label })),
    page: { totalItems: names.size, hasMoreTotalItems: results.some((r) => r.page.totalItems > limit) },
  }
}
