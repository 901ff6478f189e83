import { useEffect, useMemo, useRef, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { parseModel } from '../../api/process-model'
import { useApi } from '../../api/query'
import { can, serverInfo } from '../../api/server-info'
import { validateResources } from '../../api/simulation'
import { confirmAction } from '../../components/confirm'
import { DeployDialog } from '../../components/deploy-dialog'
import { fitToViewport } from '../../components/diagram'
import { ExpressionDialog } from '../../components/expression-dialog'
import { MessagePage } from '../../components/message-page'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { downloadFile } from '../../lib/download'
import { toJson } from '../../lib/json'
import { type Autosave, startAutosave } from './autosave'
import { createModeler, type Editor, emptyProcessXml } from './modeler'
import { Simulation } from './simulation'
import './modeler.css'

// EditModel is the BPMN editor page. The draft stays in local storage until it is deployed.
export default function EditModel({ params }: { params: { id: string } }) {
  const id = decodeURIComponent(params.id)
  const [, navigate] = useLocation()
  const isNew = id === 'new'
  const tenant = new URLSearchParams(useSearch()).get('tenant') ?? undefined
  const draftKey = `model-${id}${tenant ? `?tenant=${tenant}` : ''}`
  const latest = useApi(
    'searchProcessDefinitions',
    { body: { filter: { processDefinitionId: id, tenantId: tenant, isLatestVersion: true }, page: { limit: 1 } } },
    { enabled: !isNew, discardPrevious: true },
  ).data?.items
  const deployed = latest?.[0]
  const xml = useApi(
    'getProcessDefinitionXML',
    { path: { processDefinitionKey: deployed?.processDefinitionKey ?? '' } },
    { enabled: !!deployed, immutable: true, discardPrevious: true },
  ).data as unknown as string | undefined
  const [draft, setDraft] = useState(() => localStorage.getItem(draftKey))
  const [problems, setProblems] = useState('')
  const [deploying, setDeploying] = useState<File[]>()
  const [isSimulating, setSimulating] = useState(false)
  const [isEvaluating, setEvaluating] = useState(false)
  const [markers, setMarkers] = useState<Record<string, string>>({})
  const canvas = useRef<HTMLDivElement>(null)
  const panel = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const autosave = useRef<Autosave>(undefined)
  const initialXml = isNew ? emptyProcessXml('process-' + Math.random().toString(36).slice(2, 8)) : xml
  const ready = !!initialXml
  const current = draft ?? initialXml ?? ''
  const model = useMemo(() => (current ? parseModel(current, id) : undefined), [current])
  const file = (text = draft ?? initialXml!) =>
    new File([text], deployed?.resourceName ?? `${model?.process ?? id}.bpmn`)

  useEffect(() => {
    if (!ready) return
    const modeler = createModeler(canvas.current!, panel.current!)
    editor.current = modeler
    let isDisposed = false
    void document.fonts.ready
      .then(() => modeler.importXML(draft ?? initialXml!))
      .then(() => {
        fitToViewport(modeler, 110) // leaves space for the tool palette
        if (!isDisposed) autosave.current = startAutosave(modeler, draftKey, (text) => isDisposed || setDraft(text))
      })
      .catch((e: Error) => setProblems(e.message))
    return () => {
      isDisposed = true
      void autosave.current?.flush()
      autosave.current?.dispose()
      modeler.destroy()
    }
  }, [ready, draftKey])

  useEffect(() => {
    if (!current) return
    let isDisposed = false
    void validateResources([file()]).then((text) => !isDisposed && setProblems(text ?? ''))
    return () => {
      isDisposed = true
    }
  }, [current])

  const invalidElements = useMemo(
    () => Object.keys(model?.types ?? {}).filter((e) => problems.includes(`"${e}"`)),
    [problems, model],
  )
  useMarkers(
    editor.current,
    { ...markers, ...Object.fromEntries(invalidElements.map((e) => [e, 'has-error'])) },
    current,
  )

  useEffect(() => {
    if (!editor.current) return
    ;(editor.current.get('canvas') as unknown as { resized(): void }).resized()
    fitToViewport(editor.current, 110)
  }, [isSimulating])

  const currentFile = async () => file(await autosave.current?.flush())
  const save = async () => downloadFile(await currentFile())
  const confirmDiscard = () =>
    confirmAction({ action: 'Discard draft', effect: 'Changes that are not deployed will be lost.', run: discardDraft })
  const discardDraft = () => {
    autosave.current?.dispose()
    localStorage.removeItem(draftKey)
    location.reload()
  }
  if (latest && !deployed && !draft)
    return (
      <MessagePage title={`Process ${id} not found.`} link={['/models', 'Modeler']}>
        It was never deployed here.
      </MessagePage>
    )
  return (
    <>
      <main className="editor">
        <div className="title flex-row">
          <div className="grow">
            <p className="truncate muted">
              <Link href="/models">Modeler</Link> / {deployed?.resourceName ?? 'new'}
              {deployed && `, ${draft ? 'changed since' : ''} version ${deployed.version}`}
            </p>
            <h1 className="truncate">
              {model?.title || id}
              {draft && ', draft'}
            </h1>
          </div>
          {draft && (
            <button className="btn plain" onClick={confirmDiscard}>
              Discard
            </button>
          )}
          {can('evaluateExpression') && (
            <button className="btn" onClick={() => setEvaluating(true)}>
              Evaluate expression
            </button>
          )}
          <button className="btn" onClick={save} disabled={!ready}>
            Save file
          </button>
          {serverInfo.simulations && !isSimulating && (
            <button
              className="btn"
              disabled={!!problems || !ready}
              onClick={async () => {
                await currentFile()
                setSimulating(true)
              }}
            >
              Simulate
            </button>
          )}
          <button
            className="btn primary"
            disabled={!!problems || !ready}
            onClick={async () => setDeploying([await currentFile()])}
          >
            {deployed ? `Deploy as version ${deployed.version + 1}` : 'Deploy'}
          </button>
        </div>
        <div className="card canvas">
          <div className="diagram-container" ref={canvas} role="group" aria-label="Diagram" />
        </div>
        <div className="card properties">
          {problems && (
            <div className="validation-errors">
              <h2>Validation errors</h2>
              <pre className="error-message">{problems}</pre>
            </div>
          )}
          {/* The key keeps Preact from reusing this div, which the modeler fills, for the errors. */}
          <div key="panel" className="panel" ref={panel} />
        </div>
      </main>
      {isSimulating && model ? (
        <Simulation
          file={file()}
          model={model}
          onMarkers={setMarkers}
          onClose={() => {
            setSimulating(false)
            setMarkers({})
          }}
        />
      ) : (
        <Timeline>
          <ActivityStrip process={deployed?.processDefinitionId} tenant={deployed?.tenantId} />
        </Timeline>
      )}
      {isEvaluating && <ExpressionDialog process={id} onClose={() => setEvaluating(false)} />}
      {deploying && (
        <DeployDialog
          files={deploying}
          onClose={() => {
            setDeploying(undefined)
            if (isNew) navigate('/models')
          }}
          onDeployed={() => {
            localStorage.removeItem(draftKey)
            setDraft(null)
          }}
        />
      )}
    </>
  )
}

// useMarkers applies CSS classes to the editor's diagram elements by ID.
function useMarkers(editor: Editor | undefined, markers: Record<string, string>, drawing: string) {
  const text = toJson(markers)
  useEffect(() => {
    if (!editor) return
    const canvas = editor.get('canvas') as unknown as {
      addMarker(id: string, mark: string): void
      removeMarker(id: string, mark: string): void
    }
    const registry = editor.get('elementRegistry') as unknown as { get(id: string): unknown }
    const applied = Object.entries(markers).filter(([id, mark]) => mark && registry.get(id))
    for (const [id, mark] of applied) canvas.addMarker(id, mark)
    return () => {
      for (const [id, mark] of applied) if (registry.get(id)) canvas.removeMarker(id, mark)
    }
  }, [editor, text, drawing])
}
