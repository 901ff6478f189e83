import { type Ref, useImperativeHandle, useState } from 'react'
import { documentUrl, findDocuments } from '../../api/documents'
import { formatCellValue } from '../../api/instances'
import { can } from '../../api/server-info'
import { type Variable, valuesByName } from '../../api/variables'
import type { FormHandle } from '../../components/form'
import { capitalize, formatBytes } from '../../lib/format'
import { parseVariables } from '../../lib/json'

interface JsonFormProps {
  ref: Ref<FormHandle>
  variables: Variable[]
  readOnly: boolean
}

// JsonForm is used for tasks without a form. It lists the variables and accepts a result as JSON.
export function JsonForm({ ref, variables, readOnly }: JsonFormProps) {
  const [text, setText] = useState('{}')
  const [parseError, setParseError] = useState('')
  useImperativeHandle(
    ref,
    () => ({
      async submit() {
        try {
          setParseError('')
          return parseVariables(text)
        } catch (failure) {
          setParseError(`Invalid result: ${(failure as Error).message}`)
        }
      },
      discardDraft: () => {},
    }),
    [text],
  )
  return (
    <div className="no-form">
      {variables.length > 0 && (
        <dl>
          {variables.map((v) => (
            <div key={v.variableKey}>
              <dt>{capitalize(v.name)}</dt>
              <dd title={v.value}>{formatCellValue(v.value)}</dd>
            </div>
          ))}
        </dl>
      )}
      {!readOnly && (
        <label className="field">
          <span>Result, as JSON</span>
          <textarea
            className="input mono"
            rows={5}
            spellCheck={false}
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
          <small>This task has no form. Enter the variables to set, such as {'{"approved": true}'}.</small>
        </label>
      )}
      {parseError && <pre className="error-message">{parseError}</pre>}
    </div>
  )
}

// Attachments shows download links for the documents that the variables reference.
export function Attachments({ variables }: { variables: Variable[] }) {
  const files = findDocuments(valuesByName(variables))
  if (!files.length || !can('getDocument')) return null
  return (
    <div className="attachments">
      {files.map((f) => (
        <a key={f.documentId} href={documentUrl(f)} download={f.metadata?.fileName}>
          {f.metadata?.fileName ?? 'file'} {!!f.metadata?.size && <small>{formatBytes(f.metadata.size)}</small>}
        </a>
      ))}
    </div>
  )
}
