import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

// Models, variables and error messages are untrusted input and must never be rendered as HTML.
const evil = '<img src=x onerror="globalThis.exploited=1"><script>globalThis.exploited=2</script>'
const xml = evil.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
const model = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
<process id="evil" name="${xml}" isExecutable="true"><extensionElements><zeebe:properties>
  <zeebe:property name="noun" value="${xml}"/></zeebe:properties></extensionElements>
<startEvent id="s" name="${xml}"/><sequenceFlow id="f" name="${xml}" sourceRef="s" targetRef="ask"/>
<userTask id="ask" name="${xml}"><extensionElements><zeebe:userTask/><zeebe:formDefinition formId="evil-form"/>
  </extensionElements></userTask></process>
<di:BPMNDiagram id="b"><di:BPMNPlane id="p" bpmnElement="evil"><di:BPMNShape id="s1" bpmnElement="s">
  <dc:Bounds x="100" y="100" width="36" height="36"/></di:BPMNShape>
<di:BPMNShape id="s2" bpmnElement="ask"><dc:Bounds x="200" y="78" width="100" height="80"/></di:BPMNShape>
  </di:BPMNPlane></di:BPMNDiagram></definitions>`
const form = JSON.stringify({
  id: 'evil-form',
  type: 'default',
  schemaVersion: 18,
  components: [
    { type: 'text', id: 'a', text: `Read this ${evil} [link](javascript:globalThis.exploited=3)` },
    {
      type: 'html',
      id: 'b',
      content: `<p>and this</p>${evil}<a href="javascript:globalThis.exploited=4">go</a><svg onload="globalThis.exploited=5"></svg>`,
    },
    { type: 'textfield', id: 'c', key: 'name', label: evil },
    { type: 'iframe', id: 'd', label: 'frame', url: 'javascript:parent.exploited=6' },
  ],
})

const s = setUpConsole(async (s) => {
  await s.deploy(['evil.bpmn', model], ['evil.form', form])
  await s.post('/process-instances', {
    processDefinitionId: 'evil',
    businessId: evil,
    variables: { name: evil, [evil.slice(0, 40)]: { name: evil } },
  })
})

test('no text of a model, a form, a variable or an id becomes markup', async () => {
  const [instance] = (await s.post('/process-instances/search')).items
  const [task] = (await s.post('/user-tasks/search')).items
  await s.page.addInitScript(() => (globalThis.exploited = 0))
  const pages = [
    '/',
    '/processes',
    '/processes/evil',
    '/instances',
    `/instances/${instance.processInstanceKey}?at=ask`,
    `/tasks/${task.userTaskKey}`,
    '/models',
    '/models/evil',
    `/processes/${encodeURIComponent(evil)}`,
    `/incidents?reason=${encodeURIComponent(evil)}`,
  ]
  for (const path of pages) {
    await s.open(path)
    await s.page
      .getByText(/onerror|Incidents/)
      .first()
      .waitFor({ state: 'attached' })
    await s.page.waitForTimeout(500) // libraries may render asynchronously
    // Forms may contain images and links, but these must not run scripts.
    const found = await s.page.evaluate(() => ({
      exploited: globalThis.exploited,
      handlers: document.querySelectorAll('[onerror], [onload], a[href^="javascript:"], main script').length,
      pictures: [...document.querySelectorAll('img')].filter((i) => !i.closest('.task-form')).length,
    }))
    assert.deepEqual(found, { exploited: 0, handlers: 0, pictures: 0 }, path)
  }
  s.allowStatus(400) // no process can have such an ID
  s.allowStatus(404) // the image in the form
  // The Content Security Policy blocks and logs handlers that fire during form-js's sanitizing.
  s.errors = s.errors.filter((e) => !e.includes('inline event handler violates'))
})
