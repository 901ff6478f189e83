// The daily work of task workers and team leads. Each user has only the authorizations that docs/task-list.md names.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { password, withLogin } from './conditions.mjs'
import { form, helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const day = 86_400_000
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8')
const named = (name, task) =>
  task.replace('id="t">', `id="t" name="${name}"><documentation>Compare it with the receipt.</documentation>`)
const jobTask = (name, reference) =>
  named(name, userTask('', 'candidateGroups="claims"', `<z:formDefinition ${reference}/>`).replace('<z:userTask/>', ''))

const s = setUpConsole(
  async (s) => {
    const review = form('review', { comment: { type: 'textfield', validate: { required: true } }, amount: 'number' })
    const grant = (ownerId, authorization) =>
      s.post('/authorizations', { ownerId, ownerType: 'USER', ...authorization })
    await s.createUser('wes', { roles: ['task-worker'] })
    await s.createUser('grace', { roles: ['task-worker'] })
    await grant('grace', { resourceType: 'USER_TASK', resourcePropertyName: 'assignee', permissionTypes: ['UPDATE'] })
    await s.createUser('lea', {
      permissions: { PROCESS_DEFINITION: ['READ_USER_TASK', 'UPDATE_USER_TASK'], USER: ['READ'], GROUP: ['READ'] },
    })
    await s.createUser('joe', {
      permissions: { PROCESS_DEFINITION: ['READ_PROCESS_INSTANCE', 'UPDATE_PROCESS_INSTANCE'] },
    })
    await s.post('/groups', { groupId: 'claims', name: 'Claims' })
    for (const user of ['wes', 'grace']) await s.call('PUT', `/groups/claims/users/${user}`)
    await s.deploy(
      review,
      model(
        'claim',
        named('Review claim', userTask('review', 'candidateGroups="claims"', '<z:taskSchedule dueDate="=due"/>')),
      ),
      model('letters', named('Sort letters', userTask('', 'assignee="=owner" candidateGroups="mail"'))),
      model(
        'bank',
        named('Call the bank', userTask('', '', '<z:formDefinition externalReference="https://bank.example/f"/>')),
      ),
      model('linked', jobTask('Check linked', 'formId="review"')),
      model('embedded', jobTask('Check embedded', 'formKey="camunda-forms:bpmn:f1"')).map((text) =>
        text.replace(
          '<startEvent',
          `<extensionElements><z:userTaskForm id="f1">${review[1]}</z:userTaskForm></extensionElements>$&`,
        ),
      ),
    )
    await startClaim('C-1', { region: 'north', amount: 120 }, -2.5)
    await startClaim('C-2', { region: 'south', amount: 80 }, 2)
    await startClaim('C-3', { region: 'north', amount: 45 }, 3)
    await Promise.all(Array.from({ length: 230 }, (_, i) => start('letters', `{"owner":"${i < 105 ? 'otto' : ''}"}`)))
    await start('bank', '{"customer":{"name":"Ada","tier":"gold"}}')
    await s.shiftBrowserClock(-30 * day)
  },
  ...withLogin,
)
const { button, field, search, start, submit, taskOf, variables } = helpers(s)

async function startClaim(businessId, values = {}, dueInDays = 20) {
  const due = new Date(Date.now() + dueInDays * day)
  return taskOf(await start('claim', JSON.stringify({ due, ...values }), { businessId }))
}
async function openAs(user, path) {
  await s.logIn(user)
  await s.open(path)
}
const see = (text) => s.page.getByText(text).first().waitFor()
const row = (name) => s.page.getByRole('row', { name })
const reread = (task) => taskOf(task.processInstanceKey)
const complete = (name = /^Complete\b/) => submit(/completion/, () => button(name).click())
const actions = async () =>
  (await s.page.locator('.end > button').allInnerTexts()).map((text) => text.split('\n')[0].trim())
async function type(name, text) {
  const input = s.page.getByRole('dialog').getByRole('combobox', { name, exact: true })
  await input.fill(text)
  await input.blur()
}

const otherScreens = [
  [390, 800, 'light'],
  [1920, 1080, 'dark'],
]

// checkPage runs axe in both themes, on a laptop and on a phone. PICTURES=directory also saves screenshots.
async function checkPage(name) {
  for (const [width, height, colorScheme] of process.env.PICTURES ? otherScreens : []) {
    await s.page.setViewportSize({ width, height })
    await s.page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await s.page.screenshot({ path: `${process.env.PICTURES}/${name}-${colorScheme}-${width}.png` })
  }
  await s.page.evaluate(axe)
  for (const [width, height, colorScheme] of [
    [390, 800, 'dark'],
    [1366, 650, 'light'],
  ]) {
    await s.page.setViewportSize({ width, height })
    await s.page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await s.page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    if (process.env.PICTURES) await s.page.screenshot({ path: `${process.env.PICTURES}/${name}-${width}.png` })
    const { violations } = await s.page.evaluate(() => globalThis.axe.run({ resultTypes: ['violations'] }))
    s.errors.push(...violations.map((v) => `${name}, ${width} px: ${v.id}: ${v.nodes[0].html}`))
    assert.equal(await s.page.evaluate(() => document.documentElement.scrollWidth), width)
  }
}

test('a task worker lands on the task list, filters, sorts, adds a column and saves the filter', async () => {
  await openAs('wes', '/')
  await row(/due 2 days ago C-1/).waitFor()
  await see('3 tasks')
  await see('Compare it with the receipt.')
  assert.equal(await s.page.locator('a[href*="/instances"]').count(), 0)
  await button('Add conditions').click()
  await type('Candidate group', 'claims')
  await type('Process', 'claim')
  await field('Variable').fill('region')
  await field('Value').fill('north')
  await field('Due on or after').fill('2020-01-01')
  await s.confirm('Apply')
  await button('Columns').click()
  await s.page.getByRole('combobox', { name: 'Variables' }).fill('amo')
  await s.page.getByRole('option', { name: 'amount' }).click()
  await s.confirm('Apply')
  await see('amount: 120')
  await checkPage('list')
  await button('Table').click()
  await button('Due ↑').click()
  await button('Saved filters').click()
  await field('Save the current filter as').fill('North')
  await submit(/saved-filters\/North/, () => s.confirm('Save'))

  await s.open('/tasks?view=completed')
  await button('Saved filters').click()
  await s.page.getByRole('link', { name: 'North' }).click()
  await row(/C-3 claim 45/).waitFor()
  assert.deepEqual(await s.page.locator('tbody td:nth-child(2)').allInnerTexts(), ['C-3', 'C-1'])
  assert.equal(await s.page.getByRole('checkbox').count(), 0)
})

test('a team lead sees the workload and reassigns all tasks of a colleague, retrying a failed one', async () => {
  await openAs('lea', '/tasks?layout=workload&view=open')
  await row(/^Unassigned 129 1 /).waitFor()
  await row(/^mail 230 125 – /).waitFor()
  await checkPage('workload')
  await row(/^otto 105/)
    .getByRole('link')
    .click()
  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await button('Select all 105 that match').click()
  await s.page
    .getByRole('checkbox', { name: /^Select Sort/ })
    .first()
    .click()
  await checkPage('table')
  await button('Reassign').click()
  await type('Assignee', 'grcae')
  await s.confirm('Continue')
  await see('No user named "grcae"')
  await type('Assignee', 'grace')
  await s.confirm('Continue')
  await button('Assign 104 tasks to grace').waitFor()
  await start('letters', '{"owner":"otto"}') // was not counted, so it must not change
  s.allowStatus(503)
  await s.page.route(/assignment/, (route) => route.fulfill({ status: 503 }), { times: 1 })
  await s.confirm('Assign 104 tasks to grace')
  await see('The server is busy')
  await see('103 of 104')
  await s.confirm('Retry')
  await see('104 of 104')
  assert.equal((await search('user-tasks', { assignee: 'grace' })).length, 104)
  assert.equal((await search('user-tasks', { assignee: 'otto' })).length, 2)

  await s.confirm('Close')
  await see(/^2 tasks/)
  await s.page
    .getByRole('checkbox', { name: /^Select Sort/ })
    .first()
    .click()
  await button('Unassign', true).click()
  await s.confirm('Unassign 1 task')
  await see('1 of 1')
  assert.equal((await search('user-tasks', { assignee: 'otto' })).length, 1)
})

test('a team lead finds the last of more than 230 tasks and assigns it without claiming it', async () => {
  await openAs('lea', '/tasks?view=open&layout=table')
  await s.page.waitForFunction(() => {
    const rows = document.querySelector('.table-scroll')
    rows?.scrollBy(0, 2000)
    return rows?.textContent.includes('Call the bank')
  })
  await field('Filter').fill('call THE')
  await field('Filter').press('Enter')
  await s.page.getByRole('link', { name: 'Call the bank' }).click()
  await see(/^1 task$/)
  await see('tier: gold')
  await s.page.getByRole('link', { name: 'https://bank.example/f' }).waitFor()
  await button('Assign', true).click()
  await type('Assignee', 'external')
  await s.confirm('Assign')
  await field('Use "external" anyway').check()
  await s.confirm('Assign')
  await see('lea assigned the task to external')
  assert.equal((await search('user-tasks', { processDefinitionId: 'bank' }))[0].assignee, 'external')
})

test('editing keeps the input after every error status, and the changes of a second user', async () => {
  const task = await startClaim('C-4')
  const path = `/user-tasks/${task.userTaskKey}`
  await openAs('lea', `/tasks/${task.userTaskKey}?process=claim`)
  await button('Edit').click()
  await s.page.getByLabel('Priority (').fill('90')
  await s.page.getByLabel('Due date (').fill('')
  await s.page.getByLabel('Follow-up date (').fill('2040-03-05T09:30')
  await type('Candidate groups', 'cn=audit,dc=example')
  for (const [status, message] of [
    [400, 'rejected a value'],
    [403, 'do not have permission'],
    [404, 'no longer open'],
    [409, 'being changed'],
    [500, 'The server failed'],
    [503, 'busy or unavailable'],
    [504, 'may still be applied'],
    [401],
  ]) {
    s.allowStatus(status)
    await s.page.route(`**${path}`, (route) =>
      route.request().method() === 'PATCH' ? route.fulfill({ status, json: { detail: 'Why.' } }) : route.continue(),
    )
    await s.confirm('Save')
    await see(message ? new RegExp(`${message}.*Why.`) : 'Password')
  }
  await s.page.unrouteAll({ behavior: 'wait' })
  await s.page.reload()
  await button('Remove cn=audit,dc=example').waitFor()
  await s.call('PATCH', path, { changeset: { priority: 10, candidateUsers: ['otto'] } })
  await s.confirm('Save')
  await see('Another user changed this task (Priority: 10)')
  assert.equal((await reread(task)).priority, 10)
  await checkPage('edit')
  await s.confirm('Save')
  await see('lea edited the task')
  const { priority, dueDate, followUpDate, candidateGroups, candidateUsers } = await reread(task)
  assert.deepEqual(
    [priority, dueDate, new Date(followUpDate), candidateGroups, candidateUsers],
    [90, null, new Date('2040-03-05T09:30'), ['claims', 'cn=audit,dc=example'], ['otto']],
  )
})

test('a task worker completes a task despite slow and failing responses and a suspension', async () => {
  const task = await startClaim('C-5', { amount: 7 })
  const instance = `/process-instances/${task.processInstanceKey}`
  await s.logIn('wes')
  const recover = await s.failResponses(/tasks\/definition/, 500)
  const release = await s.holdResponses(/user-tasks\/search/)
  await s.open(`/tasks/${task.userTaskKey}?view=mine`)
  await see('Loading tasks…')
  await see('Could not load this task.')
  assert.equal(await s.page.getByText('No open tasks.').count(), 0)
  release()
  await button('Assign to me').click()
  assert.ok(await button(/^Complete\b/).isDisabled(), 'the form has not loaded')
  assert.deepEqual(await actions(), ['Complete'])
  recover()
  await s.reloadFailed()
  await s.page.getByLabel('comment').fill('Fine')

  s.allowStatus(409)
  await s.page.route(/completion/, (route) => s.post(`${instance}/suspension`).then(() => route.continue()), {
    times: 1,
  })
  await button(/^Complete\b/).click()
  await see('The process instance is suspended.')
  await row(/C-5.*suspended/).waitFor()
  await s.page.getByRole('button', { name: /^Complete\b/, disabled: true }).waitFor()
  await checkPage('suspended')
  await s.post(`${instance}/resumption`)
  await s.page.reload()
  await s.page.getByLabel('comment').waitFor()
  await complete()
  assert.equal((await variables(task.processInstanceKey)).comment, '"Fine"')
  await see('No task selected.')
  await button('Completed').click()
  await see('wes claimed the task')
  await see('wes completed the task')
})

test('a claim leaves the task with a faster colleague, who may edit and unassign only her own tasks', async () => {
  const task = await startClaim('C-6')
  await openAs('wes', `/tasks/${task.userTaskKey}`)
  s.allowStatus(409)
  const claim = () => s.post(`/user-tasks/${task.userTaskKey}/assignment`, { assignee: 'grace' })
  await s.page.route(/assignment/, (route) => claim().then(() => route.continue()), { times: 1 })
  await button('Assign to me').click()
  await see('The task is taken')
  assert.equal((await reread(task)).assignee, 'grace')

  await openAs('grace', `/tasks/${task.userTaskKey}`)
  await button('Edit').waitFor()
  await button('Unassign', true).click()
  await button('Assign to me').waitFor()
  await button('Edit').waitFor({ state: 'detached' })
  assert.equal((await reread(task)).assignee, null)
})

for (const kind of ['linked', 'embedded']) {
  test(`a job-based task is listed and completed with its ${kind} form`, async () => {
    const key = await start(kind, '{"amount":12}')
    await openAs('joe', '/tasks')
    await row(`Check ${kind}`).waitFor()
    assert.equal(await field('amount').inputValue(), '12')
    await s.page.getByLabel('comment').fill(kind)
    assert.deepEqual(await actions(), ['Complete'])
    await complete()
    await see('No open tasks.')
    assert.deepEqual(await variables(key), { amount: '12', comment: `"${kind}"` })
    assert.equal((await s.call('GET', `/process-instances/${key}`)).state, 'COMPLETED')
  })
}

test('a task worker logs in and completes a task in German', async () => {
  s.allowStatus(401)
  await s.page.context().clearCookies()
  await s.open('/')
  await s.page.getByLabel('Language').selectOption('Deutsch')
  await field('Benutzername').fill('wes')
  await field('Passwort').fill(password)
  await button('Anmelden').click()
  await row(/vor 2 Tagen fällig C-1/).waitFor()
  await row(/Wiedervorlage: 5\. März 2040, 09:30/).waitFor()
  await button('Mir zuweisen').click()
  await button(/^Abschließen/).click()
  await see('Dies ist ein Pflichtfeld.')
  await checkPage('german')
  await s.page.getByLabel('comment').fill('Geprüft')
  await complete(/^Abschließen/)
  assert.equal((await search('user-tasks', { businessId: 'C-1' }))[0].state, 'COMPLETED')
})
