import assert from 'node:assert/strict'
import { test } from 'node:test'
import { helpers } from './fixtures.mjs'
import { setUpConsole, withHistoryAndLogin } from './harness.mjs'

const s = setUpConsole(undefined, ...withHistoryAndLogin)
const { button, runBatch, search } = helpers(s)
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

test('a bulk retry does not count the parents of failing instances', async () => {
  await s.logIn('operator')
  await s.open('/instances?process=order-fulfillment&state=incident')
  await s.page.getByText('115 instances', { exact: true }).waitFor()
  await s.page.getByRole('checkbox').first().click()
  await s.page.getByRole('button', { name: 'Select all 115 that match' }).click()
  await s.page.getByRole('button', { name: 'Retry', exact: true }).click()
  await s.page.getByRole('dialog').getByRole('button', { name: 'Retry 8 instances' }).waitFor()
})

test('the dashboard shows an example of long error messages that differ', async () => {
  await s.logIn('operator')
  await s.open('/')
  await s.page.getByText('107 different messages, such as: The payment provider returned 503').waitFor()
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
