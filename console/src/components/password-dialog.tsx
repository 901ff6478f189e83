import { type ApiError, getConsoleJson } from '../api/client'
import { t } from '../lib/i18n'
import { FormDialog, InputField } from './form-dialog'

// NewPasswordFields asks for a password twice. readNewPassword returns the result.
export const NewPasswordFields = () => (
  <>
    <InputField label={t('New password')} name="password" type="password" autoComplete="new-password" />
    <InputField label={t('Repeat the new password')} name="repeated" type="password" autoComplete="new-password" />
  </>
)

export function readNewPassword({ password, repeated }: Record<string, string>) {
  if (password !== repeated) throw new Error(t('The new passwords do not match.'))
  return password
}

// ChangePasswordDialog changes the password of the logged-in user.
export function ChangePasswordDialog({ onClose }: { onClose: () => void }) {
  const messagesByTitle: Record<string, string> = {
    WRONG_PASSWORD: t('The current password is incorrect.'),
    TOO_MANY_ATTEMPTS: t('Too many incorrect passwords. Wait a minute and try again.'),
  }
  const change = (values: Record<string, string>) =>
    getConsoleJson('/console/identity/password', undefined, {
      currentPassword: values.current,
      newPassword: readNewPassword(values),
    }).catch((failure: ApiError) => {
      throw new Error(messagesByTitle[failure.title] ?? failure.message)
    })
  return (
    <FormDialog title={t('Change password')} success={t('Password changed.')} onSubmit={change} onClose={onClose}>
      <p>{t('You stay logged in here. Your other sessions end.')}</p>
      <InputField label={t('Current password')} name="current" type="password" autoComplete="current-password" />
      <NewPasswordFields />
    </FormDialog>
  )
}
