import { test } from 'node:test'
import { example, setUpConsole } from './harness.mjs'

const s = setUpConsole()

test('deploys a selected file and offers to start it', async () => {
  await s.open('/')
  await s.page.getByRole('heading', { name: 'No processes yet.' }).waitFor()
  const picker = s.page.waitForEvent('filechooser')
  await s.page.getByRole('button', { name: 'Select files' }).click()
  const [name, text] = example('order.bpmn')
  await (await picker).setFiles({ name, mimeType: 'application/xml', buffer: Buffer.from(text) })
  await s.page.getByText('new process').waitFor()
  await s.page.getByRole('button', { name: 'Deploy', exact: true }).last().click()
  await s.page.getByRole('button', { name: 'Start Order' }).click()
  await s.page.getByRole('heading', { name: 'Start a process' }).waitFor()
})

test('shows job types without a worker', async () => {
  await s.call('PUT', '/clock', { timestamp: Date.now() - 20 * 60_000 })
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'order',
    variables: { orderId: 'A-10' },
  })
  await s.post('/clock/reset')
  await s.open('/')
  await s.page.getByText('No worker for check-stock').waitFor()
  await s.page.getByText(/for 2\d min/).waitFor()
  await s.post(`/process-instances/${processInstanceKey}/cancellation`)
  await s.page.getByText('No worker for check-stock').waitFor({ state: 'detached' })
})

test('shows open incidents and retries them', async () => {
  await s.deploy(example('order.bpmn'))
  for (let n = 0; n < 2; n++)
    await s.post('/process-instances', { processDefinitionId: 'order', variables: { orderId: `A-${n}` } })
  const { jobs } = await s.post('/jobs/activation', { type: 'check-stock', timeout: 60000, maxJobsToActivate: 2 })
  for (const job of jobs)
    await s.post(`/jobs/${job.jobKey}/failure`, { retries: 0, errorMessage: 'The warehouse is closed: opens at 6' })
  await s.open('/')
  await s.page.getByRole('heading', { name: '2 open incidents' }).waitFor()
  await s.page.getByText('Check stock, Order').waitFor()
  await s.page.getByText('opens at 6').waitFor()
  await s.page.getByRole('button', { name: 'Retry all 2' }).click()
  await s.confirm('Retry 2 instances')
  await s.page.getByRole('heading', { name: 'No open incidents' }).waitFor()
  await s.page.getByText('2 active instances').waitFor()
})

test('updates live when an instance starts', async () => {
  await s.open('/')
  await s.page.getByText('2 active instances').waitFor()
  await s.post('/process-instances', { processDefinitionId: 'order', variables: { orderId: 'A-9' } })
  await s.page.getByText('3 active instances').waitFor()
})
