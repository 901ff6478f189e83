import { useEffect, useMemo, useRef, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { can, facts } from '../../api/facts'
import { toJson } from '../../api/json'
import { parseModel } from '../../api/model'
import { useAsk } from '../../api/query'
import { check } from '../../api/stage'
import { confirmAction } from '../../parts/confirm'
import { Deploy } from '../../parts/deploy'
import { fit } from '../../parts/diagram'
import { Expression } from '../../parts/expression'
import { Score, Strip } from '../../parts/score'
import { type Keeper, keep } from './draft'
import { type Editor, blank, modeler } from './modeler'
import { Rehearsal } from './rehearsal'
import './models.css'

// EditModel edits a process in the browser. The draft stays here until it is deployed.
export default function EditModel({ params }: { params: { id: string } }) {
  const id = decodeURIComponent(params.id)
  const [, go] = useLocation()
  const isNew = id === 'new'
  const tenant = new URLSearchParams(useSearch()).get('tenant') ?? undefined // as several can have a process of this id
  const own = `model-${id}${tenant ? `?tenant=${tenant}` : ''}`
  const latest = useAsk('searchProcessDefinitions', { body: { filter: { processDefinitionId: id, tenantId: tenant, isLatestVersion: true }, page: { limit: 1 } } }, { when: !isNew, afresh: true }).data?.items
  const deployed = latest?.[0]
  const xml = useAsk('getProcessDefinitionXML', { path: { processDefinitionKey: deployed?.processDefinitionKey ?? '' } }, { when: !!deployed, fixed: true, afresh: true }).data as unknown as string | undefined
  const [draft, setDraft] = useState(() => localStorage.getItem(own))
  const [problems, setProblems] = useState('')
  const [deploying, setDeploying] = useState<File[]>()
  const [playing, play] = useState(false)
  const [trying, setTrying] = useState(false)
  const [marks, setMarks] = useState<Record<string, string>>({})
  const canvas = useRef<HTMLDivElement>(null)
  const panel = useRef<HTMLDivElement>(null)
  const editor = useRef<Editor>(undefined)
  const keeper = useRef<Keeper>(undefined)
  const from = isNew ? blank('process-' + Math.random().toString(36).slice(2, 8)) : xml
  const ready = !!from
  const now = draft ?? from ?? ''
  const model = useMemo(() => (now ? parseModel(now, id) : undefined), [now])
  const file = (text = draft ?? from!) => new File([text], deployed?.resourceName ?? `${model?.process ?? id}.bpmn`)

  useEffect(() => {
    if (!ready) return
    const made = modeler(canvas.current!, panel.current!)
    editor.current = made
    let gone = false
    void document.fonts.ready.then(() => made.importXML(draft ?? from!)).then(() => {
      fit(made as never, 110) // the tools stand on the left
      if (!gone) keeper.current = keep(made, own, (text) => gone || setDraft(text))
    }).catch((e: Error) => setProblems(e.message))
    return () => {
      gone = true
      void keeper.current?.write()
      keeper.current?.end()
      made.destroy()
    }
  }, [ready, own])

  useEffect(() => {
    if (!now) return
    let gone = false
    void check([file()]).then((text) => !gone && setProblems(text ?? ''))
    return () => void (gone = true)
  }, [now])

  const wrong = useMemo(() => Object.keys(model?.types ?? {}).filter((e) => problems.includes(`"${e}"`)), [problems, model])
  useMarks(editor.current, { ...marks, ...Object.fromEntries(wrong.map((e) => [e, 'bad'])) }, now)

  useEffect(() => {
    if (!editor.current) return
    ;(editor.current.get('canvas') as never as { resized(): void }).resized()
    fit(editor.current as never, 110)
  }, [playing])

  const written = async () => file(await keeper.current?.write())
  const save = async () => {
    const link = document.createElement('a')
    const now = await written()
    link.href = URL.createObjectURL(now)
    link.download = now.name
    link.click()
    URL.revokeObjectURL(link.href)
  }
  const confirmDiscard = () =>
    confirmAction({ action: 'Discard draft', effect: 'Changes that are not deployed will be lost.', run: forget })
  const forget = () => {
    keeper.current?.end()
    localStorage.removeItem(own)
    location.reload()
  }
  if (latest && !deployed && !draft) return <><main className="failed"><h1>No process has the id {id}.</h1><p>It was never deployed here.</p><Link className="btn" href="/models">Models</Link></main><Score><Strip /></Score></>
  return (
    <>
      <main className="editor">
        <div className="title between">
          <div className="grow">
            <p className="cut quiet"><Link href="/models">Models</Link> / {deployed?.resourceName ?? 'new'}{deployed && `, ${draft ? 'changed since' : ''} version ${deployed.version}`}</p>
            <h1 className="cut">{model?.title || id}{draft && ', draft'}</h1>
          </div>
          {draft && <button className="btn plain" onClick={confirmDiscard}>Discard</button>}
          {can('evaluateExpression') && <button className="btn" onClick={() => setTrying(true)}>Try an expression</button>}
          <button className="btn" onClick={save} disabled={!ready}>Save file</button>
          {facts.rehearsals && !playing && <button className="btn" disabled={!!problems || !ready} onClick={async () => (await written(), play(true))}>Rehearse</button>}
          <button className="btn main" disabled={!!problems || !ready} onClick={async () => setDeploying([await written()])}>{deployed ? `Deploy as version ${deployed.version + 1}` : 'Deploy'}</button>
        </div>
        <div className="sheet canvas"><div className="drawing" ref={canvas} role="group" aria-label="Diagram" /></div>
        <div className="sheet properties">
          {problems && <div className="before"><h2>Before you deploy</h2><pre className="refused">{problems}</pre></div>}
          <div className="panel" ref={panel} />
        </div>
      </main>
      {playing && model ? <Rehearsal file={file()} model={model} onMarks={setMarks} onClose={() => (play(false), setMarks({}))} /> : <Score><Strip process={deployed?.processDefinitionId} tenant={deployed?.tenantId} /></Score>}
      {trying && <Expression process={id} onClose={() => setTrying(false)} />}
      {deploying && <Deploy files={deploying} onClose={() => (setDeploying(undefined), !isNew || go('/models'))} onDeployed={() => (localStorage.removeItem(own), setDraft(null))} />}
    </>
  )
}

function useMarks(editor: Editor | undefined, marks: Record<string, string>, drawing: string) {
  const text = toJson(marks)
  useEffect(() => {
    if (!editor) return
    const canvas = editor.get('canvas') as never as { addMarker(id: string, mark: string): void; removeMarker(id: string, mark: string): void }
    const registry = editor.get('elementRegistry') as never as { get(id: string): unknown }
    const put = Object.entries(marks).filter(([id, mark]) => mark && registry.get(id))
    put.forEach(([id, mark]) => canvas.addMarker(id, mark))
    return () => put.forEach(([id, mark]) => registry.get(id) && canvas.removeMarker(id, mark))
  }, [editor, text, drawing])
}
