import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole()

test('the order example starts an instance and completes its jobs', async () => {
  await s.open('/')
  await s.page.getByRole('button', { name: 'Run the order example' }).click()
  await s.page.getByRole('heading', { name: /Order A-/ }).waitFor()
  await s.page.locator('.djs-element.visited[data-element-id="check-stock"]').waitFor() // the first job is completed
  await s.page.getByRole('link', { name: 'Dashboard' }).click()
  await s.page.getByText('The order example is running').waitFor()
  await s.page.getByRole('button', { name: 'Stop' }).click()
  await s.page.getByText('The order example is running').waitFor({ state: 'detached' })
})
