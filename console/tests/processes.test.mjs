import assert from 'node:assert/strict'
import { test } from 'node:test'
import { example, stage } from './stage.mjs'

// Three orders: A-1 waits for a worker, A-2 and A-3 stopped there.
const s = stage(async (s) => {
  await s.deploy(example('order.bpmn'))
  for (const n of [1, 2, 3]) await s.post('/process-instances', { processDefinitionId: 'order', businessId: `A-${n}`, variables: { orderId: `A-${n}`, customer: { name: `<b>Ada ${n}</b>` } } })
  const { jobs } = await s.post('/jobs/activation', { type: 'check-stock', timeout: 60000, maxJobsToActivate: 3 })
  for (const job of jobs.filter((j) => j.variables.orderId !== 'A-1')) {
    await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The <i>warehouse</i> is closed: <img src=x onerror=alert(1)>' })
  }
})

test('O2 the list is filtered by what one types, and the filter is an address', async () => {
  await s.open('/processes/order')
  await s.page.getByText('3 instances').waitFor()
  await s.page.keyboard.press('/')
  await s.page.keyboard.type('state stopped')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('2 instances of 3').waitFor()
  assert.match(s.page.url(), /\?state=stopped$/)
  await s.page.reload()
  await s.page.getByText('2 instances of 3').waitFor()
  await s.page.getByLabel('Filter', { exact: true }).fill('customer is {"name":"<b>Ada 2</b>"}')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('1 instance of 3').waitFor()
  await s.page.getByText('<b>Ada 2</b>', { exact: true }).waitFor() // as written, never as markup
})

test('O2 a filter is kept by a name, and found again', async () => {
  await s.open('/instances?state=stopped')
  await s.page.getByRole('button', { name: 'Views' }).click()
  await s.page.getByLabel('Keep what is shown now as').fill('Those that stopped')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('Kept as Those that stopped.').waitFor()
  await s.open('/')
  await s.page.getByText('needs a hand').waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.keyboard.type('those that')
  await s.page.getByText('a view').waitFor()
  await s.page.keyboard.press('Enter')
  await s.page.waitForURL('**/instances?state=stopped')
  await s.page.getByRole('button', { name: 'Views' }).click()
  await s.page.getByRole('button', { name: 'Forget Those that stopped' }).click()
  await s.confirm('Delete saved filter')
  await s.page.getByRole('link', { name: 'Those that stopped' }).waitFor({ state: 'detached' })
})

test('O3 the diagram counts, and a click on an element filters', async () => {
  await s.open('/processes/order')
  const stock = s.page.locator('.djs-element[data-element-id="check-stock"]')
  await stock.click()
  await s.page.getByText('3 instances').waitFor()
  assert.match(s.page.url(), /at=check-stock/)
  assert.equal(await s.page.locator('.djs-overlay .count.hurt').textContent(), '2')
  await s.page.getByRole('button', { name: 'Incidents', exact: true }).click()
  await s.page.getByText('Where it stops').waitFor()
})

test('O4 chosen instances are retried, with keys alone', async () => {
  await s.open('/processes/order?state=stopped')
  await s.page.getByText('2 instances of 3').waitFor()
  await s.page.keyboard.press('j')
  await s.page.keyboard.press('x')
  await s.page.getByText('1 chosen').waitFor()
  await s.page.getByRole('button', { name: 'Retry', exact: true }).focus()
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('button', { name: 'Retry 1 instance' }).press('Enter')
  await s.page.getByText('1 instance of 3').waitFor()
})

test('O12 the incident is a card that says why and lets it go on', async () => {
  await s.open('/incidents')
  await s.page.locator('tr[data-row]').first().click()
  await s.page.getByRole('heading', { name: 'The <i>warehouse</i> is closed' }).waitFor()
  await s.page.getByText('<img src=x onerror=alert(1)>').waitFor()
  assert.equal(await s.page.locator('img').count(), 0)
  await s.page.locator('.djs-element.bad').waitFor()
  await s.page.getByRole('button', { name: 'Try again' }).click()
  await s.page.getByText(/running for/).waitFor()
})

test('O8 O9 O10 an instance shows its path and its story, and replays it', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-1' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('heading', { name: /Instance A-1/ }).waitFor()
  await s.page.locator('.djs-element.on[data-element-id="check-stock"]').waitFor()
  await s.page.locator('.djs-element.was[data-element-id="order-received"]').waitFor()
  await s.page.locator('.djs-element.never[data-element-id="ship-order"]').waitFor()
  await s.page.getByText('What happened').waitFor()
  await s.page.keyboard.press('[')
  await s.page.getByText(/as it stood after/).waitFor()
  await s.page.keyboard.press('Escape')
  await s.page.getByText(/as it stood after/).waitFor({ state: 'detached' })
  await s.page.getByRole('button', { name: 'Cancel', exact: true }).click()
  await s.page.getByRole('button', { name: 'Cancel the instance' }).click()
  await s.page.getByText(/cancelled after/).waitFor()
})

test('O10 O11 on a small screen the details of an instance are there at once, and its story on a click', async () => {
  await s.page.setViewportSize({ width: 1024, height: 768 })
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  const variable = s.page.getByRole('button', { name: '"A-2"' })
  await variable.waitFor()
  const [value, score] = [await variable.boundingBox(), await s.page.locator('.score').boundingBox()]
  assert.ok(value.y + value.height < score.y, `the variable at ${value.y} lies below the score, which begins at ${score.y}`)
  await s.page.getByRole('button', { name: 'What happened' }).click()
  await s.page.getByRole('heading', { name: 'What happened' }).waitFor()
  await s.page.setViewportSize({ width: 1440, height: 900 })
})

test('O8 an instance stays on the page though the server does not answer for a while', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  const own = `**/v2/process-instances/${items[0].processInstanceKey}`
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('heading', { name: /Instance A-2/ }).waitFor()
  let left = 4 // it is asked once and three times more
  const refused = new Promise((all) => s.page.route(own, (route) => (route.abort(), --left || all())))
  await s.call('PUT', `/element-instances/${items[0].processInstanceKey}/variables`, { variables: { note: 'new' } })
  await refused
  await s.rest()
  assert.equal(await s.page.getByRole('heading', { name: /Instance A-2/ }).count(), 1)
  await s.page.unroute(own)
  s.errors.length = 0 // the browser itself tells of them
})

test('O11 variables are added and edited as JSON', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('button', { name: 'Add' }).click()
  await s.page.getByLabel('Name').fill('note')
  await s.page.getByLabel('Value, as JSON').fill('no quotes')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByText(/This is no JSON/).waitFor()
  await s.page.getByLabel('Value, as JSON').fill('"call before"')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('button', { name: '"call before"' }).waitFor()
})

test('the palette finds an instance and knows its page', async () => {
  await s.open('/processes/order')
  await s.page.getByText('3 instances').waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.getByRole('combobox', { name: 'Find or do anything' }).waitFor()
  await s.page.keyboard.type('A-3')
  await s.page.getByRole('option', { name: /A-3/ }).waitFor()
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('heading', { name: /Instance A-3/ }).waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.keyboard.type('cancel')
  await s.page.getByRole('option', { name: /Cancel this instance/ }).waitFor()
})
