// Page behavior: theme switch, copy buttons, outline highlighting, search, and running example models.
const root = document.documentElement

document.querySelector('[data-theme-switch]').addEventListener('click', () => {
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark'
  localStorage.setItem('theme', root.dataset.theme) // shared with the console
})

for (const block of document.querySelectorAll('.code')) {
  const button = document.createElement('button')
  button.className = 'copy'
  button.type = 'button'
  button.textContent = 'Copy'
  button.addEventListener('click', async () => {
    await copyToClipboard(block.querySelector('code').textContent)
    button.textContent = 'Copied'
    setTimeout(() => (button.textContent = 'Copy'), 1500)
  })
  block.append(button)
}

// The clipboard API requires a secure context. On plain HTTP, fall back to copying a selection.
async function copyToClipboard(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text)
  const area = document.createElement('textarea')
  area.value = text
  document.body.append(area)
  area.select()
  document.execCommand('copy')
  area.remove()
}

// Highlight the current section in the page outline.
const outlineLinks = new Map([...document.querySelectorAll('aside a')].map((a) => [decodeURIComponent(a.hash.slice(1)), a]))
if (outlineLinks.size) {
  const mark = () => {
    let current
    for (const id of outlineLinks.keys()) if (document.getElementById(id)?.getBoundingClientRect().top < 120) current = id
    for (const [id, a] of outlineLinks) a.classList.toggle('current', id === current)
  }
  addEventListener('scroll', mark, { passive: true })
  mark()
}
document.querySelector('.contents [aria-current]')?.scrollIntoView({ block: 'nearest' })

// withBasePath adds the prefix below which the server is published to a path such as /v2/deployments.
const withBasePath = (path) => document.querySelector('a.console').pathname + path.slice(1)

// Search runs on one index file, which is fetched on first use.
const dialog = document.querySelector('.search-dialog')
const input = dialog.querySelector('input')
const list = dialog.querySelector('ol')
let index

async function open() {
  if (!dialog.open) dialog.showModal()
  input.select()
  renderResults()
}

// loadIndex returns the search index, or null if the request fails. The next call then retries.
async function loadIndex() {
  const url = new URL('search.json', document.querySelector('script[src$="site.js"]').src)
  index ??= fetch(url).then((response) => response.json())
  try {
    return await index
  } catch {
    index = undefined
    return null
  }
}

const words = (text) => text.toLowerCase().split(/\s+/).filter(Boolean)

// score requires all words to match. Matches in titles and at the start of a word rank higher.
function score(part, terms) {
  let sum = 0
  for (const word of terms) {
    const at = (text, weight) => {
      const i = text.toLowerCase().indexOf(word)
      if (i < 0) return 0
      return weight * (i === 0 || /[^\p{L}\p{N}]/u.test(text[i - 1]) ? 2 : 1)
    }
    const best = Math.max(
      at(part.h ?? '', part.h?.toLowerCase() === word ? 12 : 8),
      at(part.p, part.h ? 3 : 10),
      at(part.t, 1),
    )
    if (!best) return 0
    sum += best
  }
  return sum
}

async function renderResults() {
  const terms = words(input.value)
  const parts = await loadIndex()
  const hits = (parts ?? [])
    .map((part) => ({ part, sum: score(part, terms) }))
    .filter((hit) => hit.sum)
    .sort((a, b) => b.sum - a.sum)
    .slice(0, 20)
  list.replaceChildren(...hits.map((hit, i) => renderResult(hit.part, terms, i)))
  if (terms.length && !hits.length) {
    const none = document.createElement('li')
    none.className = 'none'
    none.textContent = parts ? 'No results. Try fewer words.' : 'The search index did not load. Type to retry.'
    list.append(none)
  }
  selectResult(0)
}

function renderResult(part, terms, i) {
  const item = document.createElement('li')
  const a = document.createElement('a')
  a.href = withBasePath(part.a)
  a.id = `result-${i}`
  a.setAttribute('role', 'option')
  const head = document.createElement('b')
  head.append(...highlight(part.h ?? part.p, terms))
  a.append(head)
  if (part.h) {
    const page = document.createElement('small')
    page.textContent = part.p
    a.append(page)
  }
  const text = document.createElement('p')
  text.append(...highlight(excerpt(part.t, terms), terms))
  a.append(text)
  a.addEventListener('click', () => dialog.close())
  item.append(a)
  return item
}

