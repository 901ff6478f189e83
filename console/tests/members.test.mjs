import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole()

// Each entry holds the page, the entity ID and the form inputs.
const entities = [
  ['users', 'ina', { Username: 'ina', Name: 'Ina Berg', Password: 'long-enough-1' }],
  ['groups', 'claims', { ID: 'claims', Name: 'Claims' }],
  ['roles', 'clerk', { ID: 'clerk', Name: 'Clerk' }],
  ['tenants', 'north', { ID: 'north', Name: 'North' }],
  ['mapping-rules', 'staff', { ID: 'staff', Name: 'Staff', Claim: 'team', 'Claim value': 'office' }],
]
const cell = (id) => s.page.getByRole('cell', { name: id, exact: true })

test('creates users, groups, roles, tenants and mapping rules', async () => {
  for (const [page, id, fields] of entities) {
    await s.open(`/admin/${page}`)
    await s.page.getByRole('button', { name: /^Add a / }).click()
    const dialog = s.page.getByRole('dialog')
    for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label, { exact: true }).fill(value)
    await s.page.keyboard.press('Enter')
    await s.page.waitForURL(`**/${page}/${id}`)
    await s.page.getByRole('heading', { name: fields.Name }).waitFor()
  }
})

test('adds and removes members of every kind', async () => {
  const people = ['users', 'ina'],
    groups = ['groups', 'claims'],
    roles = ['roles', 'clerk'],
    clients = ['clients', 'billing'],
    rules = ['mapping rules', 'staff']
  for (const [page, members] of [
    ['groups/claims', [people, clients, rules]],
    ['roles/clerk', [people, groups, clients, rules]],
    ['tenants/north', [people, groups, roles, clients, rules]],
  ]) {
    await s.open(`/admin/${page}`)
    for (const [kind, id] of members) {
      await s.page.getByLabel(`Add to ${kind}`, { exact: true }).fill(id)
      await s.page.keyboard.press('Enter')
      const leave = s.page.getByRole('button', { name: `Remove ${id}`, exact: true })
      await leave.click()
      await s.confirm('Remove')
      await leave.waitFor({ state: 'detached' })
    }
  }
})

test('deletes each entity after confirmation', async () => {
  for (const [page, id] of entities) {
    await s.open(`/admin/${page}/${id}`)
    await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
    await s.page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click()
    await s.page.getByText(`${id} is deleted.`).waitFor()
    await assert.rejects(s.call('GET', `/${page}/${id}`), /404/)
    await cell(id).waitFor({ state: 'detached' })
  }
})

test('built-in entries offer no change, and a tenant that is inherited twice counts once', async () => {
  await s.post('/users', { username: 'ina.berg@example.com', password: 'long-enough-1' })
  for (const role of ['rpa', 'task-worker']) await s.call('PUT', `/roles/${role}/users/ina.berg@example.com`)
  await s.open('/admin/users/ina.berg%40example.com')
  await s.page.getByText('1 tenant', { exact: true }).waitFor()
  await s.page.getByRole('row', { name: 'through role rpa' }).getByRole('link').click()
  await s.page.getByRole('row', { name: 'task-worker built in' }).waitFor()
  assert.equal(await s.page.getByRole('button', { name: /^(Edit|Delete|Remove)/ }).count(), 0)
})
