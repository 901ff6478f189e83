import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

let status = 500
const webhook = createServer((request, response) => request.resume().on('end', () => response.writeHead(status).end()))
await once(webhook.listen(0, '127.0.0.1').unref(), 'listening')
const origin = `http://127.0.0.1:${webhook.address().port}`
const s = setUpConsole(undefined, '--export-webhook', `${origin}/token`)
const exporters = () => s.page.getByRole('region', { name: 'Exporters' })

test('shows the error and the backlog of a failing exporter', async () => {
  const body = new FormData()
  const model = readFileSync(new URL('../../test/export/testdata/order.bpmn', import.meta.url))
  body.append('resources', new Blob([model]), 'order.bpmn')
  await s.call('POST', '/deployments', body)
  await s.call('POST', '/process-instances', { processDefinitionId: 'order' })
  await s.open('/admin/cluster')
  await exporters().getByText(origin, { exact: true }).waitFor()
  await exporters().getByText('the webhook responded with 500').waitFor()
  await exporters()
    .getByText(/^[1-9]\d* kB$/)
    .waitFor()
})

test('pauses and resumes exporting', async () => {
  await s.open('/admin/cluster')
  await exporters().getByRole('button', { name: 'Pause exporting' }).click()
  await exporters().getByText('Paused', { exact: true }).waitFor()
  status = 204
  await exporters().getByRole('button', { name: 'Resume exporting' }).click()
  await exporters().getByText('Up to date').waitFor()
})
