import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

// This process waits for a message. Its receive task has a different ID in version 2.
const model = (step) => `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI"
  xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" id="d" targetNamespace="t">
  <message id="m" name="answer"><extensionElements><zeebe:subscription correlationKey="=letter"/></extensionElements>
    </message>
  <process id="letter" name="Letter" isExecutable="true"><startEvent id="s"/>
    <sequenceFlow id="f" sourceRef="s" targetRef="${step}"/>
    <receiveTask id="${step}" name="Wait for the answer" messageRef="m"/></process>
  <di:BPMNDiagram id="g"><di:BPMNPlane id="p" bpmnElement="letter"><di:BPMNShape id="a" bpmnElement="s">
    <dc:Bounds x="0" y="22" width="36" height="36"/></di:BPMNShape>
    <di:BPMNShape id="b" bpmnElement="${step}"><dc:Bounds x="90" y="0" width="100" height="80"/></di:BPMNShape>
    </di:BPMNPlane></di:BPMNDiagram></definitions>`

// This process has a service task with a boundary timer.
const deadline = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI"
  xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" id="d" targetNamespace="t">
  <process id="deadline" name="Deadline" isExecutable="true"><startEvent id="s"/>
    <sequenceFlow id="f" sourceRef="s" targetRef="brew"/>
    <serviceTask id="brew" name="Brew"><extensionElements><zeebe:taskDefinition type="brew"/><zeebe:ioMapping>
    <zeebe:input source="=wish" target="drink"/><zeebe:output source="=cup" target="served"/></zeebe:ioMapping>
    </extensionElements></serviceTask>
    <boundaryEvent id="late" name="Too late" attachedToRef="brew"><timerEventDefinition id="t">
    <timeDuration>=deadline</timeDuration></timerEventDefinition></boundaryEvent>
    <sequenceFlow id="g" sourceRef="late" targetRef="e"/><endEvent id="e"/></process>
  <di:BPMNDiagram id="g1"><di:BPMNPlane id="p" bpmnElement="deadline"><di:BPMNShape id="a" bpmnElement="s">
    <dc:Bounds x="0" y="22" width="36" height="36"/></di:BPMNShape>
    <di:BPMNShape id="b" bpmnElement="brew"><dc:Bounds x="90" y="0" width="100" height="80"/></di:BPMNShape>
    <di:BPMNShape id="c" bpmnElement="late"><dc:Bounds x="122" y="62" width="36" height="36"/></di:BPMNShape>
    <di:BPMNShape id="h" bpmnElement="e"><dc:Bounds x="240" y="122" width="36" height="36"/></di:BPMNShape>
    </di:BPMNPlane></di:BPMNDiagram></definitions>`

let key
const s = setUpConsole(async (s) => {
  await s.deploy(['letter.bpmn', model('wait')])
  key = (
    await s.post('/process-instances', {
      processDefinitionId: 'letter',
      businessId: 'L-1',
      variables: { letter: 'L-1' },
    })
  ).processInstanceKey
  await s.deploy(['letter.bpmn', model('wait-longer')])
})

test('shows message subscriptions', async () => {
  await s.open(`/instances/${key}`)
  await s.page.getByRole('tab', { name: /Timers and messages/ }).click()
  const messages = s.page.getByRole('tabpanel', { name: 'Timers and messages' })
  await messages.getByText('answer', { exact: true }).waitFor()
  await messages.getByText('key L-1').waitFor()
})

test('shows timers and variable mappings', async () => {
  await s.deploy(['deadline.bpmn', deadline])
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'deadline',
    variables: { wish: 'tea', deadline: 'P2D' },
  })
  await s.open(`/instances/${processInstanceKey}?at=brew`)
  await s.page.getByRole('tab', { name: /Timers and messages/ }).click()
  const waits = s.page.getByRole('tabpanel', { name: 'Timers and messages' })
  await waits.getByText('Too late').waitFor()
  await waits.getByText(/^in 1 d 23 h|^in 2 d/).waitFor()
  await s.page.getByRole('tab', { name: 'Variables' }).click()
  await s.page.getByRole('list', { name: 'Mappings' }).getByText('=wish').waitFor()
})

test('hides fired timers and lists a multi-instance timer once', async () => {
  const early = '<timerEventDefinition><timeDuration>PT0S</timeDuration></timerEventDefinition>'
  const late = '<timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition>'
  await s.deploy([
    'ask.bpmn',
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
    <process id="ask" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="each"/>
      <userTask id="each" name="Ask each"><extensionElements><zeebe:userTask/></extensionElements>
    <multiInstanceLoopCharacteristics><extensionElements>
        <zeebe:loopCharacteristics inputCollection="=[1, 2, 3]" inputElement="number"/></extensionElements>
    </multiInstanceLoopCharacteristics></userTask>
      <boundaryEvent id="remind" name="Remind" attachedToRef="each" cancelActivity="false">${early}</boundaryEvent>
    <boundaryEvent id="close" name="Close" attachedToRef="each">${late}</boundaryEvent>
      <sequenceFlow id="g" sourceRef="remind" targetRef="e"/><sequenceFlow id="h" sourceRef="close" targetRef="e"/>
    <endEvent id="e" name="Reminded"/></process></definitions>`,
  ])
  const { processInstanceKey } = await s.post('/process-instances', { processDefinitionId: 'ask' })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByRole('contentinfo', { name: 'Timeline' }).getByText('Reminded').waitFor()
  await s.page.getByRole('listitem').getByText('3 times').waitFor()
  await s.page.getByRole('tab', { name: 'Timers and messages' }).click()
  await s.page.getByRole('tabpanel', { name: 'Timers and messages' }).getByText('Close').waitFor()
})

