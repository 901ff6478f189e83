import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { Schemas } from './client'
import { callApi } from './client'
import type { Incident } from './incidents'
import type { Instance } from './instances'
import { fetchAll } from './list'
import type { Model } from './process-model'
import { useApi } from './query'
import { can } from './server-info'

export type ElementInstance = Schemas['ElementInstanceResult']

// HistoryRow groups all executions of one BPMN element in a process instance.
export interface HistoryRow {
  id: string
  name: string
  type: string
  elementInstances: ElementInstance[]
  depth: number
  calledInstance?: Instance // set for call activities
}

// maxElementInstances limits the element instances loaded for one process instance.
export const maxElementInstances = 2000

// useElementInstancesQuery returns the first maxElementInstances element instances, and all later ones that are active.
export const useElementInstancesQuery = (processInstanceKey?: string, enabled = true) =>
  useQuery({
    queryKey: ['live', 'elementInstances', { processInstanceKey }],
    enabled: enabled && !!processInstanceKey,
    async queryFn({ signal }) {
      const sort = [{ field: 'elementInstanceKey' as const, order: 'ASC' as const }]
      const { items, page } = await callApi(
        'searchElementInstances',
        { body: { filter: { processInstanceKey }, sort, page: { limit: maxElementInstances } } },
        signal,
      )
      const isPartial = page.totalItems > items.length
      const active = isPartial
        ? await fetchAll('searchElementInstances', { filter: { processInstanceKey, state: 'ACTIVE' }, sort }, signal)
        : []
      const byKey = new Map([...items, ...active].map((e) => [e.elementInstanceKey, e]))
      return { items: [...byKey.values()].filter((e) => e.type !== 'PROCESS'), isPartial }
    },
  })

export const useElementInstances = (instance?: string, enabled = true) =>
  useElementInstancesQuery(instance, enabled).data?.items

// startTime returns the start of an element instance in Unix milliseconds.
const startTime = (s: ElementInstance) => Date.parse(s.startDate)
// endTime returns the end of an element instance in Unix milliseconds, or Infinity while it is active.
export const endTime = (s: ElementInstance) => (s.endDate ? Date.parse(s.endDate) : Infinity)

// activeDuration returns the milliseconds during which at least one of the element instances was active.
export function activeDuration(elementInstances: ElementInstance[], now: number): number {
  let [sum, until] = [0, 0]
  for (const s of [...elementInstances].sort((a, b) => startTime(a) - startTime(b))) {
    const ended = Math.min(endTime(s), now)
    sum += Math.max(0, ended - Math.max(startTime(s), until))
    until = Math.max(until, ended)
  }
  return sum
}

// buildHistoryRows orders elements by first activation, with the children of a sub-process below it.
export function buildHistoryRows(
  elementInstances: ElementInstance[],
  model: Model | undefined,
  called: Instance[],
): HistoryRow[] {
  const rows = new Map<string, HistoryRow>()
  for (const s of elementInstances) {
    const existing = rows.get(s.elementId)
    if (existing) existing.elementInstances.push(s)
    else {
      let depth = 0
      for (let parentId = model?.parents[s.elementId]; parentId; parentId = model?.parents[parentId]) depth++
      rows.set(s.elementId, {
        id: s.elementId,
        name: s.elementName || model?.names[s.elementId] || s.elementId,
        type: s.type,
        elementInstances: [s],
        depth,
      })
    }
  }
  for (const c of called) {
    const row = [...rows.values()].find((l) =>
      l.elementInstances.some((s) => s.elementInstanceKey === c.parentElementInstanceKey),
    )
    if (row) row.calledInstance = c
  }
  for (const row of rows.values()) {
    const iterations = row.elementInstances.filter((s) => s.type !== 'MULTI_INSTANCE_BODY')
    if (iterations.length) row.elementInstances = iterations
  }
  const ordered: HistoryRow[] = []
  const appendChildren = (parent: string | undefined) => {
    for (const row of rows.values()) {
      const parentId = model?.parents[row.id]
      if ((parentId && rows.has(parentId) ? parentId : undefined) !== parent) continue
      ordered.push(row)
      appendChildren(row.id)
    }
  }
  appendChildren(undefined)
  return ordered
}

// joiningGateways lists the gateway types that wait for several incoming flows.
const joiningGateways = new Set(['parallelGateway', 'inclusiveGateway'])

// inferTakenFlows estimates the sequence flows taken up to a time. It picks the flow from the latest finished
// predecessor, or from all finished predecessors at a join. useTakenFlows is exact but has no timestamps.
export function inferTakenFlows(
  elementInstances: ElementInstance[],
  model: Model | undefined,
  until: number,
): Set<string> {
  const flows = new Set<string>()
  if (!model) return flows
  const before = (id: string, elementInstance: ElementInstance) =>
    elementInstances
      .filter(
        (s) =>
          s.elementId === id &&
          endTime(s) <= until &&
          BigInt(s.elementInstanceKey) < BigInt(elementInstance.elementInstanceKey),
      )
      .at(-1)
  for (const elementInstance of elementInstances) {
    if (startTime(elementInstance) > until) break
    const incoming = model.flows
      .filter((f) => f.to === elementInstance.elementId)
      .map((f) => ({ id: f.id, from: before(f.from, elementInstance) }))
      .filter((f) => f.from)
    if (joiningGateways.has(model.types[elementInstance.elementId])) {
      for (const flow of incoming) flows.add(flow.id)
    } else if (incoming.length)
      flows.add(
        incoming.reduce((a, b) => (BigInt(b.from!.elementInstanceKey) > BigInt(a.from!.elementInstanceKey) ? b : a)).id,
      )
  }
  return flows
}

// useTakenFlows returns the IDs of the sequence flows that a process instance has taken.
export function useTakenFlows(instance: string): Set<string> | undefined {
  const { data } = useApi(
    'getProcessInstanceSequenceFlows',
    { path: { processInstanceKey: instance } },
    { enabled: can('getProcessInstanceSequenceFlows') },
  )
  return useMemo(() => data && new Set(data.items.map((f) => f.elementId)), [data])
}

// diagramMarkers returns the CSS class of each element and sequence flow at the given time.
export function diagramMarkers(
  elementInstances: ElementInstance[],
  model: Model | undefined,
  incidents: Incident[],
  until: number,
  takenFlows?: Set<string>,
): Record<string, string> {
  const markers: Record<string, string> = {}
  if (!model) return markers
  for (const id of [...Object.keys(model.types), ...model.flows.map((f) => f.id)]) markers[id] = 'unvisited'
  for (const s of elementInstances) {
    if (startTime(s) > until) continue
    const hasIncident = incidents.some(
      (i) =>
        i.elementInstanceKey === s.elementInstanceKey && i.state !== 'RESOLVED' && Date.parse(i.creationTime) <= until,
    )
    const marker = !s.endDate || endTime(s) > until ? (hasIncident ? 'has-error' : 'is-active') : 'visited'
    if (marker !== 'visited' || markers[s.elementId] === 'unvisited') markers[s.elementId] = marker
    const host = model.attachedTo[s.elementId]
    if (host && markers[host] === 'unvisited') markers[host] = 'visited'
  }
  for (const flow of until === Infinity && takenFlows ? takenFlows : inferTakenFlows(elementInstances, model, until))
    markers[flow] = 'visited'
  return markers
}
