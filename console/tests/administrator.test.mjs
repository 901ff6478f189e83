// The daily work of an administrator who has only identity and audit permissions, and of a read-only administrator.
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { test } from 'node:test'
import { password, withLogin } from './conditions.mjs'
import { example, setUpConsole } from './harness.mjs'

const directory = mkdtempSync(`${tmpdir()}/tutti-admin-`)
const crud = ['CREATE', 'READ', 'UPDATE', 'DELETE']
const s = setUpConsole(
  async (s) => {
    await s.createUser('ida', {
      permissions: {
        USER: crud,
        GROUP: crud,
        ROLE: crud,
        TENANT: crud,
        MAPPING_RULE: crud,
        AUTHORIZATION: crud,
        AUDIT_LOG: ['READ'],
      },
    })
    await s.createUser('rita', { roles: ['readonly-admin'] })
    await s.deploy(example('order.bpmn'))
    await s.post('/groups', { groupId: 'claims', name: 'Claims', description: 'Second floor' })
    await s.post('/tenants', { tenantId: 'north', name: 'North' })
    await s.post('/mapping-rules', { mappingRuleId: 'staff', name: 'Staff', claimName: 'team', claimValue: 'office' })
    await s.post('/global-task-listeners', { id: 'notify', type: 'send-mail', eventTypes: ['creating'] })
    await s.logIn('ida')
    await s.shiftBrowserClock(400 * 86_400_000)
  },
  ...withLogin,
  '--data',
  `${directory}/data`,
  '--backup-dir',
  `${directory}/backups`,
)
process.on('exit', () => rmSync(directory, { recursive: true })) // the server has stopped by then

const button = (name) => s.page.getByRole('button', { name, exact: true })
const link = (name) => s.page.getByRole('main').getByRole('link', { name, exact: true })
const dialog = () => s.page.getByRole('dialog')
const field = (label) => s.page.getByLabel(label, { exact: true }).and(s.page.locator('input, select'))
const see = (text) => s.page.getByText(text).first().waitFor()
async function fill(values) {
  for (const [label, value] of Object.entries(values)) await field(label).fill(value)
}
async function submit(name = 'Save') {
  await s.confirm(name)
  await dialog().waitFor({ state: 'detached' })
}
async function search(text) {
  await s.page.getByRole('search').locator('input').fill(text)
  await s.page.keyboard.press('Enter')
}
const basicAuth = (user, secret = password) => ({ Authorization: `Basic ${btoa(`${user}:${secret}`)}` })
const authenticate = (user, secret) => fetch(`${s.url}/v2/authentication/me`, { headers: basicAuth(user, secret) })
const grantsOf = async (ownerId) =>
  (await s.post('/authorizations/search', { filter: { ownerId } })).items
    .map(
      (a) =>
        `${a.ownerType} ${a.resourceType} ${a.resourceId ?? `@${a.resourcePropertyName}`} ${a.permissionTypes.sort()}`,
    )
    .sort()

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8')
async function assertAccessible() {
  await s.page.evaluate(axe)
  const { violations } = await s.page.evaluate(() => globalThis.axe.run())
  assert.deepEqual(
    violations.map((v) => `${v.id}: ${v.nodes[0].html}`),
    [],
  )
}

test('a new role gets authorizations by ID, by task property and for backups', async () => {
  await s.page.emulateMedia({ reducedMotion: 'reduce' })
  await s.open('/') // leads to the admin pages
  await s.page.getByRole('link', { name: /^Roles/ }).click()
  await button('Add a role').click()
  await fill({ ID: 'clerk', Name: 'Clerk' })
  await submit('Add')
  for (const [type, scope, permission] of [
    ['Processes', 'id', 'Suspend process instance'],
    ['User tasks', 'candidateGroups', 'Claim'],
    ['Backups', 'all', 'Restore'],
  ]) {
    await button('Add an authorization').click()
    await field('Resource type').selectOption(type)
    await field('Applies to').selectOption(scope)
    if (scope === 'id') await fill({ 'Resource ID': 'order' })
    await field(permission).check()
    await submit()
  }
  await button(/^Edit clerk: User tasks/).click()
  await field('Read').check()
  await assertAccessible()
  await submit()
  const kept = ['ROLE PROCESS_DEFINITION order SUSPEND_PROCESS_INSTANCE', 'ROLE USER_TASK @candidateGroups CLAIM,READ']
  assert.deepEqual(await grantsOf('clerk'), ['ROLE BACKUP * RESTORE', ...kept])
  await button(/^Delete clerk: Backups/).click()
  await submit('Delete')
  assert.deepEqual(await grantsOf('clerk'), kept)
  await fill({ 'Add to groups': 'CLA' })
  await s.page.getByRole('option', { name: 'Claims' }).click()
  await button('Add group').click()
  await button('Remove claims').waitFor()
})

