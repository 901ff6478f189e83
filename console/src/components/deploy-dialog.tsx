import { useEffect, useLayoutEffect, useState } from 'react'
import { type DeployedProcess, deploy, inspectFile, type ResourceFile } from '../api/deployments'
import { refetchLiveQueries } from '../api/query'
import { can } from '../api/server-info'
import { validateResources } from '../api/simulation'
import { showsMultipleTenants } from '../api/tenant'
import { Dialog } from './dialog'
import { StartDialog } from './start-dialog'
import { TenantSelect } from './tenant-select'

// describeResource returns a file's problem, its kind or, for a process, the effect of deploying it.
const describeResource = (d: ResourceFile) => {
  if (d.problem) return d.problem
  if (d.kind === 'other') return 'generic resource'
  if (d.kind !== 'process') return d.kind
  if (!d.deployedVersion) return 'new process'
  return d.isUnchanged ? `the same as version ${d.deployedVersion}` : `becomes version ${d.deployedVersion + 1}`
}

// DeployDialog validates files and deploys them after confirmation.
export function DeployDialog({
  files,
  tenant: initialTenant = '',
  onClose,
  onDeployed,
}: {
  files: File[]
  tenant?: string
  onClose: () => void
  onDeployed?: () => void
}) {
  const [resources, setResources] = useState<ResourceFile[]>()
  const [errorText, setErrorText] = useState('')
  const [warnings, setWarnings] = useState<string[]>([])
  const [invalid, setInvalid] = useState(false)
  const [busy, setBusy] = useState(false)
  const [tenant, setTenant] = useState(initialTenant)
  const [done, setDone] = useState<DeployedProcess[]>()
  const [starting, setStarting] = useState<DeployedProcess>()
  useEffect(() => {
    let isDisposed = false
    Promise.all(files.map((f) => inspectFile(f, tenant)))
      .then(async (results) => {
        const problems = await validateResources(files, (found) => isDisposed || setWarnings(found))
        if (isDisposed) return // the files or the tenant changed during validation
        setErrorText(problems ?? '')
        setInvalid(!!problems)
        setResources(results)
      })
      .catch((e: Error) => isDisposed || setErrorText(e.message))
    return () => {
      isDisposed = true
    }
  }, [files, tenant])

  if (starting)
    return (
      <StartDialog process={starting.id} definition={starting.key} tenant={tenant || undefined} onClose={onClose} />
    )
  const submit = async () => {
    setBusy(true)
    setErrorText('')
    try {
      setDone(await deploy(files, undefined, tenant, setWarnings))
      onDeployed?.()
      await refetchLiveQueries()
    } catch (failure) {
      setErrorText((failure as Error).message)
    }
    setBusy(false)
  }
  const name = (id: string) => resources?.find((d) => d.id === id)?.name ?? id
  return (
    <Dialog title={done ? 'Deployed' : 'Deploy these files'} onClose={onClose}>
      <ul className="item-list">
        {!done &&
          resources?.map((d) => (
            <li key={d.file.name}>
              <span className="grow truncate">
                <b>{d.name}</b> <span className="faint">{d.name !== d.file.name && d.file.name}</span>
              </span>
              <span className={d.problem ? 'error' : 'muted'}>{describeResource(d)}</span>
            </li>
          ))}
        {done?.map((d) => (
          <li key={d.key}>
            <span className="grow truncate">
              <b>{name(d.id)}</b> <span className="faint">version {d.version}</span>
            </span>
            <button className="btn small" onClick={() => setStarting(d)}>
              Start
            </button>
          </li>
        ))}
      </ul>
      {!done && <TenantSelect value={tenant} onChange={setTenant} />}
      {warnings.length > 0 && (
        <pre className="error-message warnings" role="status" aria-label="Warnings">
          {warnings.map((w) => `Warning: ${w}`).join('\n')}
        </pre>
      )}
      {errorText && <pre className="error-message">{errorText}</pre>}
      <div className="dialog-actions">
        {done ? (
          <>
            {done.length > 0 && (
              <button className="btn primary" autoFocus onClick={() => setStarting(done[0])}>
                Start {name(done[0].id)}
              </button>
            )}
            <button className="btn" onClick={onClose}>
              Close
            </button>
          </>
        ) : (
          <>
            <button
              className="btn primary"
              autoFocus
              disabled={
                !resources || busy || invalid || (showsMultipleTenants() && !tenant) || resources.some((d) => d.problem)
              }
              onClick={submit}
            >
              Deploy
            </button>
            <button className="btn" onClick={onClose}>
              Cancel
            </button>
          </>
        )}
      </div>
    </Dialog>
  )
}

// pickFiles opens the browser's file picker.
export function pickFiles(onPicked: (files: File[]) => void) {
  const input = document.createElement('input')
  input.type = 'file'
  input.multiple = true
  input.accept = '.bpmn,.dmn,.form,.xml'
  input.onchange = () => input.files?.length && onPicked([...input.files])
  input.click()
}

// FileDropZone opens DeployDialog for files that are dropped anywhere on the page.
export function FileDropZone() {
  const [files, setFiles] = useState<File[]>()
  const [over, setOver] = useState(false)
  useLayoutEffect(() => {
    const hasFiles = (e: DragEvent) => can('createDeployment') && e.dataTransfer?.types.includes('Files')
    const enter = (e: DragEvent) => {
      if (!hasFiles(e)) return
      e.preventDefault()
      setOver(true)
    }
    const leave = (e: DragEvent) => !e.relatedTarget && setOver(false)
    const drop = (e: DragEvent) => {
      if (!hasFiles(e)) return
      e.preventDefault()
      setOver(false)
      setFiles([...e.dataTransfer!.files])
    }
    const onPicked = (e: Event) => setFiles((e as CustomEvent<File[]>).detail)
    window.addEventListener('dragover', enter)
    window.addEventListener('dragleave', leave)
    window.addEventListener('drop', drop)
    window.addEventListener('tutti-files', onPicked)
    return () => {
      window.removeEventListener('dragover', enter)
      window.removeEventListener('dragleave', leave)
      window.removeEventListener('drop', drop)
      window.removeEventListener('tutti-files', onPicked)
    }
  }, [])
  return (
    <>
      {over && <div className="drop-here">Drop to validate and deploy</div>}
      {files && <DeployDialog files={files} onClose={() => setFiles(undefined)} />}
    </>
  )
}

export const pickFilesToDeploy = () =>
  pickFiles((files) => window.dispatchEvent(new CustomEvent('tutti-files', { detail: files })))
