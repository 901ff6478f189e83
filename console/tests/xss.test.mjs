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
      pictures: [...document.querySelectorAll('img')].filter((i) => !i.closest('.task-form')).length,
    }))
    const handlers = await s.page.locator('[onerror], [onload], a[href^="javascript:"], main script').count()
    assert.deepEqual({ ...found, handlers }, { exploited: 0, handlers: 0, pictures: 0 }, path)
  }
  s.allowStatus(400) // no process can have such an ID
  s.allowStatus(404) // the image in the form
  // The Content Security Policy blocks and logs handlers that fire during form-js's sanitizing.
  s.errors = s.errors.filter((e) => !e.includes('inline event handler violates'))
})

// openForm opens a new task whose form has one component.
async function openForm(component, variables) {
  const schema = { id: 'evil-form', type: 'default', schemaVersion: 18, components: [{ id: 'c', ...component }] }
  await s.deploy(['evil.form', JSON.stringify(schema)])
  const { processInstanceKey } = await s.post('/process-instances', { processDefinitionId: 'evil', variables })
  const [task] = (await s.post('/user-tasks/search', { filter: { processInstanceKey } })).items
  await s.open(`/tasks/${task.userTaskKey}`)
}

function upload(name, type, content) {
  const body = new FormData()
  body.append('file', new Blob([content], { type }), name)
  return s.post('/documents', body)
}

// forgetViolations removes the errors that the browser logs when the Content Security Policy blocks something.
const forgetViolations = () => (s.errors = s.errors.filter((e) => !e.includes('Content Security Policy')))

test('an uploaded SVG image never becomes a page of the console', async () => {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script href="x.js"/></svg>'
  const honest = await upload('honest.svg', 'image/svg+xml', svg)
  const disguised = await upload('disguised.png', 'image/svg+xml', svg)
  disguised.metadata.contentType = 'image/png' // this type is part of the variable, so a user can forge it
  await openForm({ type: 'documentPreview', dataSource: '=files' }, { files: [honest, disguised] })
  const address = await s.page.locator('.task-form img[alt="disguised.png"]').getAttribute('src')
  await s.page.locator('.fjs-document-preview-title', { hasText: 'honest.svg' }).waitFor()
  assert.equal(await s.page.locator('.task-form img').count(), 1)
  const [download] = await Promise.all([
    s.page.waitForEvent('download'),
    s.page.evaluate((address) => location.assign(address), address),
  ])
  assert.equal(download.url(), address)
})

test('pages load no uploaded document as a script', async () => {
  const { documentId, contentHash } = await upload('x.js', 'text/javascript', 'globalThis.exploited = 7')
  for (const path of ['/', '/docs/']) {
    await s.open(path)
    const outcome = await s.page.evaluate(
      (src) =>
        new Promise((resolve) => {
          document.addEventListener('securitypolicyviolation', () => resolve('blocked by the policy'))
          document.head.append(Object.assign(document.createElement('script'), { src, onload: () => resolve('ran') }))
        }),
      `${s.url}/v2/documents/${documentId}?contentHash=${contentHash}`,
    )
    assert.equal(outcome, 'blocked by the policy', path)
  }
  await s.page.goto('about:blank')
  forgetViolations()
})

test('the HTML of a form submits nothing and stays inside its field', async () => {
  const cover = 'position:fixed;inset:0;width:100vw;height:100vh;z-index:99999'
  const content = `<style>p{color:rgb(1,2,3)} a{content:"{"} body{display:none} :host{contain:none!important}</style>
    <p>Please review</p><a href="/docs/" style="${cover}"></a>
    <form method="post" action="/v2/exporting/pause"><button>Pause</button></form>
    <button popovertarget="above">Show</button><div id="above" popover>Above</div><dialog open>Above</dialog>`
  await openForm({ type: 'html', content })
  const text = s.page.getByText('Please review')
  await text.waitFor()
  assert.equal(await text.evaluate((p) => getComputedStyle(p).color), 'rgb(1, 2, 3)')
  assert.equal(await s.page.locator('.fjs-form-field-html').locator('form, dialog, [popover]').count(), 0)
  const isCovered = () => !!document.elementFromPoint(5, 5).closest('.task-form')
  assert.equal(await s.page.evaluate(isCovered), false)
})
