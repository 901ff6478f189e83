import assert from 'node:assert/strict'
import { test } from 'node:test'
import { example, setUpConsole } from './harness.mjs'

const s = setUpConsole((s) => s.deploy(example('order.bpmn')))

// openGroup expands a group of the properties panel, unless its field is already visible, and returns the field.
async function openGroup(group, field) {
  const input = s.page.locator(`[data-entry-id="${field}"] :is(input, textarea)`)
  await input.waitFor({ state: 'attached' })
  if (!(await input.isVisible()))
    await s.page.locator(`[data-group-id="group-${group}"] .bio-properties-panel-group-header`).click()
  return input
}

const clickContextPad = (action) => s.page.locator(`.djs-context-pad [data-action="${action}"]`).click()

// appendTask appends a task to the selected element, names it and changes its type.
async function appendTask(name, type) {
  await clickContextPad('append.append-task')
  await s.page.locator('.djs-direct-editing-content').fill(name)
  await s.page.keyboard.press('Enter')
  await clickContextPad('replace')
  await s.page.locator('.djs-popup').getByText(type, { exact: true }).click()
}

test('draws, configures, deploys and runs a process with the mouse', { skip: !!process.env.KEYS }, async () => {
  await s.open('/models/new')
  await s.page.locator('.djs-shape').first().click()
  await appendTask('Charge card', 'Service task')
  await s.page.getByRole('heading', { name: 'Validation errors' }).waitFor()
  await (await openGroup('taskDefinition', 'taskDefinitionType')).fill('charge')
  await s.page.getByRole('heading', { name: 'Validation errors' }).waitFor({ state: 'detached' })
  await appendTask('Check receipt', 'User task')
  await (await openGroup('assignmentDefinition', 'assignmentDefinitionAssignee')).fill('ada')
  await clickContextPad('append.end-event')
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await s.page.getByText('new process', { exact: true }).waitFor()
  await s.confirm('Deploy')
  await s.page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByRole('dialog').getByLabel('Variables').waitFor()
  await s.page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByText('Instance history').waitFor()

  const { jobs } = await s.post('/jobs/activation', { type: 'charge', timeout: 60_000, maxJobsToActivate: 1 })
  await s.post(`/jobs/${jobs[0].jobKey}/completion`)
  const { items } = await s.post('/user-tasks/search', { filter: { state: 'CREATED' } })
  assert.deepEqual(
    items.map((task) => [task.name, task.assignee]),
    [['Check receipt', 'ada']],
  )
  await s.post(`/user-tasks/${items[0].userTaskKey}/completion`)
  await s.page.getByText(/completed in/).waitFor()
  s.allowStatus(400) // the validation of the service task without a job type
})

test('keeps the properties panel when a validation error is corrected', async () => {
  await s.open('/models/order')
  await s.page.locator('.djs-element[data-element-id="ship-order"]').click()
  const type = await openGroup('taskDefinition', 'taskDefinitionType')
  const errors = s.page.getByRole('heading', { name: 'Validation errors' })
  await type.fill('')
  await errors.waitFor()
  await type.fill('send')
  await errors.waitFor({ state: 'detached' })
  assert.equal(await type.inputValue(), 'send')
  s.allowStatus(400)
})
