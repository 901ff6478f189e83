import { useLocation, useSearch } from 'wouter'
import { t } from './i18n'
import { notify } from './toasts'

// maxQueryLength keeps URLs well below the 8 kB that proxies commonly accept.
const maxQueryLength = 4000

export type UrlChange = Record<string, string | string[] | undefined>

// useUrlState returns the query parameters and a function that replaces some of them. If the URL would become too long,
// the function shows an error and returns false.
export function useUrlState(): [URLSearchParams, (change: UrlChange) => boolean] {
  const [pathname, navigate] = useLocation()
  useSearch() // subscribes to changes
  const update = (change: UrlChange) => {
    const params = new URLSearchParams(location.search)
    for (const [name, values = []] of Object.entries(change)) {
      params.delete(name)
      for (const value of [values].flat()) params.append(name, value)
    }
    const query = params.toString().replaceAll('%3A', ':').replaceAll('%2C', ',')
    if (query.length > Math.max(maxQueryLength, location.search.length)) {
      notify(t('The filter was not applied because it is too long. Use shorter or fewer conditions.'), 'error')
      return false
    }
    navigate(pathname + (query && '?' + query), { replace: true })
    return true
  }
  return [new URLSearchParams(location.search), update]
}
