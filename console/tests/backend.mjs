// With TUTTI_TEST_BACKEND=postgres, each server gets a new database in the PostgreSQL that PGHOST and PGUSER name.
// .ci/test-console-postgres sets these variables, and deletes the databases and TMPDIR afterwards.

import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { password } from './conditions.mjs'

export const binary = process.env.BINARY ?? new URL('../../bin/tutti', import.meta.url).pathname
export const usesPostgres = process.env.TUTTI_TEST_BACKEND === 'postgres'

const run = (program, ...args) => execFileSync(program, args, { stdio: 'pipe' })

// prepareServer creates the storage of a new server and returns the arguments that start it.
export function prepareServer(settings) {
  const hasHistory = settings.includes('--history')
  const serve = ['serve', '--management', 'off']
  if (!usesPostgres) return hasHistory ? ['demo', ...settings] : [...serve, '--data', 'memory', ...settings]

  const name = randomUUID()
  const url = `postgres:///${name}`
  run('createdb', name)
  serve.push('--database', url, '--data', join(tmpdir(), name), '--lease', '1m') // outlasts a busy machine
  if (!hasHistory) return [...serve, ...settings]

  const history = join(tmpdir(), 'tutti-history') // shared by the test files
  if (!existsSync(history)) run(binary, 'demo', '--history', '--password', password, '--output', history)
  run(binary, 'restore', '--database', url, history)
  return [...serve, '--auth', settings.includes('--login') ? 'on' : 'off']
}
