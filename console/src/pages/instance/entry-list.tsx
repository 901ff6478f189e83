import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { List } from '../../api/list'
import { DataList } from '../../components/data-list'

// Entry is one row of a list in the details panel.
export interface Entry {
  key: string
  title: ReactNode
  note?: ReactNode
  isError?: boolean
  details?: ReactNode
  href?: string
}

// DetailScope is what the details panel shows: the process instance, or one of its element instances.
export interface DetailScope {
  filter: { processInstanceKey: string; elementInstanceKey?: string }
  name: (elementId: string) => string
}

// EntryList is a DataList for the narrow details panel.
export function EntryList<T extends object>({
  list,
  noun,
  entry,
}: {
  list: List<T>
  noun: string
  entry: (item: T) => Entry
}) {
  const cell = (item: T) => {
    const { title, note, isError, details, href } = entry(item)
    const content = (
      <>
        <b className="truncate">{title}</b>
        <span className={isError ? 'error' : 'muted'}>{note}</span>
        <small>{details}</small>
      </>
    )
    return href ? (
      <Link className="entry" href={href}>
        {content}
      </Link>
    ) : (
      <div className="entry">{content}</div>
    )
  }
  return (
    <DataList
      label={`List of ${noun}s`}
      noun={noun}
      className=""
      hideHeader
      list={list}
      rowKey={(item) => entry(item).key}
      columns={[{ header: noun, cell }]}
      empty={false}
    />
  )
}
