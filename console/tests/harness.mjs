// Each test file starts the real binary (see backend.mjs) and a browser. A console error, a Content Security
// Policy violation or a request to another origin fails the current test.

import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { appendFileSync, readFileSync } from 'node:fs'
import { after, afterEach, before } from 'node:test'
import { chromium } from 'playwright-core'
import { binary, prepareServer } from './backend.mjs'
import { addConditionHelpers, password } from './conditions.mjs'
import { startProxy } from './proxy.mjs'

export const sandbox = () => (process.getuid?.() === 0 ? ['--no-sandbox'] : [])

export function browser() {
  for (const name of ['chromium', 'chromium-browser', 'google-chrome', 'chrome']) {
    try {
      return execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim()
    } catch {
      // Try the next name.
    }
  }
  throw new Error('expected a Chromium on the PATH, found none: install the package chromium')
}

// These settings replace the empty cluster with the data of "tutti demo --history".
export const withHistory = ['--history', '--password', password]
export const withHistoryAndLogin = [...withHistory, '--login']

// serve starts an empty cluster on a free port. waitForOutput returns the first capture group matched in its stdout.
export async function serve(...settings) {
  const server = spawn(binary, [...prepareServer(settings), '--listen', '127.0.0.1:0'], {
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const exited = new Promise((resolve) => server.once('exit', resolve))
  let stdout = ''
  server.stdout.on('data', (text) => (stdout += text))
  const url = await new Promise((found, failed) => {
    let log = ''
    server.stderr.on('data', (text) => {
      log += text
      const address = /msg=Ready\..* api=(\S+)/.exec(log)
      if (address) found(address[1])
    })
    server.on('exit', (code) => failed(new Error(`the server ended with ${code}:\n${log}`)))
  })
  const waitForOutput = (pattern) =>
    new Promise((found) => {
      const check = () => pattern.test(stdout) && found(pattern.exec(stdout)[1])
      server.stdout.on('data', check)
      check()
    })
  return {
    url,
    waitForOutput,
    stop: () => {
      server.kill()
      return exited
    },
  }
}

// With REQUESTS=file, every request is logged for api-coverage.mjs.
const logRequest = (method, url) =>
  process.env.REQUESTS && appendFileSync(process.env.REQUESTS, `${method} ${new URL(url).pathname}\n`)

// setUpConsole registers the test hooks. prepare seeds the cluster before the first test.
export function setUpConsole(prepare = async () => {}, ...settings) {
  const s = { errors: [], allowedStatuses: [] }
  if (settings.includes('--admin')) s.credentials = settings[settings.indexOf('--admin') + 1]
  if (settings.includes('--login')) s.credentials = `admin:${password}`
  addConditionHelpers(s)
  before(async () => {
    s.server = await serve(...settings)
    if (process.env.DIST || s.prefix) s.proxy = await startProxy(s.server.url, s.prefix)
    s.url = (s.proxy ?? s.server).url
    s.browser = await chromium.launch({ executablePath: browser(), args: sandbox() })
    const context = await s.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB' })
    context.setDefaultTimeout(Number(process.env.TIMEOUT ?? 60_000)) // allows for a busy machine
    if (process.env.JITTER) await context.addInitScript(delayRequests, Number(process.env.JITTER))
    s.page = await context.newPage()
    s.page.on('console', (m) => m.type() === 'error' && s.errors.push(m.text()))
    s.page.on('request', (r) => logRequest(r.method(), r.url()))
    s.page.on('pageerror', (e) => s.errors.push(e.stack))
    s.page.on(
      'request',
      (r) =>
        !r.url().startsWith(s.url + '/') && /^http/.test(r.url()) && s.errors.push(`external request to ${r.url()}`),
    )
    trackRequests(s)
    if (process.env.KEYS) replaceClicksWithKeys(s)
    await prepare(s)
  })
  afterEach(async (t) => {
    // With PICTURES=directory, a screenshot is saved after each test.
    if (process.env.PICTURES)
      await s.page?.screenshot({ path: `${process.env.PICTURES}/${t.name.replace(/\W+/g, '-')}.png` })
    const allowed = s.allowedStatuses.splice(0)
    const errors = s.errors.splice(0).filter((text) => !allowed.some((status) => text.includes(`status of ${status}`)))
    // An open page would react to the changes of the next test, and log errors that only this test expects.
    await s.page?.goto('about:blank')
    await s.page?.unrouteAll({ behavior: 'ignoreErrors' })
    s.errors.length = 0
    assert.deepEqual(errors, [], 'the page logged errors')
  })
  after(async () => {
    await s.browser?.close()
    s.proxy?.stop()
    await s.server?.stop()
  })

  s.open = (path) => s.page.goto(s.url + path)
  s.confirm = (name) => s.page.getByRole('dialog').getByRole('button', { name }).click()
  const send = async (method, path, body) => {
    const form = body instanceof FormData
    logRequest(method, `${s.url}/v2${path}`)
    const response = await fetch(`${s.url}/v2${path}`, {
      method,
      headers: {
        ...(form || !body ? {} : { 'Content-Type': 'application/json' }),
        ...(s.credentials && { Authorization: 'Basic ' + btoa(s.credentials) }),
      },
      body: form || typeof body === 'string' ? body : body && JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}: ${text}`)
    return text && JSON.parse(text)
  }
  // Calls share a few queues: on a busy machine, hundreds of new connections exceed the server's timeout for headers.
  const queues = Array(8).fill(Promise.resolve())
  s.call = (...request) => {
    const response = queues.shift().then(() => send(...request))
    queues.push(response.catch(() => {}))
    return response
  }
  s.post = (path, body = {}) => s.call('POST', path, body)
  s.deploy = (...files) => {
    const form = new FormData()
    for (const [name, text] of files) form.append('resources', new Blob([text]), name)
    return s.call('POST', '/deployments', form)
  }
  return s
}

// delayRequests runs in the page and delays each request and response by a random time (JITTER=ms). That exposes tests
// which depend on their order.
function delayRequests(limit) {
  const { fetch, setTimeout } = globalThis
  const delay = () => new Promise((resolve) => setTimeout(resolve, Math.random() ** 3 * limit))
  globalThis.fetch = (...request) => delay().then(() => fetch(...request).finally(delay))
}

// replaceClicksWithKeys makes every click use the keyboard (KEYS=1) and fails if the target is unreachable. It uses j
// for rows, arrow keys for tabs and dropdowns, and the accessible element list for diagrams.
function replaceClicksWithKeys(s) {
  const locator = Object.getPrototypeOf(s.page.locator('html'))
  const press = async function (wanted) {
    await this.first().waitFor()
    await (await this.first().elementHandle()).waitForElementState('enabled')
    const entry = await this.first().evaluate((element) => !!element.closest('.fjs-dropdownlist'))
    if (entry) await s.page.locator('.fjs-dropdownlist[style*=smooth]').waitFor() // its key handler is now attached
    const keys = await this.first().evaluate(
      (element, wanted) => {
        const entry = element.closest('.fjs-dropdownlist-item')
        if (entry) {
          const all = [...entry.parentElement.children]
          const distance = all.indexOf(entry) - all.findIndex((e) => e.matches('.focused'))
          return [...Array(Math.abs(distance)).fill(distance > 0 ? 'ArrowDown' : 'ArrowUp'), 'Enter']
        }
        const focusable = 'a[href], button, input, select, textarea, summary, [tabindex]'
        const elementId = element.closest('.djs-element')?.dataset.elementId
        const target = elementId
          ? (element.closest('dialog, [role=dialog]') ?? document).querySelector(
              `[data-element="${CSS.escape(elementId)}"]`,
            )
          : (element.closest(focusable) ??
            element.closest('label')?.control ??
            element.querySelector(focusable) ??
            element.closest('.fjs-form-field')?.querySelector(focusable))
        const row = !element.closest('a[href], button, input') && element.closest('tr[data-row]')
        if (row) {
          document.activeElement?.blur() // keeps the keys out of a focused input
          return [...Array([...document.querySelectorAll('[data-row]')].indexOf(row) + 1).fill('j'), 'Enter']
        }
        const tabs = target?.role === 'tab' ? [...target.parentElement.querySelectorAll('[role=tab]')] : []
        const from = tabs.find((t) => t.tabIndex === 0) ?? target
        from?.focus()
        if (!from || from.tabIndex < 0 || document.activeElement !== from) return null
        if (from !== target)
          return Array(Math.abs(tabs.indexOf(target) - tabs.indexOf(from))).fill(
            tabs.indexOf(target) > tabs.indexOf(from) ? 'ArrowRight' : 'ArrowLeft',
          )
        if (target.matches('.fjs-select-hidden-input')) return []
        return !/checkbox|radio/.test(target.type) ? ['Enter'] : target.checked === wanted ? [] : ['Space']
      },
      typeof wanted === 'boolean' ? wanted : undefined,
    )
    if (!keys) throw new Error(`the keyboard cannot reach ${this}`)
    for (const key of keys) await s.page.keyboard.press(key)
  }
  Object.assign(locator, {
    click: press,
    check() {
      return press.call(this, true)
    },
    uncheck() {
      return press.call(this, false)
    },
  })
}

// trackRequests adds waitIdle, which waits until no request is pending. Playwright's "networkidle" never fires because
// the event stream stays open.
function trackRequests(s) {
  const pending = new Set()
  let onIdle = () => {}
  const end = (request) => pending.delete(request) && !pending.size && onIdle()
  s.page.on('request', (r) => !r.url().endsWith('/console/events') && pending.add(r))
  s.page.on('requestfinished', end)
  s.page.on('requestfailed', end)
  // The browser may never report the end of a request whose document was replaced.
  s.page.on('response', (r) => {
    if (r.request().isNavigationRequest() && r.frame() === s.page.mainFrame()) pending.forEach(end)
  })
  s.waitIdle = async () => {
    do {
      if (pending.size) await new Promise((resolve) => (onIdle = resolve))
      // Responses may trigger more requests.
      await s.page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
    } while (pending.size)
  }
}

export const example = (name) => [name, readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8')]
