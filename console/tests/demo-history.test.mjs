import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setUpConsole, withHistoryAndLogin } from './harness.mjs'

const s = setUpConsole(undefined, ...withHistoryAndLogin)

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
