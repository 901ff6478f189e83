import { test } from 'node:test'
import { usesPostgres } from './backend.mjs'
import { helpers } from './fixtures.mjs'
import { example, setUpConsole } from './harness.mjs'

const s = setUpConsole((s) => s.deploy(example('order.bpmn')))
const { runBatch } = helpers(s)

test('adds, edits and deletes a cluster variable', async () => {
  await s.open('/admin/variables')
  await s.page.getByText(/No (cluster variables|task listeners)/).waitFor()
  await s.page.getByRole('button', { name: 'Add a variable' }).click()
  await s.page.getByLabel('Name').fill('limit')
  await s.page.getByLabel('Value, as JSON').fill('100')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('button', { name: 'Edit' }).click()
  await s.page.getByLabel('Value, as JSON').fill('200')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('cell', { name: '200' }).waitFor()
  await s.page.getByRole('button', { name: 'Delete' }).click()
  await s.confirm('Delete')
  await s.page.getByText(/No (cluster variables|task listeners)/).waitFor()
})

test('shows the cluster topology and usage', async () => {
  await s.open('/admin/cluster')
  await s.page.getByRole('heading', { name: 'Node 0' }).waitFor()
  await s.page
    .getByText('healthy', { exact: true })
    .nth(usesPostgres ? 12 : 0)
    .waitFor()
  await s.post('/process-instances', { processDefinitionId: 'order', variables: { orderId: 'U-1' } })
  await s.page.getByText('1 root instance started').waitFor()
})

test('warns if backups are not configured', async () => {
  s.allowStatus(400)
  await s.open('/admin/backups')
  await s.page.getByText(/Backups are not configured.*--backup-dir/).waitFor()
})

test('creates a user and adds it to a group', async () => {
  await s.post('/groups', { groupId: 'claims', name: 'Claims' })
  await s.open('/admin/users')
  await s.page.getByRole('button', { name: 'Add a user' }).click()
  for (const [label, value] of [
    ['Username', 'oskar'],
    ['Name', 'Oskar Nyberg'],
    ['Password', 'long-enough-1'],
  ])
    await s.page.getByLabel(label, { exact: true }).fill(value)
  await s.page.getByRole('button', { name: 'Add', exact: true }).click()
  await s.page.getByRole('heading', { name: 'Oskar Nyberg' }).waitFor()
  await s.open('/admin/groups/claims')
  await s.page.getByRole('combobox', { name: 'Add to users' }).fill('oskar')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('button', { name: 'Remove oskar' }).waitFor()
})

test('grants a permission in the matrix', async () => {
  await s.post('/authorizations', {
    ownerId: 'claims',
    ownerType: 'GROUP',
    resourceId: '*',
    resourceType: 'DOCUMENT',
    permissionTypes: ['READ'],
  })
  await s.open('/admin/authorizations?view=matrix')
  await s.page.getByRole('link', { name: 'claims, Documents: read' }).click()
  await s.page.getByRole('button', { name: 'Edit' }).click()
  await s.page.getByRole('checkbox', { name: 'create' }).click()
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('button', { name: 'Matrix' }).click()
  await s.page.getByRole('link', { name: 'claims, Documents: most' }).waitFor()
})

test('moves a token in the diagram', async () => {
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'order',
    variables: { orderId: 'A-1' },
  })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByRole('button', { name: 'Modify' }).click()
  await s.page.locator('.djs-element[data-element-id="check-stock"]').click()
  await s.page.locator('.djs-element[data-element-id="ship-order"]').click()
  await s.page.getByText('Move from Check stock to Ship order').waitFor()
  await s.page.getByRole('button', { name: 'Apply' }).click()
  await s.page.locator('.djs-element.visited[data-element-id="check-stock"]').waitFor()
  await s.page.locator('.djs-element.is-active[data-element-id="ship-order"]').waitFor()
})

test('a bulk action creates a batch operation', async () => {
  for (const n of [1, 2, 3])
    await s.post('/process-instances', {
      processDefinitionId: 'order',
      businessId: `B-${n}`,
      variables: { orderId: `B-${n}` },
    })
  await s.open('/processes/order?id=B-')
  await s.page.getByText('3 instances').waitFor()
  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await s.page.getByRole('button', { name: 'Cancel', exact: true }).click()
  await runBatch(/cancellation/, 'Cancel 3 instances')
  await s.open('/batches')
  await s.page.getByRole('link', { name: 'Cancel process instances' }).first().click()
  await s.page.getByText('of 3 instances processed').waitFor()
})

// suspendedBatch returns the key of a suspended batch operation. It retries if the operation finishes first.
async function suspendedBatch(name) {
  for (let n = 0; ; n++) {
    await Promise.all(
      Array.from({ length: 400 }, (_, i) =>
        s.post('/process-instances', {
          processDefinitionId: 'order',
          businessId: `${name}${n}-${i}`,
          variables: { orderId: name },
        }),
      ),
    )
    const { batchOperationKey: key } = await s.post('/process-instances/cancellation', {
      filter: { businessId: { $like: `${name}${n}-*` } },
    })
    await s.post(`/batch-operations/${key}/suspension`).catch(() => {})
    if ((await s.call('GET', `/batch-operations/${key}`)).state === 'SUSPENDED') return key
  }
}

