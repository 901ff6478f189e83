// The shared list, filter and status components, tested below a path prefix.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole(async (s) => {
  await s.deploy(model('many', userTask()), model('old', userTask()))
  await s.call('PUT', '/clock', { timestamp: Date.parse('2020-01-15T20:00:00Z') })
  await start('old', '{}', { businessId: 'Ärger %41' })
  await s.post('/clock/reset')
  for (let n = 100; n < 330; n++) await start('many', '{}', { businessId: `N-${n}` })
})
s.prefix = '/team/tutti'
const { button, field, start } = helpers(s)
const see = (text) => s.page.getByText(text).first().waitFor()
const addCondition = async (text) => {
  await field('Filter').fill(text)
  await field('Filter').press('Enter')
}

test('sorts on the server, keeps the order in the URL and scrolls to the last row', async () => {
  await s.open('/instances?process=many')
  await see('230 instances')
  await button('Instance', true).click()
  await see('N-100')
  await button('Instance ↑').click()
  await s.page.waitForURL(/sort=-businessId/)
  await s.page.reload()
  await see('N-329')
  await s.page.waitForFunction(() => {
    const rows = document.querySelector('.table-scroll')
    rows.scrollTop = rows.scrollHeight
    return rows.textContent.includes('N-100')
  })
  assert.ok((await s.page.locator('[data-row]').count()) < 100)
  await s.page.getByText('N-100').click()
  await s.page.getByRole('heading', { name: 'N-100' }).waitFor()
  assert.equal(await s.page.title(), 'N-100 · Instances · Tutti')
})

test('searches without regard to case, suggests processes and refuses an overlong URL', async () => {
  await s.open('/instances')
  await addCondition('äRGER %41')
  await see(/^1 instance$/)
  await addCondition('x'.repeat(5000))
  await see('it is too long')
  await button('Add conditions').click()
  await s.page.getByRole('combobox', { name: 'Process' }).fill('MAN')
  await s.page.getByRole('option', { name: 'many' }).waitFor()
  await s.page.getByRole('option', { name: 'old' }).waitFor({ state: 'detached' })
  await s.page.getByRole('option', { name: 'many' }).click()
  await s.confirm('Apply')
  await see('No results.')
  assert.match(s.page.url(), /2541&process=many$/)
})

test('distinguishes loading, failed and forbidden from empty', async () => {
  const release = await s.holdResponses(/batch-operations\/search/)
  await s.open('/batches')
  await see('Loading batch operations')
  assert.equal(await s.page.getByText(/(No|0) batch operations/).count(), 0)
  release()
  await see('No batch operations.')
  for (const [status, text] of [
    [403, 'You do not have permission'],
    [500, 'Could not load batch operations.'],
  ]) {
    const restore = await s.failResponses(/batch-operations\/search/, status)
    await s.open('/batches')
    await see(text)
    assert.equal(await s.page.getByText(/(No|0) batch operations/).count(), 0)
    restore()
  }
})

test('lists new instances and their durations with a wrong browser clock', async () => {
  for (const days of [-3, 3]) {
    await s.shiftBrowserClock(days * 86_400_000)
    await s.open('/processes/many')
    await see('230 instances')
    assert.doesNotMatch(await s.page.getByRole('row', { name: /N-329/ }).innerText(), /\d d\b|\b0 ms/)
  }
})

test('shows and filters times in the selected zone', async () => {
  await s.open('/instances?started=2020-01-16')
  await button('User menu').click()
  await s.page.getByLabel('Time zone').selectOption('UTC')
  await see('No results.')
  await s.page.getByLabel('Time zone').selectOption('Asia/Tokyo')
  await see('16 Jan 2020, 05:00')
})

test('a change during the first load of a list is not lost', async () => {
  const isListRequest = (request) => request.postDataJSON().page.limit === 100
  let onRead, onChanged
  const read = new Promise((resolve) => (onRead = resolve))
  const changed = new Promise((resolve) => (onChanged = resolve))
  await s.page.route(/groups\/search/, async (route) => {
    if (!isListRequest(route.request())) return route.fallback()
    const json = await s.post('/groups/search')
    onRead()
    await changed
    await route.fulfill({ json })
  })
  await s.open('/admin/groups')
  await read
  await s.page.getByRole('link', { name: 'Groups 0' }).waitFor()
  await s.post('/groups', { groupId: 'late', name: 'Late' })
  await s.page.getByRole('link', { name: 'Groups 1' }).waitFor() // the page has received the live update
  onChanged()
  await see(/^1 group$/)
})
