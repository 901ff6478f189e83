// Measures load size and latency and prints them as JSON. Usage: benchmark.mjs [URL]. Without a URL it seeds a new
// cluster; with a URL it deploys two models there and starts one instance.
import { readFileSync } from 'node:fs'
import { chromium } from 'playwright-core'
import { browser, example, sandbox, serve } from './harness.mjs'
import { linearProcess, seedCluster } from './seed.mjs'

const given = process.argv[2]?.replace(/\/$/, '')
const { url, stop } = given ? { url: given, stop() {} } : await serve()
if (!given) await seedCluster(url)
const b = await chromium.launch({ executablePath: browser(), args: sandbox() })
const median = (list) => Math.round(list.sort((x, y) => x - y)[list.length >> 1])

// load opens a page with an empty cache and returns the first paint time and the size of scripts and styles.
async function load(path) {
  const context = await b.newContext({ viewport: { width: 1440, height: 900 } })
  const page = await context.newPage()
  const sent = []
  page.on('response', (r) => /\.(js|css)$/.test(r.url()) && sent.push(Number(r.headers()['content-length'] ?? 0)))
  await page.goto(url + path)
  await page.waitForTimeout(2500)
  const paint = await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime)
  await context.close()
  return { paint, kB: sent.reduce((x, y) => x + y, 0) / 1000 }
}

const search = async (what, filter) =>
  (
    await (
      await fetch(`${url}/v2/${what}/search`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ filter }),
      })
    ).json()
  ).items
async function deploy(name, text) {
  const form = new FormData()
  form.append('resources', new Blob([text]), name)
  await fetch(`${url}/v2/deployments`, { method: 'POST', body: form })
}
async function order() {
  await deploy(...example('order.bpmn'))
  const made = await fetch(`${url}/v2/process-instances`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: '{"processDefinitionId": "order", "variables": {"orderId": "A-1"}}',
  })
  return (await made.json()).processInstanceKey
}
const homes = []
for (let n = 0; n < 5; n++) homes.push(await load('/'))
const key = given
  ? await order()
  : (await search('user-tasks', { elementId: 'pack-order', state: 'CREATED' }))[0].processInstanceKey
const instance = await load(`/instances/${key}`)

// Measures the wall time and CPU time to load and render a diagram with 100 elements.
await deploy(
  'long.bpmn',
  linearProcess(
    'long',
    'A long way',
    'walk',
    Array.from({ length: 98 }, (_, n) => `Step ${n}`),
  ),
)
const diagrams = [],
  drawing = []
for (let n = 0; n < 5; n++) {
  const context = await b.newContext({ viewport: { width: 1440, height: 900 } })
  const page = await context.newPage()
  const inside = await context.newCDPSession(page)
  await inside.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.goto(`${url}/processes/long`)
  await page.waitForFunction(() => document.querySelector('.djs-element[data-element-id="end"]'))
  diagrams.push(await page.evaluate(() => performance.now()))
  drawing.push(
    1000 * (await inside.send('Performance.getMetrics')).metrics.find((m) => m.name === 'TaskDuration').value,
  )
  await context.close()
}

// Measures the delay from an acknowledged change to its display.
const page = await b.newPage({ viewport: { width: 1440, height: 900 } })
await page.goto(`${url}/instances/${key}`)
await page.locator('.djs-element.is-active').first().waitFor()
await page.waitForTimeout(1500)
await b.startTracing(page, { categories: ['toplevel'] })
const seen = []
for (let n = 0; n < 7; n++) {
  const name = `seen${n}`
  await fetch(`${url}/v2/element-instances/${key}/variables`, {
    method: 'PUT',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ variables: { [name]: n } }),
  })
  const began = performance.now()
  await page.getByText(name).waitFor()
  seen.push(performance.now() - began)
  await page.waitForTimeout(700)
}
// Uses the CPU time of browser tasks, which other load on the machine does not affect.
const { traceEvents } = JSON.parse((await b.stopTracing()).toString())
const pages = new Set(
  traceEvents
    .filter((e) => e.name === 'thread_name' && e.args.name === 'CrRendererMain')
    .map((e) => `${e.pid} ${e.tid}`),
)
const tasks = traceEvents
  .filter((e) => e.name.endsWith('RunTask') && e.tdur && pages.has(`${e.pid} ${e.tid}`))
  .map((e) => e.tdur / 1000)
if (!tasks.length) throw new Error('expected tasks in the trace of the browser, found none')
const zip = readFileSync(new URL('../../internal/gateway/console/console.zip', import.meta.url)).length
console.log(
  JSON.stringify(
    {
      firstLoadKB: Math.round(homes[0].kB),
      instancePageKB: Math.round(instance.kB),
      firstPaintMs: median(homes.map((h) => h.paint)),
      changeSeenMs: median(seen),
      diagramMs: median(diagrams),
      diagramProcessorMs: median(drawing),
      longestTaskMs: Math.round(Math.max(...tasks)),
      embeddedKB: Math.round(zip / 1000),
    },
    null,
    2,
  ),
)
await b.close()
stop()
