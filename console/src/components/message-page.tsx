import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { type QueryState, QueryStatus } from './query-status'
import { ActivityStrip, Timeline } from './timeline'

interface MessagePageProps {
  title: string
  children: ReactNode
  link?: [href: string, label: string]
  action?: ReactNode
}

// MessagePage is a full-page error message.
export const MessagePage = ({ title, children, link, action }: MessagePageProps) => (
  <>
    <main className="error-page">
      <h1>{title}</h1>
      <p>{children}</p>
      {link && (
        <Link className="btn" href={link[0]}>
          {link[1]}
        </Link>
      )}
      {action}
    </main>
    <Timeline>
      <ActivityStrip />
    </Timeline>
  </>
)

// LoadingPage replaces a page until its data has loaded.
export const LoadingPage = ({ query = {}, subject }: { query?: QueryState; subject: string }) => (
  <>
    <main>
      <QueryStatus query={query} subject={subject} />
    </main>
    <Timeline>
      <div className="strip" />
    </Timeline>
  </>
)
