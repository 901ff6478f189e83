import { type Ref, useImperativeHandle, useState } from 'react'
import { addressOf, documentsIn } from '../../api/documents'
import { can } from '../../api/facts'
import { brief } from '../../api/instances'
import { parseVariables } from '../../api/json'
import { type Variable, valuesByName } from '../../api/variables'
import { bytes, capital } from '../../api/words'
import type { FormHandle } from './form'

interface FactsProps {
  ref: Ref<FormHandle>
  variables: Variable[]
  readOnly: boolean
}

// Facts is the page of a task without a form: what is known, and room for what the next steps need.
export function Facts({ ref, variables, readOnly }: FactsProps) {
  const [text, setText] = useState('{}')
  const [wrong, setWrong] = useState('')
  useImperativeHandle(ref, () => ({
    async result() {
      try {
        setWrong('')
        return parseVariables(text)
      } catch (failure) {
        setWrong(`The result is no JSON: ${(failure as Error).message}`)
      }
    },
    forget: () => {},
  }), [text])
  return (
    <div className="no-form">
      {variables.length > 0 && <dl>{variables.map((v) => <div key={v.variableKey}><dt>{capital(v.name)}</dt><dd title={v.value}>{brief(v.value)}</dd></div>)}</dl>}
      {!readOnly && (
        <label className="field">
          <span>Result, as JSON</span>
          <textarea className="input mono" rows={5} spellCheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} />
          <small>This task has no form. What stands here becomes variables of the instance, such as {'{"approved": true}'}.</small>
        </label>
      )}
      {wrong && <pre className="refused">{wrong}</pre>}
    </div>
  )
}

// Files finds documents in the variables.
export function Files({ variables }: { variables: Variable[] }) {
  const files = documentsIn(valuesByName(variables))
  if (!files.length || !can('getDocument')) return null
  return (
    <div className="attached">
      {files.map((f) => (
        <a key={f.documentId} href={addressOf(f)} download={f.metadata?.fileName}>
          {f.metadata?.fileName ?? 'file'} {!!f.metadata?.size && <small>{bytes(f.metadata.size)}</small>}
        </a>
      ))}
    </div>
  )
}