test('resumes or cancels a suspended batch operation', async () => {
  await s.open(`/batches/${await suspendedBatch('P')}`)
  await s.page.getByRole('button', { name: 'Resume' }).click()
  await s.page.getByText('400 completed', { exact: true }).waitFor()
  await s.open(`/batches/${await suspendedBatch('Q')}`)
  await s.page.getByRole('button', { name: 'Cancel operation' }).click()
  await s.confirm('Cancel batch operation')
  await s.page.getByText(/not processed/).waitFor()
})

test('moves all matching instances and cancels all but one', async () => {
  await Promise.all(
    Array.from({ length: 120 }, (_, n) =>
      s.post('/process-instances', {
        processDefinitionId: 'order',
        businessId: `M-${n}`,
        variables: { orderId: `M-${n}` },
      }),
    ),
  )
  await s.open('/processes/order?id=M-')
  await s.page.getByText('120 instances').waitFor()
  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await s.page.getByRole('button', { name: 'Select all 120 that match' }).click()
  await s.page.getByText('120 selected').waitFor()
  await s.page.getByRole('button', { name: 'Move', exact: true }).click()
  const dialog = s.page.getByRole('dialog')
  await dialog.locator('.count', { hasText: '120' }).waitFor()
  await dialog.locator('.djs-element[data-element-id="check-stock"]').click()
  await dialog.locator('.djs-element[data-element-id="ship-order"]').click()
  await dialog.getByText('120 instances move from Check stock to Ship order').waitFor()
  await runBatch(/modification/, 'Move 120 instances')
  await s.open('/processes/order?id=M-&at=ship-order')
  await s.page.getByText('120 instances').waitFor()
  const { items } = await s.post('/batch-operations/search', { filter: { operationType: 'MODIFY_PROCESS_INSTANCE' } })
  await s.open(`/batches/${items[0].batchOperationKey}`)
  const activeElements = s.page.locator('.active-elements li')
  await activeElements.filter({ hasText: 'Ship order' }).filter({ hasText: '120' }).getByRole('link').click()
  await s.page.getByText('120 instances').waitFor()
  await s.open('/processes/order?id=M-&at=ship-order')
  await s.page.getByText('120 instances').waitFor()

  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await s.page.getByRole('button', { name: 'Select all 120 that match' }).click()
  await s.page.getByRole('checkbox', { name: 'Select M-', exact: false }).first().click()
  await s.page.getByText('119 selected').waitFor()
  await s.page.getByRole('button', { name: 'Cancel', exact: true }).click()
  await runBatch(/cancellation/, 'Cancel 119 instances')
  await s.open('/processes/order?id=M-&state=active')
  await s.page.getByText('1 instance', { exact: false }).first().waitFor()
})

test('deletes finished instances', async () => {
  await s.open('/processes/order?id=M-&state=canceled')
  await s.page.getByText('119 instances').waitFor()
  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await s.page.getByRole('button', { name: 'Select all 119 that match' }).click()
  await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
  await s.page.getByRole('button', { name: 'Delete 119 instances' }).click()
  await s.page.getByText('No results.').waitFor()
})

test('adds, edits and deletes a global task listener', async () => {
  await s.open('/admin/listeners')
  await s.page.getByText(/No (cluster variables|task listeners)/).waitFor()
  await s.page.getByRole('button', { name: 'Add a listener' }).click()
  await s.page.getByLabel('ID', { exact: true }).fill('four-eyes')
  await s.page.getByLabel('Job type').fill('check-completion')
  await s.page.getByRole('checkbox', { name: 'completing' }).click()
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('cell', { name: 'completing', exact: true }).waitFor()
  await s.page.getByRole('button', { name: 'Edit' }).click()
  await s.page.getByLabel('Priority').fill('70')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('cell', { name: '70', exact: true }).waitFor()
  await s.page.getByRole('button', { name: 'Delete' }).click()
  await s.confirm('Delete')
  await s.page.getByText(/No (cluster variables|task listeners)/).waitFor()
})

test('the permission check names the granting role and group', async () => {
  await s.post('/roles', { roleId: 'readers', name: 'Readers' })
  await s.call('PUT', '/roles/readers/groups/claims')
  await s.post('/authorizations', {
    ownerId: 'readers',
    ownerType: 'ROLE',
    resourceId: 'order',
    resourceType: 'PROCESS_DEFINITION',
    permissionTypes: ['READ_PROCESS_INSTANCE'],
  })
  await s.open('/admin/authorizations?view=check')
  await s.page.getByLabel('User', { exact: true }).fill('oskar')
  await s.page.getByLabel('Permission', { exact: true }).selectOption('READ_PROCESS_INSTANCE')
  await s.page.getByRole('button', { name: 'Check permission', exact: true }).click()
  await s.page.getByText('Granted through the role readers of the group claims, but only for order.').waitFor()
  await s.page.getByLabel('Resource ID').fill('refund')
  await s.page.getByRole('button', { name: 'Check permission', exact: true }).click()
  await s.page.getByText('Denied. No authorization grants this permission.').waitFor()
})
