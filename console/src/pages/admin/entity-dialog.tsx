import { useState } from 'react'
import { useLocation } from 'wouter'
import { FormDialog, InputField } from '../../components/form-dialog'
import { capitalize } from '../../lib/format'
import { callEntityApi, type Entity, type EntityKind, entityHref } from './entity-kinds'

// EntityDialog edits an entity, or creates one and opens its page.
export function EntityDialog(props: { kind: EntityKind; entity?: Entity; onClose: () => void }) {
  const { kind, onClose } = props
  const [entity] = useState(props.entity) // live updates must not change the form
  const [, navigate] = useLocation()
  const save = async (body: Record<string, string>) => {
    if (!entity) {
      await callEntityApi(kind.create, { body })
      return navigate(entityHref(kind.type, body[kind.id])!)
    }
    // updateUser ignores empty fields.
    const cleared = kind.type === 'USER' && kind.fields.find((f) => entity[f.name] && !body[f.name])
    if (cleared) throw new Error(`The ${cleared.name} of a user can be changed, but not removed.`)
    await callEntityApi(kind.update, { path: { [kind.id]: entity[kind.id] }, body })
  }
  return (
    <FormDialog
      title={entity ? `Edit ${kind.singular} ${entity[kind.id]}` : `Add a ${kind.singular}`}
      action={entity ? 'Save' : 'Add'}
      success={`${capitalize(kind.singular)} ${entity ? 'saved' : 'added'}.`}
      onSubmit={save}
      onClose={onClose}
    >
      {!entity && <InputField label={kind.idLabel} name={kind.id} hint="Cannot be changed later." />}
      {kind.fields.map((f) => (
        <InputField
          key={f.name}
          label={f.label}
          name={f.name}
          required={!f.isOptional}
          defaultValue={entity?.[f.name] ?? ''}
        />
      ))}
      {!entity && kind.type === 'USER' && (
        <InputField label="Password" name="password" type="password" autoComplete="new-password" />
      )}
    </FormDialog>
  )
}
