import { type InputHTMLAttributes, type ReactNode, useId, useState } from 'react'
import { refetchLiveQueries } from '../api/query'
import { t } from '../lib/i18n'
import { notify } from '../lib/toasts'
import { Dialog } from './dialog'

interface FormDialogProps {
  title: string
  action?: string // the label of the submit button
  success: string
  onSubmit: (values: Record<string, string>, form: FormData) => Promise<unknown> // values are keyed by input name
  onClose: () => void
  children: ReactNode
}

// FormDialog submits a form and closes. After a failure it stays open with the error and the user's input.
export function FormDialog({ title, action = t('Save'), success, onSubmit, onClose, children }: FormDialogProps) {
  const [status, setStatus] = useState<{ isPending?: boolean; error?: string }>({})
  const submit = async (form: FormData) => {
    setStatus({ isPending: true })
    try {
      await onSubmit(Object.fromEntries(form) as Record<string, string>, form)
    } catch (failure) {
      return setStatus({ error: (failure as Error).message })
    }
    await refetchLiveQueries()
    onClose()
    notify(success)
  }
  return (
    <Dialog title={title} onClose={() => status.isPending || onClose()}>
      <form
        className="form"
        onSubmit={(e) => {
          e.preventDefault()
          void submit(new FormData(e.currentTarget))
        }}
      >
        {children}
        <div className="form form-footer">
          {status.error && (
            <p className="error" role="alert">
              {status.error}
            </p>
          )}
          <FormActions action={action} isPending={status.isPending} onCancel={onClose} />
        </div>
      </form>
    </Dialog>
  )
}

interface FormActionsProps {
  action: string
  cancel?: string
  isPending?: boolean
  onCancel: () => void
}

// FormActions shows the buttons that submit and cancel the form of a dialog.
export const FormActions = ({ action, cancel = t('Cancel'), isPending, onCancel }: FormActionsProps) => (
  <div className="dialog-actions">
    <button className="btn primary" type="submit" disabled={isPending}>
      {action}
    </button>
    <button className="btn" type="button" disabled={isPending} onClick={onCancel}>
      {cancel}
    </button>
  </div>
)

type InputFieldProps = { label: string; hint?: string } & InputHTMLAttributes<HTMLInputElement>

// InputField is a labeled input that is required by default.
export function InputField({ label, hint, ...input }: InputFieldProps) {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input id={id} className="input" required autoComplete="off" aria-describedby={hint && `${id}-hint`} {...input} />
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  )
}

interface SelectFieldProps<T> {
  label: string
  value: T
  options: [value: T, label: string][]
  onChange: (value: T) => void
  disabled?: boolean
}

export function SelectField<T extends string>({ label, options, onChange, ...select }: SelectFieldProps<T>) {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select id={id} className="input" onChange={(e) => onChange(e.currentTarget.value as T)} {...select}>
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </div>
  )
}
