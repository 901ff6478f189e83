interface CheckboxProps {
  checked: boolean
  label: string
  disabled?: boolean
  onChange: () => void
}

export function Checkbox({ checked, label, disabled, onChange }: CheckboxProps) {
  return (
    <button
      type="button"
      role="checkbox"
      aria-checked={checked}
      aria-label={label}
      className={checked ? 'checkbox on' : 'checkbox'}
      disabled={disabled}
      onClick={onChange}
    />
  )
}
