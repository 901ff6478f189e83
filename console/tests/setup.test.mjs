import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole(undefined, '--auth', 'on')

test('setup requires the link with the correct key', async () => {
  await s.open('/processes')
  await s.page.getByRole('heading', { name: 'Setup key required' }).waitFor()
  await s.page.getByText('open the link that the server printed at startup').waitFor()
  assert.equal(await s.page.getByRole('alert').count(), 0)
  await s.open('/setup?key=GUESSED')
  await s.page.getByRole('alert').getByText('The setup key in this URL is invalid.').waitFor()
  assert.equal(await s.page.getByRole('textbox').count(), 0)
  s.allowStatus(403)
})

test('creates the first administrator with the keyboard and logs out all tabs', async () => {
  const link = await s.server.waitForOutput(/(\/setup\?key=\w+)/)
  await s.page.setViewportSize({ width: 390, height: 844 })
  await s.open(link)
  await s.page.getByRole('heading', { name: 'Create the first administrator' }).waitFor()
  assert.equal(await s.page.evaluate(() => document.documentElement.scrollWidth), 390)
  await s.page.locator('input:focus').waitFor()
  await s.page.keyboard.type('<b>ada</b>')
  await s.page.keyboard.press('Tab')
  await s.page.keyboard.type('long-enough-1')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('alert').getByText('<b>ada</b>').waitFor() // as written, never as markup
  s.allowStatus(400)
  await s.page.setViewportSize({ width: 1440, height: 900 })
  await s.page.getByLabel('Username').fill('ada')
  await s.page.getByLabel('Password').fill('long-enough-1')
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('heading', { name: 'No processes yet.' }).waitFor()

  await s.open(link) // the link works only once
  await s.page.getByRole('heading', { name: 'No processes yet.' }).waitFor()
  const other = await s.page.context().newPage()
  await other.goto(s.url)
  await other.getByRole('heading', { name: 'No processes yet.' }).waitFor()
  await s.page.getByRole('button', { name: 'User menu: ada' }).click()
  await s.page.getByRole('button', { name: 'Log out' }).click()
  await s.page.getByRole('heading', { name: 'Log in' }).waitFor()
  await other.getByRole('heading', { name: 'Log in' }).waitFor() // all tabs share one session
  s.allowStatus(401)
})
