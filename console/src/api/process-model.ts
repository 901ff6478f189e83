import { useMemo } from 'react'
import { useApi } from './query'

export interface SequenceFlow {
  id: string
  from: string
  to: string
  name: string
}

// Mapping is an input or output variable mapping of an element.
export interface Mapping {
  isInput: boolean
  source: string
  target: string
}

// Model is the parsed structure of one BPMN process.
export interface Model {
  xml: string
  process: string // process ID
  title: string
  noun: string // label for instances, from the extension property "noun"
  names: Record<string, string> // element ID → name
  types: Record<string, string> // element ID → XML tag, such as endEvent
  flows: SequenceFlow[]
  parents: Record<string, string> // element ID → enclosing sub-process ID
  eventSubProcesses: string[]
  attachedTo: Record<string, string> // boundary event → activity
  calledProcesses: Record<string, string> // call activity ID → process ID
  mappings: Record<string, Mapping[]> // by element ID
  forms: string[] // IDs of referenced forms
  decisions: string[]
}

// descendants returns the XML elements below doc with a local name, in any namespace.
const descendants = (doc: Document | Element, name: string) => [...doc.getElementsByTagNameNS('*', name)]

// parseModel parses the process with the given ID, or else the first process in the file.
export function parseModel(xml: string, id?: string): Model {
  const doc = new DOMParser().parseFromString(xml, 'application/xml')
  const processes = descendants(doc, 'process')
  const process = processes.find((p) => p.getAttribute('id') === id) ?? processes[0]
  const model: Model = {
    xml,
    process: process?.getAttribute('id') ?? '',
    title: process?.getAttribute('name') ?? '',
    forms: [],
    decisions: [],
    noun: 'instance',
    names: {},
    types: {},
    flows: [],
    parents: {},
    eventSubProcesses: [],
    attachedTo: {},
    calledProcesses: {},
    mappings: {},
  }
  for (const e of process ? descendants(process, '*') : []) {
    const id = e.getAttribute('id')
    if (e.localName === 'sequenceFlow')
      model.flows.push({
        id: id!,
        from: e.getAttribute('sourceRef')!,
        to: e.getAttribute('targetRef')!,
        name: e.getAttribute('name') ?? '',
      })
    else if (id) {
      model.names[id] = e.getAttribute('name') || ''
      model.types[id] = e.localName
      const parent = e.parentElement
      if (
        parent &&
        parent !== process &&
        model.types[parent.getAttribute('id') ?? ''] &&
        /[Pp]rocess|transaction/.test(parent.localName)
      )
        model.parents[id] = parent.getAttribute('id')!
    }
    if (id && /^(true|1)$/.test(e.getAttribute('triggeredByEvent') ?? '')) model.eventSubProcesses.push(id)
    if (id && e.hasAttribute('attachedToRef')) model.attachedTo[id] = e.getAttribute('attachedToRef')!
    if (e.localName === 'calledElement')
      model.calledProcesses[e.parentElement?.parentElement?.getAttribute('id') ?? ''] =
        e.getAttribute('processId') ?? ''
    if (e.parentElement?.localName === 'ioMapping') {
      const owner = e.parentElement.parentElement?.parentElement?.getAttribute('id') ?? ''
      model.mappings[owner] ??= []
      model.mappings[owner].push({
        isInput: e.localName === 'input',
        source: e.getAttribute('source') ?? '',
        target: e.getAttribute('target') ?? '',
      })
    }
    if (e.localName === 'formDefinition' && e.getAttribute('formId')) model.forms.push(e.getAttribute('formId')!)
    if (e.localName === 'calledDecision') model.decisions.push(e.getAttribute('decisionId') ?? '')
    if (
      e.localName === 'property' &&
      e.getAttribute('name') === 'noun' &&
      e.parentElement?.parentElement?.parentElement === process
    )
      model.noun = e.getAttribute('value') || model.noun
  }
  return model
}

export const useModelXml = (definition?: string) =>
  useApi(
    'getProcessDefinitionXML',
    { path: { processDefinitionKey: definition ?? '' } },
    { enabled: !!definition, immutable: true, discardPrevious: true },
  )

// useModel loads and parses the BPMN model for a process definition key and process ID.
export function useModel(definition?: string, process?: string): Model | undefined {
  const { data } = useModelXml(definition)
  return useMemo(() => (data ? parseModel(data as unknown as string, process) : undefined), [data, process])
}

// elementName returns the name of an element, or its ID if it has no name.
export const elementName = (model: Model | undefined, id: string) => model?.names[id] || id

// canActivate reports whether a process instance modification can activate the element.
export const canActivate = (model: Model, id: string) =>
  !/^(startEvent|boundaryEvent|process|participant)$/.test(model.types[id]) &&
  !model.flows.some((f) => f.to === id && model.types[f.from] === 'eventBasedGateway')
