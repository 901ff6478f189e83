// Each test file opens a stage: the real binary with its data in memory, and a browser before it. Whatever a page logs as an
// error, a breach of the content security policy or a request to another server included, fails the test that caused it.
import { execFileSync, spawn } from 'node:child_process'
import { appendFileSync, readFileSync } from 'node:fs'
import { after, afterEach, before } from 'node:test'
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const binary = new URL('../../bin/tutti', import.meta.url).pathname

export const sandbox = () => (process.getuid?.() === 0 ? ['--no-sandbox'] : [])

export function browser() {
  for (const name of ['chromium', 'chromium-browser', 'google-chrome', 'chrome']) {
    try {
      return execFileSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).trim()
    } catch {
      // the next one
    }
  }
  throw new Error('expected a Chromium on the PATH, found none: install the package chromium')
}

// serve starts an empty cluster on a free port. Its told(pattern) waits for what the server tells people when it starts.
export async function serve(...settings) {
  const server = spawn(binary, ['serve', '--data', 'memory', '--listen', '127.0.0.1:0', '--management', 'off', ...settings], { stdio: ['ignore', 'pipe', 'pipe'] })
  let said = ''
  server.stdout.on('data', (text) => (said += text))
  const url = await new Promise((found, failed) => {
    let log = ''
    server.stderr.on('data', (text) => {
      const address = /msg=Ready\. api=(\S+)/.exec((log += text))
      if (address) found(address[1])
    })
    server.on('exit', (code) => failed(new Error(`the server ended with ${code}:\n${log}`)))
  })
  const told = (pattern) => new Promise((found) => {
    const look = () => pattern.test(said) && found(pattern.exec(said)[1])
    server.stdout.on('data', look)
    look()
  })
  return { url, told, stop: () => new Promise((ended) => server.removeAllListeners('exit').once('exit', ended).kill()) }
}

// With REQUESTS=file each request to the API is written there, for operations.mjs.
const tell = (method, url) => process.env.REQUESTS && appendFileSync(process.env.REQUESTS, `${method} ${new URL(url).pathname}\n`)

// prepare fills the cluster before the first test.
export function stage(prepare = async () => {}, ...settings) {
  const s = { errors: [] }
  before(async () => {
    s.server = await serve(...settings)
    s.url = s.server.url
    s.browser = await chromium.launch({ executablePath: browser(), args: sandbox() })
    const context = await s.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB' })
    context.setDefaultTimeout(60_000) // a busy machine is slow, and no test goes on before what it waits for is there
    s.page = await context.newPage()
    s.page.on('console', (m) => m.type() === 'error' && s.errors.push(m.text()))
    s.page.on('request', (r) => tell(r.method(), r.url()))
    s.page.on('pageerror', (e) => s.errors.push(e.stack))
    s.page.on('request', (r) => new URL(r.url()).origin !== s.url && /^http/.test(r.url()) && s.errors.push(`a request left for ${r.url()}`))
    watch(s)
    if (process.env.KEYS) keysAlone(s)
    await prepare(s)
  })
  afterEach(async (t) => {
    // With PICTURES=folder each test leaves the page as it was at its end.
    if (process.env.PICTURES) await s.page?.screenshot({ path: `${process.env.PICTURES}/${t.name.replace(/\W+/g, '-')}.png` })
    assert.deepEqual(s.errors.splice(0), [], 'the page logged errors')
  })
  after(async () => {
    await s.browser?.close()
    s.server?.stop()
  })

  s.open = (path) => s.page.goto(s.url + path)
  s.confirm = (name) => s.page.getByRole('dialog').getByRole('button', { name }).click()
  s.call = async (method, path, body) => {
    const form = body instanceof FormData
    tell(method, `${s.url}/v2${path}`)
    const answer = await fetch(`${s.url}/v2${path}`, {
      method, headers: { ...(form || !body ? {} : { 'Content-Type': 'application/json' }), ...(s.as && { Authorization: 'Basic ' + btoa(s.as) }) },
      body: form || typeof body === 'string' ? body : body && JSON.stringify(body),
    })
    const text = await answer.text()
    if (!answer.ok) throw new Error(`${method} ${path} answered ${answer.status}: ${text}`)
    return text && JSON.parse(text)
  }
  s.post = (path, body = {}) => s.call('POST', path, body)
  s.deploy = (...files) => {
    const form = new FormData()
    for (const [name, text] of files) form.append('resources', new Blob([text]), name)
    return s.call('POST', '/deployments', form)
  }
  return s
}

