import { defineConfig } from 'vite'

// The sources are plain React. These lines put Preact in its place; without them and with react installed, it is React.
const preact = [
  { find: /^react\/jsx-(dev-)?runtime$/, replacement: 'preact/jsx-runtime' },
  { find: /^react-dom\/client$/, replacement: 'preact/compat/client' },
  { find: /^react-dom$/, replacement: 'preact/compat' },
  { find: /^react$/, replacement: 'preact/compat' },
]

const server = process.env.TUTTI_URL ?? 'http://127.0.0.1:8080'

export default defineConfig({
  base: './', // resolved against <base href>
  resolve: { alias: preact },
  build: {
    assetsInlineLimit: 0, // the policy loads fonts and pictures from this server only
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1000,
    rolldownOptions: { checks: { moduleLevelDirective: false } },
  },
  server: { proxy: { '/v2': server, '/console': server } },
})
