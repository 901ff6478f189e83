import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { usesPostgres } from './backend.mjs'
import { setUpConsole } from './harness.mjs'

const directory = mkdtempSync(join(tmpdir(), 'tutti-console-'))
process.on('exit', () => rmSync(directory, { recursive: true, force: true, maxRetries: 20 }))
const s = setUpConsole(undefined, '--data', directory)

test('shows the free space of the data directory', async () => {
  await s.open('/admin/cluster')
  await s.page.getByText(usesPostgres ? 'PostgreSQL' : directory).waitFor()
  await s.page.getByText('Free disk space').waitFor()
  await s.page.getByText(/^\d[\d.]* [MG]B/).waitFor()
})
