import type { ReactNode } from 'react'
import { useUrlState } from '../../lib/url-state'

interface PanelProps {
  title: string
  note?: ReactNode
  controls?: ReactNode
  isWide?: boolean
  children: ReactNode
}

export const Panel = ({ title, note, controls, isWide, children }: PanelProps) => (
  <section className={`card analytics-panel${isWide ? ' full-width' : ''}`} aria-label={title}>
    <header>
      <div className="grow">
        <h2>{title}</h2>
        <p>{note}</p>
      </div>
      {controls}
    </header>
    {children}
  </section>
)

// useChoice returns the option that a URL parameter selects, by default the first, and the buttons that change it.
export function useChoice(param: string, label: string, options: string[]) {
  const [params, updateUrl] = useUrlState()
  const chosen = options.find((option) => option.toLowerCase() === params.get(param)) ?? options[0]
  const buttons = (
    <div className="segmented" role="group" aria-label={label}>
      {options.map((option, index) => (
        <button
          key={option}
          aria-pressed={option === chosen}
          onClick={() => updateUrl({ [param]: index ? option.toLowerCase() : undefined })}
        >
          {option}
        </button>
      ))}
    </div>
  )
  return [chosen, buttons] as const
}
