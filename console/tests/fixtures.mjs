// Small models, and helpers that check the results of console actions through the API.
import assert from 'node:assert/strict'

// model returns a process with one activity, whose ID must be "t".
export const model = (id, activity) => [
  `${id}.bpmn`,
  `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:z="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="${id}" isExecutable="true">
  <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>${activity}
  <sequenceFlow id="g" sourceRef="t" targetRef="e"/><endEvent id="e"/></process></definitions>`,
]

export const userTask = (formId, assignment = '', extra = '') => `<userTask id="t"><extensionElements><z:userTask/>
  ${formId ? `<z:formDefinition formId="${formId}"/>` : ''}${assignment && `<z:assignmentDefinition ${assignment}/>`}
  ${extra}</extensionElements></userTask>`

// form takes a type or the properties for each field key. The key is also the label.
export function form(id, fields) {
  const components = Object.entries(fields).map(([key, field], i) => ({
    id: `c${i}`,
    label: key,
    ...(!field.path && { key }),
    ...(field.type ? field : { type: field }),
  }))
  return [`${id}.form`, JSON.stringify({ id, type: 'default', schemaVersion: 18, components })]
}

export function helpers(s) {
  const search = async (what, filter) => (await s.post(`/${what}/search`, { filter, page: { limit: 1000 } })).items
  // submit performs an action and waits for the response to the request that it causes.
  async function submit(url, action, status) {
    const [response] = await Promise.all([s.page.waitForResponse(url), action()])
    assert.ok(status ? response.status() === status : response.ok(), `${response.url()}: ${response.status()}`)
    return response
  }
  return {
    search,
    submit,
    button: (name, exact) => s.page.getByRole('button', { name, exact }),
    field: (label) => s.page.getByLabel(label, { exact: true }),
    // start takes the variables as JSON text, so that large numbers stay exact.
    async start(processDefinitionId, variables = '{}', extra = {}) {
      const body = `{"variables":${variables},${JSON.stringify({ processDefinitionId, ...extra }).slice(1)}`
      return (await s.post('/process-instances', body)).processInstanceKey
    },
    taskOf: async (processInstanceKey) => (await search('user-tasks', { processInstanceKey }))[0],
    variables: async (scopeKey) =>
      Object.fromEntries((await search('variables', { scopeKey })).map((v) => [v.name, v.value])),
    // runBatch confirms the open dialog and waits until its batch operation has ended.
    async runBatch(url, label) {
      const { batchOperationKey } = await (await submit(url, () => s.confirm(label))).json()
      await s.open(`/batches/${batchOperationKey}`)
      await s.page.getByText(/, ended /).waitFor()
    },
  }
}
