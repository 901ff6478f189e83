import fulfilment from '../../../examples/fulfilment.bpmn?raw'
import packing from '../../../examples/packing.form?raw'
import purchase from '../../../examples/purchase.bpmn?raw'
import { callApi } from '../api/client'
import { deploy } from '../api/deployments'
import { refetchLiveQueries } from '../api/query'
import { tenantField } from '../api/tenant'
import { serverNow } from '../lib/clock'

// The order example runs in one browser tab. It starts orders, completes jobs and tasks, and publishes messages through
// the public API. The cluster holds its state, so it resumes after a reload.

// runDurationMs is how long the example runs before it stops automatically.
const runDurationMs = 30 * 60_000
// startedAt returns when the example was started in Unix milliseconds, or 0.
const startedAt = () => Number(localStorage.getItem('example-since') ?? 0)

export const isExampleRunning = () => serverNow() - startedAt() < runDurationMs
export const stopExample = () => localStorage.removeItem('example-since')

// startExample deploys the example, starts the first order and returns its process instance key.
export async function startExample(): Promise<string> {
  await deploy(
    Object.entries({ 'fulfilment.bpmn': fulfilment, 'purchase.bpmn': purchase, 'packing.form': packing }).map(
      ([name, text]) => new File([text], name),
    ),
  )
  const first = await startOrder(0)
  localStorage.setItem('example-since', String(serverNow()))
  void resumeExample()
  await refetchLiveQueries()
  return first
}

const customers = [
  'Mira Okafor',
  'Tomás Rivera',
  'Lena Brandt',
  'Arif Hossain',
  'Sofie Lund',
  'Noor Haddad',
  'Piotr Zając',
  'Grace Mensah',
  'Yuki Tanaka',
]
const products = ['lamp', 'bookshelf', 'teapot', 'blanket', 'clock', 'stool', 'mirror']
const pickRandom = <T>(list: T[]) => list[Math.floor(Math.random() * list.length)]

// startOrder starts an instance of the example process with random order data.
async function startOrder(number: number): Promise<string> {
  const items = Array.from({ length: 1 + Math.floor(Math.random() * 3) }, () => ({
    name: pickRandom(products),
    quantity: 1 + Math.floor(Math.random() * 3),
    shelf: pickRandom(['A', 'B', 'C']) + (1 + Math.floor(Math.random() * 20)),
  }))
  const orderId = `A-${20000 + (Math.floor(serverNow() / 1000) % 70000) + number}`
  const started = await callApi('createProcessInstance', {
    body: {
      ...tenantField(),
      processDefinitionId: 'order-fulfilment',
      businessId: orderId,
      variables: {
        orderId,
        items,
        total: Math.round(items.reduce((sum, i) => sum + i.quantity * 1995, 0)) / 100,
        customer: { name: pickRandom(customers), tier: Math.random() < 0.2 ? 'gold' : 'standard' },
        card: { network: pickRandom(['visa', 'mastercard']), token: 'tok_' + Math.random().toString(36).slice(2, 8) },
      },
    },
  })
  return started.processInstanceKey
}

const wait = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

// resumeExample runs the example until it is stopped or expires. A lock limits it to one tab.
export async function resumeExample() {
  if (!isExampleRunning()) return
  const runLoop = async () => {
    for (let n = 1; isExampleRunning(); n++) {
      try {
        if (n <= 8 || n % 4 === 0) await startOrder(n)
        for (const [type, work] of Object.entries(workers)) await handleJobs(type, work)
        if (n % 3 === 0) await publishDeliveries()
        if (n % 5 === 0) await completePackingTasks()
      } catch {
        await wait(3000) // the server is restarting, or another client completed the work
      }
      await wait(800)
    }
  }
  if (navigator.locks) await navigator.locks.request('tutti-example', runLoop)
  else await runLoop()
}

type Variables = Record<string, unknown>
interface Job {
  jobKey: string
  retries: number
  variables: Variables
}

// digitsOf returns the number formed by the digits in text, such as 123 for "A-123".
const digitsOf = (text: unknown) => Number(String(text).replace(/\D/g, ''))

// workers maps job types to handlers. A handler fails its job by throwing a string.
const workers: Record<string, (variables: Variables) => Variables> = {
  'check-stock': (v) => ({ inStock: Boolean(v.supplierOrder) || digitsOf(v.orderId) % 6 !== 0 }),
  'order-from-supplier': (v) => ({ supplierOrder: 'PO-' + (digitsOf(v.orderId) % 10000) }),
  'charge-card': (v) => {
    const attempts = Number(v.attempts ?? 0)
    if (digitsOf(v.orderId) % 9 === 4 && attempts < 3)
      throw 'The card network does not answer: timeout after 30 s, POST /v1/charges'
    return { paid: true }
  },
  'send-invoice': (v) => ({ invoice: 'I-' + digitsOf(v.orderId) }),
  'ship-order': (v) => ({ trackingNumber: 'B-77-' + digitsOf(v.orderId) }),
  'tell-customer': () => ({}),
}

// handleJobs activates up to five jobs of a type and runs work for each.
async function handleJobs(type: string, work: (v: Variables) => Variables) {
  const { tenantId } = tenantField()
  const { jobs } = await callApi('activateJobs', {
    body: {
      ...(tenantId && { tenantIds: [tenantId] }),
      type,
      worker: 'example',
      timeout: 30_000,
      maxJobsToActivate: 5,
      requestTimeout: -1,
    },
  })
  for (const job of jobs as unknown as Job[]) {
    try {
      const variables = work(job.variables)
      await callApi('completeJob', { path: { jobKey: job.jobKey }, body: { variables } })
    } catch (failure) {
      if (typeof failure !== 'string') throw failure
      const attempts = Number(job.variables.attempts ?? 0) + 1
      await callApi('failJob', {
        path: { jobKey: job.jobKey },
        body: { retries: job.retries - 1, retryBackOff: 2000, errorMessage: failure, variables: { attempts } },
      })
    }
  }
}

// ago returns the ISO timestamp of ms milliseconds ago.
const ago = (ms: number) => new Date(serverNow() - ms).toISOString()

// publishDeliveries publishes goods-arrived and parcel-delivered messages for orders that have waited long enough.
async function publishDeliveries() {
  for (const [name, after] of [
    ['goods-arrived', 9000],
    ['parcel-delivered', 14000],
  ] as const) {
    const { items } = await callApi('searchMessageSubscriptions', {
      body: {
        filter: { messageName: name, messageSubscriptionState: 'CREATED', lastUpdatedDate: { $lt: ago(after) } },
        page: { limit: 3 },
      },
    })
    for (const s of items)
      await callApi('publishMessage', {
        body: { name, correlationKey: s.correlationKey ?? '', timeToLive: 0, ...tenantField(s.tenantId) },
      })
  }
}

// completePackingTasks completes up to two unassigned packing tasks.
async function completePackingTasks() {
  const { items } = await callApi('searchUserTasks', {
    body: {
      filter: { elementId: 'pack-order', state: 'CREATED', creationDate: { $lt: ago(20_000) } },
      sort: [{ field: 'creationDate', order: 'ASC' }],
      page: { limit: 10 },
    },
  })
  for (const task of items.filter((t) => !t.assignee).slice(0, 2)) {
    await callApi('completeUserTask', {
      path: { userTaskKey: task.userTaskKey },
      body: { variables: { parcel: pickRandom(['small', 'medium']), weight: 2.5 } },
    })
  }
}
