// tasksUrl returns the URL of the task list or of one task, with the current query parameters and the given changes.
export function tasksUrl(changes: Record<string, string | undefined> = {}, id?: string) {
  const params = new URLSearchParams(location.search)
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined) params.delete(name)
    else params.set(name, value)
  }
  const query = params.toString()
  return `/tasks${id ? `/${id}` : ''}${query && `?${query}`}`
}
