import { useEffect, useRef } from 'react'
import type { Operation } from '../api/client'
import { can } from '../api/server-info'
import { startsOnTasks } from '../api/tasks'
import { t } from '../lib/i18n'

// navItems lists the main navigation links, their shortcut keys and the operations that make them visible.
const navItems = (): { name: string; to: string; key: string; requiresAny: Operation[] }[] => [
  { name: t('Dashboard'), to: '/', key: 'h', requiresAny: [] },
  {
    name: t('Processes'),
    to: '/processes',
    key: 'p',
    requiresAny: ['searchProcessDefinitions'],
  },
  { name: t('Instances'), to: '/instances', key: 'n', requiresAny: ['searchProcessInstances'] },
  { name: t('Incidents'), to: '/incidents', key: 'i', requiresAny: ['searchIncidents'] },
  { name: t('Workers'), to: '/workers', key: 'w', requiresAny: ['searchJobs'] },
  { name: t('Batch operations'), to: '/batches', key: 'b', requiresAny: ['searchBatchOperations'] },
  { name: t('Tasks'), to: '/tasks', key: 't', requiresAny: ['searchUserTasks', 'completeJob'] },
  { name: t('Decisions'), to: '/decisions', key: 'd', requiresAny: ['searchDecisionDefinitions'] },
  { name: t('Modeler'), to: '/models', key: 'm', requiresAny: ['createDeployment'] },
  {
    name: t('Admin'),
    to: '/admin',
    key: 'a',
    requiresAny: [
      'searchUsers',
      'searchDisabledUsers',
      'searchGroups',
      'searchRoles',
      'searchTenants',
      'searchMappingRule',
      'searchAuthorizations',
      'searchAuditLogs',
      'searchClusterVariables',
      'searchGlobalTaskListeners',
      'listRuntimeBackups',
    ],
  },
]

// startPage returns the dashboard, or the task list or the admin pages for a user who cannot read processes.
export function startPage() {
  if (startsOnTasks()) return '/tasks'
  return !can('searchProcessDefinitions') && navItemAt('/admin')?.requiresAny.some((o) => can(o)) ? '/admin' : '/'
}

// visibleNavItems returns the navigation items that the user has permission to use.
export const visibleNavItems = () =>
  navItems().filter((a) => (a.to === '/' ? startPage() === '/' : a.requiresAny.some((o) => can(o))))

// navItemAt returns the navigation item that a path belongs to.
export const navItemAt = (path: string) =>
  navItems().find(({ to }) => path === to || path.replace(/^\/analytics\//, '/processes/').startsWith(to + '/'))

// useScrollToCurrentLink returns a ref for a menu, and keeps its current link visible on a narrow screen.
export function useScrollToCurrentLink(pathname?: string) {
  const nav = useRef<HTMLElement>(null)
  useEffect(() => {
    const show = () =>
      nav.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' })
    const widths = new ResizeObserver(show) // links widen when their counts load
    for (const link of nav.current!.children) widths.observe(link)
    return () => widths.disconnect()
  }, [pathname])
  return nav
}
