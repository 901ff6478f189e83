import assert from 'node:assert/strict'
import { test } from 'node:test'
import { csvCell } from '../../src/lib/download.ts'

test('no part of a CSV cell starts with a formula', () => {
  assert.equal(csvCell('=1+1'), "'=1+1")
  assert.equal(csvCell('a;=1+1;b-c'), "a;'=1+1;b-c")
  assert.equal(csvCell('a\n@x'), `"a\n'@x"`)
  assert.equal(csvCell(['a;=1']), `"[""a;'=1""]"`)
  assert.equal(csvCell(-2.5), '-2.5')
})
