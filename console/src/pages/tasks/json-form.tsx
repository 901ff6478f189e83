import { type Ref, useImperativeHandle, useState } from 'react'
import { documentUrl, findDocuments } from '../../api/documents'
import { can } from '../../api/server-info'
import { type Variable, valuesByName } from '../../api/variables'
import type { FormHandle } from '../../components/form'
import { capitalize, formatBytes } from '../../lib/format'
import { t } from '../../lib/i18n'
import { isJsonObject, parseJson, parseVariables, toJson } from '../../lib/json'

interface JsonFormProps {
  ref: Ref<FormHandle>
  variables: Variable[]
  readOnly: boolean
}

const formatScalar = (value: unknown) => (typeof value === 'string' ? value : toJson(value))

// formatValue shows a JSON value on one line. Strings lose their quotes.
export function formatValue(json: string) {
  try {
    return formatScalar(parseJson(json))
  } catch {
    return json.replace(/^"/, '') // truncated by the server
  }
}

// Value shows every property of an object and every item of a list.
function Value({ value }: { value: unknown }) {
  const entries = Array.isArray(value) || isJsonObject(value) ? Object.entries(value) : []
  if (!entries.length) return formatScalar(value)
  return (
    <ul>
      {entries.map(([name, item], i) => (
        <li key={name}>
          <span className="muted">{Array.isArray(value) ? `${i + 1}.` : `${name}:`}</span> <Value value={item} />
        </li>
      ))}
    </ul>
  )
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
          setParseError(t('Invalid result: {reason}', { reason: (failure as Error).message }))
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
            <div key={v.name}>
              <dt>{capitalize(v.name)}</dt>
              <dd>
                <Value value={parseJson(v.value)} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {!readOnly && (
        <label className="field">
          <span>{t('Result, as JSON')}</span>
          <textarea
            className="input mono"
            rows={5}
            spellCheck={false}
            value={text}
            onInput={(e) => setText(e.currentTarget.value)}
          />
          <small>{t('Enter the variables to set, such as {example}.', { example: '{"approved": true}' })}</small>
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
          {f.metadata?.fileName ?? t('file')} {!!f.metadata?.size && <small>{formatBytes(f.metadata.size)}</small>}
        </a>
      ))}
    </div>
  )
}
