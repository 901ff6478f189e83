import assert from 'node:assert/strict'
import { test } from 'node:test'
import { compileTerms } from '../../src/api/filter-model.ts'
import { exactErrorFilter, instanceFilterModel, parseInput, withState } from '../../src/api/instance-filter.ts'

const compile = (...inputs) =>
  compileTerms(
    instanceFilterModel,
    inputs.flatMap((input) => parseInput(input, {})),
  )

test('compiles typed conditions', () => {
  assert.deepEqual(compile('state incident').filter, { state: 'ACTIVE', hasIncident: true })
  assert.deepEqual(compile('zip is 1').filter, { variables: [{ name: 'zip', value: { $in: ['1', '"1"'] } }] })
  assert.deepEqual(compile('A*1').filter, { businessId: { $like: '(?i)*A\\*1*' } })
  assert.deepEqual(compile('tag a', 'tag b').filter, { $or: [{ tags: ['a'] }, { tags: ['b'] }] })
})

test('one invalid condition invalidates the whole filter', () => {
  for (const input of ['state broken', 'amount > 1', 'started 2026-02-30', 'started 2026-02-03..2026-02-01']) {
    const { filter, error } = compile('tag a', input)
    assert.equal(filter, undefined, input)
    assert.match(error, /^Expected/)
  }
})

test('withState never widens a filter', () => {
  assert.equal(withState({ state: 'COMPLETED' }, 'active'), undefined)
  assert.deepEqual(withState({ state: 'COMPLETED' }, 'finished'), { state: 'COMPLETED' })
})

test('the error hash equals String.hashCode in Java', () => {
  for (const [message, hash] of [
    ['', 0],
    ['hello', 99162322],
    ['polygenelubricants', -(2 ** 31)],
  ]) {
    assert.equal(exactErrorFilter(message).incidentErrorHashCode, hash)
  }
})
