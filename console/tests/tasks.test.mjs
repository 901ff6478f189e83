import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { example, setUpConsole } from './harness.mjs'

// An order that waits to be packed.
const s = setUpConsole(async (s) => {
  await s.deploy(example('fulfilment.bpmn'), example('purchase.bpmn'), example('packing.form'))
  const variables = {
    orderId: 'A-7',
    customer: { name: 'Ada', tier: 'gold' },
    items: [{ name: 'lamp', shelf: 'A3', quantity: 2 }],
    total: 12,
  }
  await s.post('/process-instances', { processDefinitionId: 'order-fulfilment', businessId: 'A-7', variables })
  for (const [type, result] of [
    ['check-stock', { inStock: true }],
    ['charge-card', {}],
    ['send-invoice', {}],
  ]) {
    const { jobs } = await s.post('/jobs/activation', {
      type,
      timeout: 60000,
      maxJobsToActivate: 1,
      requestTimeout: 5000,
    })
    await s.post(`/jobs/${jobs[0].jobKey}/completion`, { variables: result })
  }
})

test('assigns and completes a task whose draft survives a reload', async () => {
  await s.open('/tasks')
  await s.page.getByRole('heading', { name: 'Pack order' }).waitFor()
  await s.page.getByText('Progress of this order').waitFor()
  await s.page.getByText('Parcel delivered').waitFor()
  await s.page.getByRole('cell', { name: 'lamp' }).waitFor()
  await s.page.getByRole('button', { name: 'Assign to me' }).click()
  await s.page.getByRole('button', { name: /^Unassign$/ }).click()
  await s.page.getByRole('button', { name: 'Assign to me' }).click()
  await s.page.getByRole('button', { name: /^Complete\b/ }).click()
  await s.page.getByText('Field is required.').first().waitFor()
  await s.page.getByLabel('Note for the carrier').fill('Ring twice')
  await s.page.waitForFunction(() => JSON.stringify(localStorage).includes('Ring twice'))
  await s.page.reload()
  await s.page.waitForFunction(() => document.querySelector('textarea')?.value === 'Ring twice')
  await s.page.getByLabel('Weight').fill('2.5')
  await s.page.getByText('Select', { exact: true }).click()
  await s.page.getByText('Small, up to 2 kg').click()
  await s.page.keyboard.press('Control+Enter')
  await s.page.getByText('No task selected.').waitFor()
  const { items } = await s.post('/variables/search', { filter: { name: 'note' } })
  assert.equal(items[0].value, '"Ring twice"')
})

