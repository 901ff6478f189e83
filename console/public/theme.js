// Sets the theme before the first paint to avoid a flash. The Content Security Policy forbids inline scripts.
{
  const system = matchMedia('(prefers-color-scheme: dark)')
  const paint = () =>
    (document.documentElement.dataset.theme = localStorage.getItem('theme') ?? (system.matches ? 'dark' : 'light'))
  paint()
  system.addEventListener('change', paint)
}
