import { useLayoutEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { serverInfo } from '../api/server-info'
import { withBasePath } from '../lib/base-path'
import { t } from '../lib/i18n'
import { Dialog } from './dialog'
import { visibleNavItems } from './navigation'
import { openPalette } from './page-actions'

// shortcutList returns the keys and description of each keyboard shortcut.
const shortcutList = (): [string, string][] => [
  ['Ctrl K', t('open the command palette')],
  ['/', t('filter')],
  ['j  k', t('next, previous row')],
  ['Enter', t('open the row')],
  ['x', t('select the row')],
  ['t', t('expand or collapse the timeline')],
  ['Space', t('replay an instance')],
  ['[  ]', t('previous, next history event')],
  ['Esc', t('back to live, or close')],
  ['Ctrl Enter', t('complete a task')],
  [
    'g  then  ' +
      visibleNavItems()
        .map((a) => a.key)
        .join(' '),
    t('go to') +
      ' ' +
      visibleNavItems()
        .map((a) => a.name)
        .join(', '),
  ],
  ['?', t('this list')],
]

// open opens the help dialog. It does nothing until the dialog's host is mounted.
let open = () => {}
// showHelp opens the list of keyboard shortcuts.
export const showHelp = () => open()

export const docsUrl = withBasePath('/docs/')

const areShortcutsOff = () => localStorage.getItem('keys') === 'off'
// isTyping reports whether target is an input control or a dialog is open.
export const isTyping = (target: EventTarget | null) =>
  (target as HTMLElement)?.matches?.('input, textarea, select, [contenteditable]') ||
  !!document.querySelector('dialog[open]')

// moveRowFocus focuses the next or previous element with a data-row attribute.
function moveRowFocus(by: number) {
  const rows = [...document.querySelectorAll<HTMLElement>('[data-row]')]
  const at = rows.findIndex((r) => r.contains(document.activeElement))
  const next = rows[Math.max(0, Math.min(rows.length - 1, at + by))]
  if (!next) return
  const target = next.querySelector<HTMLElement>(':scope > a, .task-list a.entry') ?? next
  if (target === next) next.tabIndex = -1
  target.focus()
  if (target !== next) target.click() // master-detail lists open the focused row
}

// useShortcuts registers single-key shortcuts, which are inactive while the user types.
export function useShortcuts(keys: Record<string, () => void>) {
  const latest = useRef(keys)
  latest.current = keys
  useLayoutEffect(() => {
    const press = (e: KeyboardEvent) => {
      const handler = latest.current[e.key]
      const target = e.target as HTMLElement
      if (!handler || e.ctrlKey || e.metaKey || e.altKey || isTyping(target) || areShortcutsOff()) return
      if (e.key === ' ' && target.matches('button, a')) return
      e.preventDefault()
      handler()
    }
    window.addEventListener('keydown', press)
    return () => window.removeEventListener('keydown', press)
  }, [])
}

// GlobalShortcuts handles the keyboard shortcuts of all pages and renders the help dialog.
export function GlobalShortcuts() {
  const [, navigate] = useLocation()
  const [shown, show] = useState(false)
  const [single, setSingle] = useState(!areShortcutsOff())
  open = () => show(true)
  useLayoutEffect(() => {
    let previousKey = ''
    const press = (e: KeyboardEvent) => {
      if ((e.ctrlKey || e.metaKey) && e.key.toLowerCase() === 'k') {
        e.preventDefault()
        return openPalette()
      }
      if (e.ctrlKey || e.metaKey || e.altKey || isTyping(e.target) || areShortcutsOff()) return
      const row = (e.target as HTMLElement).closest?.<HTMLElement>('[data-row]')
      const area = previousKey === 'g' && visibleNavItems().find((a) => a.key === e.key)
      previousKey = e.key
      if (area) {
        e.stopImmediatePropagation() // "g t" is not "t"
        navigate(area.to)
      } else if (e.key === '/') document.querySelector<HTMLElement>('[data-key="/"]')?.focus()
      else if (e.key === 'j') moveRowFocus(1)
      else if (e.key === 'k') moveRowFocus(-1)
      else if (e.key === '?') show(true)
      else if (e.key === 'Enter' && row && row === e.target) row.click()
      else if (e.key === 'x') row?.querySelector<HTMLElement>('[role="checkbox"]')?.click()
      else return
      e.preventDefault()
    }
    window.addEventListener('keydown', press, true)
    return () => window.removeEventListener('keydown', press, true)
  }, [])
  if (!shown) return null
  return (
    <Dialog title={t('Help')} onClose={() => show(false)}>
      {serverInfo.hasConsoleRoutes && (
        <div className="flex-row">
          <a className="btn" href={docsUrl} target="_blank" rel="noopener">
            {t('Documentation')}
          </a>
          <a className="btn" href={docsUrl + 'api'} target="_blank" rel="noopener">
            {t('API reference')}
          </a>
        </div>
      )}
      <dl className="shortcut-list">
        {shortcutList().map(([keys, description]) => (
          <div key={keys}>
            <dt>{keys.split(/ +/).map((k) => (k === 'then' ? ` ${t('then')} ` : <kbd key={k}>{t(k)}</kbd>))}</dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
      <label className="flex-row">
        <input
          type="checkbox"
          checked={single}
          onChange={() => {
            localStorage.setItem('keys', single ? 'off' : 'on')
            setSingle(!single)
          }}
        />{' '}
        {t('Enable single-key shortcuts')}
      </label>
      <div className="dialog-actions">
        <button className="btn" autoFocus onClick={() => show(false)}>
          {t('Close')}
        </button>
      </div>
    </Dialog>
  )
}
