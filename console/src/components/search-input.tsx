import { useUrlState } from '../lib/url-state'
import { useDebounced } from '../lib/use-debounced'

// SearchInput edits the search text in a URL parameter. It replaces FilterBox where a list has only one condition.
export function SearchInput({ label, param }: { label: string; param: string }) {
  const [params, updateUrl] = useUrlState()
  return (
    <input
      className="input"
      aria-label={label}
      placeholder={label}
      maxLength={200}
      value={params.get(param) ?? ''}
      onInput={(e) => updateUrl({ [param]: e.currentTarget.value || undefined })}
    />
  )
}

// useSearchText returns the text of a SearchInput once the user pauses typing.
export const useSearchText = (param: string) => useDebounced(useUrlState()[0].get(param)?.trim() ?? '')
