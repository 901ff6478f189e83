import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'
import { seedCluster } from './seed.mjs'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8')
const keys = {} // values for the placeholders in the paths below
const s = setUpConsole(async (s) => {
  await seedCluster(s.url, { minutes: 8 })
  await s.deploy([
    'rating.dmn',
    readFileSync(new URL('../../internal/gateway/rest/testdata/files/rating.dmn', import.meta.url), 'utf8'),
  ])
  const decided = await s.post('/decision-definitions/evaluation', {
    decisionDefinitionId: 'rate',
    variables: { amount: 120 },
  })
  const [order, other] = (
    await s.post('/process-instances/search', { filter: { processDefinitionId: 'order-fulfilment', state: 'ACTIVE' } })
  ).items
  const stopped = await s.post('/process-instances', {
    processDefinitionId: 'order-fulfilment',
    variables: { orderId: 'A-1' },
  })
  const { jobs } = await s.post('/jobs/activation', { type: 'check-stock', timeout: 60_000, maxJobsToActivate: 100 })
  for (const job of jobs)
    await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The warehouse is closed: opens at 6' })
  const [task] = (await s.post('/user-tasks/search', { filter: { elementId: 'pack-order', state: 'CREATED' } })).items
  const batch = await s.post('/process-instances/cancellation', {
    filter: { processInstanceKey: other.processInstanceKey },
  })
  Object.assign(keys, {
    instance: order.processInstanceKey,
    stopped: stopped.processInstanceKey,
    task: task.userTaskKey,
    batch: batch.batchOperationKey,
    decided: decided.evaluatedDecisions[0].decisionEvaluationInstanceKey,
  })
})

// pages maps each path to a text that appears when the page has loaded.
const pages = {
  '/': /open incident/,
  '/processes': 'Order fulfilment',
  '/processes/order-fulfilment?show=time': 'Duration by element',
  '/instances': /\d instances/,
  '/instances/{instance}': 'Instance history',
  '/instances/{stopped}': 'Retry',
  '/incidents': 'Incidents',
  '/workers?selected=check-stock': /\d job types/,
  '/tasks/{task}': 'What goes in',
  '/models': 'fulfilment.bpmn',
  '/models/order-fulfilment': 'Simulate',
  '/decisions': 'Rate of discount',
  '/decisions/instances/{decided}': 'Evaluated',
  '/admin/authorizations': 'built in',
  '/admin/authorizations?view=matrix': 'app-integrations',
  '/admin/users': 'No users',
  '/admin/roles/admin': 'Mapping rules',
  '/admin/listeners': 'No task listeners',
  '/admin/log': 'Audit log',
  '/admin/cluster': 'healthy',
  '/admin/variables': 'No cluster variables',
  '/batches': 'Batch operations',
  '/batches/{batch}': /instances? processed/,
}

for (const [path, text] of Object.entries(pages)) {
  test(`axe reports no violations on ${path}, light and dark, at three widths`, async () => {
    await s.page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
    await s.page.setViewportSize({ width: 1440, height: 900 })
    await s.open(path.replace(/{(\w+)}/, (_, name) => keys[name]))
    await s.page.getByText(text).first().waitFor()
    await s.waitIdle()
    await s.page.evaluate(axe) // bypasses the Content Security Policy
    const found = []
    for (const width of [1440, 1280, 390]) {
      await s.page.setViewportSize({ width, height: 900 })
      for (const colorScheme of ['light', 'dark']) {
        await s.page.emulateMedia({ colorScheme })
        await s.waitIdle()
        const { violations } = await s.page.evaluate(() =>
          globalThis.axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] }),
        )
        for (const v of violations)
          found.push(
            `${width} px, ${colorScheme}: ${v.impact} ${v.id}: ${v.nodes
              .slice(0, 3)
              .map((n) => n.html.slice(0, 160) + ' ' + (n.any[0]?.message ?? ''))
              .join(' | ')} (${v.nodes.length})`,
          )
      }
    }
    assert.deepEqual(found, [])
  })
}
