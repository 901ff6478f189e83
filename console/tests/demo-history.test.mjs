import assert from 'node:assert/strict'
import { test } from 'node:test'
import { password } from './conditions.mjs'
import { helpers } from './fixtures.mjs'
import { setUpConsole, withHistoryAndLogin } from './harness.mjs'

const s = setUpConsole((s) => s.shiftBrowserClock(-40 * 86_400_000), ...withHistoryAndLogin)
const { button, field, runBatch, search, submit, taskOf, variables } = helpers(s)
const see = (text) => s.page.getByText(text, { exact: true }).first().waitFor()
const firstRowShows = (list, text) =>
  s.page.getByRole('region', { name: list, exact: true }).locator('tr[data-index="0"]', { hasText: text }).waitFor()
const openIncidents = (processDefinitionId) => search('incidents', { processDefinitionId, state: 'ACTIVE' })
const selectLoadedRows = () => s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()

test('the operator sees a diagram of every demo process', async () => {
  await s.logIn('operator')
  const { items } = await s.post('/process-definitions/search', { filter: { isLatestVersion: true } })
  assert.equal(items.length, 10)
  for (const { processDefinitionId } of items) {
    await s.open(`/processes/${processDefinitionId}`)
    await s.page.locator('.djs-shape[data-element-id="end"]').waitFor()
  }
})

test('the task worker sees the form of a demo task', async () => {
  await s.logIn('worker')
  const { items } = await s.post('/user-tasks/search', {
    filter: { state: 'CREATED', assignee: 'worker', elementId: 'approve-expense' },
  })
  await s.open(`/tasks/${items[0].userTaskKey}`)
  await s.page.getByText(`${items[0].businessId}, submitted by`).waitFor()
})

// The expected numbers are those of docs/demo.md.
test('the team lead sees all open tasks', async () => {
  await s.logIn('lead')
  await s.open('/tasks?view=open')
  await s.page.getByText('300 tasks', { exact: true }).waitFor()
})

test('the administrator sees all users', async () => {
  await s.logIn('admin')
  await s.open('/admin/users')
  await s.page.getByText('6 users', { exact: true }).waitFor()
})

test('suspended instances and multi-instance bodies do not inflate the counts', async () => {
  await s.logIn('operator')
  await s.open('/')
  await s.page
    .getByText(`${(await search('process-instances', { state: 'ACTIVE' })).length} active instances, 5 suspended`)
    .waitFor()
  await s.open('/processes')
  await s.page.getByRole('row', { name: 'insurance-claim 1 50 ' }).waitFor()
  await s.open('/processes/insurance-claim')
  await see('50 active')
  await see('5 suspended')
  await s.open('/processes/order-fulfillment')
  assert.equal(await s.page.locator('[data-container-id="pick-items"] .count.error').textContent(), '8')
})

test('causes, job types and workloads can be sorted', async () => {
  await s.open('/incidents')
  await firstRowShows('Causes', 'Charge card')
  await field('Sort by').selectOption('Process')
  await firstRowShows('Causes', 'Expense report')
  await s.open('/workers')
  await button('No retries').click()
  await button('No retries ↑').click()
  await s.page.reload()
  await firstRowShows('Job types', 'charge-card')
  await s.open('/tasks?view=open&layout=workload&groupSort=-name')
  await firstRowShows('Workload by group', 'support')
})

test('the server searches decisions and members by name', async () => {
  await s.logIn('admin')
  await s.open('/decisions')
  await field('Find a decision').fill('TEREST R')
  await see('1 decision')
  await s.open('/admin/groups/accounting')
  await see('3 users')
  await field('Find a member').fill('ARI')
  await see('1 user')
  await firstRowShows('Users', 'maria')
  await s.open('/admin/tenants/%3Cdefault%3E?member=WORK')
  await see('1 role')
})

test('a bulk retry does not count the parents of failing instances', async () => {
  await s.logIn('operator')
  await s.open('/instances?process=order-fulfillment&state=incident')
  await s.page.getByText('115 instances', { exact: true }).waitFor()
  await s.page.getByRole('checkbox').first().click()
  await s.page.getByRole('button', { name: 'Select all 115 that match' }).click()
  await s.page.getByRole('button', { name: 'Retry', exact: true }).click()
  await s.page.getByRole('dialog').getByRole('button', { name: 'Retry 8 instances' }).waitFor()
})

test('the dashboard names a cause without the request ID of one message', async () => {
  await s.logIn('operator')
  await s.open('/')
  await see('The payment provider returned 503 Service Unavailable')
  await s.page.getByText('107 different messages, such as: (request ID').waitFor()
})

test('job-based user tasks are not reported as jobs without a worker', async () => {
  await s.open('/')
  const warnings = s.page.getByText('No worker for')
  await warnings.first().waitFor()
  assert.deepEqual(await warnings.allTextContents(), ['No worker for screen-supplier'])
})

test('a bulk retry explains that it skips incidents in called instances', async () => {
  await s.open('/processes/loan-application?state=incident')
  await s.page.getByText('20 instances').waitFor()
  await selectLoadedRows()
  await button('Retry', true).click()
  await s.page.getByText('Incidents in child instances are retried only if').waitFor()
  await runBatch(/incident-resolution/, 'Retry 14 instances')
  assert.equal((await search('incidents', { processDefinitionId: 'loan-application', state: 'RESOLVED' })).length, 14)
  assert.equal((await openIncidents('identity-check')).length, 6)
})

