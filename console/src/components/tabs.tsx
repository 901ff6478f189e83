import type { ReactNode } from 'react'

interface TabsProps {
  label: string
  tabs: string[]
  selected: string
  onSelect: (tab: string) => void
  renderLabel?: (tab: string) => ReactNode
  children?: ReactNode // buttons after the tabs
}

export function Tabs({ label, tabs, selected, onSelect, renderLabel = (t) => t, children }: TabsProps) {
  const move = (by: number) => onSelect(tabs[(tabs.indexOf(selected) + by + tabs.length) % tabs.length])
  return (
    <div className="tabs">
      <div
        role="tablist"
        aria-label={label}
        onKeyDown={(e) => (e.key === 'ArrowRight' ? move(1) : e.key === 'ArrowLeft' && move(-1))}
      >
        {tabs.map((t) => (
          <button
            key={t}
            role="tab"
            aria-selected={t === selected}
            tabIndex={t === selected ? 0 : -1}
            onClick={() => onSelect(t)}
          >
            {renderLabel(t)}
          </button>
        ))}
      </div>
      <span className="grow" />
      {children}
    </div>
  )
}
