import { Link } from 'wouter'
import { dismissToast, useToasts } from '../lib/toasts'

export function Toasts() {
  const shown = useToasts()
  return (
    <div className="toasts" role="status" aria-live="polite">
      {shown.map((n) => (
        <div key={n.id} className={`toast ${n.tone}`}>
          <i />
          <span className="grow">
            {n.text}{' '}
            {n.href && (
              <Link className="link" href={n.href} onClick={() => dismissToast(n.id)}>
                View details
              </Link>
            )}
          </span>
          <button onClick={() => dismissToast(n.id)} aria-label="Close">
            ×
          </button>
        </div>
      ))}
    </div>
  )
}