test('a retry of incidents does not count suspended instances', async () => {
  const [{ processInstanceKey }] = await openIncidents('identity-check')
  await s.post(`/process-instances/${processInstanceKey}/suspension`)
  await s.open('/incidents?process=identity-check')
  await button('Retry these 6').click()
  await s.page.getByText('1 suspended instance is skipped.').waitFor()
  await runBatch(/incident-resolution/, 'Retry 5 instances')
  assert.equal((await openIncidents('identity-check')).length, 1)
})

test('a bulk move counts an instance at a multi-instance task once', async () => {
  const filter = { processDefinitionVersion: 1, elementInstanceState: 'ACTIVE' }
  const countAt = async (elementId) => (await search('process-instances', { ...filter, elementId })).length
  const count = await countAt('pick-items')
  await s.open('/processes/order-fulfillment?version=1&at=pick-items')
  await s.page.getByText(`${count} instances`).waitFor()
  await selectLoadedRows()
  await button('Move', true).click()
  const dialog = s.page.getByRole('dialog')
  await dialog.locator('.count').first().waitFor()
  for (const id of ['pick-items', 'collect-payment'])
    await dialog.locator(`.djs-shape[data-element-id="${id}"]`).click()
  await runBatch(/modification/, `Move ${count} instances`)
  assert.equal(await countAt('collect-payment'), count)
})

test('the task worker finds, claims and approves an expense', async () => {
  const [{ businessId, processInstanceKey }] = await search('user-tasks', {
    state: 'CREATED',
    elementId: 'approve-expense',
    assignee: { $exists: false },
  })
  const before = await variables(processInstanceKey)
  await s.logIn('worker')
  await s.open('/')
  await button('Unassigned').click()
  await field('Filter').fill(businessId.toLowerCase())
  await field('Filter').press('Enter')
  await see('1 task')
  await s.page.getByRole('link', { name: businessId }).click()
  await s.page.getByText(`${businessId}, submitted by`).waitFor()
  await button('Assign to me').click()
  await button(/^Complete\b/).waitFor()
  await s.page.getByLabel('Comment').fill('Taxi to Köln')
  await s.page.getByRole('checkbox').check()
  await submit(/completion/, () => button(/^Complete\b/).click())
  assert.deepEqual(await variables(processInstanceKey), { ...before, approved: 'true', comment: '"Taxi to Köln"' })
  assert.equal((await taskOf(processInstanceKey)).assignee, 'worker')
})

test('the team lead reassigns the claims of a colleague and raises a priority', async () => {
  const tasksOf = (assignee, candidateGroup) => search('user-tasks', { state: 'CREATED', assignee, candidateGroup })
  const [claims, ofTom, ofMaria] = [await tasksOf('tom', 'claims'), await tasksOf('tom'), await tasksOf('maria')]
  await s.logIn('lead')
  await s.open('/tasks?view=open&layout=workload&group=claims')
  await s.page.getByRole('link', { name: 'tom' }).click()
  await selectLoadedRows()
  await button('Reassign').click()
  await s.page.getByRole('combobox', { name: 'Assignee' }).fill('santos')
  await s.page.getByRole('option', { name: 'tom' }).waitFor({ state: 'detached' })
  await s.page.getByRole('option', { name: 'Maria Santos' }).click()
  await s.confirm('Continue')
  await s.confirm(`Assign ${claims.length} tasks to maria`)
  await see(`Tasks changed: ${claims.length} of ${claims.length}`)
  assert.equal((await tasksOf('tom')).length, ofTom.length - claims.length)
  assert.equal((await tasksOf('maria')).length, ofMaria.length + claims.length)

  await s.open(`/tasks/${claims[0].userTaskKey}`)
  await button('Edit').click()
  await s.page.getByLabel('Priority (').fill('99')
  await s.confirm('Save')
  await see('Task updated.')
  assert.deepEqual(await taskOf(claims[0].processInstanceKey), { ...claims[0], assignee: 'maria', priority: 99 })
})

test('a user administrator gives a new colleague access to the tasks of one group', async () => {
  const edit = ['CREATE', 'READ', 'UPDATE']
  await s.createUser('ida', { permissions: { USER: edit, GROUP: edit, ROLE: edit } })
  await s.logIn('ida')
  await s.open('/admin/users')
  await button('Add a user').click()
  await field('Username').fill('noor')
  await field('Password').fill(password)
  await s.confirm('Add')
  for (const [label, id] of [
    ['Add to groups', 'lending'],
    ['Add to roles', 'task-worker'],
  ]) {
    await field(label).fill(id)
    await field(label).press('Enter')
    await button(`Remove ${id}`).waitFor()
  }
  await s.logIn('noor')
  const response = await s.page.request.get(`${s.url}/v2/authentication/me`)
  assert.deepEqual((await response.json()).groups, ['lending'])
  await s.open('/tasks?view=open')
  await see('40 tasks')
})

test('in a German browser, the task list is German and the other pages are entirely English', async () => {
  await s.page.addInitScript(() => Object.defineProperty(navigator, 'languages', { value: ['de-DE'] }))
  await s.logIn('lead')
  await s.open('/instances')
  await s.page.getByText(/^5,0\d\d instances$/).waitFor()
  await s.page.getByRole('link', { name: 'Tasks' }).click()
  await s.page.getByRole('heading', { name: 'Aufgaben' }).waitFor()
  assert.doesNotMatch(await field('Filter').getAttribute('placeholder'), /process/)
  await s.page.getByRole('link', { name: 'Instanzen' }).click()
  await button('Add conditions').waitFor()
  assert.equal(await s.page.locator('html').getAttribute('lang'), 'en')
})