test('selects elements of the right process in a collaboration', async () => {
  const pool = (id, name) => `<process id="${id}" name="${id}" isExecutable="true"><startEvent id="${id}-s"/>
  <sequenceFlow id="${id}-f" sourceRef="${id}-s" targetRef="${id}-t"/><manualTask id="${id}-t" name="${name}"/>
    <sequenceFlow id="${id}-g" sourceRef="${id}-t" targetRef="${id}-w"/><userTask id="${id}-w" name="${name} more">
    <extensionElements><zeebe:userTask/></extensionElements></userTask></process>`
  const shape = (
    id,
    y,
  ) => `<di:BPMNShape id="x-${id}" bpmnElement="${id}-p" isHorizontal="true"><dc:Bounds x="0" y="${y}"
  width="500" height="120"/></di:BPMNShape>
    <di:BPMNShape id="y-${id}" bpmnElement="${id}-w"><dc:Bounds x="160" y="${y + 20}" width="100" height="80"/>
    </di:BPMNShape>`
  await s.deploy([
    'pools.bpmn',
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI"
  xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" id="d" targetNamespace="t">
    <collaboration id="c"><participant id="shop-p" processRef="shop"/><participant id="store-p" processRef="store"/>
    </collaboration>${pool('shop', 'Sell')}${pool('store', 'Fetch')}
    <di:BPMNDiagram id="g">
    <di:BPMNPlane id="p" bpmnElement="c">${shape('shop', 0)}${shape('store', 140)}</di:BPMNPlane></di:BPMNDiagram>
    </definitions>`,
  ])
  const { processInstanceKey } = await s.post('/process-instances', { processDefinitionId: 'store' })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.locator('.djs-element.is-active[data-element-id="store-w"]').click()
  await s.page.getByRole('region', { name: 'Details' }).getByText('Fetch more').waitFor()
})

test('evaluates an expression in the scope of an element', async () => {
  const {
    items: [{ processInstanceKey }],
  } = await s.post('/process-instances/search', { filter: { processDefinitionId: 'deadline' } })
  await s.open(`/instances/${processInstanceKey}?at=brew`)
  await s.page.getByRole('button', { name: 'Evaluate expression', exact: true }).click()
  await s.page.getByLabel('Expression', { exact: true }).fill('[wish, drink]')
  await s.page.keyboard.press('Enter')
  await s.page
    .getByRole('status', { name: 'Result' })
    .getByText(/"tea",\s+"tea"/)
    .waitFor()
  await s.page.keyboard.press('Escape')
  await s.open(`/instances/${processInstanceKey}?at=e`)
  await s.page.getByText('This element has not been activated.').waitFor()
})

test('searches variables by name', async () => {
  const many = Object.fromEntries(Array.from({ length: 300 }, (_, i) => [`part_${i}`, i]))
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'letter',
    variables: { ...many, letter: 'L-300' },
  })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByLabel('Find a variable').fill('part_299')
  await s.page.getByRole('button', { name: '299', exact: true }).waitFor()
  await s.page.getByText('part_298').waitFor({ state: 'detached' })
})

test('publishes a message and broadcasts a signal', async () => {
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'letter',
    variables: { letter: 'L-2' },
  })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByRole('tab', { name: /Timers and messages/ }).click()
  await s.page.getByRole('button', { name: 'Publish message' }).click()
  await s.page.getByRole('dialog').getByLabel('Variables').fill('{"text": "yes"}')
  await s.page.getByRole('button', { name: 'Publish', exact: true }).click()
  await s.page.getByText(/completed in/).waitFor()
  await s.page.getByRole('tab', { name: 'Variables' }).click()
  await s.page.getByRole('button', { name: '"yes"' }).waitFor()

  await s.open('/processes')
  await s.page.getByRole('row', { name: /Letter letter/ }).waitFor()
  await s.page.keyboard.press('Control+k')
  await s.page.keyboard.type('or a signal')
  await s.page.getByRole('option', { name: /Publish message/ }).waitFor()
  await s.page.keyboard.press('Enter')
  await s.page.getByRole('button', { name: 'Signal' }).click()
  await s.page.getByLabel('Name', { exact: true }).fill('closing-time')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('closing-time was broadcast.').waitFor()
})

test('buffers a message without a subscription', async () => {
  await s.open('/processes')
  await s.page.getByRole('button', { name: 'Publish message' }).click()
  await s.page.getByLabel('Name', { exact: true }).fill('answer')
  await s.page.getByLabel('Correlation key').fill('L-9')
  await s.page.getByLabel('Variables').fill('{text}')
  await s.page.getByRole('button', { name: 'Publish', exact: true }).click()
  await s.page.getByText('Invalid variables').waitFor()
  await s.page.getByLabel('Variables').fill('{"text": "early"}')
  await s.page.getByRole('button', { name: 'Publish', exact: true }).click()
  await s.page.getByText('No subscription for answer with the key L-9').waitFor()
  s.allowStatus(404)
  await s.page.getByRole('button', { name: 'Buffer for one hour' }).click()
  await s.page.getByText('answer is buffered for one hour.').waitFor()
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'letter',
    variables: { letter: 'L-9' },
  })
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByText(/completed in/).waitFor()
})

test('deletes a finished instance', async () => {
  const { processInstanceKey } = await s.post('/process-instances', {
    processDefinitionId: 'letter',
    businessId: 'L-3',
    variables: { letter: 'L-3' },
  })
  await s.post(`/process-instances/${processInstanceKey}/cancellation`)
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
  s.allowStatus(404) // a live update can arrive before the response
  await s.page.getByRole('button', { name: 'Delete the instance' }).click()
  await s.page.getByText('Deleted.').waitFor()
  await s.page.waitForURL('**/instances')
  await s.page.getByText('L-1').waitFor()
  await s.page.getByText('L-3').waitFor({ state: 'detached' })
})

test('migrates an instance after its active element is mapped', async () => {
  await s.open(`/instances/${key}`)
  await s.page.getByRole('button', { name: 'Migrate' }).click()
  await s.page.getByText('Select a target for Wait for the answer.').waitFor()
  const move = s.page.getByRole('button', { name: 'Migrate to version 2' })
  assert.equal(await move.isDisabled(), true)
  await s.page.getByLabel('Target for Wait for the answer').selectOption('Wait for the answer')
  await move.click()
  await s.page.getByText('was migrated to version 2.').waitFor()
  assert.equal((await s.call('GET', `/process-instances/${key}`)).processDefinitionVersion, 2)
})

test('migrates several instances', async () => {
  for (const letter of ['N-1', 'N-2', 'N-3'])
    await s.post('/process-instances', {
      processDefinitionId: 'letter',
      processDefinitionVersion: 1,
      businessId: letter,
      variables: { letter },
    })
  await s.open('/processes/letter?version=1&id=N-')
  await s.page.getByText('3 instances').waitFor()
  await s.page.getByRole('checkbox', { name: 'Select all loaded rows' }).click()
  await s.page.getByRole('button', { name: 'Migrate' }).click()
  await s.page.getByLabel('Target for Wait for the answer').selectOption('Wait for the answer')
  await s.page.getByRole('button', { name: 'Migrate to version 2' }).click()
  await s.page.getByText('Migrating 3 instances to version 2.').waitFor()
  await s.open('/processes/letter?version=2&id=N-')
  await s.page.getByText('3 instances').waitFor()
})

test('shows the audit log per instance and globally', async () => {
  await s.open(`/instances/${key}`)
  await s.page.getByRole('tab', { name: /Audit log/ }).click()
  await s.page.getByRole('tabpanel', { name: 'Audit log' }).getByText('Migrate process instance').waitFor()
  await s.open('/admin/log')
  await s.page.getByRole('cell', { name: 'Migrate process instance' }).first().waitFor()
  await s.page.getByLabel('Filter').fill('nobody')
  await s.page.keyboard.press('Enter')
  await s.page.getByText('No results.').waitFor()
  await s.open('/admin/log?operation=migrate')
  await s.page.getByRole('cell', { name: 'Migrate process instance' }).first().waitFor()
})

test('a deployment does not change the process selected for starting', async () => {
  await s.open('/processes')
  await s.page.getByRole('button', { name: 'Start a process' }).click()
  const processes = s.page.getByRole('dialog').getByRole('combobox').first()
  await processes.selectOption('Deadline')
  await s.deploy(
    ['deadline.bpmn', deadline.replace('name="Brew"', 'name="Brew well"')],
    ['first.bpmn', deadline.replaceAll('"deadline"', '"first"').replace('"Deadline"', '"Aaa"')],
  )
  await processes.getByText('Aaa').waitFor({ state: 'attached' })
  await s.page.getByLabel('Variables').fill('{"wish": "coffee"}')
  await s.page.getByRole('button', { name: 'Start', exact: true }).click()
  await s.page.getByRole('link', { name: 'Deadline, version 2' }).waitFor()
})

test('a batch operation lists active elements for every version', async () => {
  const start = (processDefinitionVersion) =>
    s.post('/process-instances', {
      processDefinitionId: 'deadline',
      processDefinitionVersion,
      tags: ['activeElements'],
      variables: { wish: 'tea' },
    })
  for (let i = 0; i < 101; i++) await start(1)
  await start(2)
  const { batchOperationKey } = await s.post('/process-instances/modification', {
    filter: { tags: ['activeElements'], processDefinitionId: 'deadline' },
    moveInstructions: [{ sourceElementId: 'brew', targetElementId: 'brew' }],
  })
  await s.open(`/batches/${batchOperationKey}`)
  const activeElements = s.page.locator('.active-elements')
  await activeElements.getByText('Deadline, version 1').waitFor()
  await activeElements.getByText('Deadline, version 2').waitFor()
  await activeElements
    .getByRole('listitem')
    .filter({ hasText: /^Brew101$/ })
    .waitFor()
})

test('a deployment does not change the version selected for deletion', async () => {
  await s.deploy(['note.bpmn', model('wait').replaceAll('"letter"', '"note"').replace('"Letter"', '"Note"')])
  await s.open('/processes/note')
  await s.page.getByRole('button', { name: 'Delete version' }).click()
  await s.page.getByText('and the process has no other version').waitFor()
  await s.deploy(['note.bpmn', model('wait-longer').replaceAll('"letter"', '"note"').replace('"Letter"', '"Note"')])
  await s.page.locator('option', { hasText: 'Version 2' }).waitFor({ state: 'attached' })
  await s.page.getByRole('button', { name: 'Delete version 1' }).click()
  await s.page.getByText('Version 1 is deleted.').waitFor()
  const { items } = await s.post('/process-definitions/search', {
    filter: { processDefinitionId: 'note', state: 'ACTIVE' },
  })
  assert.deepEqual(
    items.map((d) => d.version),
    [2],
  )
})

test('deleting the latest version makes the previous one the latest', async () => {
  await s.open('/processes/letter?version=2')
  await s.page.getByRole('button', { name: 'Delete version' }).click()
  await s.page.getByRole('button', { name: 'Delete version 2' }).click()
  await s.page.getByText('Version 2 is deleted.').waitFor()
  await s.open('/processes')
  await s.page.getByRole('row', { name: /Letter letter 1/ }).waitFor()
})

test('a migration keeps the timer of an event sub-process', async () => {
  const version = (name) => [
    'claim.bpmn',
    `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
    <process id="claim" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="work"/>
      <userTask id="work" name="${name}"><extensionElements><zeebe:userTask/></extensionElements></userTask>
      <subProcess id="late" triggeredByEvent="true"><startEvent id="deadline">
        <timerEventDefinition><timeDuration>P10D</timeDuration></timerEventDefinition></startEvent></subProcess>
    </process></definitions>`,
  ]
  const begin = Date.now()
  const setDay = (day) => s.call('PUT', '/clock', { timestamp: begin + day * 86_400_000 })
  await setDay(0)
  await s.deploy(version('Work'))
  const { processInstanceKey } = await s.post('/process-instances', { processDefinitionId: 'claim' })
  await s.deploy(version('Work on it'))
  await setDay(9)
  await s.open(`/instances/${processInstanceKey}`)
  await s.page.getByRole('button', { name: 'Migrate', exact: true }).click()
  await s.confirm('Migrate to version 2')
  await s.page.getByText('was migrated to version 2').waitFor()
  await setDay(10.5)
  await s.page.getByText(/completed in/).waitFor()
  await s.post('/clock/reset')
})
