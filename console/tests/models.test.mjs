import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { example, setUpConsole } from './harness.mjs'

const s = setUpConsole(async (s) => {
  await s.deploy(example('order.bpmn'))
  const decision = new URL('../../internal/gateway/rest/testdata/files/rating.dmn', import.meta.url)
  await s.deploy(['rating.dmn', readFileSync(decision, 'utf8')])
})

// drop simulates dropping a file on the page.
const drop = (name, text) =>
  s.page.evaluate(
    ([name, text]) => {
      const files = new DataTransfer()
      files.items.add(new File([Array.isArray(text) ? new Uint8Array(text) : text], name))
      window.dispatchEvent(new DragEvent('drop', { dataTransfer: files, cancelable: true }))
    },
    [name, text],
  )

test('validates a dropped file and compares it with the deployed version', async () => {
  await s.open('/models')
  await s.page.getByRole('heading', { name: 'Modeler' }).waitFor()
  const [name, text] = example('order.bpmn')
  await drop(name, text)
  await s.page.getByText('the same as version 1').waitFor()
  await s.page.keyboard.press('Escape')
  await drop(name, text.replace('name="Ship order"', 'name="Send it"'))
  await s.page.getByText('becomes version 2').waitFor()
  await s.page.keyboard.press('Escape')
  await drop(name, text.replace('targetRef="in-stock"', 'targetRef="nowhere"'))
  await s.page.getByText(/nowhere/).waitFor()
  assert.equal(await s.page.getByRole('button', { name: 'Deploy', exact: true }).isDisabled(), true)
  const { page } = await s.post('/process-definitions/search')
  assert.equal(page.totalItems, 1, 'checking deployed something')
  s.allowStatus(400)
})

