import { useState } from 'react'
import type { List } from '../api/list'
import { serverInfo } from '../api/server-info'
import { downloadCsv, downloadUrl } from '../lib/download'
import { t } from '../lib/i18n'
import { FormDialog, InputField } from './form-dialog'

interface CsvExportProps {
  name: string
  list: Pick<List<object>, 'items' | 'csvUrl' | 'hasNextPage'>
  offersVariables?: boolean // asks which process variables to add as columns
}

// CsvExport is the button that saves all matches of a list.
export function CsvExport({ name, list: { items, csvUrl, hasNextPage }, offersVariables }: CsvExportProps) {
  const [isChoosing, setChoosing] = useState(false)
  if (!items.length || (csvUrl ? !serverInfo.hasConsoleRoutes : hasNextPage)) return null
  const start = () => {
    if (!csvUrl) downloadCsv(name, items)
    else if (offersVariables) setChoosing(true)
    else downloadUrl(csvUrl)
  }
  const downloadWithVariables = async ({ variables }: Record<string, string>) => {
    const names = variables.split(',').flatMap((name) => name.trim() || [])
    downloadUrl(csvUrl + names.map((name) => `&variable=${encodeURIComponent(name)}`).join(''))
  }
  return (
    <>
      <button type="button" className="btn small plain" title={t('Export all matches')} onClick={start}>
        CSV
      </button>
      {isChoosing && (
        <FormDialog
          title="Export as CSV"
          action="Export"
          success="The download has started."
          onSubmit={downloadWithVariables}
          onClose={() => setChoosing(false)}
        >
          <InputField
            label="Variables to add as columns"
            name="variables"
            placeholder="region, amount"
            required={false}
          />
        </FormDialog>
      )}
    </>
  )
}
