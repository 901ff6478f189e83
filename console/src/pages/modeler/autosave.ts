import type { Editor } from './modeler'

// debounceMs is the delay between the last edit and saving.
const debounceMs = 700

export interface Autosave {
  flush(): Promise<string | undefined> // saves now; returns the XML if there were unsaved changes
  dispose(): void
}

// startAutosave saves the model to local storage after a pause in editing and when the page closes.
export function startAutosave(editor: Editor, storageKey: string, onDraftSaved: (xml: string) => void): Autosave {
  let timer = 0
  const stop = () => {
    clearTimeout(timer)
    timer = 0
  }
  const store = async () => {
    if (!timer) return
    stop()
    const { xml } = await editor.saveXML({ format: true }) // resolves in microtasks, before the page unloads
    localStorage.setItem(storageKey, xml!)
    onDraftSaved(xml!)
    return xml
  }
  const flush = () => {
    const field = document.activeElement
    if (field instanceof HTMLElement && field.closest('.editor')) field.blur() // commits the typed text
    return store()
  }
  const leave = () => void flush()
  editor.on('commandStack.changed', () => {
    stop()
    timer = window.setTimeout(store, debounceMs)
  })
  window.addEventListener('pagehide', leave)
  return {
    flush,
    dispose: () => {
      stop()
      window.removeEventListener('pagehide', leave)
    },
  }
}