test('shows the warnings of a file before and after deploying it', async () => {
  await s.open('/models')
  await s.page.getByRole('heading', { name: 'Modeler' }).waitFor()
  await drop(
    'typo.bpmn',
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
    <process id="typo" isExecutable="true"><startEvent id="größe">
    <extensionElements><zeebe:ioMaping/></extensionElements></startEvent></process></definitions>`,
  )
  const warning = /typo.bpmn: line 3, startEvent 'größe': zeebe:ioMaping: the extension is unknown/
  await s.page.getByRole('dialog', { name: 'Deploy these files' }).getByText(warning).waitFor()
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await s.page.getByRole('dialog', { name: 'Deployed' }).getByText(warning).waitFor()
})

test('a dropped file in UTF-16 is decoded', async () => {
  await s.open('/models')
  await s.page.getByRole('heading', { name: 'Modeler' }).waitFor()
  const [name, text] = example('order.bpmn')
  await drop(name, [...Buffer.from('\ufeff' + text.replace('UTF-8', 'UTF-16'), 'utf16le').swap16()])
  await s.page.getByText('becomes version 2').waitFor()
  await s.page.keyboard.press('Escape')
})

test('a model draft survives a reload', async () => {
  await s.open('/models/order')
  await s.page.locator('.djs-element[data-element-id="ship-order"]').dblclick()
  await s.page.keyboard.press('Control+a')
  await s.page.keyboard.type('Send the parcel')
  await s.page.locator('.editor .canvas').click({ position: { x: 500, y: 20 } })
  await s.page.getByRole('heading', { name: 'Order, draft' }).waitFor()
  await s.page.reload()
  await s.page.getByText('Send the parcel').first().waitFor()
  await s.page.getByRole('button', { name: 'Deploy as version 2' }).click()
  await s.page.getByText('becomes version 2').waitFor()
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await s.page.getByRole('dialog', { name: 'Deployed' }).waitFor()
})

test('saves pending edits before leaving or deploying', async () => {
  const ship = s.page.locator('.djs-element[data-element-id="ship-order"]')
  const rename = async (name) => {
    await ship.waitFor()
    await s.page.evaluate(() => {
      // disables the autosave timer
      const real = window.setTimeout
      window.setTimeout = (then, wait, ...rest) => real(wait >= 700 ? () => {} : then, wait, ...rest)
    })
    await ship.dblclick()
    await s.page.keyboard.press('Control+a')
    await s.page.keyboard.type(name)
  }
  await s.open('/models/order')
  await rename('Left by reload')
  await s.page.reload()
  await s.page.getByText('Left by reload').first().waitFor()
  await rename('Left by link')
  await s.page.getByRole('link', { name: 'Modeler' }).first().click()
  await s.page.getByText('in this browser').waitFor()
  await s.page.getByRole('link', { name: 'Order', exact: true }).click()
  await s.page.getByText('Left by link').first().waitFor()
  await rename('Not to be kept')
  await s.page.getByRole('button', { name: 'Discard' }).click()
  await s.confirm('Discard draft')
  await s.page.getByRole('heading', { name: 'Order', exact: true }).waitFor()
  await rename('Deployed at once')
  await s.page.getByRole('button', { name: 'Deploy as version 3' }).click()
  await s.page.getByText('becomes version 3').waitFor()
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await s.page.getByRole('dialog', { name: 'Deployed' }).waitFor()
  const {
    items: [latest],
  } = await s.post('/process-definitions/search', { filter: { processDefinitionId: 'order', isLatestVersion: true } })
  const xml = await (await fetch(`${s.url}/v2/process-definitions/${latest.processDefinitionKey}/xml`)).text()
  assert.match(xml, /Deployed at once/)
})

test('evaluates an expression with instance variables', async () => {
  await s.post('/process-instances', {
    processDefinitionId: 'order',
    businessId: 'E-1',
    variables: { orderId: 'E-1', total: 120 },
  })
  await s.open('/models/order')
  await s.page.getByRole('button', { name: 'Evaluate expression' }).click()
  await s.page.getByText('E-1, started').waitFor({ state: 'attached' })
  await s.page.getByLabel('Expression', { exact: true }).fill('if total > 100 then orderId + "!" else null')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('status', { name: 'Result' }).getByText('"E-1!"').waitFor()
})

test('ignores the late response to an earlier expression', async () => {
  await s.open('/models/order')
  await s.page.getByRole('button', { name: 'Evaluate expression' }).click()
  const expression = s.page.getByLabel('Expression', { exact: true })
  let release, onRequest
  const held = new Promise((resolve) => (release = resolve))
  const waits = new Promise((resolve) => (onRequest = resolve))
  await s.page.route(
    '**/v2/expression/evaluation',
    async (route) => {
      onRequest()
      await held
      await route.continue()
    },
    {
      times: 1,
    },
  )
  await expression.fill('"first"')
  await s.page.keyboard.press('Enter')
  await waits
  await expression.fill('"second"')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('status', { name: 'Result' }).getByText('"second"').waitFor()
  release()
  await s.waitIdle()
  await s.page.getByRole('status', { name: 'Result' }).getByText('"second"').waitFor()
})

test('an instance starts with the variables of an earlier one', async () => {
  const many = Object.fromEntries(Array.from({ length: 300 }, (_, i) => [`v${i}`, i]))
  await s.post('/process-instances', {
    processDefinitionId: 'order',
    businessId: 'A-1',
    variables: { ...many, orderId: 'A-1' },
  })
  await s.open('/processes/order')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByLabel('Copy from a previous instance').selectOption({ index: 1 })
  await s.page.waitForFunction(() => document.querySelector('dialog textarea').value.includes('A-1'))
  assert.equal(
    Object.keys(JSON.parse(await s.page.getByRole('dialog').getByLabel('Variables').inputValue())).length,
    301,
  )
  await s.page.getByRole('button', { name: 'Start', exact: true }).last().click()
  await s.page.getByText('Instance history').waitFor()
})

test('simulates a draft in a separate cluster with a manual clock', async () => {
  const before = (await s.post('/process-instances/search')).page.totalItems
  await s.open('/models/order')
  await s.page.getByRole('button', { name: 'Simulate' }).click()
  await s.page.getByLabel('Variables, as JSON').fill('{"orderId": "A-2"}')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByLabel('Result of check-stock, as JSON').fill('{"inStock": false}')
  await s.page.getByRole('button', { name: 'Advance 1 hour' }).click()
  await s.page.getByText('now 1 h later').waitFor()
  await s.page.getByRole('button', { name: 'Complete job' }).click()
  await s.page.getByLabel('Result of tell-customer, as JSON').waitFor()
  await s.page.getByRole('button', { name: 'Complete job' }).click()
  await s.page.getByText('Finished').waitFor()
  await s.page.getByText('2 elements not reached yet').waitFor()
  assert.equal(
    (await s.post('/process-instances/search')).page.totalItems,
    before,
    'the simulation created a real instance',
  )
})

test('leaving the page ends its simulation', async () => {
  await s.open('/models/order')
  await s.page.getByRole('button', { name: 'Simulate' }).click()
  const idle = s.page.waitForResponse(/simulations.*idle/)
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  const url = (await idle).url()
  await s.page.getByLabel('Result of check-stock, as JSON').waitFor()
  await s.open('/decisions')
  const signal = AbortSignal.timeout(60_000)
  while ((await fetch(url, { signal })).status !== 404);
})

test('evaluates a decision and highlights the matched rules', async () => {
  await s.open('/decisions')
  await s.page.getByLabel('Variables, as JSON').fill('{"amount": 120}')
  await s.page.getByRole('button', { name: 'Evaluate', exact: true }).click()
  await s.page.getByRole('row', { name: 'Rule 1, matched' }).waitFor()
  await s.page.getByText('= 10', { exact: true }).waitFor()
  assert.deepEqual((await s.post('/decision-instances/search')).items, [])
  await s.page.getByRole('button', { name: 'Evaluate and record' }).click()
  await s.page.locator('tr[data-row]').first().click()
  await s.page.getByRole('heading', { name: '10' }).waitFor()
  await s.page.getByRole('row', { name: 'Rule 1, matched' }).waitFor()
  await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
  s.allowStatus(404) // a live update can arrive before the response
  await s.page.getByRole('button', { name: 'Delete decision instance' }).click()
  await s.page.getByText('This decision has not been evaluated.').waitFor()
})

test('deletes several decision instances', async () => {
  const {
    items: [rating],
  } = await s.post('/decision-definitions/search', { filter: { decisionDefinitionId: 'rate' } })
  for (const amount of [1, 120, 130])
    await s.post('/decision-definitions/evaluation', {
      decisionDefinitionKey: rating.decisionDefinitionKey,
      variables: { amount },
    })
  await s.open(`/decisions?decision=${rating.decisionDefinitionId}`)
  const rows = s.page.locator('.decision .table-scroll tr[data-row]')
  for (const i of [0, 1]) await rows.nth(i).getByRole('checkbox').click()
  await s.page.getByText('2 selected').waitFor()
  await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
  await s.page.getByRole('button', { name: 'Delete 2 decisions' }).click()
  await s.page.getByText('1 decision instance', { exact: true }).waitFor()
})

test('redirects Operate and Tasklist URLs', async () => {
  const [instance] = (await s.post('/process-instances/search')).items
  for (const [from, to] of [
    [`/operate/processes/${instance.processInstanceKey}`, `/instances/${instance.processInstanceKey}`],
    ['/operate/processes?process=order&version=1&incidents=true', '/processes/order?version=1&state=incident'],
    ['/operate/processes?active=true&incidents=true', '/instances?state=active&state=incident'],
    ['/identity/users', '/admin/users'],
    ['/tasklist', '/tasks'],
    ['/operate', '/'],
  ]) {
    await s.open(from)
    await s.page.waitForURL(s.url + to)
  }
})
