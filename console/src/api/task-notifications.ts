import { useSyncExternalStore } from 'react'
import { withBasePath } from '../lib/base-path'
import { createEmitter } from '../lib/emitter'
import { callApi } from './client'
import { getLocalUsername } from './current-user'
import { can } from './server-info'
import { isLoggedIn } from './session'
import { viewFilter } from './task-filter'
import type { Task } from './tasks'

// Desktop notifications announce new tasks that are unassigned or assigned to the user. Every tab checks for new tasks;
// the browser removes duplicates by their tag, which is the task key.

// storageKey is the localStorage key that is set while task notifications are on.
const storageKey = 'tell-tasks'
// changes notifies subscribers when task notifications are turned on or off.
const changes = createEmitter()
// isEnabled reports whether task notifications are on and the browser permits them.
const isEnabled = () =>
  'Notification' in window && !!localStorage.getItem(storageKey) && Notification.permission === 'granted'

// supportsTaskNotifications is false outside a secure context, where browsers have no Notification API.
export const supportsTaskNotifications = () => 'Notification' in window && can('searchUserTasks')
export const useTaskNotificationsEnabled = () => useSyncExternalStore(changes.subscribe, isEnabled)

// setTaskNotifications turns notifications on or off. It returns false if the browser denies permission.
export async function setTaskNotifications(on: boolean): Promise<boolean> {
  const allowed = !on || (await Notification.requestPermission()) === 'granted'
  if (on && allowed) localStorage.setItem(storageKey, 'yes')
  else localStorage.removeItem(storageKey)
  seenTaskKeys = undefined
  await notifyOfNewTasks()
  changes.emit()
  return allowed
}

let seenTaskKeys: Set<string> | undefined // undefined before the first check
// isChecking is true while a check for new tasks is running.
let isChecking = false
// needsRecheck is set when a check is requested during another check.
let needsRecheck = false

// loadOpenTasks returns open tasks that are unassigned or assigned to the user.
async function loadOpenTasks(): Promise<Task[]> {
  const user = (isLoggedIn() && (await callApi('getAuthentication').catch(() => null))?.username) || getLocalUsername()
  const tabs = user ? (['mine', 'unassigned'] as const) : (['unassigned'] as const)
  const results = await Promise.all(
    tabs.map((w) =>
      callApi('searchUserTasks', {
        body: {
          filter: viewFilter(w, user),
          sort: [{ field: 'creationDate', order: 'DESC' }],
          page: { limit: 50 },
        },
      }),
    ),
  )
  return results.flatMap((f) => f.items)
}

// notifyOfNewTasks announces tasks that appeared since its last call, unless the task list is visible.
export async function notifyOfNewTasks() {
  if (!supportsTaskNotifications() || !isEnabled()) return
  if (isChecking) {
    needsRecheck = true
    return
  }
  isChecking = true
  try {
    do {
      needsRecheck = false
      const tasks = await loadOpenTasks()
      const newTasks = seenTaskKeys ? tasks.filter((t) => !seenTaskKeys!.has(t.userTaskKey)) : []
      seenTaskKeys = new Set(tasks.map((t) => t.userTaskKey))
      if (document.hidden || !location.pathname.startsWith(withBasePath('/tasks')))
        newTasks.slice(0, 3).forEach(showNotification)
      await new Promise((resolve) => setTimeout(resolve, 1000)) // rate limit
    } while (needsRecheck)
  } catch {
    // The next change triggers another check.
  } finally {
    isChecking = false
  }
}

function showNotification(task: Task) {
  const notification = new Notification(task.name || task.elementId, {
    body: task.processName || task.processDefinitionId,
    tag: task.userTaskKey,
  })
  notification.onclick = () => {
    window.focus()
    location.assign(withBasePath(`/tasks/${task.userTaskKey}`))
  }
}
