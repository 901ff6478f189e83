import { useLayoutEffect, useState } from 'react'
import type { List } from '../api/list'
import type { Total } from '../lib/format'

// RowSelection is a set of rows, or all matches of the list except a set of rows.
export type RowSelection = ReturnType<typeof useSelection>

// useSelection holds the selected rows of a list. Changing the list's filter or order clears it.
export function useSelection(list: List<unknown>) {
  const none = { listId: list.id, keys: [] as string[], isInverted: false }
  const [stored, store] = useState(none)
  useLayoutEffect(() => store(none), [list.id])
  const { keys, isInverted } = stored.listId === list.id ? stored : none
  const total: Total = isInverted
    ? { ...list.data, totalItems: (list.data?.totalItems ?? 0) - keys.length }
    : { totalItems: keys.length }
  const keySet = new Set(keys)
  return {
    keys, // the selected keys, or the excluded keys if isInverted
    isInverted,
    total,
    has: (key: string) => keySet.has(key) !== isInverted,
    toggle: (key: string) =>
      store({ ...none, isInverted, keys: keySet.has(key) ? keys.filter((k) => k !== key) : [...keys, key] }),
    select: (keys: string[]) => store({ ...none, keys }),
    selectAllMatches: () => store({ ...none, isInverted: true }),
    clear: () => store(none),
  }
}

// keyCondition returns the condition on the key field that narrows the list's filter to a selection.
export const keyCondition = ({ keys, isInverted }: RowSelection) =>
  !isInverted ? { $in: keys } : keys.length ? { $notIn: keys } : undefined
