// Addresses that other consoles for such clusters have, so that links in documentation and tickets still lead somewhere.
const led: [RegExp, (found: string[], search: URLSearchParams) => string][] = [
  [/^\/operate\/(processes|instances)\/(\d+)/, ([, , key]) => `/instances/${key}`],
  [/^\/operate\/processes$/, (_, search) => {
    const [process, version, element] = ['process', 'version', 'flowNodeId'].map((name) => search.get(name))
    const states = [['active', 'running'], ['incidents', 'stopped'], ['completed', 'completed'], ['canceled', 'cancelled']].filter(([name]) => search.get(name) === 'true').map(([, state]) => `state=${state}`)
    const wanted = [version && version !== 'all' && `version=${version}`, element && `at=${encodeURIComponent(element)}`, ...(states.length < 4 ? states : [])].filter(Boolean)
    return (process ? `/processes/${encodeURIComponent(process)}` : '/instances') + (wanted.length ? `?${wanted.join('&')}` : '')
  }],
  [/^\/operate\/decisions\/(\d+(-\d+)?)/, ([, key]) => `/decisions/instances/${key}`],
  [/^\/operate\/decisions/, () => '/decisions'],
  [/^\/operate\/batch-operations/, () => '/batches'],
  [/^\/operate/, () => '/'],
  [/^\/tasklist\/(\d+)/, ([, key]) => `/tasks/${key}`],
  [/^\/tasklist\/processes/, () => '/processes'],
  [/^\/tasklist/, () => '/tasks'],
  [/^\/identity\/?(.*)/, ([, rest]) => `/admin/${rest}`.replace(/\/$/, '')],
]

export function lead(path: string, search: string): string | undefined {
  for (const [from, to] of led) {
    const found = from.exec(path)
    if (found) return to(found, new URLSearchParams(search))
  }
}
