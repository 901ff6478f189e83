// Filters and bulk actions apply to exactly the instances that the user selected.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

// This task raises an incident unless the variable "type" is set.
const serviceTask = (extra = '') => `<serviceTask id="t">
  <extensionElements><z:taskDefinition type="=type"/></extensionElements>${extra}</serviceTask>`
const keys = {}
const s = setUpConsole(async (s) => {
  const add = async (id, values) => (keys[id] = await start('p', values, { businessId: `id-${id}`, tags: [id] }))
  await s.deploy(model('p', serviceTask()))
  await s.call('PUT', '/clock', { timestamp: new Date(2020, 0, 15, 12).getTime() })
  await add('a', '{"type": "x", "region": "north", "zip": "10115", "n": 9007199254740993}')
  await s.post('/clock/reset')
  await add('b', '{"region": "south", "zip": 10115, "n": 9007199254740992}')
  await s.deploy(model('p', serviceTask(' ')))
  await add('c', '{"type": "x", "region": "east"}')
  await add('d', '{"type": "x", "region": "north"}')
  await s.post(`/process-instances/${keys.d}/cancellation`)
})
const { button, field, runBatch, search, start, submit } = helpers(s)

async function enter(text) {
  await field('Filter').fill(text)
  await s.page.keyboard.press('Enter')
}

const listShows = (expected) =>
  s.page.waitForFunction((expected) => {
    const ids = [...document.querySelectorAll('tr[data-row] b')].map((cell) => cell.textContent.slice(3))
    return ids.sort().join('') === expected
  }, expected)

for (const path of ['/instances', '/processes/p']) {
  test(`conditions match the right instances on ${path}`, async () => {
    await s.open(path)
    for (const [expected, ...conditions] of [
      ['b', 'state incident'],
      ['abc', 'state active'],
      ['d', 'state canceled'],
      ['bd', 'state incident, canceled'],
      ['bcd', 'started yesterday', 'started today'],
      ['a', 'started 2020-01-15'],
      ['bc', 'region != north'],
      ['ab', 'zip is 10115'],
      ['a', 'zip is "10115"'],
      ['a', 'n = 9007199254740993'],
      ['ac', `${keys.a} ${keys.c}`],
      ['bc', 'region is south', 'region is east'],
      ['a', 'region is north', 'zip is 10115'],
      ['b', 'id-a', 'id-b', 'tag b', 'tag c'],
      ['b', 'error nothing-like-this', 'error type'],
      ['cd', 'version 2'],
    ]) {
      const remove = button(/^Remove /)
      while (await remove.count()) await remove.first().dispatchEvent('click')
      await listShows('abcd')
      for (const text of conditions) await enter(text)
      await listShows(expected).catch(() => assert.fail(`${conditions.join(' + ')} must match ${expected}`))
    }
  })
}

test('invalid conditions are rejected when typed', async () => {
  await s.open('/instances')
  for (const text of [
    'state broken',
    'started soon',
    'started 2026-02-30',
    'version two',
    'amount > 40000',
    'key abc',
    'retries maybe',
    'region is',
    'state != active',
    'a is 1 and b is 2',
  ]) {
    await enter(text)
    await s.page.getByText('The condition was not applied. Expected').waitFor()
    assert.equal(s.page.url(), `${s.url}/instances`, text)
  }
  await enter('regoin is north')
  await s.page.getByText('No instance has a variable named "regoin"').waitFor()
})

test('an invalid filter in the URL offers nothing to select', async () => {
  for (const path of ['/instances?state=broken', '/processes/p?version=9', '/processes/p?process=other']) {
    await s.open(path)
    await s.page.getByText('The filter is invalid.').waitFor()
    assert.equal(await s.page.getByRole('checkbox').count(), 0, path)
  }
})

test('the pickers add state, date and variable conditions', async () => {
  await s.open('/instances')
  await button('Add conditions').click()
  await field('Active').check()
  await field('Started on or after').fill('2020-01-16')
  await field('Variable').fill('type')
  await field('Value').fill('x')
  await s.confirm('Apply')
  await listShows('c')
})

test('"Retry all" asks first and retries each incident once', async () => {
  await s.deploy(model('failing', serviceTask()))
  for (let i = 0; i < 110; i++) await start('failing')
  await s.open('/incidents')
  await button('Retry all').click()
  await s.confirm('Back')
  assert.equal((await search('incidents', {})).length, 111)
  await button('Retry all').click()
  await runBatch(/incident-resolution/, 'Retry 111 instances')
  assert.equal((await search('incidents', {})).length, 222)
})

test('"Retry all" on an instance is limited to its process', async () => {
  const [{ processInstanceKey }] = await search('process-instances', { processDefinitionId: 'failing' })
  await s.open(`/instances/${processInstanceKey}`)
  await button('Retry all').click()
  await runBatch(/incident-resolution/, 'Retry 110 instances')
  assert.equal((await search('incidents', { processDefinitionId: 'failing' })).length, 330)
  assert.equal((await search('incidents', { processDefinitionId: 'p' })).length, 2)
})

test('excluding a row from all matches keeps the filter by key', async () => {
  await s.deploy(model('many', userTask()))
  const all = []
  for (let i = 0; i < 104; i++) all.push(await start('many'))
  await s.open(
    `/instances?${all
      .slice(1)
      .map((key) => `key=${key}`)
      .join('&')}`,
  )
  await field(`Select ${all[103]}`).waitFor()
  await field('Select all loaded rows').click()
  await button('Select all 103 that match').click()
  await field(`Select ${all[103]}`).click()
  await button('Cancel', true).click()
  await runBatch(/cancellation/, 'Cancel 102 instances')
  const left = await search('process-instances', { processDefinitionId: 'many', state: 'ACTIVE' })
  assert.deepEqual(left.map((i) => i.processInstanceKey).sort(), [all[0], all[103]].sort())
})

test('"Skip element" opens a plan and changes nothing until it is applied', async () => {
  await s.deploy(
    model(
      'each',
      serviceTask(`<multiInstanceLoopCharacteristics><extensionElements>
    <z:loopCharacteristics inputCollection="=types" inputElement="type"/>
    </extensionElements></multiInstanceLoopCharacteristics>`),
    ),
  )
  const processInstanceKey = await start('each', '{"types": ["x", null, "x", null, "x"]}')
  const active = () => search('element-instances', { processInstanceKey, type: 'SERVICE_TASK', state: 'ACTIVE' })
  await s.open(`/instances/${processInstanceKey}`)
  await button('Skip element').click()
  await s.page.getByText('All 5 active instances of t will be terminated').waitFor()
  assert.equal((await active()).length, 5)
  await submit(/modification/, () => button('Apply').click())
  assert.equal((await active()).length, 0)
})

// A batch move adds its source element this way, so that it does not replace the condition "at".
test('an element condition in $or narrows the top-level element condition', async () => {
  const count = async (elementId) =>
    (
      await search('process-instances', {
        processDefinitionId: 'p',
        elementId,
        $or: [{ elementId: 't', elementInstanceState: 'ACTIVE' }],
      })
    ).length
  assert.deepEqual([await count('s'), await count('e')], [3, 0])
})
