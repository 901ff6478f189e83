import { test } from 'node:test'
import { stage } from './stage.mjs'

const s = stage()

// What is administered: its page, its id, and what one fills in to make it.
const things = [
  ['people', 'ina', { Username: 'ina', Name: 'Ina Berg', Password: 'long-enough-1' }],
  ['groups', 'claims', { Id: 'claims', Name: 'Claims' }],
  ['roles', 'clerk', { Id: 'clerk', Name: 'Clerk' }],
  ['tenants', 'north', { Id: 'north', Name: 'North' }],
  ['mapping-rules', 'staff', { Id: 'staff', Name: 'Staff', Claim: 'team', 'Value of the claim': 'office' }],
]
const cell = (id) => s.page.getByRole('cell', { name: id, exact: true })

test('A1 people, groups, roles, tenants and mapping rules are added', async () => {
  for (const [page, id, fields] of things) {
    await s.open(`/admin/${page}`)
    await s.page.getByRole('button', { name: /^Add a / }).click()
    const dialog = s.page.getByRole('dialog')
    for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label, { exact: true }).fill(value)
    await s.page.keyboard.press('Enter')
    await cell(id).waitFor()
  }
})

test('A1 members of every kind join and leave', async () => {
  const people = ['people', 'ina'], groups = ['groups', 'claims'], roles = ['roles', 'clerk'], clients = ['clients', 'billing'], rules = ['mapping rules', 'staff']
  for (const [page, members] of [['groups/claims', [people, clients, rules]], ['roles/clerk', [people, groups, clients, rules]], ['tenants/north', [people, groups, roles, clients, rules]]]) {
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

test('A1 each is deleted, after a question', async () => {
  for (const [page, id] of things) {
    await s.open(`/admin/${page}/${id}`)
    await s.page.getByRole('button', { name: 'Delete', exact: true }).click()
    await s.page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click()
    await cell(id).waitFor({ state: 'detached' })
  }
})
