// An operator's daily work, with only the permissions in docs/console.md and a browser clock that is two days slow.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withLogin } from './conditions.mjs'
import { helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const permissions = {
  PROCESS_DEFINITION: [
    'READ_PROCESS_DEFINITION',
    'READ_PROCESS_INSTANCE',
    'READ_USER_TASK',
    'UPDATE_PROCESS_INSTANCE',
    'MODIFY_PROCESS_INSTANCE',
    'CANCEL_PROCESS_INSTANCE',
    'SUSPEND_PROCESS_INSTANCE',
  ],
  DECISION_DEFINITION: ['READ_DECISION_DEFINITION', 'READ_DECISION_INSTANCE'],
  BATCH: ['CREATE', 'READ', 'UPDATE'],
  SYSTEM: ['READ_JOB_METRIC'],
}
const activity = (tag, extension, rest = '') =>
  `<${tag} id="t" name="Step"><extensionElements>${extension}</extensionElements>${rest}</${tag}>`
const job = (type, rest) => activity('serviceTask', `<z:taskDefinition type="${type}"/>`, rest)
const call = (id) => activity('callActivity', `<z:calledElement processId="${id}"/>`)
const eachItem = `<multiInstanceLoopCharacteristics><extensionElements>
  <z:loopCharacteristics inputCollection="=items" inputElement="item"/>
  </extensionElements></multiInstanceLoopCharacteristics>`
const dmn = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="prices" name="Prices" namespace="t">
  <decision id="base" name="Base price"><variable name="base"/>
    <literalExpression><text>20</text></literalExpression></decision>
  <decision id="total" name="Total price"><variable name="total"/>
    <informationRequirement><requiredDecision href="#base"/></informationRequirement>
    <literalExpression><text>base + 3</text></literalExpression></decision></definitions>`

const s = setUpConsole(
  async (s) => {
    await s.deploy(
      model('pay', job('charge')),
      model('ship', job('ship')),
      model('pack', job('pack', eachItem)),
      model('broken', job('=missing')),
      model('middle', call('broken')),
      model('outer', call('middle')),
      model('review', userTask('', 'assignee="bo"')),
      model('price', activity('businessRuleTask', '<z:calledDecision decisionId="total" resultVariable="price"/>')),
      ['prices.dmn', dmn],
    )
    for (let n = 0; n < 107; n++) await start('pay')
    for (const [n, j] of (await activate('charge')).entries()) await fail(j, `Gateway timeout: request ${n}`)
    await start('broken')
    await s.createUser('olga', { permissions })
    await s.logIn('olga')
    await s.shiftBrowserClock(-2 * 86_400_000)
  },
  ...withLogin,
)
const { button, field, runBatch, search, start, submit, taskOf } = helpers(s)
const activate = async (type, extra) =>
  (await s.post('/jobs/activation', { type, worker: 'worker-1', timeout: 600_000, maxJobsToActivate: 200, ...extra }))
    .jobs
const fail = (j, errorMessage) => s.post(`/jobs/${j.jobKey}/failure`, { retries: 0, errorMessage })
const see = (text, within = s.page) => within.getByText(text).first().waitFor()
const region = (name) => s.page.getByRole('region', { name, exact: true })
const openTab = (name) => s.page.getByRole('tab', { name }).click()
const follow = (name) => s.page.getByRole('main').getByRole('link', { name }).click()
const countOpen = async (processDefinitionId) =>
  (await search('incidents', { processDefinitionId, state: 'ACTIVE' })).length
const stateOf = async (key) => (await s.call('GET', `/process-instances/${key}`)).state

test('no page looks healthy while responses are slow or fail', async () => {
  const [{ processInstanceKey }] = await search('incidents', {})
  const data = /\/statistics|(incidents|process-instances)\/search/
  const assertUnknown = async () =>
    assert.doesNotMatch(
      await s.page.getByRole('main').innerText(),
      /No (open inc|active|inst|results|jobs)|\b0 [a-z]|active for/,
    )
  for (const path of [
    '/',
    '/incidents',
    '/processes/pay?show=incidents',
    '/workers',
    `/instances/${processInstanceKey}`,
  ]) {
    const restore = await s.failResponses(data, path === '/' ? 503 : 500)
    const release = await s.holdResponses(data)
    await s.open(path)
    await see(/^Loading (incidents|statistics|job types|the instance)/)
    await assertUnknown()
    release()
    await see(/^Could not load/)
    await assertUnknown()
    restore()
  }
  await s.reloadFailed()
  await see(/^incident for \d+ (s|min)$/)
})

test('groups all incidents by cause and retries only the selected cause', async () => {
  await s.open('/')
  await see('108 open incidents')
  assert.deepEqual(await s.page.locator('.problems .count').allTextContents(), ['107', '1'])
  await see('An expression returned an invalid value')
  await follow('Gateway timeout')
  await see('107 incidents')
  assert.doesNotMatch(s.page.url(), /Gateway/)
  await field('Filter').fill('REQUEST 10')
  await field('Filter').press('Enter')
  await see(/^8 incidents/) // 10, and 100 to 106

  const repairCount = await s.failResponses(/process-instances\/search/, 500)
  await button('Retry these 8').click()
  await see('Could not load the number of matches.')
  assert.ok(await button('Retry … instances').isDisabled())
  await s.confirm('Back')
  repairCount()

  const restore = await s.failResponses(/incident-resolution/)
  await button('Retry these 8').click()
  await s.confirm('Retry 8 instances')
  await see('Injected failure.')
  assert.equal(await countOpen('pay'), 107)
  restore()
  await s.page.reload()
  await see(/^8 incidents/)
  const release = await s.holdResponses(/incidents\/search/)
  await button('Retry these 8').click()
  assert.ok(await button('Counting').isDisabled())
  release()
  await runBatch(/incident-resolution/, 'Retry 8 instances')
  assert.equal(await countOpen('pay'), 99)
  assert.equal((await search('incidents', { processDefinitionId: 'broken' })).length, 1)
})

test('shows the backlog, workers and errors of a job type', async () => {
  await activate('charge', { maxJobsToActivate: 3 })
  await s.open('/workers?type=CHAR')
  await button('charge').click()
  const cells = await region('Job types').getByRole('cell').allTextContents()
  assert.deepEqual([...cells.slice(1, 3), ...cells.slice(4)], ['8', '99', '0', '107', '1'])
  await see('worker-1')
  await see(/^1 worker$/)
  await openTab('Errors')
  await see('Gateway timeout: request')
  await openTab('Unfinished jobs')
  await see('107 jobs')
})

test('a parent shows and retries the incident of an instance two calls below', async () => {
  const key = await start('outer')
  await s.open(`/instances/${key}`)
  await see('=missing', region('Incident'))
  await s.page.getByTitle('Step: Incident').waitFor()
  const open = async () =>
    (await s.post(`/process-instances/${key}/incidents/search`, { filter: { state: 'ACTIVE' } })).items
  await s.call('PUT', `/element-instances/${(await open())[0].processInstanceKey}/variables`, {
    variables: { missing: 'fixed' },
  })
  await button('Retry', true).click()
  await see('active for')
  assert.deepEqual(await open(), [])
  await openTab('Called instances')
  await follow(/^middle Active/)
  await see('called by')
  assert.ok(await button('Cancel', true).isDisabled(), 'only a root instance can be canceled')
})

test('each iteration shows its own incident and variables', async () => {
  const key = await start('pack', '{"items": ["lamp", "desk", "sofa"]}')
  for (const j of await activate('pack')) if (j.variables.item !== 'sofa') await fail(j, `No ${j.variables.item} left`)
  await s.open(`/instances/${key}?at=t`)
  await see('No lamp left', region('Incident'))
  await see('"lamp"', region('Details'))
  await button('#3 Step').click()
  await see('"sofa"', region('Details'))
  assert.equal(await region('Incident').count(), 0)
  await button('#2 Step').click()
  await see('"desk"', region('Details'))
  await submit(/resolution/, () => button('Retry', true).click())
  const open = await search('incidents', { processInstanceKey: key, state: 'ACTIVE' })
  assert.deepEqual(
    open.map((i) => i.errorMessage),
    ['No lamp left'],
  )
  await openTab('Incidents 1')
  await follow('No lamp left')
  await see('No lamp left', region('Incident'))
})

test('the diagram counts iterations, and a multi-instance body only if it has none', async () => {
  await start('pack') // fails at the body; the instance of the previous test has three iterations and one incident
  await s.open('/processes/pack')
  await see(/^3 active elements/) // each instance counts once as active, and once with an incident
  await button('Incidents', true).click()
  await button('Step 2', true).waitFor()
})

test('an instance links to its tasks and decision instances', async () => {
  const review = await start('review')
  await s.open(`/instances/${review}`)
  await openTab('Tasks')
  assert.equal(
    await s.page.getByRole('link', { name: 'Assigned to bo' }).getAttribute('href'),
    `/tasks/${(await taskOf(review)).userTaskKey}`,
  )
  await s.page.getByTitle('t: Active').click()
  await s.page.getByRole('link', { name: 'Open the task' }).waitFor()
  await start('price')
  const key = await start('price')
  await s.open(`/instances/${key}?at=t`)
  await openTab('Decisions')
  await see('2 decision instances')
  await follow('Open the decision instance')
  await s.page.getByRole('heading', { name: '23', exact: true }).waitFor()
  await follow('Base price')
  await s.page.getByRole('heading', { name: '20', exact: true }).waitFor()
  await s.open(`/decisions?decision=total&instance=${key}`)
  await see(/^1 decision instance$/)
})

test('durations follow the filter, and the timeline follows the period', async () => {
  const began = Date.now() - 10 * 86_400_000
  for (const [name, hours] of [
    ['north', 1],
    ['north', 2],
    ['south', 9],
  ]) {
    await s.call('PUT', '/clock', { timestamp: began })
    await start('ship', JSON.stringify({ region: name }))
    await s.call('PUT', '/clock', { timestamp: began + hours * 3_600_000 })
    await s.post(`/jobs/${(await activate('ship'))[0].jobKey}/completion`)
  }
  await s.post('/clock/reset')
  await s.open('/processes/ship?show=time')
  await see('2 h', s.page.locator('.ranking'))
  await field('Filter').fill('region is south')
  await field('Filter').press('Enter')
  await see('9 h', s.page.locator('.ranking'))
  await see('0 started')
  await field('Period').selectOption('Last 30 days')
  await see('3 started')
})

test('suspends and resumes one instance', async () => {
  const key = await start('ship')
  await s.open(`/instances/${key}`)
  await button('Suspend').click()
  await s.confirm('Suspend the instance')
  await see('suspended for')
  assert.equal(await stateOf(key), 'SUSPENDED')
  assert.ok(await button('Modify').isDisabled())
  await s.page.reload()
  await button('Resume').click()
  await see('active for')
  assert.equal(await stateOf(key), 'ACTIVE')
})

test('suspends and resumes exactly the instances that match a filter', async () => {
  await s.deploy(model('fan-out', activity('callActivity', '<z:calledElement processId="ship"/>', eachItem)))
  const parent = await start('fan-out', JSON.stringify({ items: Array(101).fill(0) }))
  const suspended = () => search('process-instances', { state: 'SUSPENDED' })
  await s.open(`/instances/${parent}`)
  await openTab('Called instances')
  await see('101 called instances')
  for (const [query, verb, url, count] of [
    [`parent=${parent}`, 'Suspend', /suspension/, 101],
    ['state=suspended', 'Resume', /resumption/, 0],
  ]) {
    await s.open(`/instances?${query}`)
    await field('Select all loaded rows').click()
    await button('Select all 101 that match').click()
    await button(verb, true).click()
    await runBatch(url, `${verb} 101 instances`)
    assert.equal((await suspended()).length, count)
  }
})

test('the confirmation of a cancellation counts only root instances', async () => {
  await s.open('/instances?process=outer&process=middle')
  await field('Select all loaded rows').click()
  await see('2 selected')
  await button('Cancel', true).click()
  await runBatch(/cancellation/, 'Cancel 1 instance')
  assert.equal((await search('process-instances', { processDefinitionId: 'middle' }))[0].state, 'TERMINATED')
})

test('shows wait states, and a deleted version as draining', async () => {
  const key = await start('review')
  await s.open(`/instances/${key}`)
  await openTab('Wait states')
  await see('Waits for a user')
  await s.post(`/resources/${(await taskOf(key)).processDefinitionKey}/deletion`)
  await s.open('/processes/review')
  await see('Draining: deleted when its last instance ends')
})

test('shows the history of an agent and follows its updates', async () => {
  await s.deploy(
    model(
      'agent',
      activity('serviceTask', '<z:taskDefinition type="agent"/><z:agentDefinition agentType="external"/>'),
    ),
  )
  const key = await start('agent')
  const [{ elementInstanceKey, jobKey, jobLeaseToken }] = await activate('agent', { withLease: true })
  const text = (text) => [{ contentType: 'TEXT', text }]
  const report = (role, fields) => ({
    elementInstanceKey,
    jobKey,
    jobLeaseToken,
    history: [
      { historyItemId: role, role, loopIteration: 1, producedAt: new Date().toISOString(), content: [], ...fields },
    ],
  })
  const { agentInstanceKey } = await s.post(
    '/agent-instances',
    report('CONFIGURATION', { model: 'small', provider: 'local', systemPrompt: text('Be brief.') }),
  )
  await s.open(`/instances/${key}`)
  await openTab('Wait states')
  await see('Waits for a worker to complete agent')
  await openTab('Agents')
  await button('Show history').click()
  await see('Be brief.')
  const toolCalls = [{ toolCallId: 'c1', toolName: 'findOrder', elementId: null, arguments: { id: 7 } }]
  await s.call(
    'PATCH',
    `/agent-instances/${agentInstanceKey}`,
    report('ASSISTANT', { content: text('Looking it up.'), toolCalls }),
  )
  await see('Looking it up.')
  await see('findOrder({"id":7})')
  await see('1 model call, 1 tool call')
})

test('the command palette offers migration', async () => {
  await s.open('/')
  await button('Search or run a command').click()
  await s.page.getByRole('combobox', { name: 'Search' }).fill('migrate')
  await s.page.getByRole('option', { name: 'Migrate instances' }).waitFor()
})

test('the timeline collapses on a small screen', async () => {
  await s.page.setViewportSize({ width: 1366, height: 650 })
  await s.open('/')
  await see('open incidents')
  assert.equal(await field('Period').count(), 0)
  await button('Show timeline').click()
  await field('Period').waitFor()
})
