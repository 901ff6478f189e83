import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import ts from 'typescript'
import { t } from '../../src/lib/i18n.ts'

const root = new URL('../../src/', import.meta.url)
const read = (file) => readFileSync(new URL(file, root), 'utf8')
const german = JSON.parse(read('locales/de.json'))
const sources = readdirSync(root, { recursive: true }).filter((file) => /(?<!\.d)\.tsx?$/.test(file))

test('every message of the console and of form-js has a German translation', () => {
  const messages = [...sources, '../node_modules/@bpmn-io/form-js-viewer/dist/index.es.js'].flatMap((file) =>
    [
      ...read(file)
        .replace(/^ \*.*/gm, '')
        .matchAll(/\bt(?:ranslate)?\(\s*(['"])(.+?)\1/g),
    ].map((match) => match[2]),
  )
  assert.ok(messages.includes('Assign to me') && messages.includes('Field is required.'))
  assert.deepEqual(
    messages.filter((message) => !german[message]),
    [],
  )
})

test('translations keep the placeholders, except those that hold English nouns', () => {
  const placeholders = (text) => (text.match(/\{.*?\}/g) ?? []).sort()
  for (const [message, translation] of Object.entries(german)) {
    assert.deepEqual(placeholders(translation), placeholders(message.replace(/\{(subject|noun)\}/, '')), message)
  }
})

test('the task, login and user menu components have no untranslated text', () => {
  const literal = /[^=]>\s*[A-Z][a-z]+\b(?<!Tutti)[\w ,.]*\s*<\/|\b(label|title|placeholder)="\w.*/g
  const files = sources.filter((file) => /^pages\/(tasks|login)|user-menu/.test(file))
  assert.deepEqual(
    files.flatMap((file) => read(file).match(literal) ?? []),
    [],
  )
})

test('values are inserted literally, and counts select the plural', () => {
  assert.equal(t('Remove {name}', { name: '<a> {name} $& $t(x)' }), 'Remove <a> {name} $& $t(x)')
  assert.equal(t('{count, number} tasks', { count: 1 }), '1 task')
  assert.equal(t('{count, number} tasks', { count: 1200 }), '1,200 tasks')
})

test('shared modules translate while they render, because the language depends on the page', () => {
  const translatesOnLoad = (node) =>
    !ts.isFunctionLike(node) &&
    ((ts.isCallExpression(node) && node.expression.text === 't') || ts.forEachChild(node, translatesOnLoad))
  const shared = sources.filter((file) => !/^(pages\/tasks|api\/task-filter)/.test(file))
  assert.deepEqual(
    shared.filter((file) => translatesOnLoad(ts.createSourceFile(file, read(file), ts.ScriptTarget.Latest))),
    [],
  )
})
