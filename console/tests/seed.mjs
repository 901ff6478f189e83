// Seeds a cluster with one hour of reproducible history by advancing its pinned clock. Usage: seed.mjs URL.
import { readFileSync } from 'node:fs'

const people = [
  'Mira Okafor',
  'Tomás Rivera',
  'Lena Brandt',
  'Arif Hossain',
  'Sofie Lund',
  'Noor Haddad',
  'Piotr Zając',
  'Grace Mensah',
  'Yuki Tanaka',
  'Jonas Weber',
  'Astrid Lindqvist',
]

// linearProcess returns a BPMN sequence of tasks: "name" is a service task and "name?" is a user task.
export function linearProcess(id, name, noun, steps) {
  const slug = (text) => text.toLowerCase().replace(/\W+/g, '-').replace(/-$/, '')
  const nodes = [
    { id: 'begin', tag: 'startEvent', name: '' },
    ...steps.map((s) => ({ id: slug(s), name: s.replace('?', ''), tag: s.endsWith('?') ? 'userTask' : 'serviceTask' })),
    { id: 'end', tag: 'endEvent', name: '' },
  ]
  const width = (n) => (n.tag.endsWith('Event') ? 36 : 100)
  let x = 100
  for (const n of nodes) {
    n.x = x
    x += width(n) + 50
  }
  const flows = nodes.slice(1).map((n, i) => ({ id: `f${i}`, from: nodes[i], to: n }))
  const inside = (n) =>
    n.tag === 'serviceTask'
      ? `<zeebe:taskDefinition type="${id}.${n.id}"/>`
      : n.tag === 'userTask'
        ? '<zeebe:userTask/><zeebe:assignmentDefinition candidateGroups="office"/><zeebe:taskSchedule dueDate="=now() + duration(&quot;PT5H&quot;)"/>'
        : ''
  return `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
  xmlns:dd="http://www.omg.org/spec/DD/20100524/DI" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  id="${id}-model" targetNamespace="t">
<process id="${id}" name="${name}" isExecutable="true"><extensionElements><zeebe:properties>
  <zeebe:property name="noun" value="${noun}"/></zeebe:properties></extensionElements>
${nodes
  .map(
    (n) => `<${n.tag} id="${n.id}" name="${n.name}"><extensionElements>${inside(n)}</extensionElements>
  </${n.tag}>`,
  )
  .join('\n')}
${flows.map((f) => `<sequenceFlow id="${f.id}" sourceRef="${f.from.id}" targetRef="${f.to.id}"/>`).join('\n')}</process>
<di:BPMNDiagram id="d"><di:BPMNPlane id="p" bpmnElement="${id}">
${nodes
  .map(
    (n) => `<di:BPMNShape id="s-${n.id}" bpmnElement="${n.id}"><dc:Bounds x="${n.x}"
  y="${n.tag.endsWith('Event') ? 122 : 100}" width="${width(n)}" height="${n.tag.endsWith('Event') ? 36 : 80}"/>
  </di:BPMNShape>`,
  )
  .join('\n')}
${flows
  .map(
    (f) => `<di:BPMNEdge id="e-${f.id}" bpmnElement="${f.id}"><dd:waypoint x="${f.from.x + width(f.from)}"
  y="140"/><dd:waypoint x="${f.to.x}" y="140"/></di:BPMNEdge>`,
  )
  .join('\n')}
</di:BPMNPlane></di:BPMNDiagram></definitions>`
}

const others = [
  {
    id: 'water-claim',
    name: 'Water damage claim',
    noun: 'claim',
    steps: ['Assess cover', 'Assess damage?', 'Pay the customer'],
    rate: 0.7,
    stays: 0.5,
  },
  {
    id: 'invoice',
    name: 'Invoice approval',
    noun: 'invoice',
    steps: ['Read invoice', 'Approve invoice?', 'Pay'],
    rate: 1.1,
    stays: 0.15,
  },
  {
    id: 'address',
    name: 'Address change',
    noun: 'change',
    steps: ['Check address', 'Update records'],
    rate: 1.5,
    stays: 0.02,
  },
  {
    id: 'onboarding',
    name: 'Employee onboarding',
    noun: 'hire',
    steps: ['Create accounts', 'Prepare desk?'],
    rate: 0.1,
    stays: 0.6,
  },
]