function excerpt(text, terms) {
  const positions = terms.map((word) => text.toLowerCase().indexOf(word)).filter((i) => i >= 0)
  const first = Math.min(...positions, text.length)
  const from = first === text.length || first < 60 ? 0 : text.indexOf(' ', first - 50) + 1
  const to = from + 170 < text.length ? text.lastIndexOf(' ', from + 170) : text.length
  return (from ? '… ' : '') + text.slice(from, to) + (to < text.length ? ' …' : '')
}

function highlight(text, terms) {
  const pattern = new RegExp(`(${terms.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})`, 'gi')
  return text.split(pattern).map((piece, i) => {
    if (i % 2 === 0) return piece
    const mark = document.createElement('mark')
    mark.textContent = piece
    return mark
  })
}

function selectResult(i) {
  const all = [...list.querySelectorAll('a')]
  all.forEach((a, n) => a.setAttribute('aria-selected', String(n === i)))
  all[i]?.scrollIntoView({ block: 'nearest' })
  input.setAttribute('aria-activedescendant', all[i]?.id ?? '')
}

input.addEventListener('input', renderResults)
dialog.addEventListener('keydown', (event) => {
  const all = [...list.querySelectorAll('a')]
  const current = all.findIndex((a) => a.getAttribute('aria-selected') === 'true')
  if (event.key === 'ArrowDown') selectResult(Math.min(current + 1, all.length - 1))
  else if (event.key === 'ArrowUp') selectResult(Math.max(current - 1, 0))
  else if (event.key === 'Enter') all[current]?.click()
  else return
  event.preventDefault()
})
dialog.addEventListener('click', (event) => event.target === dialog && dialog.close())
document.querySelector('[data-search]').addEventListener('click', open)
addEventListener('keydown', (event) => {
  const typing = event.target.closest?.('input, textarea, select')
  const isSlash = event.key === '/' && !typing && !event.ctrlKey && !event.metaKey && !event.altKey
  if (isSlash || (event.key === 'k' && (event.ctrlKey || event.metaKey))) {
    event.preventDefault()
    open()
  }
})

// The run button deploys all files of the page, starts an instance and opens it in the console.
for (const model of document.querySelectorAll('.model[data-start]')) {
  const button = document.createElement('button')
  button.type = 'button'
  button.textContent = 'Run it here'
  const output = document.createElement('output')
  button.addEventListener('click', async () => {
    button.disabled = true
    output.textContent = ''
    try {
      location.href = withBasePath(`/instances/${await run(model)}`)
    } catch (failure) {
      output.textContent = failure.message
      button.disabled = false
    }
  })
  model.querySelector('.foot').append(button, output)
}

async function run(model) {
  const files = new FormData()
  for (const link of document.querySelectorAll('.model a, article a[href$=".dmn"], article a[href$=".form"]')) {
    files.append('resources', await (await fetch(link.href)).blob(), link.href.split('/').pop())
  }
  const id = model.querySelector('a').href.split('/').pop().replace('.bpmn', '') // the file name is the process ID
  await post('/v2/deployments', files)
  const body = JSON.stringify({ processDefinitionId: id, variables: JSON.parse(model.dataset.start) })
  const started = await post('/v2/process-instances', body, { 'Content-Type': 'application/json' })
  return started.processInstanceKey
}

async function post(address, body, headers = {}) {
  // A session needs X-Requested-With. It also suppresses the browser's password dialog.
  const response = await fetch(withBasePath(address), { method: 'POST', body, headers: { ...headers, 'X-Requested-With': 'docs' } })
  if (response.ok) return response.json()
  if (response.status === 401) throw new Error('Authentication is required. Log in to the console, then try again.')
  const problem = await response.json().catch(() => ({}))
  throw new Error(problem.detail ?? `The server rejected the request with status ${response.status}.`)
}
