import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { callApi } from './client'
import { useApi } from './query'

// DecisionLogic is a parsed DMN decision: a decision table or a literal expression.
export interface DecisionLogic {
  xml: string // the whole DMN file
  graph: DrdNode[]
  name: string
  hitPolicy: string // includes the aggregation
  inputs: { label: string; expression: string }[]
  outputs: { label: string }[]
  rules: { id: string; inputs: string[]; outputs: string[]; annotation: string }[]
  expression: string
  requiredDecisions: string[] // names
  inputVariables: string[] // includes the inputs of required decisions
}

// hasProcessInstance reports whether a process evaluated the decision. Standalone evaluations have the key -1.
export const hasProcessInstance = (d: { processInstanceKey?: string | null }) => Number(d.processInstanceKey) > 0

// descendants returns the XML elements below e with a local name, in any namespace.
const descendants = (e: Element | Document, name: string) => [...e.getElementsByTagNameNS('*', name)]
const childElements = (e: Element, name: string) => [...e.children].filter((c) => c.localName === name)
// textOf returns the trimmed content of the first <text> element below e, or "".
const textOf = (e?: Element) => descendants(e ?? document.createElement('i'), 'text')[0]?.textContent?.trim() ?? ''

// DrdNode is a decision, input or business knowledge model in a decision requirements diagram.
export interface DrdNode {
  id: string
  name: string
  isDecision: boolean
  requires: string[] // IDs
}

const parseGraph = (doc: Document): DrdNode[] =>
  ['decision', 'inputData', 'businessKnowledgeModel']
    .flatMap((tag) => descendants(doc, tag))
    .map((e) => ({
      id: e.id,
      name: e.getAttribute('name') || e.id,
      isDecision: e.localName === 'decision',
      requires: ['requiredDecision', 'requiredInput', 'requiredKnowledge']
        .flatMap((tag) => descendants(e, tag))
        .map((r) => r.getAttribute('href')?.split('#').at(-1) ?? ''),
    }))

function parseDecision(xml: string, id: string): DecisionLogic | undefined {
  const doc = new DOMParser().parseFromString(xml, 'application/xml')
  const decision = descendants(doc, 'decision').find((d) => d.getAttribute('id') === id)
  if (!decision) return
  const table = childElements(decision, 'decisionTable')[0]
  const names = Object.fromEntries(
    descendants(doc, 'decision').map((d) => [
      '#' + d.getAttribute('id'),
      d.getAttribute('name') || d.getAttribute('id')!,
    ]),
  )
  return {
    xml,
    graph: parseGraph(doc),
    name: decision.getAttribute('name') || id,
    hitPolicy: table
      ? [table.getAttribute('hitPolicy') ?? 'UNIQUE', table.getAttribute('aggregation')]
          .filter(Boolean)
          .join(' ')
          .toLowerCase()
      : '',
    inputs: table
      ? childElements(table, 'input').map((i) => ({
          label: i.getAttribute('label') || textOf(i),
          expression: textOf(i),
        }))
      : [],
    outputs: table
      ? childElements(table, 'output').map((o) => ({
          label: o.getAttribute('label') || o.getAttribute('name') || 'result',
        }))
      : [],
    rules: table
      ? childElements(table, 'rule').map((r) => ({
          id: r.getAttribute('id') ?? '',
          inputs: childElements(r, 'inputEntry').map(textOf),
          outputs: childElements(r, 'outputEntry').map(textOf),
          annotation:
            textOf(childElements(r, 'annotationEntry')[0]) || (childElements(r, 'description')[0]?.textContent ?? ''),
        }))
      : [],
    expression: table ? '' : textOf(childElements(decision, 'literalExpression')[0]),
    requiredDecisions: descendants(decision, 'requiredDecision')
      .map((r) => names[r.getAttribute('href') ?? ''])
      .filter(Boolean),
    inputVariables: findInputVariables(doc, decision),
  }
}

// findInputVariables returns the variables that a decision and its required decisions read but do not produce.
function findInputVariables(doc: Document, decision: Element): string[] {
  const dependencies = new Set([decision])
  for (const d of dependencies) {
    const needed = descendants(d, 'requiredDecision').map((r) => r.getAttribute('href'))
    for (const other of descendants(doc, 'decision'))
      if (needed.includes('#' + other.getAttribute('id'))) dependencies.add(other)
  }
  const tables = [...dependencies].flatMap((d) => childElements(d, 'decisionTable'))
  const outputNames = new Set(
    [...dependencies]
      .flatMap((d) => [d, ...childElements(d, 'variable')])
      .concat(tables.flatMap((t) => childElements(t, 'output')))
      .flatMap((e) => [e.getAttribute('id'), e.getAttribute('name')]),
  )
  const inputPaths = tables
    .flatMap((t) => childElements(t, 'input').map(textOf))
    .filter((e) => /^[\p{L}_][\w.\p{L}]*$/u.test(e))
  return [...new Set(inputPaths.map((e) => e.split('.')[0]))].filter((name) => !outputNames.has(name))
}

// useDecisionLogic loads the DMN file for a decision definition key and parses the decision with the ID.
export function useDecisionLogic(definition?: string, id?: string) {
  const { data, error, refetch } = useApi(
    'getDecisionDefinitionXML',
    { path: { decisionDefinitionKey: definition ?? '' } },
    { enabled: !!definition, immutable: true, discardPrevious: true },
  )
  const logic = useMemo(() => (data && id ? parseDecision(data as unknown as string, id) : undefined), [data, id])
  return { data: logic, error, refetch }
}

async function fetchLatestRules(decisionDefinitionId: string, tenantId: string, signal: AbortSignal) {
  const filter = { decisionDefinitionId, tenantId, isLatestVersion: true }
  const [latest] = (await callApi('searchDecisionDefinitions', { body: { filter } }, signal)).items
  if (!latest) return undefined
  const path = { decisionDefinitionKey: latest.decisionDefinitionKey }
  const xml = await callApi('getDecisionDefinitionXML', { path }, signal)
  return parseDecision(xml as unknown as string, decisionDefinitionId)?.rules
}

// useLatestRules loads the rules of each decision's latest version, or undefined for a deleted or unreadable decision.
export const useLatestRules = (ids: string[], tenantId: string) =>
  useQuery({
    queryKey: ['once', 'latest rules', ids, tenantId],
    queryFn: ({ signal }) => Promise.all(ids.map((id) => fetchLatestRules(id, tenantId, signal))),
    gcTime: 0,
  })
