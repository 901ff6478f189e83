import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import type { Operation } from '../api/client'
import { containsText } from '../api/filter-conditions'
import type { Instance } from '../api/instances'
import { useApi } from '../api/query'
import { useSavedFilters } from '../api/saved-filters'
import { can, serverInfo } from '../api/server-info'
import { tenantQuery } from '../api/tenant'
import { useLatestVersions } from '../api/versions'
import { withBasePath } from '../lib/base-path'
import { formatDateTime } from '../lib/format'
import { t } from '../lib/i18n'
import { toJson } from '../lib/json'
import { useDebounced } from '../lib/use-debounced'
import { pickFilesToDeploy } from './deploy-dialog'
import { instanceStatus } from './instance-state'
import { visibleNavItems } from './navigation'
import { type Action, currentPageActions, onPaletteOpen } from './page-actions'
import { docsUrl, showHelp } from './shortcuts'

// destinations lists pages and actions that are not in the main navigation.
const destinations: { text: string; note: string; to: string; operation: Operation }[] = [
  {
    text: 'Migrate instances',
    note: 'open a process version and select instances',
    to: '/processes',
    operation: 'migrateProcessInstancesBatchOperation',
  },
  {
    text: 'Suspend instances',
    note: 'select them in the list',
    to: '/instances?state=active',
    operation: 'suspendProcessInstancesBatchOperation',
  },
  {
    text: 'Resume instances',
    note: 'select them in the list',
    to: '/instances?state=suspended',
    operation: 'resumeProcessInstancesBatchOperation',
  },
  { text: 'Go to Users', note: '', to: '/admin/users', operation: 'searchUsers' },
  { text: 'Go to Groups', note: '', to: '/admin/groups', operation: 'searchGroups' },
  { text: 'Go to Roles', note: '', to: '/admin/roles', operation: 'searchRoles' },
  { text: 'Go to Tenants', note: '', to: '/admin/tenants', operation: 'searchTenants' },
  { text: 'Go to Authorizations', note: '', to: '/admin/authorizations', operation: 'searchAuthorizations' },
  { text: 'Go to Cluster variables', note: '', to: '/admin/variables', operation: 'searchClusterVariables' },
  { text: 'Go to Backups', note: '', to: '/admin/backups', operation: 'listRuntimeBackups' },
  { text: 'Go to Audit log', note: '', to: '/admin/log', operation: 'searchAuditLogs' },
]

interface PaletteItem {
  group: string
  text: string
  note: string
  icon: 'do' | 'model' | 'error' | 'run' | 'done' | 'wait'
  run: (inNewTab: boolean) => void
}

// CommandPalette searches page actions, instances, tasks and processes.
export function CommandPalette() {
  const [open, setOpen] = useState(false)
  useLayoutEffect(() => onPaletteOpen(() => setOpen(true)), [])
  return open ? <PaletteDialog onClose={() => setOpen(false)} /> : null
}

function PaletteDialog({ onClose }: { onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null)
  const [text, setText] = useState('')
  const [selected, select] = useState(0)
  const page = useMemo(currentPageActions, [])
  useLayoutEffect(() => {
    // opens synchronously so that no keystroke is lost
    const d = dialog.current!
    d.showModal()
    return () => d.close()
  }, [])
  const results = usePaletteItems(text.trim(), page.actions)
  const activeIndex = Math.min(selected, results.length - 1)
  const run = (f: PaletteItem | undefined, inNewTab = false) => {
    if (!f) return
    onClose()
    f.run(inNewTab)
  }
  useEffect(
    () => dialog.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }),
    [activeIndex],
  )
  return (
    <dialog
      ref={dialog}
      className="palette"
      aria-label={t('Search or run a command')}
      onCancel={(e) => {
        e.preventDefault()
        onClose()
      }}
      onMouseDown={(e) => e.target === dialog.current && onClose()}
    >
      <div className="type">
        <input
          autoFocus
          role="combobox"
          aria-expanded="true"
          aria-controls="found"
          aria-activedescendant={results.length ? `found-${activeIndex}` : undefined}
          aria-label={t('Search or run a command')}
          placeholder={t('Search or run a command')}
          value={text}
          onInput={(e) => {
            setText(e.currentTarget.value)
            select(0)
          }}
          onKeyDown={(e) => {
            if (e.key === 'ArrowDown') select((activeIndex + 1) % results.length)
            else if (e.key === 'ArrowUp') select((activeIndex + results.length - 1) % results.length)
            else if (e.key === 'Enter') run(results[activeIndex], e.ctrlKey || e.metaKey)
            else return
            e.preventDefault()
          }}
        />
        {page.pageTitle && <span className="pill">in {page.pageTitle}</span>}
      </div>
      <ul id="found" role="listbox" aria-label={t('Results')}>
        {results.map((f, i) => {
          const head = f.group !== results[i - 1]?.group && f.group
          return [
            head && (
              <li key={head} role="presentation" className="group">
                {t(head)}
              </li>
            ),
            <li
              key={i}
              id={`found-${i}`}
              role="option"
              aria-selected={i === activeIndex}
              onMouseMove={() => select(i)}
              onClick={(e) => run(f, e.ctrlKey || e.metaKey)}
            >
              <ItemIcon icon={f.icon} />
              <span className="truncate">
                <b>
                  <Highlight text={f.text} query={text} />
                </b>{' '}
                <Highlight text={f.note} query={text} />
              </span>
              {i === activeIndex && <kbd>↵</kbd>}
            </li>,
          ]
        })}
        {!results.length && (
          <li role="presentation" className="group">
            {t('No results.')}
          </li>
        )}
      </ul>
      <div className="hints">
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> {t('select')}
        </span>
        <span>
          <kbd>{t('Ctrl')}</kbd> <kbd>↵</kbd> {t('new tab')}
        </span>
        <span className="grow" />
        <button
          onClick={() => {
            onClose()
            showHelp()
          }}
        >
          <kbd>?</kbd> {t('keyboard shortcuts')}
        </button>
      </div>
    </dialog>
  )
}

