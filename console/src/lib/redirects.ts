// These redirects keep links to Camunda 8's Operate, Tasklist and Identity working.
const redirects: [RegExp, (match: string[], search: URLSearchParams) => string][] = [
  [/^\/operate\/(processes|instances)\/(\d+)/, ([, , key]) => `/instances/${key}`],
  [
    /^\/operate\/processes$/,
    (_, search) => {
      const [process, version, element] = ['process', 'version', 'flowNodeId'].map((name) => search.get(name))
      const states = [
        ['active', 'active'],
        ['incidents', 'incident'],
        ['completed', 'completed'],
        ['canceled', 'canceled'],
      ]
        .filter(([name]) => search.get(name) === 'true')
        .map(([, state]) => `state=${state}`)
      const params = [
        version && version !== 'all' && `version=${version}`,
        element && `at=${encodeURIComponent(element)}`,
        ...(states.length < 4 ? states : []),
      ].filter(Boolean)
      return (
        (process ? `/processes/${encodeURIComponent(process)}` : '/instances') +
        (params.length ? `?${params.join('&')}` : '')
      )
    },
  ],
  [/^\/operate\/decisions\/(\d+(-\d+)?)/, ([, key]) => `/decisions/instances/${key}`],
  [/^\/operate\/decisions/, () => '/decisions'],
  [/^\/operate\/batch-operations/, () => '/batches'],
  [/^\/operate/, () => '/'],
  [/^\/tasklist\/(\d+)/, ([, key]) => `/tasks/${key}`],
  [/^\/tasklist\/processes/, () => '/processes'],
  [/^\/tasklist/, () => '/tasks'],
  [/^\/identity\/?(.*)/, ([, rest]) => `/admin/${rest}`.replace(/\/$/, '')],
]

export function findRedirect(path: string, search: string): string | undefined {
  for (const [from, to] of redirects) {
    const match = from.exec(path)
    if (match) return to(match, new URLSearchParams(search))
  }
}
