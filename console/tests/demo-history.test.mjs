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
