import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { form, helpers, model, userTask } from './fixtures.mjs'
import { example, setUpConsole } from './harness.mjs'

const admin = 'admin:long-enough-1'
const s = setUpConsole(
  async (s) => {
    s.credentials = admin
    for (const [tenantId, name] of [
      ['north', 'North'],
      ['south', 'South'],
    ]) {
      await s.post('/tenants', { tenantId, name })
      await s.call('PUT', `/tenants/${tenantId}/users/admin`)
      const form = new FormData()
      const [file, text] = example('order.bpmn')
      form.append('resources', new Blob([text]), file)
      form.append('tenantId', tenantId)
      await s.call('POST', '/deployments', form)
      await s.post('/process-instances', {
        processDefinitionId: 'order',
        businessId: `from-${tenantId}`,
        tenantId,
        variables: { orderId: tenantId },
      })
    }
    await s.open('/instances')
    await s.page.getByLabel('Username').fill('admin')
    await s.page.getByLabel('Password').fill('long-enough-1')
    await s.page.keyboard.press('Enter')
    await s.page.getByRole('navigation', { name: 'Main' }).waitFor()
    s.allowStatus(401)
  },
  '--auth',
  'on',
  '--multi-tenancy',
  '--admin',
  admin,
)

async function ids() {
  const cells = s.page.locator('tr[data-row] b')
  await cells.first().waitFor() // rows are rendered after the total
  return cells.allTextContents()
}

test('the tenant switcher filters all pages', async () => {
  await s.page.getByText('from-north').waitFor()
  await s.page.getByText('from-south').waitFor()
  await s.page.getByLabel('Tenant').selectOption('North')
  await s.page.getByText('1 instance', { exact: true }).waitFor()
  assert.deepEqual(await ids(), ['from-north'])
  await s.page.reload() // it is remembered
  await s.page.getByText('1 instance', { exact: true }).waitFor()
  assert.deepEqual(await ids(), ['from-north'])
  await s.page.getByRole('link', { name: 'Processes' }).click()
  await s.page.getByText('1 process', { exact: true }).waitFor()
})

test('starts a process in the selected tenant', async () => {
  await s.open('/processes')
  await s.page.getByRole('button', { name: 'Start a process' }).click()
  await s.page.getByLabel('Variables').fill('{"orderId": "N-2"}')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByText(/active for/).waitFor()
  await s.page.getByLabel('Tenant').selectOption('South')
  await s.page.getByText('a different tenant').waitFor()
  s.allowStatus(404)
  await s.page.getByLabel('Tenant').selectOption('All tenants')
  await s.page.getByText(/active for/).waitFor()
})

test('starts the right process when tenants share its ID', async () => {
  await s.open('/processes')
  await s.page.getByText('2 processes', { exact: true }).waitFor()
  await s.page.getByRole('button', { name: 'Start a process' }).click()
  await s.page.getByRole('dialog').getByRole('combobox').first().selectOption('Order, south')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByText(/active for/).waitFor()
  const { items } = await s.post('/process-instances/search', { filter: { tenantId: 'south' } })
  assert.equal(items.length, 2)
})

test('the timeline separates tenants that share a process ID', async () => {
  await s.post('/process-instances', { processDefinitionId: 'order', tenantId: 'south', variables: { orderId: 'S-3' } })
  for (const [tenant, started] of [
    ['north', 2],
    ['south', 3],
  ]) {
    await s.open(`/processes/order?tenant=${tenant}`)
    await s.page.getByLabel(`In the selected period ${started} instances started`).waitFor()
  }
  await s.open('/processes')
  await s.page.getByLabel('In the selected period 5 instances started').waitFor()
})

