// Takes the screenshots for the documentation. Usage: screenshots.mjs DIRECTORY.
import { chromium } from 'playwright-core'
import { browser, sandbox, serve, withHistory } from './harness.mjs'

const directory = process.argv[2]
const { url, stop } = await serve(...withHistory)
const find = async (what, filter) => {
  const response = await fetch(`${url}/v2/${what}/search`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ filter, page: { limit: 1000 } }),
  })
  return (await response.json()).items
}
const [stopped] = await find('incidents', { processDefinitionId: 'order-fulfillment', state: 'ACTIVE' })
const [task] = await find('user-tasks', { elementId: 'approve-expense', assignee: 'maria', state: 'CREATED' })

const b = await chromium.launch({ executablePath: browser(), args: sandbox() })
const page = await b.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-GB' })
const take = async (name, path, ready) => {
  await page.goto(url + path)
  await page.getByText(ready).first().waitFor()
  await page.waitForTimeout(1500) // lets animations finish
  await page.screenshot({ path: `${directory}/${name}.png` })
}
await take('dashboard', '/', 'open incidents')
await take('process', '/processes/order-fulfillment?show=time', 'Duration by element')
await take('instance', `/instances/${stopped.processInstanceKey}`, 'Retry')
await page.evaluate(() => localStorage.setItem('me', 'maria'))
await take('task', `/tasks/${task.userTaskKey}`, 'submitted by')

await page.goto(`${url}/models/expense-report`)
await page.getByRole('button', { name: 'Simulate' }).click()
await page.getByLabel('Variables, as JSON').fill('{"amount": 120, "requester": "Mira Okafor"}')
await page.getByRole('button', { name: 'Start', exact: true }).click()
await page.getByRole('button', { name: 'Advance 1 hour' }).click()
await page.getByText('now 1 h later').waitFor()
await page.getByRole('button', { name: 'Complete job' }).click()
await page.getByLabel('Result of notify-employee, as JSON').waitFor()
await page.waitForTimeout(800)
await page.screenshot({ path: `${directory}/simulation.png` })
await b.close()
await stop()
