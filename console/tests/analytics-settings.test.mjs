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
  '--process-retention=heartbeat=2d,contract=off',
)
const { button, start, taskOf } = helpers(s)

test('analytics shows the retention limit, and assignees to users that may read tasks', async () => {
  await s.logIn('admin')
  await s.open('/analytics/review')
  await s.page.getByText(/History retention \(7 d\) removes directly started.*This period may be incomplete/).waitFor()
  await s.page.getByText('retention of their root process, which can be as short as 2 d.').waitFor()
  await button('Assignee').click()
  await s.page.getByRole('cell', { name: 'ada' }).waitFor()
  await s.logIn('analyst')
  await s.open('/analytics/review?tasks=assignee')
  await s.page.getByText('You do not have permission to see the user tasks').waitFor()
})
