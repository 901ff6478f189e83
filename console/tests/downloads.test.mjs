import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole()
const button = (name) => s.page.getByRole('button', { name, exact: true }).first()

async function download(name) {
  const [file] = await Promise.all([s.page.waitForEvent('download'), button(name).click()])
  return readFileSync(await file.path(), 'utf8')
}

test('exports instances with chosen variables, a search and an aggregate', async () => {
  const body = new FormData()
  const model = readFileSync(new URL('../../internal/cluster/testdata/one-task.bpmn', import.meta.url))
  body.append('resources', new Blob([model]), 'one-task.bpmn')
  await s.call('POST', '/deployments', body)
  await s.call('POST', '/process-instances', { processDefinitionId: 'one-task', variables: { region: 'North, East' } })
  await s.open('/instances')
  await button('CSV').click()
  await s.page.getByLabel('Variables to add as columns').fill('region')
  assert.match(await download('Export'), /^.*,variable:region\n.*one-task.*,"North, East"\n$/)
  await s.open('/admin/roles')
  assert.match(await download('CSV'), /roleId.*readonly-admin/s)
  await s.open('/workers')
  assert.match(await download('CSV'), /\n(.*,)?work[,\n]/)
})
