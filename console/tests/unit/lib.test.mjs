import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeIncident, formatDuration } from '../../src/lib/format.ts'
import { parseVariables, toJson } from '../../src/lib/json.ts'
import { findRedirect } from '../../src/lib/redirects.ts'

test('formatDuration shows the two largest units', () => {
  assert.deepEqual([999, 65_000, 3_661_000, 90_000_000].map(formatDuration), [
    '999 ms',
    '1 m 05 s',
    '1 h 1 m',
    '1 d 1 h',
  ])
})

test('describeIncident splits a job error at the first colon', () => {
  assert.deepEqual(describeIncident('JOB_NO_RETRIES', 'card declined: code: 51'), {
    title: 'Card declined',
    details: 'code: 51',
  })
})

test('parseVariables keeps all digits and accepts only objects', () => {
  assert.equal(toJson(parseVariables('{"id": 9007199254740993}')), '{"id":9007199254740993}')
  for (const text of ['[]', 'null', '9007199254740993']) assert.throws(() => parseVariables(text), /Expected an object/)
})

test('findRedirect translates Camunda 8 URLs', () => {
  assert.equal(findRedirect('/operate/processes', 'process=a&active=true'), '/processes/a?state=active')
  assert.equal(findRedirect('/identity/users', ''), '/admin/users')
  assert.equal(findRedirect('/tasks', ''), undefined)
})
