import { Link } from 'wouter'
import { t } from '../lib/i18n'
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
                {t('View details')}
              </Link>
            )}
          </span>
          <button onClick={() => dismissToast(n.id)} aria-label={t('Close')}>
            ×
          </button>
        </div>
      ))}
    </div>
  )
}
