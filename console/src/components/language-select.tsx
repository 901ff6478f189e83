import { languageNames, preferredLanguage, setLanguage, t } from '../lib/i18n'

export const LanguageSelect = () => (
  <label className="field">
    <span>{t('Language of the task list')}</span>
    <select className="input" value={preferredLanguage} onChange={(e) => setLanguage(e.currentTarget.value)}>
      {Object.entries(languageNames).map(([code, name]) => (
        <option key={code} value={code} lang={code}>
          {name}
        </option>
      ))}
    </select>
  </label>
)
