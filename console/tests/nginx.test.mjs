// These tests run the console behind a real nginx, below a path prefix.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { test } from 'node:test'
import { chromium } from 'playwright-core'
import { browser, example, sandbox, serve } from './harness.mjs'

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

// startNginx serves /team/tutti/ with the given directives, and an empty page at all other paths.
async function startNginx(t, port, directives) {
  const dir = mkdtempSync(`${tmpdir()}/nginx-`)
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${dir};`)
  writeFileSync(
    `${dir}/nginx.conf`,
    `daemon off; master_process off; pid ${dir}/pid; error_log stderr notice; events {}
    http {
      access_log off; ${paths.join(' ')}
      server {
        listen 127.0.0.1:${port};
        location /team/tutti/ { ${directives} }
        location / { default_type text/html; return 200 '<title>Another application</title>'; }
      }
    }`,
  )
  const env = { PATH: `${process.env.PATH}:/usr/sbin` }
  const nginx = spawn('nginx', ['-e', 'stderr', '-c', `${dir}/nginx.conf`], { env })
  t.after(() => {
    nginx.kill()
    rmSync(dir, { recursive: true, force: true })
  })
  let log = ''
  await new Promise((started, failed) => {
    nginx.on('error', failed).on('close', () => failed(new Error(log)))
    nginx.stderr.on('data', (text) => {
      log += text
      if (log.includes('getrlimit')) started() // logged after the port is bound
    })
  })
}

// publish starts a server behind nginx, and a browser that resolves *.example to it.
async function publish(t, settings, directives) {
  const port = await freePort()
  const server = await serve(
    '--auth',
    'on',
    '--admin',
    'ada:lovelace',
    '--cors-origins',
    `http://app.example:${port}`,
    ...settings,
  )
  t.after(server.stop)
  try {
    await startNginx(t, port, directives(new URL(server.url).origin))
  } catch (failure) {
    if (!failure.message.includes('in use')) throw failure
    return publish(t, settings, directives) // another process took the port
  }
  const args = [...sandbox(), '--no-proxy-server', '--host-resolver-rules=MAP *.example 127.0.0.1']
  const instance = await chromium.launch({ executablePath: browser(), args })
  t.after(() => instance.close())
  const page = await instance.newPage({ locale: 'en-GB' })
  page.setDefaultTimeout(Number(process.env.TIMEOUT ?? 60_000))
  return { server, page, port, url: `http://intranet.example:${port}/team/tutti/` }
}

const headers = { Authorization: `Basic ${btoa('ada:lovelace')}` }
const setups = {
  'keeps the prefix': [
    ['--context-path', '/team/tutti'],
    (origin) => `proxy_pass ${origin}; proxy_set_header Host $http_host;`,
  ],
  'removes the prefix and replaces the host': [
    ['--allowed-hosts', 'intranet.example'],
    (origin) => `proxy_pass ${origin}/; proxy_set_header X-Forwarded-Prefix /team/tutti;`,
  ],
}

for (const [name, setup] of Object.entries(setups)) {
  test(`the console and the documentation work if nginx ${name}`, async (t) => {
    const { server, page, url } = await publish(t, ...setup)
    const outside = []
    page.on('request', (r) => /^http/.test(r.url()) && !r.url().startsWith(url) && outside.push(r.url()))
    await page.goto(`${url}processes`)
    await page.getByLabel('Username').fill('ada')
    await page.getByLabel('Password').fill('lovelace')
    const events = page.waitForResponse((r) => r.url().includes('/console/events') && r.ok())
    await page.keyboard.press('Enter')
    await events // never arrives if nginx buffers the stream
    assert.equal((await page.context().cookies())[0].path, '/team/tutti/')

    const body = new FormData()
    body.append('resources', new Blob([example('order.bpmn')[1]]), 'order.bpmn')
    assert.ok((await fetch(`${server.url}/v2/deployments`, { method: 'POST', headers, body })).ok)
    await page.locator('a[href^="/team/tutti/processes/order"]').first().click()
    await page.reload()
    await page.locator('.djs-shape').first().waitFor()

    await page.goto(`${url}docs`)
    await page.keyboard.press('/')
    await page.getByRole('dialog').locator('input').fill('reverse proxy')
    await page.getByRole('dialog').locator('a[href^="/team/tutti/docs/"]').first().click()
    await page.waitForURL(/docs\/./)
    assert.deepEqual(outside, [])
  })
}

test('only pages of the CORS origins can call the API', async (t) => {
  const { page, port, url } = await publish(t, ...setups['keeps the prefix'])
  const createGroupFrom = async (host) => {
    await page.goto(`http://${host}:${port}/`)
    const body = JSON.stringify({ groupId: 'sales', name: 'Sales' })
    const request = { method: 'POST', headers: { ...headers, 'Content-Type': 'application/json' }, body }
    return page.evaluate(async (args) => (await fetch(...args)).status, [`${url}v2/groups`, request])
  }
  await assert.rejects(createGroupFrom('other.example'), /Failed to fetch/)
  assert.equal(await createGroupFrom('app.example'), 201)
})
