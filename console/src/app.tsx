import { Component, lazy, type ReactNode, Suspense, useEffect, useRef } from 'react'
import { Redirect, Route, Switch, useLocation, useSearch } from 'wouter'
import { useConnectionState } from './api/live-updates'
import { can } from './api/server-info'
import { useLoginRequired } from './api/session'
import { useTenant } from './api/tenant'
import { CommandPalette } from './components/command-palette'
import { ConfirmationHost } from './components/confirm'
import { FileDropZone } from './components/deploy-dialog'
import { LoadingPage, MessagePage } from './components/message-page'
import { navItemAt, startPage } from './components/navigation'
import { GlobalShortcuts } from './components/shortcuts'
import { Toasts } from './components/toasts'
import { TopBar } from './components/top-bar'
import { resumeExample } from './example/order-example'
import { setPageTranslated, t } from './lib/i18n'
import { usePageTitle } from './lib/page-title'
import { findRedirect } from './lib/redirects'
import { timeZone } from './lib/time-zone'
import Dashboard from './pages/dashboard'
import { Login } from './pages/login'

// These pages are loaded on first use.
const Processes = lazy(() => import('./pages/processes'))
const Process = lazy(() => import('./pages/processes/process'))
const Analytics = lazy(() => import('./pages/analytics'))
const Instances = lazy(() => import('./pages/instances'))
const Instance = lazy(() => import('./pages/instance'))
const Incidents = lazy(() => import('./pages/incidents'))
const Workers = lazy(() => import('./pages/workers'))
const Tasks = lazy(() => import('./pages/tasks'))
const Decisions = lazy(() => import('./pages/decisions'))
const Models = lazy(() => import('./pages/modeler'))
const EditModel = lazy(() => import('./pages/modeler/editor'))
const Admin = lazy(() => import('./pages/admin'))
const Account = lazy(() => import('./pages/admin/account'))
const Batches = lazy(() => import('./pages/batch-operations'))
const Batch = lazy(() => import('./pages/batch-operations/details'))
const Evaluation = lazy(() => import('./pages/decisions/evaluation'))

// isTranslated reports whether the page at a path has translations.
const isTranslated = (pathname: string) => navItemAt(pathname)?.to === '/tasks'

export function App() {
  const isLoginRequired = useLoginRequired()
  const tenant = useTenant()
  const zone = timeZone.useValue()
  const [pathname] = useLocation()
  setPageTranslated(isLoginRequired || isTranslated(pathname))
  usePageTitle(isLoginRequired ? t('Log in') : navItemAt(pathname)?.name, 'area')
  useEffect(() => void resumeExample(), [])
  if (isLoginRequired) return <Login />
  return (
    <>
      <TopBar />
      <Pages key={`${tenant} ${zone}`} />
      <FileDropZone />
      <ConfirmationHost />
      <Toasts />
      <CommandPalette />
      <GlobalShortcuts />
    </>
  )
}

// Pages renders the page or redirect for the current URL.
function Pages() {
  const [pathname] = useLocation()
  const redirect = findRedirect(pathname, useSearch())
  if (pathname === '/' && startPage() !== '/') return <Redirect to={startPage()} replace />
  if (redirect) return <Redirect to={redirect} replace />
  return (
    <ErrorBoundary key={pathname.split('/')[1]}>
      <Suspense fallback={<LoadingPage subject="this page" />}>
        <Switch>
          <Route path="/" component={Dashboard} />
          <Route path="/processes" component={Processes} />
          <Route path="/processes/:id" component={Process} />
          <Route path="/analytics/:id" component={Analytics} />
          <Route path="/analytics">
            <Redirect to="/processes" replace />
          </Route>
          <Route path="/instances" component={Instances} />
          {/* The key resets the page, so a modification plan or dialog never carries over to another instance. */}
          <Route path="/instances/:key">{(params) => <Instance key={params.key} params={params} />}</Route>
          <Route path="/incidents" component={Incidents} />
          {can('searchJobs') && <Route path="/workers" component={Workers} />}
          <Route path="/tasks/:key?" component={Tasks} />
          <Route path="/admin/:area?/:id?" component={Admin} />
          <Route path="/account" component={Account} />
          {can('searchBatchOperations') && <Route path="/batches" component={Batches} />}
          {can('getBatchOperation') && <Route path="/batches/:key" component={Batch} />}
          <Route path="/models" component={Models} />
          <Route path="/models/:id" component={EditModel} />
          <Route path="/decisions" component={Decisions} />
          <Route path="/decisions/instances/:key" component={Evaluation} />
          <Route>
            <MessagePage title={t('Page not found.')} link={['/', t('Dashboard')]}>
              {t('There is no page at {pathname}.', { pathname })}
            </MessagePage>
          </Route>
        </Switch>
      </Suspense>
    </ErrorBoundary>
  )
}

// ErrorPage shows why a page failed. It reloads when a lost connection is restored.
function ErrorPage({ failure }: { failure: Error }) {
  const connection = useConnectionState()
  const wasDisconnected = useRef(false)
  useEffect(() => {
    if (connection === 'lost') wasDisconnected.current = true
    else if (wasDisconnected.current) location.reload()
  }, [connection])
  const isAssetError = /preload|import|module/i.test(failure.message)
  return (
    <MessagePage
      title={t('This page could not be shown.')}
      action={
        <button className="btn" onClick={() => location.reload()}>
          {t('Retry')}
        </button>
      }
    >
      {isAssetError
        ? t('Part of the console failed to load. The server may be unreachable or may have been upgraded.')
        : failure.message}
    </MessagePage>
  )
}

// ErrorBoundary replaces a failed page with ErrorPage and keeps the navigation usable.
class ErrorBoundary extends Component<{ children: ReactNode }, { failure?: Error }> {
  state: { failure?: Error } = {}
  static getDerivedStateFromError = (failure: Error) => ({ failure })
  render() {
    const { failure } = this.state
    return failure ? <ErrorPage failure={failure} /> : this.props.children
  }
}
