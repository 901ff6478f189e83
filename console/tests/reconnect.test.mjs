import { test } from 'node:test'
import { serve, setUpConsole } from './harness.mjs'

const s = setUpConsole()
s.prefix = '/tutti' // the proxy keeps its port while the server is down

test('a page that failed to load recovers when the server restarts', async () => {
  await s.open('/')
  await s.page.getByText('No processes yet.').waitFor()
  await s.server.stop()
  await s.page.getByText('Reconnecting').waitFor()
  await s.page.getByRole('link', { name: 'Decisions' }).click()
  await s.page.getByText('Part of the console failed to load.').waitFor()
  s.server = await serve()
  s.proxy.setTarget(s.server.url)
  await s.page.getByText('No decision is deployed.').waitFor()
  s.errors.length = 0 // the browser logs the expected request failures
})
