import { useLayoutEffect } from 'react'

// titleParts holds the parts of the document title, most specific first.
const titleParts = { page: '', area: '' }

// usePageTitle names the page in the browser tab and history. The app itself sets the area, such as "Incidents".
export function usePageTitle(title: string | null | undefined, part: keyof typeof titleParts = 'page') {
  useLayoutEffect(() => {
    const show = (text: string) => {
      titleParts[part] = text
      document.title = [...Object.values(titleParts), 'Tutti'].filter(Boolean).join(' · ')
    }
    show(title ?? '')
    return () => show('')
  }, [title])
}
