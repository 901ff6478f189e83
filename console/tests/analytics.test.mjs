import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { helpers } from './fixtures.mjs'
import { setUpConsole, withHistory } from './harness.mjs'

const s = setUpConsole(undefined, ...withHistory)
const { search, button, field } = helpers(s)
const path = '/analytics/expense-report?period=90d' // includes the whole history
const reports = /statistics\/analytics$/
const panel = (name) => s.page.getByRole('region', { name, exact: true })
const menu = (name) => s.page.getByRole('combobox', { name, exact: true })
const tile = (name, count) =>
  s.page
    .getByRole('listitem', { name, exact: true })
    .getByRole('link', { name: count.toLocaleString('en'), exact: true })
const instances = (filter) => search('process-instances', { processDefinitionId: 'expense-report', ...filter })
const completed = (filter) => instances({ state: 'COMPLETED', ...filter })
const durationOf = (i) => new Date(i.endDate) - new Date(i.startDate)
const south = { variables: [{ name: 'region', value: '"south"' }] }

async function expectInstances(link, count) {
  await link.click()
  await s.page
    .getByRole('dialog')
    .getByText(new RegExp(`^${count} instances?$`))
    .waitFor()
  await s.confirm('Close')
}

test('the slow region ranks first, and counts and percentiles agree with the search API', async () => {
  const [response] = await Promise.all([s.page.waitForResponse(reports), s.open(`${path}&compare=none`)])
  const durations = (await completed()).map(durationOf).sort((a, b) => a - b)
  const report = await response.json()
  for (const p of [50, 90])
    assert.equal(report.completed[`p${p}`], durations[Math.ceil((durations.length * p) / 100) - 1])

  const driver = panel('Drivers').locator('tbody tr').first()
  assert.match(await driver.innerText(), /^region\s+"south"/)
  await expectInstances(driver.getByRole('link').first(), (await completed(south)).length)
  for (const [name, state] of [['Started'], ['Completed', 'COMPLETED'], ['Active', 'ACTIVE']]) {
    const { length } = await instances({ state })
    await expectInstances(tile(name, length), length)
  }
  const [download] = await Promise.all([s.page.waitForEvent('download'), panel('Drivers').getByText('CSV').click()])
  assert.match(readFileSync(await download.path(), 'utf8'), /Variable.*Median \(ms\).*\r?\n.*region.*south/)
  const log = await fetch(new URL(await s.page.getByText('Event log (CSV)').getAttribute('href'), s.url))
  assert.match(await log.text(), /case:concept:name.*\r?\n.+/)
})

test('versions, variable values and periods can be compared', async () => {
  await s.open('/processes/expense-report')
  await s.page.getByRole('link', { name: 'Analytics' }).click()
  await menu('Period').selectOption('90d')
  await menu('Version').selectOption('2')
  await menu('Compare with').selectOption('version:1')
  await s.page.reload()
  for (const processDefinitionVersion of [1, 2]) {
    const { length } = await completed({ processDefinitionVersion })
    await expectInstances(tile('Completed', length).first(), length)
  }
  await panel('Variants').getByText('Over 200? No (another version').waitFor()
  await menu('Compare with').selectOption('variable')
  await field('Variable value').fill('region is south')
  await field('Variable value').press('Enter')
  await tile('Completed', (await completed({ ...south, processDefinitionVersion: 2 })).length).waitFor()

  const [first, second, third] = [20, 13, 6].map((days) => new Date(Date.now() - days * 86_400_000).toISOString())
  await s.open(`/analytics/expense-report?period=${second}..${third}`)
  await tile('Started', (await instances({ startDate: { $gte: first, $lt: second } })).length)
    .last()
    .waitFor()
})

test('dragging over the histogram filters the page, and its table has the same data', async () => {
  await s.open(`${path}&target=1d`)
  await s.page.getByText('Compared with:').waitFor() // the layout shifts when the comparison has loaded
  const chart = panel('Duration distribution').getByRole('img')
  await chart.hover({ position: { x: 300, y: 80 } })
  await s.page.mouse.down()
  await chart.hover({ position: { x: 500, y: 80 } })
  const [request] = await Promise.all([
    s.page.waitForRequest((r) => r.postData()?.includes('"duration"')),
    s.page.mouse.up(),
  ])
  const { from, to } = request.postDataJSON().duration
  const all = (await completed()).map(durationOf)
  await tile('Completed', all.filter((d) => d >= from && d < to).length).waitFor()

  await panel('Duration distribution').getByRole('button', { name: 'Table' }).click()
  const count = all.filter((d) => d >= 6 * 3_600_000 && d < 12 * 3_600_000).length
  await expectInstances(panel('Duration distribution').getByRole('row', { name: '6 h–12 h' }).getByRole('link'), count)
})

test('the diagram shows the heatmap or a variant, and tables show rules and incidents', async () => {
  await s.open('/analytics/loan-application')
  await s.page.locator('.djs-shape.heat-5').first().waitFor()
  await s.page.locator('.djs-overlay').getByText('%').first().waitFor()
  await button('Variant 1', true).click()
  await s.page.locator('.djs-shape.unvisited').first().waitFor()
  for (const name of ['Decision rules', 'Open incidents', 'Variants', 'User tasks']) {
    const link = panel(name).getByRole('link').first()
    await expectInstances(link, await link.innerText())
  }
  assert.equal(await button('Assignee').count(), 0)
})

