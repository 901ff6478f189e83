import assert from 'node:assert/strict'
import { test } from 'node:test'
import { form, helpers, model, userTask } from './fixtures.mjs'
import { example, setUpConsole } from './harness.mjs'

const admin = 'admin:long-enough-1'
const s = setUpConsole(
  async (s) => {
    s.credentials = admin
    await s.deploy(example('order.bpmn'))
    await s.post('/process-instances', {
      processDefinitionId: 'order',
      businessId: 'R-1',
      variables: { orderId: 'R-1' },
    })
    await s.post('/users', { username: 'mia', name: 'Mia', password: 'long-enough-1' })
    await s.post('/authorizations', {
      ownerId: 'mia',
      ownerType: 'USER',
      resourceId: 'order',
      resourceType: 'PROCESS_DEFINITION',
      permissionTypes: ['READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'],
    })
  },
  '--auth',
  'on',
  '--admin',
  admin,
)

async function logIn(name) {
  await s.page.context().clearCookies()
  await s.open('/')
  await s.page.getByLabel('Username').fill(name)
  await s.page.getByLabel('Password').fill('long-enough-1')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('navigation', { name: 'Main' }).waitFor()
  s.allowStatus(401)
}

const areas = () => s.page.getByRole('navigation', { name: 'Main' }).getByRole('link').allTextContents()

test('hides actions that the user has no permission for', async () => {
  await logIn('mia')
  assert.deepEqual(
    (await areas()).map((a) => a.replace(/[\d+]/g, '')),
    ['Dashboard', 'Processes', 'Instances', 'Incidents', 'Workers'],
  )
  await s.open('/processes/order')
  await s.page.getByText('R-1').click()
  await s.page.getByRole('heading', { name: 'R-1' }).waitFor()
  for (const name of ['Cancel', 'Modify'])
    assert.equal(await s.page.getByRole('button', { name, exact: true }).count(), 0, name)
})

test('an administrator sees all pages', async () => {
  await logIn('admin')
  assert.equal((await areas()).length, 10)
  await s.open('/processes/order')
  await s.page.getByRole('button', { name: 'Start', exact: true }).waitFor()
})

test('a restricted user receives live updates', async () => {
  await logIn('mia')
  await s.open('/processes/order')
  await s.page.getByText('R-1').waitFor() // only instances started after loading count as new
  await s.post('/process-instances', { processDefinitionId: 'order', businessId: 'R-2', variables: { orderId: 'R-2' } })
  await s.page.getByRole('button', { name: '1 new' }).click()
  await s.page.getByText('R-2').waitFor()
  await s.page.locator('.live.live').waitFor() // and not .polling
})

test('hides Deploy without the permission', async () => {
  await logIn('mia')
  await s.page.getByText('R-1').waitFor()
  assert.equal(await s.page.getByRole('button', { name: 'Deploy' }).count(), 0)
})

test('a read-only user sees no write actions', async () => {
  const { jobs } = await s.post('/jobs/activation', { type: 'check-stock', timeout: 60_000, maxJobsToActivate: 10 })
  for (const job of jobs)
    await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The warehouse is closed' })
  const read = {
    PROCESS_DEFINITION: ['READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE', 'READ_USER_TASK'],
    BATCH: ['READ'],
    USER: ['READ'],
    GROUP: ['READ'],
  }
  await s.post('/users', { username: 'leo', name: 'Leo', password: 'long-enough-1' })
  for (const [resourceType, permissionTypes] of Object.entries(read))
    await s.post('/authorizations', {
      ownerId: 'leo',
      ownerType: 'USER',
      resourceId: '*',
      resourceType,
      permissionTypes,
    })
  await logIn('leo')
  await s.page
    .getByRole('link', { name: 'Open instance' })
    .or(s.page.getByRole('link', { name: 'Show incidents' }))
    .first()
    .waitFor()
  const [{ processInstanceKey }] = jobs
  for (const [path, text] of [
    ['/', 'Open user tasks'],
    ['/incidents', 'R-1'],
    [`/instances/${processInstanceKey}`, 'failed and has no retries left'],
    ['/admin/users', 'Leo'],
    ['/admin/users/leo', 'Leo'],
  ]) {
    await s.open(path)
    await s.page.getByText(text).first().waitFor()
    await s.waitIdle()
    const offered = await s.page
      .getByRole('main')
      .getByRole('button', {
        name: /^(Retry|Skip|Modify|Cancel|Delete|Deploy|Start|Suspend|Resume|Add(?! conditions))/,
      })
      .allTextContents()
    assert.deepEqual(offered, [], path)
  }
})

test('a task worker claims a task, uploads a file and can download it', async () => {
  const { button, start, taskOf, variables, submit } = helpers(s)
  await s.post('/users', { username: 'wes', name: 'Wes', password: 'long-enough-1' })
  await s.call('PUT', '/roles/task-worker/users/wes')
  await s.deploy(model('upload', userTask('upload', 'candidateUsers="wes"')), form('upload', { file: 'filepicker' }))
  const key = await start('upload')
  await logIn('wes')
  await s.open(`/tasks/${(await taskOf(key)).userTaskKey}`)
  await button('Assign to me').click()
  const file = { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('Receipt') }
  await s.page.locator('input[type=file]:enabled').setInputFiles(file)
  await submit(/completion/, () => button(/^Complete\b/).click())
  assert.equal((await taskOf(key)).assignee, 'wes')
  const [{ documentId, contentHash }] = JSON.parse((await variables(key)).file)
  const url = `/v2/documents/${documentId}?contentHash=${contentHash}`
  assert.equal(await s.page.evaluate(async (url) => (await fetch(url)).text(), url), 'Receipt')
})