test('deletes a version only in its tenant', async () => {
  await s.open('/processes')
  await s.page.getByRole('row', { name: /order, south/ }).click()
  await s.page.getByText('from-south').waitFor()
  assert.equal(await s.page.getByText('from-north').count(), 0)
  await s.page.getByRole('button', { name: 'Delete version' }).click()
  await s.page.getByRole('heading', { name: 'Delete version 1 of Order in tenant south?' }).waitFor()
  await s.page.getByRole('button', { name: 'Delete version 1' }).click()
  await s.page.getByText('Version 1 is deleted.').waitFor()
  const { items } = await s.post('/process-definitions/search', { filter: { state: 'ACTIVE' } })
  assert.deepEqual(
    items.map((d) => d.tenantId),
    ['north'],
  )
})

test('separates tenants that share a decision ID', async () => {
  const rating = readFileSync(new URL('../../internal/gateway/rest/testdata/files/rating.dmn', import.meta.url), 'utf8')
  for (const tenantId of ['north', 'south']) {
    const form = new FormData()
    form.append('resources', new Blob([rating]), 'rating.dmn')
    form.append('tenantId', tenantId)
    await s.call('POST', '/deployments', form)
  }
  await s.post('/decision-definitions/evaluation', {
    decisionDefinitionId: 'rate',
    tenantId: 'south',
    variables: { amount: 120 },
  })
  await s.open('/decisions?decision=rate&tenant=north')
  await s.page.getByText('This decision has not been evaluated.').waitFor()
  await s.page.getByRole('button', { name: /^Rate.*south/ }).click()
  await s.page.getByText('1 decision instance', { exact: true }).waitFor()
})

test('deployments and signals use the target tenant', async () => {
  await s.open('/processes')
  await s.page.getByRole('button', { name: 'Publish message' }).click()
  await s.page.getByRole('button', { name: 'Signal' }).click()
  await s.page.getByLabel('Name', { exact: true }).fill('closing-time')
  await s.page.getByLabel('Target tenant').selectOption('South')
  await s.page.getByRole('button', { name: 'Broadcast', exact: true }).click()
  await s.page.getByText('closing-time was broadcast.').waitFor()

  const chooser = s.page.waitForEvent('filechooser')
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).click()
  const [name, text] = example('expense.bpmn')
  await (await chooser).setFiles({ name, mimeType: 'text/xml', buffer: Buffer.from(text) })
  await s.page.getByText('new process').waitFor()
  assert.equal(await s.page.getByRole('dialog').getByRole('button', { name: 'Deploy' }).isDisabled(), true)
  await s.page.getByLabel('Target tenant').selectOption('North')
  await s.page.getByRole('dialog').getByRole('button', { name: 'Deploy' }).click()
  await s.page.getByRole('dialog', { name: 'Deployed' }).waitFor()
  const { items } = await s.post('/process-definitions/search', { filter: { processDefinitionId: 'expense' } })
  assert.deepEqual(
    items.map((d) => d.tenantId),
    ['north'],
  )
})

test('a file in a form belongs only to the tenant of its task', async () => {
  const { button, taskOf, variables, submit } = helpers(s)
  const deployment = new FormData()
  deployment.append('tenantId', 'south')
  for (const [name, text] of [
    model('upload', userTask('upload', 'assignee="admin"')),
    form('upload', { file: 'filepicker' }),
  ])
    deployment.append('resources', new Blob([text]), name)
  await s.call('POST', '/deployments', deployment)
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'upload',
    tenantId: 'south',
  })
  await s.open(`/tasks/${(await taskOf(processInstanceKey)).userTaskKey}`)
  const file = { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('Receipt') }
  await s.page.locator('input[type=file]:enabled').setInputFiles(file)
  await submit(/completion/, () => button(/^Complete\b/).click())
  const [{ documentId, contentHash }] = JSON.parse((await variables(processInstanceKey)).file)
  for (const [tenant, status] of Object.entries({ south: 200, north: 404 })) {
    const headers = { Authorization: `Basic ${btoa(admin)}`, 'X-Tenant': tenant }
    const response = await fetch(`${s.url}/v2/documents/${documentId}?contentHash=${contentHash}`, { headers })
    assert.equal(response.status, status, tenant)
  }
})
