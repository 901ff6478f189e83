// The console submits exactly what the user entered, to the task that the user opened.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { form, helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const big = '9007199254740993' // 2^53 + 1
const third = '33.33333333333333333333333333'
const s = setUpConsole(async (s) => {
  await s.page.addInitScript(() => location.host && localStorage.setItem('me', 'ada'))
  await s.deploy(
    model('plain', userTask()),
    model('review', userTask('review', 'assignee="ada"')),
    model('urgent', userTask('review', 'assignee="ada"', '<z:taskSchedule dueDate="2020-01-01T00:00:00Z"/>')),
    form('review', {
      comment: 'textarea',
      amount: 'number',
      approved: 'checkbox',
      day: { type: 'datetime', subtype: 'date', dateLabel: 'day' },
    }),
  )
})
const { button, field, search, start, submit, taskOf, variables } = helpers(s)
const complete = () => submit(/completion/, () => button(/^Complete\b/).click())
const setVariables = (key, variables) => s.call('PUT', `/element-instances/${key}/variables`, { variables })
const draftContains = (text) => s.page.waitForFunction((text) => JSON.stringify(localStorage).includes(text), text)

async function completeStaleForm() {
  await button(/^Complete\b/).click()
  await s.page.getByText('Review the updated form').waitFor()
  await s.waitIdle()
}

async function openTask(process, values) {
  const key = await start(process, values)
  await s.open(`/tasks/${(await taskOf(key)).userTaskKey}`)
  return key
}

test('a new task at the top of the list does not replace the open task', async () => {
  const opened = await start('review')
  await s.open('/tasks')
  await field('approved').check()
  const other = await start('urgent')
  await s.page.getByRole('link', { name: 'urgent' }).waitFor()
  await complete()
  assert.equal((await variables(opened)).approved, 'true')
  assert.equal((await taskOf(other)).state, 'CREATED')
})

for (const [name, typed, expected] of [
  ['comment', 'fine', '"fine"'],
  ['amount', '1204.05', '1204.05'],
  ['day', '03/03/2026', '"2026-03-03"'],
]) {
  test(`Ctrl+Enter submits the ${name} that was just typed`, async () => {
    const key = await openTask('review')
    await field(name).pressSequentially(typed)
    await submit(/completion/, () => s.page.keyboard.press('Control+Enter'))
    assert.equal((await variables(key))[name], expected)
  })
}

test('Ctrl+Enter does not complete an unassigned task, and a JSON result keeps its digits', async () => {
  const key = await openTask('plain', '{"note": "loaded"}')
  await s.page.getByText('loaded').waitFor()
  await s.page.keyboard.press('Control+Enter')
  await submit(/assignment/, () => button('Assign to me').click())
  assert.equal((await taskOf(key)).state, 'CREATED')
  await s.page.getByLabel('Result, as JSON').fill(`{"id": ${big}}`)
  await complete()
  assert.equal((await variables(key)).id, big)
})

for (const reload of [true, false]) {
  test(`unedited fields keep newer variables ${reload ? 'after' : 'without'} a reload`, async () => {
    const key = await openTask('review', '{"amount": 1, "day": "2026-01-01"}')
    await field('comment').fill('edited')
    await draftContains('edited')
    await setVariables(key, { amount: 777, day: '2026-02-02' })
    await s.page.getByText('Variables changed since').waitFor()
    if (reload) await s.page.reload()
    else await completeStaleForm()
    await complete()
    const expected = { amount: '777', day: '"2026-02-02"', comment: '"edited"', approved: 'false' }
    assert.deepEqual(await variables(key), expected)
  })
}

test('claiming does not take a task from a user who claimed it first', async () => {
  const key = await openTask('plain')
  const { userTaskKey } = await taskOf(key)
  await s.page.route(
    /assignment/,
    async (route) => {
      await s.post(`/user-tasks/${userTaskKey}/assignment`, { assignee: 'grace' })
      await route.continue()
    },
    { times: 1 },
  )
  await submit(/assignment/, () => button('Assign to me').click(), 409)
  await s.page.getByText('Assigned to grace', { exact: true }).waitFor()
  assert.equal((await taskOf(key)).assignee, 'grace')
  s.allowStatus(409)
})

test('numbers keep their digits through a form and its draft', async () => {
  await s.deploy(
    model('numbers', userTask('numbers', 'assignee="ada"')),
    form('numbers', {
      account: 'number',
      share: 'number',
      typed: 'number',
      text: { type: 'number', serializeToString: true },
      copy: { type: 'expression', expression: '=account', computeOn: 'change' },
      isLarge: { type: 'expression', expression: '=share > 30', computeOn: 'presubmit' },
      rows: {
        type: 'dynamiclist',
        path: 'rows',
        isRepeating: true,
        components: [{ id: 'n', type: 'number', key: 'n', label: 'n' }],
      },
    }),
  )
  const key = await openTask('numbers', `{"account": ${big}, "share": ${third}, "rows": [{"n": ${big}1}, {"n": 1}]}`)
  assert.equal(await field('account').inputValue(), big)
  await field('n').last().fill('2')
  await field('text').fill(`${big}7`)
  await field('typed').pressSequentially(`${big}.05`)
  await draftContains(`${big}.05`)
  await s.page.reload()
  await complete()
  assert.deepEqual(await variables(key), {
    account: big,
    share: third,
    typed: `${big}.05`,
    text: `"${big}7"`,
    copy: big,
    isLarge: 'true',
    rows: `[{"n":${big}1},{"n":2}]`,
  })
})

