// API tokens, sessions and disabled users, for a user without identity permissions and for an administrator.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { password, withLogin } from './conditions.mjs'
import { example, setUpConsole } from './harness.mjs'

const s = setUpConsole(
  async (s) => {
    const permissions = { PROCESS_DEFINITION: ['CREATE_PROCESS_INSTANCE', 'READ_PROCESS_DEFINITION'] }
    await s.createUser('bo', { permissions })
    await s.deploy(example('order.bpmn'))
  },
  ...withLogin,
)

const button = (name) => s.page.getByRole('button', { name, exact: true })
const dialog = () => s.page.getByRole('dialog')
const see = (text) => s.page.getByText(text, { exact: true }).first().waitFor()
const post = (path, body, headers) =>
  fetch(s.url + path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Requested-With': 'test', ...headers },
    body: JSON.stringify(body),
  })
const statusOf = async (headers) => (await fetch(`${s.url}/v2/authentication/me`, { headers })).status
async function openSession(username) {
  const response = await post('/console/login', { username, password }, { 'User-Agent': 'Phone <b>1</b>' })
  return { Cookie: response.headers.get('Set-Cookie').split(';')[0] }
}

test('a user creates a token with fewer permissions, sees it once and revokes it', async () => {
  await s.logIn('bo')
  await s.open('/processes')
  await s.page.getByRole('button', { name: 'User menu' }).click()
  await s.page.getByRole('link', { name: 'Tokens and sessions' }).click()
  await button('Create a token').click()
  await dialog().getByLabel('Name', { exact: true }).fill('shop')
  await dialog().getByLabel('Permissions', { exact: true }).selectOption('some')
  await dialog().getByLabel('Cancel process instance').waitFor({ state: 'detached' }) // bo lacks it
  await dialog().getByLabel('Resource ID').fill('order')
  await dialog().getByLabel('Create process instance').check()
  await s.confirm('Create')
  const token = await dialog().getByLabel('Token', { exact: true }).inputValue()
  const bearer = { Authorization: `Bearer ${token}` }
  await s.confirm('Close')
  await see('Processes order: create process instance')
  assert.ok(!(await s.page.content()).includes(token))

  assert.equal((await post('/v2/process-instances', { processDefinitionId: 'order' }, bearer)).status, 200)
  assert.deepEqual((await (await post('/v2/process-definitions/search', {}, bearer)).json()).items, [])
  await button('Revoke shop').click()
  await s.confirm('Revoke')
  await see('0 tokens')
  assert.equal(await statusOf(bearer), 401)
})

test('a user ends the session of another browser', async () => {
  const phone = await openSession('bo')
  await s.open('/account')
  await see('Phone <b>1</b>')
  await see('This browser')
  await button('End session').click()
  await s.confirm('End session')
  await see('1 session')
  assert.equal(await statusOf(phone), 401)
})

test('an administrator disables and enables a user', async () => {
  const phone = await openSession('bo')
  const basic = { Authorization: `Basic ${btoa(`bo:${password}`)}` }
  await s.logIn('admin')
  await s.open('/admin/users/bo')
  await see('2 sessions')
  await button('Disable').click()
  await s.confirm('Disable')
  await see('0 sessions')
  await see('Disabled')
  assert.deepEqual([await statusOf(phone), await statusOf(basic)], [401, 401])

  await s.page.getByRole('link', { name: 'Disabled users' }).click()
  await button('Enable bo').click()
  await s.confirm('Enable')
  await see('No disabled users.')
  assert.equal(await statusOf(basic), 200)
})