test('a start form opens the first task', async () => {
  const form = {
    id: 'ask',
    type: 'default',
    schemaVersion: 18,
    components: [{ type: 'textfield', id: 'a', key: 'wish', label: 'Your wish', validate: { required: true } }],
  }
  const model = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="wishes"
  name="Wishes" isExecutable="true">
    <startEvent id="s"><extensionElements><zeebe:formDefinition formId="ask"/></extensionElements></startEvent><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
    <userTask id="t" name="Grant it"><extensionElements><zeebe:userTask/></extensionElements></userTask></process></definitions>`
  await s.deploy(['wishes.bpmn', model], ['ask.form', JSON.stringify(form)])
  await s.open('/processes/wishes')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  const start = s.page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true })
  await s.page.getByLabel('Your wish').waitFor()
  await start.click()
  await s.page.getByText('Field is required.').waitFor()
  await s.page.getByLabel('Your wish').fill('A longer day')
  await start.click()
  await s.page.getByRole('heading', { name: 'Grant it' }).waitFor()
  await s.page.getByText('A longer day').waitFor()
})

// taskSequence returns a process with one user task for each [name, form ID] pair.
const taskSequence = (id, ...forms) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="${id}" isExecutable="true">
  <startEvent id="s"/><sequenceFlow id="f0" sourceRef="s" targetRef="t1"/>${forms
    .map(
      ([name, form], i) => `
  <userTask id="t${i + 1}" name="${name}"><extensionElements>
  <zeebe:userTask/>${form ? `<zeebe:formDefinition formId="${form}"/>` : ''}</extensionElements></userTask>
  <sequenceFlow id="f${i + 1}" sourceRef="t${i + 1}" targetRef="${i + 1 < forms.length ? `t${i + 2}` : 'e'}"/>`,
    )
    .join('')}
  <endEvent id="e"/></process></definitions>`

const page =
  '%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj 2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj 3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 100]>>endobj\ntrailer<</Root 1 0 R>>'

const form = (id, ...components) => [
  `${id}.form`,
  JSON.stringify({
    id,
    type: 'default',
    schemaVersion: 18,
    components: components.map((c, i) => ({ id: `c${i}`, ...c })),
  }),
]

test('uploads files and downloads them in the next task', async () => {
  await s.deploy(
    ['papers.bpmn', taskSequence('papers', ['Hand in papers', 'hand-in'], ['Read papers', 'read'])],
    form('hand-in', {
      type: 'filepicker',
      key: 'papers',
      label: 'Papers',
      multiple: true,
      validate: { required: true },
    }),
    form(
      'read',
      { type: 'documentPreview', label: 'What came', dataSource: '=papers' },
      { type: 'filepicker', key: 'papers', label: 'Other papers' },
    ),
  )
  await s.post('/process-instances', { processDefinitionId: 'papers' })
  await s.open('/tasks')
  await s.page.getByText('Hand in papers').first().click()
  await s.page.getByRole('button', { name: 'Assign to me' }).click()
  await s.page.getByRole('button', { name: /^Complete\b/ }).click()
  await s.page.getByText('Field is required.').waitFor()
  const dot = Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==',
    'base64',
  )
  await s.page.locator('input[type=file]').setInputFiles([
    { name: 'Über <b>mich.txt', mimeType: 'text/plain', buffer: Buffer.from('Guten Tag') },
    { name: 'dot.png', mimeType: 'image/png', buffer: dot },
    { name: 'page.pdf', mimeType: 'application/pdf', buffer: Buffer.from(page) },
  ])
  await s.page.getByRole('button', { name: /^Complete\b/ }).click()
  await s.page.getByRole('link', { name: 'Read papers' }).click()
  await s.page.getByRole('img', { name: 'dot.png' }).waitFor()
  await s.page.locator('embed[type="application/pdf"]').waitFor()
  const [download] = await Promise.all([
    s.page.waitForEvent('download'),
    s.page.getByRole('link', { name: 'Über <b>mich.txt' }).click(),
  ])
  assert.equal(readFileSync(await download.path(), 'utf8'), 'Guten Tag')
  if (process.env.PICTURES) await s.page.screenshot({ path: `${process.env.PICTURES}/papers.png` })
  await s.page.getByRole('button', { name: 'Assign to me' }).click()
  await s.page.getByRole('button', { name: /^Complete\b/ }).click()
  await s.page.getByRole('heading', { name: 'Read papers' }).waitFor({ state: 'detached' })
  const { items } = await s.post('/variables/search?truncateValues=false', { filter: { name: 'papers' } })
  assert.deepEqual(
    JSON.parse(items[0].value).map((d) => d.metadata.fileName),
    ['Über <b>mich.txt', 'dot.png', 'page.pdf'],
    'an unused file picker keeps the documents',
  )
})

test('a double click during an upload starts one instance', async () => {
  const model = taskSequence('parcel', ['Look at it']).replace(
    '<startEvent id="s"/>',
    '<startEvent id="s"><extensionElements><zeebe:formDefinition formId="parcel-form"/></extensionElements></startEvent>',
  )
  await s.deploy(['parcel.bpmn', model], form('parcel-form', { type: 'filepicker', key: 'papers', label: 'Papers' }))
  await s.open('/processes/parcel')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page
    .locator('input[type=file]')
    .setInputFiles([{ name: 'note.txt', mimeType: 'text/plain', buffer: Buffer.from('Hello') }])
  let release, onRequest
  const held = new Promise((resolve) => (release = resolve))
  const sent = new Promise((resolve) => (onRequest = resolve))
  await s.page.route('**/v2/documents**', async (route) => {
    onRequest()
    await held
    await route.continue()
  })
  const start = s.page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true })
  await start.click()
  await sent
  await start.dispatchEvent('click')
  release()
  await s.page.getByRole('heading', { name: 'Look at it' }).waitFor()
  await s.waitIdle()
  await s.page.unroute('**/v2/documents**')
  assert.equal(
    (await s.post('/process-instances/search', { filter: { processDefinitionId: 'parcel' } })).page.totalItems,
    1,
  )
})

