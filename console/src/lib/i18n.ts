import i18next from 'i18next'
import de from '../locales/de.json'
import en from '../locales/en.json'
import { createPreference } from './preference'

// languageNames maps each supported language to its own name.
export const languageNames: Record<string, string> = { en: 'English', de: 'Deutsch' }

const browserLocales = globalThis.window?.navigator.languages ?? []
const languageOf = (locale: string) => locale.split('-')[0]
const isSupported = (language: string) => Object.hasOwn(languageNames, language)
const preference = createPreference('language', browserLocales.map(languageOf).find(isSupported) ?? 'en', isSupported)

export const preferredLanguage = preference.get()

// localeOf returns the browser's regional variant of a language, such as en-GB.
const localeOf = (language: string) =>
  browserLocales.find((l) => languageOf(l) === language && /^[\w-]+$/.test(l)) ?? language

// language and locale are those of the open page.
export let language = preferredLanguage
export let locale = localeOf(language)

// setPageTranslated switches the shared components to English on pages without translations, so that no page mixes
// languages.
export function setPageTranslated(isTranslated: boolean) {
  language = isTranslated ? preferredLanguage : 'en'
  locale = localeOf(language)
  document.documentElement.lang = language
}

// setLanguage reloads the page, so modules of translated pages may translate their constants when they load.
export function setLanguage(next: string) {
  preference.set(next)
  location.reload()
}

void i18next.init({
  lng: language,
  fallbackLng: 'en',
  resources: { en: { translation: en }, de: { translation: de } },
  initAsync: false,
  keySeparator: false,
  nsSeparator: false,
  interpolation: { prefix: '{', suffix: '}', escapeValue: false }, // the placeholders of form-js; JSX escapes
})

// t translates an English message and fills in its {placeholders}. A value named count selects the plural form.
export const t = (message: string, values: Record<string, unknown> = {}): string =>
  i18next.t(message, { lng: language, count: values.count as number | undefined, replace: values })
