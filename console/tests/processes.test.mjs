import assert from 'node:assert/strict'
import { test } from 'node:test'
import { example, setUpConsole } from './harness.mjs'

// A-1 waits for a worker; have incidents.
const s = setUpConsole(async (s) => {
  await s.deploy(example('order.bpmn'))
  for (const n of [1, 2, 3])
    await s.post('/process-instances', {
      processDefinitionId: 'order',
      businessId: `A-${n}`,
      variables: { orderId: `A-${n}`, customer: { name: `<b>Ada ${n}</b>` } },
    })
  const { jobs } = await s.post('/jobs/activation', { type: 'check-stock', timeout: 60000, maxJobsToActivate: 3 })
  for (const job of jobs.filter((j) => j.variables.orderId !== 'A-1')) {
    await s.post(`/jobs/${job.jobKey}/failure`, {
      retries: 0,
      errorMessage: 'The <i>warehouse</i> is closed: <img src=x onerror=alert(1)>',
    })
  }
})

test('filters instances and stores the filter in the URL', async () => {
  await s.open('/processes/order')
  await s.page.getByText('3 instances').waitFor()
  await s.page.keyboard.press('/')
  await s.page.keyboard.type('state incident')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('2 instances of 3').waitFor()
  assert.match(s.page.url(), /\?state=incident$/)
  await s.page.reload()
  await s.page.getByText('2 instances of 3').waitFor()
  await s.page.getByLabel('Filter', { exact: true }).fill('customer is {"name":"<b>Ada 2</b>"}')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('1 instance of 3').waitFor()
  await s.page.getByText('<b>Ada 2</b>', { exact: true }).waitFor() // as written, never as markup
})

test('saves, opens and deletes a filter', async () => {
  await s.open('/instances?state=incident')
  await s.page.getByRole('button', { name: 'Saved filters' }).click()
  await s.page.getByLabel('Save the current filter as').fill('Those that stopped')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('Saved as Those that stopped.').waitFor()
  await s.open('/')
  await s.page.getByText('2 open incidents').waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.keyboard.type('those that')
  await s.page.getByText('saved filter').waitFor()
  await s.page.keyboard.press('Enter')
  await s.page.waitForURL('**/instances?state=incident')
  await s.page.getByRole('button', { name: 'Saved filters' }).click()
  await s.page.getByRole('button', { name: 'Delete Those that stopped' }).click()
  await s.confirm('Delete saved filter')
  await s.page.getByRole('link', { name: 'Those that stopped' }).waitFor({ state: 'detached' })
})

test('the diagram shows counts and filters by element', async () => {
  await s.open('/processes/order')
  const stock = s.page.locator('.djs-element[data-element-id="check-stock"]')
  await stock.click()
  await s.page.getByText('3 instances').waitFor()
  assert.match(s.page.url(), /at=check-stock/)
  assert.equal(await s.page.locator('.djs-overlay .count.error').textContent(), '2')
  await s.page.getByRole('button', { name: 'Incidents', exact: true }).click()
  await s.page.getByText('Incidents by element').waitFor()
})

test('retries selected instances with the keyboard', async () => {
  await s.open('/processes/order?state=incident')
  await s.page.getByText('2 instances of 3').waitFor()
  await s.page.locator('tr[data-row]').first().waitFor()
  await s.page.keyboard.press('j')
  await s.page.keyboard.press('x')
  await s.page.getByText('1 selected').waitFor()
  await s.page.getByRole('button', { name: 'Retry', exact: true, disabled: false }).press('Enter')
  await s.page.getByRole('button', { name: 'Retry 1 instance', disabled: false }).press('Enter')
  await s.page.getByText('1 instance of 3').waitFor()
})

test('the incident card shows the error and retries it', async () => {
  await s.open('/incidents')
  await s.page.locator('tr[data-row]').first().click()
  await s.page.getByRole('heading', { name: 'The <i>warehouse</i> is closed' }).waitFor()
  await s.page.getByText('<img src=x onerror=alert(1)>').waitFor()
  assert.equal(await s.page.locator('img').count(), 0)
  await s.page.locator('.djs-element.has-error').waitFor()
  await s.page.getByRole('button', { name: 'Retry' }).click()
  await s.page.getByText(/active for/).waitFor()
})

test('shows and replays the instance history', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-1' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('heading', { name: /Instance A-1/ }).waitFor()
  await s.page.locator('.djs-element.is-active[data-element-id="check-stock"]').waitFor()
  await s.page.locator('.djs-element.visited[data-element-id="order-received"]').waitFor()
  await s.page.locator('.djs-element.unvisited[data-element-id="ship-order"]').waitFor()
  await s.page.getByText('Instance history').waitFor()
  await s.page.keyboard.press('[')
  await s.page.getByText(/state after/).waitFor()
  await s.page.keyboard.press('Escape')
  await s.page.getByText(/state after/).waitFor({ state: 'detached' })
  await s.page.getByRole('button', { name: 'Cancel', exact: true }).click()
  await s.page.getByRole('button', { name: 'Cancel the instance' }).click()
  await s.page.getByText(/canceled after/).waitFor()
})

test('collapses the history on a small screen', async () => {
  await s.page.setViewportSize({ width: 1024, height: 768 })
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  const variable = s.page.getByRole('button', { name: '"A-2"' })
  await variable.waitFor()
  const [value, timeline] = [await variable.boundingBox(), await s.page.locator('.timeline').boundingBox()]
  assert.ok(
    value.y + value.height < timeline.y,
    `the variable at ${value.y} lies below the timeline, which begins at ${timeline.y}`,
  )
  await s.page.getByRole('button', { name: 'Instance history' }).click()
  await s.page.getByRole('heading', { name: 'Instance history' }).waitFor()
  await s.page.setViewportSize({ width: 1440, height: 900 })
})

test('keeps an instance visible while the server is unavailable', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  const own = `**/v2/process-instances/${items[0].processInstanceKey}`
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('heading', { name: /Instance A-2/ }).waitFor()
  s.allowStatus(503)
  let left = 4 // one request and three retries
  const refused = new Promise((all) =>
    s.page.route(own, (route) => {
      route.fulfill({ status: 503 })
      if (--left === 0) all()
    }),
  )
  await s.call('PUT', `/element-instances/${items[0].processInstanceKey}/variables`, { variables: { note: 'new' } })
  await refused
  await s.waitIdle()
  assert.equal(await s.page.getByRole('heading', { name: /Instance A-2/ }).count(), 1)
})

test('variables are added and edited as JSON', async () => {
  const { items } = await s.post('/process-instances/search', { filter: { businessId: 'A-2' } })
  await s.open(`/instances/${items[0].processInstanceKey}`)
  await s.page.getByRole('button', { name: 'Add' }).click()
  await s.page.getByLabel('Name').fill('note')
  await s.page.getByLabel('Value, as JSON').fill('no quotes')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByText(/Invalid JSON/).waitFor()
  await s.page.getByLabel('Value, as JSON').fill('"call before"')
  await s.page.getByRole('button', { name: 'Save' }).click()
  await s.page.getByRole('button', { name: '"call before"' }).waitFor()
})

test('the command palette finds instances and page actions', async () => {
  await s.open('/processes/order')
  await s.page.getByText('3 instances').waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.getByRole('combobox', { name: 'Search or run a command' }).waitFor()
  await s.page.keyboard.type('A-3')
  await s.page.getByRole('option', { name: /A-3/ }).waitFor()
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('heading', { name: /Instance A-3/ }).waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.keyboard.type('cancel')
  await s.page.getByRole('option', { name: /Cancel this instance/ }).waitFor()
})
