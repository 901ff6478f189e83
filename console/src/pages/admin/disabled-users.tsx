import { useState } from 'react'
import { callApi } from '../../api/client'
import { completeList, useAll } from '../../api/list'
import { can } from '../../api/server-info'
import { Timestamp } from '../../components/cells'
import { confirmAction } from '../../components/confirm'
import { DataList } from '../../components/data-list'
import { FormDialog, InputField } from '../../components/form-dialog'
import { entityHref } from './entity-kinds'
import { AdminSection, OptionalLink } from './layout'

const disablingEffect = 'The sessions of the user end, and the password and API tokens stop working.'

export const disableUser = (username: string) =>
  confirmAction({
    action: 'Disable',
    title: `Disable the user ${username}?`,
    effect: disablingEffect,
    run: () => callApi('disableUser', { path: { username } }),
    success: `User ${username} is disabled.`,
  })

export const enableUser = (username: string) =>
  confirmAction({
    action: 'Enable',
    title: `Enable the user ${username}?`,
    effect: 'The user can log in again, and the API tokens work again.',
    run: () => callApi('enableUser', { path: { username } }),
    success: `User ${username} is enabled.`,
  })

export const useDisabledUsers = (isEnabled = true) =>
  useAll('searchDisabledUsers', { sort: [{ field: 'username', order: 'ASC' }] }, isEnabled)

// DisabledUsers lists, disables and enables users by name, so it also works for those of an identity provider.
export function DisabledUsers() {
  const query = useDisabledUsers()
  const [isDisabling, setDisabling] = useState(false)
  return (
    <AdminSection
      title="Disabled users"
      actions={
        can('disableUser') && (
          <button className="btn primary" onClick={() => setDisabling(true)}>
            Disable a user
          </button>
        )
      }
    >
      <DataList
        label="Disabled users"
        noun="disabled user"
        list={completeList(query, query.data)}
        rowKey={(u) => u.username}
        empty={<b>No disabled users.</b>}
        columns={[
          {
            header: 'Username',
            className: 'fill truncate',
            cell: (u) => <OptionalLink href={entityHref('USER', u.username)}>{u.username}</OptionalLink>,
          },
          { header: 'Disabled', cell: (u) => <Timestamp time={u.disabledDate} /> },
          can('enableUser') && {
            header: 'Actions',
            className: 'num',
            cell: (u) => (
              <button className="btn small" aria-label={`Enable ${u.username}`} onClick={() => enableUser(u.username)}>
                Enable
              </button>
            ),
          },
        ]}
      />
      {isDisabling && (
        <FormDialog
          title="Disable a user"
          action="Disable"
          success="User disabled."
          onClose={() => setDisabling(false)}
          onSubmit={({ username }) => callApi('disableUser', { path: { username: username.trim() } })}
        >
          <p>{disablingEffect}</p>
          <InputField label="Username" name="username" />
        </FormDialog>
      )}
    </AdminSection>
  )
}
