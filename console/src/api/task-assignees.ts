// Users and groups of an identity provider are not stored in the cluster, and task workers may not search the ones that
// are. The names on open tasks therefore complement the user and group searches.
import { callApi, getConsoleJson } from './client'
import type { Workload } from './console-statistics'
import { containsText } from './filter-conditions'
import type { Suggest, Suggestion } from './filter-model'
import { countMatches } from './list'
import { can, serverInfo } from './server-info'

const limit = 20
const page = { limit: limit + 1 } // the extra item shows that there are more

async function withNamesOnTasks(stored: Suggestion[], by: 'assignee' | 'group', text: string, signal: AbortSignal) {
  const rows = serverInfo.hasConsoleRoutes
    ? await getConsoleJson<Workload[]>(`/console/statistics/${by}-workload`, signal, { filter: { state: 'CREATED' } })
    : []
  const others = rows
    .filter(({ name }) => name !== '' && name.toLowerCase().includes(text.toLowerCase()))
    .filter(({ name }) => !stored.some(({ value }) => value === name))
  const all = [...stored, ...others.map(({ name }) => ({ value: name }))]
  return { items: all.slice(0, limit), page: { totalItems: all.length } }
}

export const suggestAssignees: Suggest = async (text, signal) => {
  const filter = { $or: [{ username: containsText(text) }, { name: containsText(text) }] }
  const users = can('searchUsers') ? (await callApi('searchUsers', { body: { filter, page } }, signal)).items : []
  const stored = users.map((user) => ({ value: user.username, label: user.name }))
  return withNamesOnTasks(stored, 'assignee', text, signal)
}

export const suggestCandidateGroups: Suggest = async (text, signal) => {
  const filter = { $or: [{ groupId: containsText(text) }, { name: containsText(text) }] }
  const groups = can('searchGroups') ? (await callApi('searchGroups', { body: { filter, page } }, signal)).items : []
  const stored = groups.map((group) => ({ value: group.groupId, label: group.name }))
  return withNamesOnTasks(stored, 'group', text, signal)
}

// isKnownAssignee reports whether a user with this name exists or has an open task.
export const isKnownAssignee = async (username: string) =>
  (can('searchUsers') && (await countMatches('searchUsers', { username })).totalItems > 0) ||
  (await countMatches('searchUserTasks', { assignee: username, state: 'CREATED' })).totalItems > 0
