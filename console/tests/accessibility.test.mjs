import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { setUpConsole, withHistory } from './harness.mjs'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8')
const keys = {} // values for the placeholders in the paths below
const s = setUpConsole(
  async (s) => {
    const find = async (what, filter) => (await s.post(`/${what}/search`, { filter, page: { limit: 1 } })).items[0]
    const task = await find('user-tasks', { elementId: 'approve-expense', state: 'CREATED', assignee: 'maria' })
    const batch = await s.post('/process-instances/incident-resolution', {
      filter: { processDefinitionId: 'expense-report' },
    })
    Object.assign(keys, {
      instance: task.processInstanceKey,
      failing: (await find('incidents', { elementId: 'pick-items' })).processInstanceKey,
      task: task.userTaskKey,
      batch: batch.batchOperationKey,
      decision: (await find('decision-instances', { state: 'EVALUATED' })).decisionEvaluationInstanceKey,
    })
  },
  ...withHistory,
)

// pages maps each path to a text that appears when the page has loaded.
const pages = {
  '/': /open incident/,
  '/processes': 'Order fulfillment',
  '/processes/order-fulfillment?show=time': 'Duration by element',
  '/analytics/expense-report?target=1d&compare=version:1&trend=table': 'Compared with',
  '/instances': /\d instances/,
  '/instances/{instance}': 'Instance history',
  '/instances/{failing}': 'Retry',
  '/incidents': 'Incidents',
  '/workers?selected=charge-card': /\d job types/,
  '/tasks/{task}': 'submitted by',
  '/models': 'fulfillment.bpmn',
  '/models/order-fulfillment': 'Simulate',
  '/decisions': 'Decision instances',
  '/decisions/instances/{decision}': 'Evaluated',
  '/admin/authorizations': 'built in',
  '/admin/authorizations?view=matrix': 'app-integrations',
  '/admin/users': '6 users',
  '/admin/roles/admin': 'Mapping rules',
  '/admin/listeners': 'No task listeners',
  '/admin/log': 'Audit log',
  '/admin/cluster': 'healthy',
  '/admin/variables': 'No cluster variables',
  '/batches': 'Batch operations',
  '/batches/{batch}': ', ended ',
}

const screens = [
  [1920, 1080, 'light'],
  [1920, 1080, 'dark'],
  [1366, 650, 'dark'],
  [390, 800, 'light'],
]

for (const [path, text] of Object.entries(pages)) {
  test(`axe reports no violations on ${path}, light and dark, at three widths`, async () => {
    await s.page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
    await s.page.setViewportSize({ width: 1920, height: 1080 })
    await s.open(path.replace(/{(\w+)}/, (_, name) => keys[name]))
    await s.page.getByText(text).first().waitFor()
    await s.waitIdle()
    await s.page.evaluate(axe) // bypasses the Content Security Policy
    const found = []
    for (const [width, height, colorScheme] of screens) {
      await s.page.setViewportSize({ width, height })
      await s.page.emulateMedia({ colorScheme })
      await s.page.locator(`html[data-theme=${colorScheme}]`).waitFor()
      await s.waitIdle()
      const { violations } = await s.page.evaluate(() =>
        globalThis.axe.run({
          resultTypes: ['violations'],
          runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
        }),
      )
      for (const v of violations)
        found.push(
          `${width} px, ${colorScheme}: ${v.impact} ${v.id}: ${v.nodes
            .slice(0, 3)
            .map((n) => n.html.slice(0, 160) + ' ' + (n.any[0]?.message ?? ''))
            .join(' | ')} (${v.nodes.length})`,
        )
    }
    assert.deepEqual(found, [])
  })
}
