import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'

const root = new URL('../../src/', import.meta.url)
const filesMatching = (pattern, directory = '') =>
  readdirSync(root, { recursive: true }).filter(
    (file) =>
      file.startsWith(directory) &&
      /(?<!\.d)\.tsx?$/.test(file) &&
      pattern.test(readFileSync(new URL(file, root), 'utf8')),
  )

test('no source file uses the built-in JSON functions, which round numbers', () => {
  assert.deepEqual(filesMatching(/JSON\.(parse|stringify)\(|\.json\(\)/), [])
})

test('no source file casts to never', () => {
  assert.deepEqual(filesMatching(/\bas never\b/), [])
})

test('imports go from pages to components to api to lib', () => {
  assert.deepEqual(filesMatching(/\.\.\/pages\//, 'components'), [])
  assert.deepEqual(filesMatching(/\.\.\/(pages|components)\//, 'api'), [])
  assert.deepEqual(filesMatching(/\.\.\/(pages|components|api)\//, 'lib'), [])
})

test('only lib/clock.ts reads the clock of the browser', () => {
  assert.deepEqual(filesMatching(/Date\.now|new Date\(\)/), ['lib/clock.ts'])
})

test('no request or link bypasses the base path', () => {
  assert.deepEqual(filesMatching(/(?<!query\.)\bfetch\(/), ['api/session.ts'])
  assert.deepEqual(filesMatching(/<a\s[^>]*href=\{?["'`]\//), [])
})
