import { useLayoutEffect } from 'react'
import { createEmitter } from '../lib/emitter'

// Action is a command that the current page adds to the command palette.
export interface Action {
  text: string // "Retry 9 orders"
  note?: string // "at Charge card"
  run: () => void
}

// pages holds the command palette actions that mounted components have registered.
const pages = new Map<object, { pageTitle: string; actions: Action[] }>()

// usePageActions registers actions with the command palette while the calling component is mounted.
export function usePageActions(pageTitle: string, actions: Action[]) {
  useLayoutEffect(() => {
    const page = {}
    pages.set(page, { pageTitle, actions })
    return () => void pages.delete(page)
  })
}

// currentPageActions returns all registered command palette actions with the last registered page title.
export const currentPageActions = () =>
  [...pages.values()].reduce((all, p) => ({ pageTitle: p.pageTitle, actions: [...all.actions, ...p.actions] }), {
    pageTitle: '',
    actions: [] as Action[],
  })

// openPalette opens the command palette, which subscribes with onPaletteOpen.
export const { subscribe: onPaletteOpen, emit: openPalette } = createEmitter()
