import { useState } from 'react'
import { logIn } from '../api/session'
import { LanguageSelect } from '../components/language-select'
import { Logo } from '../components/top-bar'
import { t } from '../lib/i18n'

export function Login() {
  const [errorText, setErrorText] = useState('')
  const [busy, setBusy] = useState(false)
  const submit = async (form: HTMLFormElement) => {
    const given = new FormData(form)
    setBusy(true)
    setErrorText((await logIn(String(given.get('username')), String(given.get('password')))) ?? '')
    setBusy(false)
  }
  return (
    <>
      <header className="top-bar">
        <span className="logo">
          <Logo />
          Tutti
        </span>
      </header>
      <main className="login">
        <form
          className="form"
          onSubmit={(e) => {
            e.preventDefault()
            void submit(e.currentTarget)
          }}
        >
          <h1>{t('Log in')}</h1>
          <label className="field">
            <span>{t('Username')}</span>
            <input className="input" name="username" autoComplete="username" required autoFocus />
          </label>
          <label className="field">
            <span>{t('Password')}</span>
            <input className="input" name="password" type="password" autoComplete="current-password" required />
          </label>
          {errorText && (
            <p className="error" role="alert">
              {errorText}
            </p>
          )}
          <div>
            <button className="btn primary" type="submit" disabled={busy}>
              {t('Log in')}
            </button>
          </div>
          <LanguageSelect />
        </form>
      </main>
      <footer className="timeline">
        <div className="strip">
          <div className="live" />
        </div>
      </footer>
    </>
  )
}