// keysAlone has every click done by keys, with KEYS=1: what is clicked must have a place in the order of the Tab key, itself, around it or within it, and does
// the same on Enter or Space. Rows are walked to with j, tabs with the arrows, and the steps of a diagram have buttons of their own beside the drawing. A field of
// a form with a list opens it when it has the focus, and the arrows walk through it.
function keysAlone(s) {
  const locator = Object.getPrototypeOf(s.page.locator('html'))
  const press = async function (wanted) {
    await this.first().waitFor()
    await (await this.first().elementHandle()).waitForElementState('enabled')
    const entry = await this.first().evaluate((chosen) => !!chosen.closest('.fjs-dropdownlist'))
    if (entry) await s.page.locator('.fjs-dropdownlist[style*=smooth]').waitFor() // it hears keys from then on
    const keys = await this.first().evaluate((chosen, wanted) => {
      const entry = chosen.closest('.fjs-dropdownlist-item')
      if (entry) {
        const all = [...entry.parentElement.children]
        const way = all.indexOf(entry) - all.findIndex((e) => e.matches('.focused'))
        return [...Array(Math.abs(way)).fill(way > 0 ? 'ArrowDown' : 'ArrowUp'), 'Enter']
      }
      const some = 'a[href], button, input, select, textarea, summary, [tabindex]'
      const step = chosen.closest('.djs-element')?.dataset.elementId
      const target = step ? (chosen.closest('dialog, [role=dialog]') ?? document).querySelector(`[data-step="${CSS.escape(step)}"]`)
        : chosen.closest(some) ?? chosen.closest('label')?.control ?? chosen.querySelector(some) ?? chosen.closest('.fjs-form-field')?.querySelector(some)
      const row = !chosen.closest('a[href], button, input') && chosen.closest('tr[data-row]')
      if (row) {
        document.activeElement?.blur() // else the letters would be typed there
        return [...Array([...document.querySelectorAll('[data-row]')].indexOf(row) + 1).fill('j'), 'Enter']
      }
      const tabs = target?.role === 'tab' ? [...target.parentElement.querySelectorAll('[role=tab]')] : []
      const from = tabs.find((t) => t.tabIndex === 0) ?? target
      from?.focus()
      if (!from || from.tabIndex < 0 || document.activeElement !== from) return null
      if (from !== target) return Array(Math.abs(tabs.indexOf(target) - tabs.indexOf(from))).fill(tabs.indexOf(target) > tabs.indexOf(from) ? 'ArrowRight' : 'ArrowLeft')
      if (target.matches('.fjs-select-hidden-input')) return []
      return !/checkbox|radio/.test(target.type) ? ['Enter'] : target.checked === wanted ? [] : ['Space']
    }, typeof wanted === 'boolean' ? wanted : undefined)
    if (!keys) throw new Error(`keys do not reach ${this}`)
    for (const key of keys) await s.page.keyboard.press(key)
  }
  Object.assign(locator, { click: press, check() { return press.call(this, true) }, uncheck() { return press.call(this, false) } })
}

// watch gives the stage rest(), which waits until the page has the answers to all that it asked. The browser's own "network idle" never
// comes: the stream of events stays open.
function watch(s) {
  const asked = new Set()
  let answered = () => {}
  const end = (request) => asked.delete(request) && !asked.size && answered()
  s.page.on('request', (r) => !r.url().endsWith('/console/events') && asked.add(r))
  s.page.on('requestfinished', end)
  s.page.on('requestfailed', end)
  s.rest = async () => {
    do {
      if (asked.size) await new Promise((go) => (answered = go))
      await s.page.evaluate(() => new Promise((go) => requestAnimationFrame(() => requestAnimationFrame(go)))) // what was answered may lead to more questions
    } while (asked.size)
  }
}

export const example = (name) => [name, readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8')]