test('numbers keep their digits when starting, editing and evaluating', async () => {
  await s.open('/processes/plain')
  await button('Start', true).click()
  await s.page.locator('dialog textarea').fill(`{"order": ${big}}`)
  await s.confirm('Start')
  await button(big).click()
  await s.page.waitForFunction((big) => document.querySelector('dialog textarea')?.value === big, big)
  await submit(/\d\/variables$/, () => button('Save').click())
  assert.equal((await search('variables', { name: 'order' }))[0].value, big)
  await button('Evaluate expression', true).click()
  await field('Expression').fill('order + 2')
  await button('Evaluate', true).click()
  await s.page.getByText('9007199254740995').waitFor()
})

test('numbers keep their digits in messages and decisions', async () => {
  const [name, xml] = model('message', userTask())
  await s.deploy(
    [
      name,
      xml
        .replace('<process', '<message id="m" name="paid"/><process')
        .replace('<startEvent id="s"/>', '<startEvent id="s"><messageEventDefinition messageRef="m"/></startEvent>'),
    ],
    [
      'echo.dmn',
      `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
      <decision id="echo" name="echo"><variable name="echo"/><literalExpression><text>n</text></literalExpression>
      </decision></definitions>`,
    ],
  )
  await s.open('/processes')
  await button('Publish message').click()
  await field('Name').fill('paid')
  await s.page.getByLabel('Variables, as JSON').fill(`{"payment": ${big}}`)
  await submit(/correlation/, () => s.confirm('Publish'))
  assert.equal((await search('variables', { name: 'payment' }))[0].value, big)
  await s.open('/decisions')
  await field('Variables, as JSON').fill(`{"n": ${big}}`)
  await submit(/v2.*evaluation/, () => button('Evaluate and record').click())
  assert.equal((await search('decision-instances', {}))[0].result, big)
})

test('the variable editor loads a long value completely', async () => {
  const key = await start('plain', `{"long": "${'x'.repeat(20_000)}"}`)
  await s.open(`/instances/${key}`)
  await button('xxxx').click()
  await s.page.waitForFunction(() => document.querySelector('dialog textarea')?.value.length === 20_002)
})

async function openForm(id, fields, values) {
  await s.deploy(model(id, userTask(id, 'assignee="ada"')), form(id, { comment: 'textfield', ...fields }))
  const key = await openTask(id, JSON.stringify(values))
  await field('comment').fill('ok')
  return key
}

async function assertVariables(key, expected) {
  const actual = Object.entries(await variables(key)).map(([name, json]) => [name, JSON.parse(json)])
  assert.deepEqual(Object.fromEntries(actual), { comment: 'ok', ...expected })
}

const rows = {
  type: 'dynamiclist',
  path: 'rows',
  isRepeating: true,
  allowAddRemove: true,
  components: [{ id: 'n', type: 'number', key: 'n', label: 'n' }],
}
const removeFirstRow = () => s.page.locator('.fjs-repeat-row-remove').first().dispatchEvent('click')

test('unedited fields keep their values and types', async () => {
  const values = {
    order: { id: 7, customer: 'Ada' },
    rows: [{ sku: 'A', n: 1 }, { sku: 'B' }],
    zip: 10115,
    empty: null,
    plan: 'legacy',
    size: 'legacy',
    sizes: ['s'],
    at: '2030-01-01T10:07:33Z',
  }
  const key = await openForm(
    'unedited',
    {
      'order.customer': 'textfield',
      'order.note': 'textfield',
      rows,
      zip: 'textfield',
      empty: 'textfield',
      plan: { type: 'select', values: [{ label: 'a', value: 'a' }] },
      size: { type: 'radio', valuesExpression: '=sizes' },
      at: {
        type: 'datetime',
        subtype: 'datetime',
        dateLabel: 'date',
        timeLabel: 'time',
        timeSerializingFormat: 'utc_offset',
        use24h: true,
        timeInterval: 15,
      },
    },
    values,
  )
  for (const name of ['date', 'time', 'zip', 'empty']) await field(name).focus()
  await complete()
  await assertVariables(key, values)
})

for (const reload of [false, true]) {
  test(`edits are merged into objects and list rows ${reload ? 'after' : 'without'} a reload`, async () => {
    const key = await openForm(
      'merged',
      { 'order.customer': 'textfield', rows },
      {
        order: { id: 7, customer: 'Ada' },
        rows: [
          { sku: 'A', n: 1 },
          { sku: 'B', n: 2 },
          { sku: 'C', n: '3' },
        ],
      },
    )
    await field('order.customer').fill('Grace')
    await field('n').nth(1).fill('2222')
    await draftContains(':2222')
    await removeFirstRow()
    await button('Add new').click()
    await field('n').nth(2).fill('4444')
    await draftContains(':4444')
    if (reload) await s.page.reload()
    await complete()
    await assertVariables(key, {
      order: { id: 7, customer: 'Grace' },
      rows: [{ sku: 'B', n: 2222 }, { sku: 'C', n: '3' }, { n: 4444 }],
    })
  })
}

test('removing the last row submits an empty list', async () => {
  const key = await openForm('emptied', { rows }, { rows: [{ n: 1 }] })
  await removeFirstRow()
  await complete()
  await assertVariables(key, { rows: [] })
})

test('a changed variable requires a review and recomputes expressions', async () => {
  const total = { type: 'expression', expression: '=qty * 10', computeOn: 'change' }
  const key = await openForm('computed', { qty: 'number', total }, { qty: 1 })
  await setVariables(key, { qty: 5 })
  await completeStaleForm()
  assert.equal((await taskOf(key)).state, 'CREATED')
  await setVariables(key, { unrelated: 1 })
  await complete()
  await assertVariables(key, { qty: 5, total: 50, unrelated: 1 })
})
