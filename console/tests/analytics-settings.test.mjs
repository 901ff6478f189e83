import { test } from 'node:test'
import { withLogin } from './conditions.mjs'
import { helpers, model, userTask } from './fixtures.mjs'
import { setUpConsole } from './harness.mjs'

const s = setUpConsole(
  async () => {
    await s.deploy(model('review', userTask('', 'assignee="ada"')))
    await s.post(`/user-tasks/${(await taskOf(await start('review'))).userTaskKey}/completion`)
    await s.createUser('analyst', {
      permissions: { PROCESS_DEFINITION: ['READ_PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'] },
    })
  },
  ...withLogin,
  '--analytics-by-assignee',
  '--history-retention=7d',
)
const { button, start, taskOf } = helpers(s)

test('analytics shows the retention limit, and assignees to users who may read tasks', async () => {
  await s.logIn('admin')
  await s.open('/analytics/review')
  await s.page.getByText(/History retention \(7 d\).*This period is incomplete/).waitFor()
  await button('Assignee').click()
  await s.page.getByRole('cell', { name: 'ada' }).waitFor()
  await s.logIn('analyst')
  await s.open('/analytics/review?tasks=assignee')
  await s.page.getByText('You do not have permission to see the user tasks').waitFor()
})
