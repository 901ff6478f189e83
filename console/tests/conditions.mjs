// Helpers that put the browser into the conditions of real use: limited permissions, a bad network and a wrong clock.

export const password = 'long-enough-1'
// withLogin holds the server settings for tests that log in. s.call and s.post then act as the administrator.
export const withLogin = ['--auth', 'on', '--admin', `admin:${password}`]

// isAsset keeps a pattern such as /statistics/ from blocking a script with that word in its name.
const isAsset = (route) => route.request().url().includes('/assets/')

export function addConditionHelpers(s) {
  // createUser creates a user with roles, and with permissions by resource type on all resources.
  s.createUser = async (username, { roles = [], permissions = {} } = {}) => {
    await s.post('/users', { username, name: username, password })
    for (const role of roles) await s.call('PUT', `/roles/${role}/users/${username}`)
    for (const [resourceType, permissionTypes] of Object.entries(permissions)) {
      await s.post('/authorizations', {
        ownerId: username,
        ownerType: 'USER',
        resourceId: '*',
        resourceType,
        permissionTypes,
      })
    }
  }

  // logIn replaces the session. It leaves the browser on a blank page.
  s.logIn = async (username) => {
    await s.page.goto('about:blank')
    await s.page.context().clearCookies()
    const response = await s.page.request.post(`${s.url}/console/login`, {
      headers: { 'X-Requested-With': 'console' },
      data: { username, password },
    })
    if (!response.ok()) throw new Error(`${username} could not log in: ${await response.text()}`)
  }

  // allowStatus keeps responses with an error status from failing the current test.
  s.allowStatus = (status) => s.allowedStatuses.push(status)

  // holdResponses delays matching requests until the returned function is called.
  s.holdResponses = async (url) => {
    let release
    const released = new Promise((resolve) => (release = resolve))
    await s.page.route(url, (route) => (isAsset(route) ? route.fallback() : released.then(() => route.fallback())))
    return release
  }

  // failResponses answers matching requests with an error until the returned function is called.
  s.failResponses = async (url, status = 503, detail = 'Injected failure.') => {
    s.allowStatus(status)
    let isFailing = true
    await s.page.route(url, (route) =>
      isFailing && !isAsset(route) ? route.fulfill({ status, json: { status, detail } }) : route.fallback(),
    )
    return () => {
      isFailing = false
    }
  }

  // reloadFailed clicks every Reload button. There may be none, because a live update also repeats failed requests.
  s.reloadFailed = () =>
    s.page.getByRole('button', { name: 'Reload' }).evaluateAll((buttons) => buttons.map((b) => b.click()))

  // shiftBrowserClock makes the browser's clock wrong by ms in all pages that are opened afterwards.
  s.shiftBrowserClock = (ms) =>
    s.page.addInitScript((ms) => {
      globalThis.RealDate ??= Date
      const now = () => globalThis.RealDate.now() + ms
      globalThis.Date = new Proxy(globalThis.RealDate, {
        construct: (date, args, target) => Reflect.construct(date, args.length ? args : [now()], target),
        get: (date, name) => (name === 'now' ? now : date[name]),
      })
    }, ms)
}
