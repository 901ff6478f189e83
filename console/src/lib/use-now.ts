import { useEffect, useState } from 'react'

// useNow returns the current time and rerenders at the given interval.
export function useNow(intervalMs = 1000): number {
  const [now, set] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => set(Date.now()), intervalMs)
    return () => clearInterval(timer)
  }, [intervalMs])
  return now
}