export async function seedCluster(url, { minutes = 60, log = () => {} } = {}) {
  let seed = 7
  const random = () => {
    seed = (seed * 48271) % 2147483647
    return seed / 2147483647
  }
  const one = (list) => list[Math.floor(random() * list.length)]
  const call = async (method, path, body) => {
    const form = body instanceof FormData
    const response = await fetch(`${url}/v2${path}`, {
      method,
      headers: form ? {} : { 'Content-Type': 'application/json' },
      body: form ? body : JSON.stringify(body ?? {}),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`)
    return text ? JSON.parse(text) : undefined
  }
  const post = (path, body) => call('POST', path, body)
  const end = Date.now()
  const pin = (t) => call('PUT', '/clock', { timestamp: Math.round(t) })
  await pin(end - minutes * 60_000)

  const form = new FormData()
  for (const file of ['fulfilment.bpmn', 'purchase.bpmn', 'packing.form'])
    form.append('resources', new Blob([readFileSync(new URL(`../../examples/${file}`, import.meta.url))]), file)
  for (const o of others)
    form.append('resources', new Blob([linearProcess(o.id, o.name, o.noun, o.steps)]), `${o.id}.bpmn`)
  await post('/deployments', form)

  let number = 20_000
  const order = () => {
    const orderId = `A-${++number}`
    const items = Array.from({ length: 1 + Math.floor(random() * 3) }, () => ({
      name: one(['lamp', 'bookshelf', 'teapot', 'clock', 'stool']),
      quantity: 1 + Math.floor(random() * 3),
      shelf: one(['A', 'B']) + (1 + Math.floor(random() * 20)),
    }))
    const variables = {
      orderId,
      total: Math.round(random() * 60000) / 100 + 12,
      customer: { name: one(people), tier: random() < 0.2 ? 'gold' : 'standard' },
      card: { token: 'tok_8fK' + number, network: one(['visa', 'mastercard']) },
      items,
    }
    return post('/process-instances', { processDefinitionId: 'order-fulfilment', businessId: orderId, variables })
  }
  const work = async (type, each) => {
    const { jobs } = await post('/jobs/activation', {
      type,
      worker: `${type.split('-')[0]}-1`,
      timeout: 60_000,
      maxJobsToActivate: 200,
      requestTimeout: -1,
    })
    await Promise.all(
      jobs.map(async (job) => {
        const response = each(job)
        if (response)
          await post(
            `/jobs/${job.jobKey}/${response.errorMessage ? 'failure' : 'completion'}`,
            response.errorMessage ? response : { variables: response },
          )
      }),
    )
  }
  const tasks = async (element, share) => {
    const { items } = await post('/user-tasks/search', {
      filter: { elementId: element, state: 'CREATED' },
      sort: [{ field: 'creationDate', order: 'ASC' }],
      page: { limit: 200 },
    })
    await Promise.all(
      items
        .filter(() => random() < share)
        .map((t) => post(`/user-tasks/${t.userTaskKey}/completion`, { variables: { parcel: 'small', weight: 2 } })),
    )
  }
  const digits = (text) => Number(String(text).replace(/\D/g, ''))
  const step = 30_000
  for (let t = end - minutes * 60_000; t < end - 2000; t += step) {
    await pin(t + random() * 4000)
    const wave = 2.2 + 1.8 * Math.sin(t / 700_000) + random() * 2.5
    for (let n = 0; n < wave; n++) await order()
    for (const o of others)
      for (let n = random() < o.rate % 1 ? -1 : 0; n < Math.floor(o.rate); n++)
        await post('/process-instances', {
          processDefinitionId: o.id,
          variables: { customer: one(people), limit: 10_000 },
        })
    await pin(t + 9000 + random() * 9000)
    const late = end - t < 24 * 60_000 && end - t > 15 * 60_000
    await work('check-stock', (j) => ({
      inStock: Boolean(j.variables.supplierOrder) || digits(j.variables.orderId) % 6 !== 0,
    }))
    await work('order-from-supplier', (j) => ({ supplierOrder: `PO-${digits(j.variables.orderId) % 9000}` }))
    await work('charge-card', (j) =>
      late && digits(j.variables.orderId) % 4 === 2
        ? {
            retries: j.retries - 1,
            errorMessage: 'The card network does not answer: timeout after 30 s, POST /v1/charges',
          }
        : { paid: true },
    )
    await work('send-invoice', () => ({}))
    await work('ship-order', (j) => ({ trackingNumber: `B-77-${digits(j.variables.orderId)}` }))
    for (const o of others) {
      for (const s of o.steps.filter((name) => !name.endsWith('?'))) {
        const type = `${o.id}.${s.toLowerCase().replace(/\W+/g, '-')}`
        if (type === 'invoice.pay' && end - t < 11 * 60_000) continue // simulates a missing worker
        await work(type, () =>
          type === 'onboarding.create-accounts' && random() < 0.2
            ? { retries: 0, errorMessage: 'The mailbox name is taken: 409 j.weber' }
            : type === 'water-claim.assess-cover' && random() < 0.04
              ? { retries: 0, errorMessage: 'policy.limit has no value: a number was expected' }
              : {},
        )
      }
      for (const s of o.steps.filter((name) => name.endsWith('?')))
        await tasks(s.toLowerCase().replace(/\W+/g, '-').replace(/-$/, ''), (1 - o.stays) * 0.4)
    }
    await tasks('pack-order', 0.18)
    for (const [name, share] of [
      ['goods-arrived', 0.08],
      ['parcel-delivered', 0.12],
    ]) {
      const { items } = await post('/message-subscriptions/search', {
        filter: { messageName: name, messageSubscriptionState: 'CREATED' },
        page: { limit: 300 },
      })
      await Promise.all(
        items
          .filter(() => random() < share)
          .map((s) => post('/messages/publication', { name, correlationKey: s.correlationKey, timeToLive: 0 })),
      )
    }
    log(t)
  }
  await post('/clock/reset')
}

// There is no default URL, so that no cluster is seeded by accident.
if (process.argv[1] === new URL(import.meta.url).pathname && process.argv[2]) await seedCluster(process.argv[2])
