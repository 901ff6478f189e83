import assert from 'node:assert/strict'
import { test } from 'node:test'
import { helpers, model } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole()
const { button, runBatch, search, start, submit } = helpers(s)

for (const page of ['incidents', 'instance']) {
  test(`retrying an error on the ${page} page skips longer messages that contain it`, async () => {
    await s.deploy(
      model(
        page,
        `<serviceTask id="t">
      <extensionElements><z:taskDefinition type="${page}"/></extensionElements></serviceTask>`,
      ),
    )
    for (let i = 0; i < 3; i++) await start(page)
    const { jobs } = await s.post('/jobs/activation', { type: page, timeout: 60_000, maxJobsToActivate: 3 })
    const message = `${page} timeout 💳`
    const messages = [message, message, `${message} after charge`]
    for (const [i, job] of jobs.entries()) {
      await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: messages[i] })
    }
    const paths = {
      incidents: '/incidents?process=incidents',
      instance: `/instances/${jobs[0].processInstanceKey}`,
    }
    await s.open(paths[page])
    for (const job of page === 'incidents' ? jobs.slice(0, 2) : []) {
      await s.page.getByLabel(`Select ${job.processInstanceKey}`).click()
    }
    await button(/^Retry (all 2|selected)/).click()
    await runBatch(/incident-resolution/, 'Retry 2 instances')
    await s.page.getByText('of 2 incidents processed').waitFor()
    const open = await search('incidents', { processDefinitionId: page, state: 'ACTIVE' })
    assert.deepEqual(
      open.map((incident) => incident.errorMessage),
      [messages[2]],
    )
  })
}

test('a bulk retry includes a job that failed without a message', async () => {
  const task = '<serviceTask id="t"><extensionElements><z:taskDefinition type="x"/></extensionElements></serviceTask>'
  await s.deploy(model('no-message', task))
  const [job] = await search('jobs', { processInstanceKey: await start('no-message') })
  await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0 })
  await s.open('/incidents')
  await button(/^Retry all \d/).click()
  await runBatch(/incident-resolution/, /^Retry \d/)
  assert.deepEqual(await search('incidents', { state: 'ACTIVE' }), [])
})

test('a retry keeps the retries that the job already has', async () => {
  const processInstanceKey = await start('no-message')
  const [{ jobKey }] = await search('jobs', { processInstanceKey })
  await s.post(`/jobs/${jobKey}/failure`, { retries: 0 })
  await s.call('PATCH', `/jobs/${jobKey}`, { changeset: { retries: 5 } })
  await s.open(`/instances/${processInstanceKey}`)
  await submit(/resolution/, () => button('Retry', true).click())
  assert.equal((await search('jobs', { jobKey }))[0].retries, 5)
})