const ItemIcon = ({ icon }: { icon: PaletteItem['icon'] }) =>
  icon === 'do' ? (
    <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
      <path
        d="m3 1 4 4-4 4"
        fill="none"
        stroke="currentColor"
        strokeWidth="2"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  ) : icon === 'model' ? (
    <i className="model" />
  ) : (
    <span className={`state ${icon}`}>
      <i />
    </span>
  )

// Highlight underlines the first occurrence of the query.
function Highlight({ text, query }: { text: string; query: string }) {
  const typed = query.trim()
  const i = typed ? text.toLowerCase().indexOf(typed.toLowerCase()) : -1
  return i < 0 ? (
    text
  ) : (
    <>
      {text.slice(0, i)}
      <u>{text.slice(i, i + typed.length)}</u>
      {text.slice(i + typed.length)}
    </>
  )
}

function usePaletteItems(typed: string, actions: Action[]): PaletteItem[] {
  const [, navigate] = useLocation()
  const text = useDebounced(typed)
  const to = (path: string) => (inNewTab: boolean) => void (inNewTab ? window.open(withBasePath(path)) : navigate(path))
  const isKey = /^\d{10,19}$/.test(text)
  const page = { limit: 5 }
  const like = containsText(text)
  const enabled = text.length > 1
  const sort = [{ field: 'startDate' as const, order: 'DESC' as const }]
  const byId = useApi(
    'searchProcessInstances',
    { body: { filter: isKey ? { processInstanceKey: text } : { businessId: like }, sort, page } },
    { enabled, discardPrevious: true },
  ).data?.items
  const values = useApi(
    'searchVariables',
    { body: { filter: { value: toJson(text) }, page } },
    { enabled: enabled && !isKey, discardPrevious: true },
  ).data?.items
  const keys = [...new Set(values?.map((v) => v.processInstanceKey))]
  const byValue = useApi(
    'searchProcessInstances',
    { body: { filter: { processInstanceKey: { $in: keys } }, sort, page } },
    { enabled: keys.length > 0, discardPrevious: true },
  ).data?.items
  const tasks = useApi(
    'searchUserTasks',
    { body: { filter: { state: 'CREATED', name: like }, page } },
    { enabled: enabled && !isKey, discardPrevious: true },
  ).data?.items
  const models = useLatestVersions().data ?? []

  const views = useSavedFilters()

  const matches = (...texts: (string | null | undefined)[]) =>
    texts.some((t) => t?.toLowerCase().includes(typed.toLowerCase()))
  const commands: PaletteItem[] = [
    ...actions.map((a) => ({ text: a.text, note: a.note ?? '', run: a.run })),
    ...(can('createDeployment') ? [{ text: 'Deploy files', note: 'BPMN, DMN and forms', run: pickFilesToDeploy }] : []),
    ...views.map((v) => ({ text: v.name, note: t('saved filter'), run: to(v.address) })),

    ...(serverInfo.hasConsoleRoutes
      ? [{ text: t('Read the documentation'), note: t('and the API reference'), run: () => void window.open(docsUrl) }]
      : []),
    ...visibleNavItems().map((a) => ({ text: t('Go to {name}', { name: a.name }), note: '', run: to(a.to) })),
    ...(typed ? destinations : []).filter((d) => can(d.operation)).map((d) => ({ ...d, run: to(d.to) })),
  ]
    .filter((a) => matches(a.text, a.note))
    .map((a) => ({ ...a, group: 'Commands', icon: 'do' as const }))
  const instance = (i: Instance): PaletteItem => {
    const [tone, state] = instanceStatus(i)
    return {
      group: 'Instances',
      text: i.businessId || i.processInstanceKey,
      note:
        `${i.processDefinitionName || i.processDefinitionId}, ${state.toLowerCase()}, ` +
        `started ${formatDateTime(i.startDate)}`,
      icon: tone as PaletteItem['icon'],
      run: to(`/instances/${i.processInstanceKey}`),
    }
  }
  const instances = enabled
    ? [
        ...new Map(
          [...(byId ?? []), ...(keys.length ? (byValue ?? []) : [])].map((i) => [i.processInstanceKey, i]),
        ).values(),
      ]
        .slice(0, 6)
        .map(instance)
    : []
  return [
    ...commands.slice(0, typed ? 6 : 12),
    ...instances,
    ...(enabled ? (tasks ?? []) : []).map(
      (t): PaletteItem => ({
        group: 'Tasks',
        text: t.name || t.elementId,
        note: t.processName || t.processDefinitionId,
        icon: 'wait',
        run: to(`/tasks/${t.userTaskKey}`),
      }),
    ),
    ...(typed ? models.filter((d) => matches(d.name, d.processDefinitionId)) : []).slice(0, 6).map(
      (d): PaletteItem => ({
        group: 'Processes',
        text: d.name || d.processDefinitionId,
        note: `process, version ${d.version}`,
        icon: 'model',
        run: to(`/processes/${encodeURIComponent(d.processDefinitionId)}${tenantQuery(d.tenantId)}`),
      }),
    ),
  ]
}
