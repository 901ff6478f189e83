import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { test } from 'node:test'
import { helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

// The webhook stores the request's headers. Its response is a page whose script would change the title.
const webhook = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:z="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="hook" isExecutable="true">
  <startEvent id="s"><extensionElements><z:properties>
    <z:property name="inbound.type" value="io.camunda:webhook:1"/><z:property name="inbound.context" value="hook"/>
    <z:property name="inbound.method" value="any"/><z:property name="resultVariable" value="call"/>
    <z:property name="inbound.responseExpression" value='={headers: {"Content-Type": "text/html"},
      body: "&lt;title>quiet&lt;/title>&lt;script>document.title = 1&lt;/script>"}'/>
  </z:properties></extensionElements></startEvent></process></definitions>`

const s = setUpConsole(
  (s) => s.deploy(model('review', userTask()), ['hook.bpmn', webhook]),
  '--auth',
  'on',
  '--admin',
  'admin:long-enough-1',
  '--connectors',
)
const { search, start } = helpers(s)

// openAsAdministrator returns a new tab of a browser with the administrator's session, and the session's cookie.
async function openAsAdministrator(t) {
  const context = s.page.context()
  await context.request.post(`${s.url}/login`, { form: { username: 'admin', password: 'long-enough-1' } })
  const tab = await context.newPage()
  t.after(() => tab.close())
  assert.equal((await tab.goto(`${s.url}/v2/authentication/me`)).status(), 200)
  return { tab, cookie: (await context.cookies()).find((c) => c.name === 'tutti-session').value }
}

test('another website cannot use the session of a visitor', async (t) => {
  // The site differs only in its port, so the browser attaches the cookie to its requests.
  const site = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<body>'))
  await once(site.listen(0, '127.0.0.1'), 'listening')
  t.after(() => site.close().closeAllConnections())
  const processInstanceKey = await start('review')
  const cancel = `${s.url}/v2/process-instances/${processInstanceKey}/cancellation`
  const { tab } = await openAsAdministrator(t)
  await tab.goto(`http://127.0.0.1:${site.address().port}/`)

  const attempt = (url, options) =>
    tab.evaluate(
      ([url, options]) =>
        fetch(url, { credentials: 'include', ...options }).then(
          (response) => response.type,
          () => 'blocked',
        ),
      [url, options],
    )
  assert.equal(await attempt(`${s.url}/v2/authentication/me`), 'blocked')
  assert.equal(await attempt(cancel, { method: 'POST', headers: { 'X-Requested-With': 'x' } }), 'blocked')
  await attempt(cancel, { method: 'POST', mode: 'no-cors' })

  await tab.evaluate(
    (src) =>
      new Promise((onload) => document.body.append(Object.assign(document.createElement('iframe'), { src, onload }))),
    `${s.url}/`,
  )
  assert.equal(await tab.frameLocator('iframe').locator('#app').count(), 0, 'the console appears in a frame')

  const [response] = await Promise.all([
    tab.waitForResponse(cancel),
    tab.evaluate((action) => {
      document.body.appendChild(Object.assign(document.createElement('form'), { action, method: 'post' })).submit()
    }, cancel),
  ])
  assert.equal(response.status(), 403)
  assert.equal((await search('process-instances', { processInstanceKey }))[0].state, 'ACTIVE')
})

test('a webhook that a user opens gets no session cookie and runs no script', async (t) => {
  const { tab, cookie } = await openAsAdministrator(t)
  const response = await tab.goto(`${s.url}/inbound/hook`)
  assert.ok((await response.request().allHeaders()).cookie.includes(cookie))
  assert.equal(await tab.title(), 'quiet')
  const [{ variableKey }] = await search('variables', { name: 'call' })
  const { value } = await s.call('GET', `/variables/${variableKey}`)
  assert.match(value, /user-agent/)
  assert.ok(!value.includes(cookie), value)
})