test('loading, empty, invalid, failed and forbidden data is never shown as figures', async () => {
  const release = await s.holdResponses(reports)
  await s.open('/analytics/expense-report?period=2001-01-01..2001-01-31')
  await s.page.getByText('Loading analytics…').waitFor()
  release()
  await panel('Duration trend').getByText('No instance completed in this period.').waitFor()
  await field('Target duration').fill('soon')
  await field('Target duration').press('Enter')
  await s.page.getByText('found "soon"').waitFor()
  for (const [status, text] of [
    [504, 'Could not load analytics.'],
    [403, 'You do not have permission to see analytics.'],
  ]) {
    await s.failResponses(reports, status)
    await s.open(path)
    await s.page.getByText(text).waitFor()
    assert.equal(await field('Key figures').count(), 0)
  }
})

test('a partly loaded list of finished instances exports all of them', async () => {
  const { length } = await completed()
  assert.ok(length > 100)
  await s.open(path)
  await tile('Completed', length).click()
  await s.page.getByRole('dialog').getByRole('button', { name: 'CSV' }).click()
  await field('Variables to add as columns').press('Escape') // leaves the list open
  await s.page.getByRole('dialog').getByRole('button', { name: 'CSV' }).click()
  const [download] = await Promise.all([s.page.waitForEvent('download'), button('Export', true).click()])
  assert.equal(readFileSync(await download.path(), 'utf8').match(/,COMPLETED\b/g).length, length)
})

test('rules without hits are listed', async () => {
  const [{ processInstanceKey }] = await completed({ processDefinitionId: 'loan-application' })
  await s.open(`/analytics/loan-application?period=90d&compare=none&key=${processInstanceKey}`)
  await panel('Decision rules')
    .getByRole('row', { name: /riskClass-\d 0 0 %/ })
    .nth(1)
    .waitFor()
  assert.equal(
    await panel('Decision rules')
      .getByText(/^riskClass-/)
      .count(),
    3,
  )
})

test('a comparison includes rows that only the baseline has, and says where it does not apply', async () => {
  await s.open('/analytics/loan-application?period=90d&version=99&compare=version:1')
  for (const name of ['Open incidents', 'Variants', 'User tasks', 'Decision rules', 'Drivers'])
    await panel(name)
      .getByRole('cell', { name: /^0 vs [1-9]/ })
      .first()
      .waitFor()
  await s.open('/analytics/expense-report?period=14d')
  await panel('Open incidents').getByText('not compared with the previous period').waitFor()
})

test('drivers are compared with the same value in the baseline', async () => {
  await s.open(`${path}&version=1&compare=version:2`)
  const links = panel('Drivers').getByRole('row', { name: 'region "south"' }).getByRole('link')
  await links.nth(7).waitFor() // four figures of each report
  for (const processDefinitionVersion of [1, 2]) {
    const { length } = await completed({ ...south, processDefinitionVersion })
    assert.equal(await links.nth(processDefinitionVersion - 1).innerText(), String(length))
    await expectInstances(links.nth(processDefinitionVersion - 1), length)
  }
})

test('formerly active instances, notes, heatmap labels and bars link to their instances', async () => {
  const [from, to] = [20, 3].map((days) => new Date(Date.now() - days * 86_400_000))
  const all = await instances()
  const active = all.filter((i) => new Date(i.startDate) < to && (!i.endDate || new Date(i.endDate) >= to))
  await s.open(`/analytics/expense-report?compare=none&period=${from.toISOString()}..${to.toISOString()}`)
  await expectInstances(tile('Active', active.length), active.length)
  await expectInstances(panel('Duration distribution').getByRole('link'), active.length)

  await s.open(`${path}&compare=none&heatmap=count`)
  const finished = all.filter((i) => i.endDate).length
  await expectInstances(tile('With incident', `${finished} finished`), finished)
  if (process.env.KEYS) return // the tables have the same links
  await expectInstances(s.page.locator('.djs-overlay').getByText(`${finished}`, { exact: true }).first(), finished)

  await s.open(`${path}&compare=none&key=${all.find((i) => !i.endDate).processInstanceKey}`)
  await expectInstances(panel('Age of active instances').getByRole('img'), 1) // the only bar is in the center
})

test('the page shows the progress of a server that is catching up, and keeps asking', async () => {
  s.allowStatus(503)
  let remaining = 4 // other failures get three retries
  await s.page.route(reports, (route) =>
    remaining
      ? route.fulfill({ status: 503, json: { title: 'CATCHING_UP', detail: `summaries remaining: ${remaining}` } })
      : route.fallback(),
  )
  await s.open(`${path}&compare=none`)
  for (; remaining; remaining--)
    await s.page.getByText(`Loading analytics… (summaries remaining: ${remaining})`).waitFor()
  await field('Key figures').waitFor()
})

test('percent signs in a route are decoded once', async () => {
  s.allowStatus(400) // these are not valid process IDs
  for (const [route, id] of [
    ['analytics/%25', '%'],
    ['analytics/%E0', '%E0'],
    ['processes/%2541', '%41'],
  ]) {
    await s.open(`/${route}`)
    await s.page.getByText(`Process ${id} not found.`).waitFor()
  }
})
