import { Component, type ReactNode, Suspense, lazy, useEffect, useRef } from 'react'
import { Link, Redirect, Route, Switch, useLocation, useSearch } from 'wouter'
import { can } from './api/facts'
import { lead } from './api/former'
import { useLine } from './api/live'
import { useLogin } from './api/login'
import { useTenant } from './api/tenant'
import { goOn } from './example/play'
import Home from './pages/home'
import { Login } from './pages/login'
import { Bar } from './parts/bar'
import { ConfirmationDialog } from './parts/confirm'
import { Drop } from './parts/deploy'
import { Keys } from './parts/keys'
import { Notices } from './parts/notice'
import { Palette } from './parts/palette'
import { Score, Strip } from './parts/score'

const Processes = lazy(() => import('./pages/processes'))
const Process = lazy(() => import('./pages/processes/process'))
const Instances = lazy(() => import('./pages/instances'))
const Instance = lazy(() => import('./pages/instance'))
const Incidents = lazy(() => import('./pages/incidents'))
const Tasks = lazy(() => import('./pages/tasks'))
const Decisions = lazy(() => import('./pages/decisions'))
const Models = lazy(() => import('./pages/models'))
const EditModel = lazy(() => import('./pages/models/editor'))
const Admin = lazy(() => import('./pages/admin'))
const Batches = lazy(() => import('./pages/batches'))
const Batch = lazy(() => import('./pages/batches/batch'))
const Evaluation = lazy(() => import('./pages/decisions/evaluation'))

export function App() {
  const locked = useLogin()
  const tenant = useTenant()
  useEffect(() => void goOn(), [])
  if (locked) return <Login />
  return (
    <>
      <Bar />
      <Pages key={tenant} />
      <Drop />
      <ConfirmationDialog />
      <Notices />
      <Palette />
      <Keys />
    </>
  )
}

function Pages() {
  const [here] = useLocation()
  const now = lead(here, useSearch())
  if (now) return <Redirect to={now} replace />
  return (
    <Shield key={here.split('/')[1]}>
      <Suspense fallback={<Waiting />}>
        <Switch>
          <Route path="/" component={Home} />
          <Route path="/processes" component={Processes} />
          <Route path="/processes/:id" component={Process} />
          <Route path="/instances" component={Instances} />
          {/* The key resets the page, so a modification plan or dialog never carries over to another instance. */}
          <Route path="/instances/:key">{(params) => <Instance key={params.key} params={params} />}</Route>
          <Route path="/incidents" component={Incidents} />
          <Route path="/tasks/:key?" component={Tasks} />
          <Route path="/admin/:area?/:id?" component={Admin} />
          {can('searchBatchOperations') && <Route path="/batches" component={Batches} />}
          {can('getBatchOperation') && <Route path="/batches/:key" component={Batch} />}
          <Route path="/models" component={Models} />
          <Route path="/models/:id" component={EditModel} />
          <Route path="/decisions" component={Decisions} />
          <Route path="/decisions/instances/:key" component={Evaluation} />
          <Route>
            <Plain title="There is no such page.">Nothing of this console has the address {here}.</Plain>
          </Route>
        </Switch>
      </Suspense>
    </Shield>
  )
}

const Waiting = () => (
  <>
    <main />
    <Score><Strip /></Score>
  </>
)

function Plain({ title, children, way }: { title: string; children: ReactNode; way?: ReactNode }) {
  return (
    <>
      <main className="failed">
        <h1>{title}</h1>
        <p>{children}</p>
        {way ?? <Link className="btn" href="/">Home</Link>}
      </main>
      <Score><Strip /></Score>
    </>
  )
}

// Failed says why a page is not there. When the server was away and is back, the page comes by itself.
function Failed({ failure }: { failure: Error }) {
  const line = useLine()
  const away = useRef(false)
  useEffect(() => {
    if (line === 'lost') away.current = true
    else if (away.current) location.reload()
  }, [line])
  const missing = /preload|import|module/i.test(failure.message) // of the page's own files
  return (
    <Plain title="This page could not be shown." way={<button className="btn" onClick={() => location.reload()}>Try again</button>}>
      {missing ? 'A part of it did not come. The server may be away, or it is of another version than this page.' : failure.message}
    </Plain>
  )
}

// Shield keeps the frame when a page fails, and says why it did.
class Shield extends Component<{ children: ReactNode }, { failure?: Error }> {
  state: { failure?: Error } = {}
  static getDerivedStateFromError = (failure: Error) => ({ failure })
  render() {
    const { failure } = this.state
    return failure ? <Failed failure={failure} /> : this.props.children
  }
}
