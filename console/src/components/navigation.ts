import type { Operation } from '../api/client'
import { can } from '../api/server-info'

// navItems lists the main navigation links, their shortcut keys and the operations that make them visible.
const navItems: { name: string; to: string; key: string; requiresAny: Operation[] }[] = [
  { name: 'Dashboard', to: '/', key: 'h', requiresAny: [] },
  {
    name: 'Processes',
    to: '/processes',
    key: 'p',
    requiresAny: ['searchProcessDefinitions'],
  },
  { name: 'Instances', to: '/instances', key: 'n', requiresAny: ['searchProcessInstances'] },
  { name: 'Incidents', to: '/incidents', key: 'i', requiresAny: ['searchIncidents'] },
  { name: 'Workers', to: '/workers', key: 'w', requiresAny: ['searchJobs'] },
  { name: 'Batch operations', to: '/batches', key: 'b', requiresAny: ['searchBatchOperations'] },
  { name: 'Tasks', to: '/tasks', key: 't', requiresAny: ['searchUserTasks'] },
  { name: 'Decisions', to: '/decisions', key: 'd', requiresAny: ['searchDecisionDefinitions'] },
  { name: 'Modeler', to: '/models', key: 'm', requiresAny: ['createDeployment'] },
  {
    name: 'Admin',
    to: '/admin',
    key: 'a',
    requiresAny: [
      'searchUsers',
      'searchGroups',
      'searchRoles',
      'searchTenants',
      'searchMappingRule',
      'searchAuthorizations',
      'searchAuditLogs',
      'searchClusterVariables',
      'searchGlobalTaskListeners',
    ],
  },
]
// visibleNavItems returns the navigation items that the user has permission to use.
export const visibleNavItems = () => navItems.filter((a) => !a.requiresAny.length || a.requiresAny.some((o) => can(o)))

// navItemAt returns the navigation item that a path belongs to.
export const navItemAt = (path: string) => navItems.find(({ to }) => path === to || path.startsWith(to + '/'))
