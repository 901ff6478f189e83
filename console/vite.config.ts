import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin } from 'vite'

// The sources are plain React. These lines put Preact in its place; without them and with react installed, it is React.
const preact = [
  { find: /^react\/jsx-(dev-)?runtime$/, replacement: 'preact/jsx-runtime' },
  { find: /^react-dom\/client$/, replacement: 'preact/compat/client' },
  { find: /^react-dom$/, replacement: 'preact/compat' },
  { find: /^react$/, replacement: 'preact/compat' },
]

// The modeler's menus render with the Preact 10 of diagram-js-ui, but create their nodes with htm, which npm installs
// next to Preact 11. Preact 10 skips the nodes of Preact 11, so htm must import the same copy as diagram-js-ui.
const menuPackage = fileURLToPath(new URL('node_modules/@bpmn-io/diagram-js-ui/package.json', import.meta.url))
const menuPreact: Plugin = {
  name: 'menu-preact',
  enforce: 'pre',
  resolveId(source, importer, options) {
    if (source === 'preact' && importer?.includes('/htm/preact/')) return this.resolve(source, menuPackage, options)
  },
}

const server = process.env.TUTTI_URL ?? 'http://127.0.0.1:8080'

export default defineConfig({
  base: './', // resolved against <base href>
  resolve: { alias: preact },
  plugins: [menuPreact],
  optimizeDeps: { rolldownOptions: { plugins: [menuPreact] } },
  build: {
    assetsInlineLimit: 0, // the policy loads fonts and pictures from this server only
    modulePreload: { polyfill: false },
    chunkSizeWarningLimit: 1000,
    rolldownOptions: { checks: { moduleLevelDirective: false } },
  },
  server: { proxy: { '/v2': server, '/tutti/v1': server, '/console': server } },
})
