import { toJson } from './json'

// downloadUrl makes the browser save the response, which it streams to disk.
export function downloadUrl(href: string, download = '') {
  Object.assign(document.createElement('a'), { href, download }).click()
}

export function downloadFile(file: File) {
  const url = URL.createObjectURL(file)
  downloadUrl(url, file.name)
  URL.revokeObjectURL(url)
}

// csvCell quotes a value, with an apostrophe before text that a spreadsheet would run as a formula. Some spreadsheets
// begin a new cell after each semicolon, tab and line break.
export function csvCell(value: unknown) {
  if (value === null || value === undefined) return ''
  const plain = typeof value === 'string' ? value.replace(/^[=+\-@\t\r]/, "'$&") : toJson(value)
  const text = plain.replace(/([;\t\r\n])([ "]*[=+\-@])/g, "$1'$2")
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

// downloadCsv saves rows that are already loaded, with a column per property.
export function downloadCsv(name: string, rows: object[]) {
  const columns = [...new Set(rows.flatMap(Object.keys))]
  const lines = [columns, ...rows.map((row) => columns.map((column) => (row as Record<string, unknown>)[column]))]
  const text = lines.map((cells) => cells.map(csvCell).join(',') + '\n')
  downloadFile(new File(text, `${name}.csv`, { type: 'text/csv' }))
}
