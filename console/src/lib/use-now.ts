import { useEffect, useState } from 'react'
import { serverNow } from './clock'

// useNow returns the server's time and rerenders at the given interval.
export function useNow(intervalMs = 1000): number {
  const [now, set] = useState(serverNow)
  useEffect(() => {
    const timer = setInterval(() => set(serverNow()), intervalMs)
    return () => clearInterval(timer)
  }, [intervalMs])
  return now
}
