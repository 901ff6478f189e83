import { useState } from 'react'
import { useLocation } from 'wouter'
import { serverInfo } from '../../api/server-info'
import { isLoggedIn } from '../../api/session'
import { pickFilesToDeploy } from '../../components/deploy-dialog'
import { Tabs } from '../../components/tabs'
import { ActivityStrip, Timeline } from '../../components/timeline'
import { startExample } from '../../example/order-example'
import { notify } from '../../lib/toasts'
import { type Language, workerSnippets } from './worker-snippets'

// FirstRun is the dashboard of a cluster without deployments.
export function FirstRun() {
  const [, navigate] = useLocation()
  const [busy, setBusy] = useState(false)
  const runExample = async () => {
    setBusy(true)
    try {
      navigate(`/instances/${await startExample()}`)
    } catch (failure) {
      notify((failure as Error).message, 'error')
      setBusy(false)
    }
  }
  return (
    <>
      <main className="first-run">
        <section>
          <h1>No processes yet.</h1>
          <p className="lead">
            Deploy a model to start your first process instance. Everything on this page works without a network
            {isLoggedIn() ? '' : ' or an account'}.
          </p>
          <div className="drop">
            <div className="grow">
              <b>Drop BPMN, DMN or form files anywhere</b>
              <span className="muted">Files are validated first and deployed after you confirm.</span>
            </div>
            <button className="btn" onClick={pickFilesToDeploy}>
              Select files
            </button>
          </div>
          <div className="or">
            <button className="btn primary" onClick={runExample} disabled={busy}>
              Run the order example
            </button>
            <span>deploys it, starts orders and simulates the workers</span>
          </div>
        </section>
        <WorkerSnippet />
      </main>
      <Timeline>
        <div className="timeline-rows placeholder">
          <p>
            <b>Process activity appears here</b>One row per process
            <br />
            for the last hour.
          </p>
          <TimelinePlaceholder />
          <ul>
            <li className="ok">
              <i />
              Cluster ready
            </li>
            <li>
              <i />
              Deploy a model
            </li>
            <li>
              <i />
              Start an instance
            </li>
            <li>
              <i />
              Connect a worker
            </li>
          </ul>
        </div>
        <ActivityStrip
          right={
            <>
              <span>{serverInfo.data ? `Data in ${serverInfo.data}` : serverInfo.version && 'Data in memory'}</span>
              <span>1 node</span>
            </>
          }
        />
      </Timeline>
    </>
  )
}

function WorkerSnippet() {
  const [language, setLanguage] = useState<Language>('Go')
  const copy = async () => {
    await navigator.clipboard.writeText(
      workerSnippets[language].map((part) => (typeof part === 'string' ? part : part[1])).join(''),
    )
    notify('Copied.')
  }
  return (
    <section className="right">
      <h2>Connect a worker</h2>
      <p>
        Service tasks wait for your code. No worker is connected.
        {isLoggedIn() && (
          <>
            {' '}
            It needs a user of its own: the clients read CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.
          </>
        )}
      </p>
      <div className="code">
        <Tabs
          label="Language"
          tabs={Object.keys(workerSnippets)}
          selected={language}
          onSelect={(l) => setLanguage(l as Language)}
        >
          <button onClick={copy}>Copy</button>
        </Tabs>
        <pre tabIndex={0}>
          {workerSnippets[language].map((part, i) =>
            typeof part === 'string' ? (
              part
            ) : (
              <i key={i} className={part[0]}>
                {part[1]}
              </i>
            ),
          )}
        </pre>
      </div>
    </section>
  )
}

// TimelinePlaceholder is a static illustration of the timeline.
function TimelinePlaceholder() {
  const rows = [0, 1, 2].map((row) =>
    Array.from({ length: 117 }, (_, i) => {
      const height = (11 - row * 3) * (0.35 + 0.65 * Math.abs(Math.sin(i * 1.7 + row) * Math.cos(i * 0.31 + row * 2)))
      return `M${28 + i * 8} ${15 + row * 30}v-${height.toFixed(1)}`
    }).join(''),
  )
  const few = [100, 188, 276, 380, 412, 444, 492, 516, 524, 532, 556, 612, 628, 892, 924, 932]
    .map((x) => `M${x} 105v-8`)
    .join('')
  const burst = Array.from({ length: 9 }, (_, i) => `M${652 + i * 8} 135v-9`).join('')
  return (
    <svg viewBox="0 0 960 150" width="100%" height="150" preserveAspectRatio="none" aria-hidden="true">
      <defs>
        <linearGradient id="coming" gradientUnits="userSpaceOnUse" x1="0" x2="960">
          <stop stopColor="#45d0b5" stopOpacity="0" />
          <stop offset="1" stopColor="#45d0b5" stopOpacity=".3" />
        </linearGradient>
      </defs>
      <path d="M0 15H960M0 45H960M0 75H960M0 105H960M0 135H960" stroke="var(--frame-line)" />
      <path d={rows.join('') + few + burst} stroke="url(#coming)" strokeWidth="3.400" />
      <path d="M959 0v150" stroke="var(--now)" strokeWidth="2" />
    </svg>
  )
}
