// offset is how many milliseconds the server's clock is ahead of the browser's.
let offset = 0

// serverNow returns the server's time in Unix milliseconds. It replaces Date.now, which may be wrong.
export const serverNow = () => Date.now() + offset

export function setServerTime(time: number) {
  offset = time - Date.now()
}
