import { Router } from 'wouter'
import { basePath } from './lib/base-path'
import '@fontsource-variable/hanken-grotesk/index.css'
import '@fontsource-variable/geist-mono/index.css'
import './styles/tokens.css'
import './styles/components.css'
import './styles/list.css'
import { QueryClientProvider } from '@tanstack/react-query'
import { createRoot } from 'react-dom/client'
import { startLiveUpdates } from './api/live-updates'
import { queryClient } from './api/query'
import { loadServerInfo } from './api/server-info'
import { App } from './app'
import { useRouterLocation, useRouterSearch } from './lib/router-location'

await loadServerInfo()
startLiveUpdates()
createRoot(document.getElementById('app')!).render(
  <QueryClientProvider client={queryClient}>
    <Router base={basePath} hook={useRouterLocation} searchHook={useRouterSearch}>
      <App />
    </Router>
  </QueryClientProvider>,
)