test('a new user joins a group, inherits its role and gets a new password', async () => {
  await s.open('/identity/users')
  await button('Add a user').click()
  await fill({ Username: 'oskar', Name: 'Oskar Nyberg', Password: 'forgotten' })
  await submit('Add')
  await fill({ 'Add to groups': 'claims' })
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('row', { name: 'clerk through group claims' }).waitFor()
  await assertAccessible()
  await button('Reset password').click()
  await fill({ 'New password': password, 'Repeat the new password': 'typo' })
  await s.confirm('Save')
  await see('do not match')
  await fill({ 'Repeat the new password': password })
  await submit()
  assert.equal((await authenticate('oskar', 'forgotten')).status, 401)
  const { displayName, groups, roles } = await (await authenticate('oskar')).json()
  assert.deepEqual([displayName, groups, roles], ['Oskar Nyberg', ['claims'], ['clerk']])
})

test('editing one field keeps the others, and the new name can be searched', async () => {
  for (const path of ['/groups/claims', '/roles/clerk', '/tenants/north', '/mapping-rules/staff']) {
    const before = await s.call('GET', path)
    await s.open(`/admin${path}`)
    await button('Edit').click()
    await fill({ Name: 'Back office' })
    await submit()
    assert.deepEqual(await s.call('GET', path), { ...before, name: 'Back office' })
    await s.page.locator('.admin > nav [aria-current]').click()
    await search('K OFF')
    await see(/^1 (group|role|tenant|mapping rule)$/)
  }
})

test('slow and failing responses never look empty and keep the input', async () => {
  const release = await s.holdResponses(/identity\/memberships/)
  const repairList = await s.failResponses(/authorizations\/search/, 500)
  await s.open('/admin/users/oskar')
  await see('Loading roles')
  await see('Could not load authorizations.')
  assert.equal(await s.page.getByText(/^0 (roles|authorizations)/).count(), 0)
  release()
  await see('through group claims')
  repairList()

  const repair = await s.failResponses(/v2\/users\/oskar/, 500)
  await button('Edit').click()
  await fill({ Email: 'oskar@example.com' })
  await s.confirm('Save')
  await dialog().getByText('Injected failure.').waitFor()
  repair()
  const finish = await s.holdResponses(/v2\/users\/oskar/)
  await s.confirm('Save')
  await dialog().getByRole('button', { name: 'Save', disabled: true }).waitFor()
  finish()
  await see('User saved.')
  assert.deepEqual(await s.call('GET', '/users/oskar'), {
    username: 'oskar',
    name: 'Oskar Nyberg',
    email: 'oskar@example.com',
  })
})

test('the permission check explains a property-based grant', async () => {
  await s.open('/admin/authorizations?view=check')
  await field('Resource type').selectOption('User tasks')
  await fill({ User: 'nyberg' })
  await s.page.getByRole('option', { name: 'oskar' }).click()
  await button('Check permission').click()
  await see("Granted through the role clerk of the group claims, but only for tasks of the user's candidate groups.")
  await assertAccessible()
})

test('lists, pickers and the audit log reach beyond their first page', async () => {
  await Promise.all(
    Array.from({ length: 120 }, (_, i) => s.post('/groups', { groupId: `team-${100 + i}`, name: `Team ${i}` })),
  )
  await s.open('/admin/groups')
  await see('121 groups')
  await s.page.waitForFunction(() => {
    const rows = document.querySelector('.table-scroll')
    rows.scrollTop = rows.scrollHeight
    return rows.textContent.includes('team-219')
  })
  await link('Audit log').click()
  for (const condition of ['ida', 'operation assign', 'type role', 'entity clerk', 'entity other', 'time yesterday..'])
    await search(condition)
  await see('1 entry')
  await s.page.getByRole('row', { name: 'ida Assign role clerk group claims' }).waitFor()
  await link('clerk').click()
  await fill({ 'Add to groups': 'team' })
  await see('Type to find more.')
  await fill({ 'Add to groups': 'team 119' })
  await s.page.getByRole('option', { name: 'team-219' }).waitFor()
  await link('Assignments').click()
  await button('Delete authorization').click()
  await dialog().getByText('clerk').waitFor()
  await assertAccessible()
})

