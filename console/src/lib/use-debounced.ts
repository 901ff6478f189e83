import { useEffect, useState } from 'react'

// useDebounced returns text once it has not changed for a moment, so that typing does not search per keystroke.
export function useDebounced(text: string) {
  const [debounced, set] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => set(text), 120)
    return () => clearTimeout(timer)
  }, [text])
  return debounced
}
