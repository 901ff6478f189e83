import { useBrowserLocation, useSearch } from 'wouter/use-browser-location'

// protectPercentSigns makes "%25" survive the router's decodeURI, so that pages can decode route parameters and build
// URLs from the location. If the text has a malformed escape sequence, its percent signs count as literal characters.
function protectPercentSigns(text: string) {
  try {
    decodeURI(text)
    return text.replaceAll('%25', '%2525')
  } catch {
    return text.replaceAll('%', '%2525')
  }
}

export const useRouterLocation: typeof useBrowserLocation = () => {
  const [pathname, navigate] = useBrowserLocation()
  return [protectPercentSigns(pathname), navigate]
}

export const useRouterSearch = () => protectPercentSigns(useSearch())