test('the page of a user links to logins and to changes separately', async () => {
  await s.open('/admin/users/ida')
  await link('Logins').click()
  await s.page.getByRole('row', { name: 'ida Login ida login from 127.0.0.1' }).first().waitFor()
  await s.open('/admin/users/ida')
  await link('Changes').click()
  await s.page.getByRole('row', { name: 'Create user ida' }).waitFor()
  assert.equal(await s.page.getByRole('row', { name: 'login from' }).count(), 0)
})

test('the audit log shows an MCP call and links to its instance', async () => {
  await fetch(`${s.url}/mcp/cluster`, {
    method: 'POST',
    headers: {
      ...basicAuth('admin'),
      'Content-Type': 'application/json',
      Accept: 'application/json, text/event-stream',
    },
    body: JSON.stringify({
      jsonrpc: '2.0',
      id: 1,
      method: 'tools/call',
      params: { name: 'createProcessInstance', arguments: { processDefinitionId: 'order' } },
    }),
  })
  const [{ processInstanceKey }] = (await s.post('/process-instances/search')).items
  await s.logIn('admin')
  await s.open('/admin/log?channel=mcp')
  await see('1 entry')
  await see('MCP createProcessInstance')
  assert.equal(await link(processInstanceKey).getAttribute('href'), `/instances/${processInstanceKey}`)
})

test('editing a cluster variable keeps its kind and metadata', async () => {
  for (const [scope, name] of [
    ['global', 'mail'],
    ['tenants/north', 'bank'],
  ]) {
    const path = `/cluster-variables/${scope}`
    await s.post(path, {
      name,
      value: 'camunda.secrets.OLD',
      kind: 'SECRET_REFERENCE',
      metadata: { team: 'pay', tier: 2 },
    })
    await s.open(`/admin/variables?name=${name}`)
    await s.page.getByRole('row', { name: 'Secret reference team: pay, tier: 2' }).waitFor()
    await button(`Edit ${name}`).click()
    await s.page.getByLabel('Value, as JSON').fill('"camunda.secrets.NEW"')
    await submit()
    const { value, kind, metadata } = await s.call('GET', `${path}/${name}`)
    assert.deepEqual([value, kind, metadata], ['"camunda.secrets.NEW"', 'SECRET_REFERENCE', { team: 'pay', tier: 2 }])
  }
})

test('takes a backup and shows its state', async () => {
  await s.open('/admin/backups')
  await see('No completed backup')
  await button('Back up now').click()
  await see('Latest completed backup')
  const [{ backupId }] = await s.call('GET', '/backups/runtime')
  await s.page.getByRole('row', { name: `Completed ${backupId}` }).waitFor()
  await assertAccessible()
})

test('readonly-admin sees the data and is offered no change', async () => {
  await s.logIn('rita')
  for (const [path, text] of [
    ['users', 'Oskar Nyberg'],
    ['users/oskar', 'through group claims'],
    ['roles/clerk', 'suspend process instance'],
    ['authorizations?owner=task-worker', 'tasks assigned to the user'],
    ['variables', 'team: pay'],
    ['listeners', 'send-mail'],
    ['backups', 'Latest completed backup'],
  ]) {
    await s.open(`/admin/${path}`)
    await see(text)
    await s.page.locator('[aria-busy]').first().waitFor({ state: 'detached' })
    assert.deepEqual(
      await button(/^(Add(?! conditions)|Edit|Save|Delete|Reset|Back up|Remove cl)/).allTextContents(),
      [],
      path,
    )
  }
})

test('a user without permissions changes the password, in German', async () => {
  await s.createUser('nina')
  await s.open('/admin/users')
  await s.page.evaluate(() => localStorage.setItem('language', 'de'))
  await s.logIn('nina')
  s.allowStatus(403)
  await s.open('/admin/users')
  await see('You do not have permission to see this page.')
  await s.open('/tasks')
  await button(/: nina$/).click()
  await button('Passwort ändern').click()
  await fill({ 'Aktuelles Passwort': 'guess', 'Neues Passwort': 'her-own', 'Neues Passwort wiederholen': 'her-own' })
  await s.confirm('Speichern')
  await see('Das aktuelle Passwort ist falsch.')
  await assertAccessible()
  await fill({ 'Aktuelles Passwort': password })
  await submit('Speichern')
  assert.equal((await authenticate('nina')).status, 401)
  assert.equal((await authenticate('nina', 'her-own')).status, 200)
  assert.equal((await s.page.request.get(`${s.url}/v2/authentication/me`)).status(), 200)
})
