import assert from 'node:assert/strict'
import { test } from 'node:test'
import { divide, dividePrevious, parsePeriod } from '../../src/lib/analytics-period.ts'
import { parseDurationRange, toDurationRangeText } from '../../src/lib/duration.ts'
import { parseLocalTime, toLocalTime } from '../../src/lib/time-zone.ts'
import { buildRequests, narrowToActiveAt } from '../../src/pages/analytics/requests.ts'

test('a running period is compared with the same part of the previous one', () => {
  const now = parseLocalTime('2026-01-10T09:30')
  const period = parsePeriod('3d', now)
  const days = (bounds) => bounds.map((bound) => toLocalTime(bound).slice(8)).join(' ')
  assert.equal(days(divide(period)), '08T00:00 09T00:00 10T00:00 11T00:00')
  assert.equal(days(dividePrevious(period, now)), '05T00:00 06T00:00 07T00:00 07T09:30')
  assert.deepEqual(
    ['1d', '365d'].map((text) => divide(parsePeriod(text, now)).length - 1),
    [24, 53],
  )
  for (const text of ['0d', '..today', '2027-01-01..']) assert.throws(() => parsePeriod(text, now), /Expected/)
})

test('a period that starts in 1970 has no previous period', () => {
  const params = new URLSearchParams({ period: '1970-01-01T00:00:00Z..' })
  assert.deepEqual(Object.keys(buildRequests('order', params, [], Date.UTC(2026, 0))), ['current'])
})

test('ranges of durations are parsed exactly', () => {
  assert.deepEqual(parseDurationRange('1.5h .. 2d'), { from: 5_400_000, to: 172_800_000 })
  for (const text of ['90m..2d', '..500ms', '4h..']) assert.equal(toDurationRangeText(parseDurationRange(text)), text)
  for (const text of ['4h', '4..5', '2d..1d', '..0s']) assert.throws(() => parseDurationRange(text), /Expected/)
})

test('the filter for formerly active instances keeps alternatives and conditions on the end', () => {
  const at = '1970-01-01T00:00:01.000Z'
  const [startDate, later, never, endDate] = [{ $lt: at }, { $gte: at }, { $exists: false }, { $lt: '1971' }]
  assert.deepEqual(narrowToActiveAt({ $or: [{ tenantId: 'a' }, { tenantId: 'b' }] }, 1000), {
    startDate,
    $or: [later, never].flatMap((endDate) => ['a', 'b'].map((tenantId) => ({ tenantId, endDate }))),
  })
  assert.deepEqual(narrowToActiveAt({ endDate }, 1000), { startDate, endDate, $or: [{ endDate: later }] })
})
