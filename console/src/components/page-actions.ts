import { useEffect } from 'react'
import { createEmitter } from '../lib/emitter'

// Action is a command that the current page adds to the command palette.
export interface Action {
  text: string // "Retry 9 orders"
  note?: string // "at Charge card"
  run: () => void
}

const pages = new Map<object, { pageTitle: string; actions: Action[] }>()

// usePageActions registers actions with the command palette while the calling component is mounted.
export function usePageActions(pageTitle: string, actions: Action[]) {
  useEffect(() => {
    const page = {}
    pages.set(page, { pageTitle, actions })
    return () => void pages.delete(page)
  })
}

export const currentPageActions = () =>
  [...pages.values()].reduce((all, p) => ({ pageTitle: p.pageTitle, actions: [...all.actions, ...p.actions] }), {
    pageTitle: '',
    actions: [] as Action[],
  })

export const { subscribe: onPaletteOpen, emit: openPalette } = createEmitter()