test('shows a desktop notification for a new task', async () => {
  await s.deploy(['call.bpmn', taskSequence('call', ['Call back'])])
  await s.page.context().grantPermissions(['notifications'], { origin: s.url })
  await s.page.addInitScript(() => {
    const Real = window.Notification
    window.notified = []
    window.Notification = class extends Real {
      constructor(title, options) {
        super(title, options)
        window.notified.push(title)
      }
    }
  })
  await s.open('/')
  await s.page.getByRole('button', { name: /^User menu/ }).click()
  // Only tasks created after the first search count as new.
  await Promise.all([
    s.page.waitForResponse(/user-tasks\/search/),
    s.page.getByLabel('Show desktop notifications').check(),
  ])
  await s.page.keyboard.press('Escape')
  await s.post('/process-instances', { processDefinitionId: 'call' })
  await s.page.waitForFunction(() => window.notified.length > 0)
  assert.deepEqual(await s.page.evaluate(() => window.notified), ['Call back'])
})

test('completes a task on a phone', async () => {
  await s.page.setViewportSize({ width: 390, height: 800 })
  await s.open('/tasks')
  await s.page.getByRole('link', { name: /Call back/ }).click()
  await s.page.getByRole('button', { name: 'Assign to me' }).click()
  await s.page.getByRole('button', { name: /^Complete\b/ }).click()
  await s.page.getByRole('link', { name: /Call back/ }).waitFor({ state: 'detached' })
  assert.equal(
    await s.page.evaluate(() => document.documentElement.scrollWidth),
    390,
    'the page must not scroll horizontally',
  )
})

test('the progress names every branch of a gateway, and the form has German placeholders', async () => {
  const branches = `<exclusiveGateway id="e"/><task id="a" name="Pay"/><task id="b" name="Refuse"/>
    <sequenceFlow id="fa" sourceRef="e" targetRef="a"><conditionExpression>=ok</conditionExpression></sequenceFlow>
    <sequenceFlow id="fb" sourceRef="e" targetRef="b">
      <conditionExpression>=not(ok)</conditionExpression></sequenceFlow>`
  await s.deploy(
    ['split.bpmn', taskSequence('split', ['Decide', 'decide']).replace('<endEvent id="e"/>', branches)],
    form('decide', { type: 'select', key: 'a', label: 'A', values: [] }, { type: 'filepicker', key: 'b', label: 'B' }),
  )
  await s.post('/process-instances', { processDefinitionId: 'split' })
  await s.page.setViewportSize({ width: 1920, height: 1080 })
  await s.page.addInitScript(() => Object.defineProperty(navigator, 'languages', { value: ['de-AT'] }))
  await s.open('/tasks?view=open&process=split')
  await s.page.getByText('Mögliche nächste Schritte: Pay, Refuse').waitFor()
  await s.page.getByText('Keine Dateien ausgewählt').waitFor()
  const label = await s.page.locator('.fjs-select-placeholder').evaluate((e) => getComputedStyle(e, '::after').content)
  assert.equal(label, '"Auswählen"')
  await s.page.getByRole('button', { name: 'Zeitleiste einblenden' }).click()
  await s.page.getByText('0 überfällig').waitFor()
})
