import assert from 'node:assert/strict'
import { test } from 'node:test'
import { changedInputs, FormEdits } from '../../src/components/form/edits.ts'

test('defaults fill missing values and never replace existing ones', () => {
  const fields = [
    { path: ['order', 'note'], value: 'default' },
    { path: ['zip'], value: '1' },
    { path: ['approved'], value: false },
  ]
  assert.deepEqual(new FormEdits({ order: null, zip: 1, unbound: 2 }).merge(fields, []), {
    order: null,
    zip: 1,
    approved: false,
  })
})

test('an edit of a field that is now hidden is not submitted', () => {
  const edits = new FormEdits({ order: { a: 1, b: 2 } })
  edits.setValue(['order', 'a'], 9)
  assert.deepEqual(edits.merge([{ path: ['order', 'b'], value: 2 }], []), { order: { a: 1, b: 2 } })
})

test('edits in nested lists follow their row when an earlier row is removed', () => {
  const edits = new FormEdits({ rows: [{ id: 1 }, { id: 2, parts: [{ sku: 'A' }, { sku: 'B' }] }] })
  edits.setValue(['rows', 0, 'id'], 7)
  edits.setValue(['rows', 1, 'parts', 1, 'n'], 5)
  edits.removeRow(['rows', 1, 'parts'], 0)
  edits.removeRow(['rows'], 0)
  assert.deepEqual(edits.editedVariables(), { rows: [{ id: 2, parts: [{ sku: 'B', n: 5 }] }] })
})

test('a draft keeps the default rows of a new list', () => {
  const edits = new FormEdits({})
  edits.setValue(['rows', 0, 'n'], 5, { rows: [{ n: 1 }, { n: 1 }] })
  assert.deepEqual(new FormEdits({}, edits.toDraft()).editedVariables(), { rows: [{ n: 5 }, { n: 1 }] })
})

test('a draft drops only the edits of a list that changed on the server', () => {
  const edits = new FormEdits({ rows: [{ id: 1 }, { id: 2 }] })
  edits.removeRow(['rows'], 0)
  edits.setValue(['note'], 'kept')
  const rows = [{ id: 2 }, { id: 1 }]
  const restored = new FormEdits({ rows }, edits.toDraft())
  assert.deepEqual(restored.editedVariables(), { rows, note: 'kept' })
  assert.deepEqual(restored.droppedLists, [['rows']])
})

test('changedInputs reports only variables that the form names', () => {
  const schema = { components: [{ key: 'order.id' }, { expression: '=qty*price' }] }
  assert.deepEqual(changedInputs(schema, { qty: 1, price: 2 }, { qty: 5, price: 2, order: null, rice: 1 }), [
    'qty',
    'order',
  ])
})
