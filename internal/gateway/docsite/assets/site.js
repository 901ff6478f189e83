// What the pages of the documentation do beyond showing text: copying code, light and dark, the place in the text, and the search.
const root = document.documentElement

document.querySelector('[data-theme-switch]').addEventListener('click', () => {
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark'
  localStorage.setItem('theme', root.dataset.theme) // the console reads it, too
})

for (const block of document.querySelectorAll('.code')) {
  const button = document.createElement('button')
  button.className = 'copy'
  button.type = 'button'
  button.textContent = 'Copy'
  button.addEventListener('click', async () => {
    await write(block.querySelector('code').textContent)
    button.textContent = 'Copied'
    setTimeout(() => (button.textContent = 'Copy'), 1500)
  })
  block.append(button)
}

// Browsers give the clipboard to pages from this machine or over https only; elsewhere a selection does it.
async function write(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text)
  const area = document.createElement('textarea')
  area.value = text
  document.body.append(area)
  area.select()
  document.execCommand('copy')
  area.remove()
}

// The list beside the text marks where one reads.
const places = new Map([...document.querySelectorAll('aside a')].map((a) => [decodeURIComponent(a.hash.slice(1)), a]))
if (places.size) {
  const mark = () => {
    let now
    for (const id of places.keys()) if (document.getElementById(id)?.getBoundingClientRect().top < 120) now = id
    for (const [id, a] of places) a.classList.toggle('now', id === now)
  }
  addEventListener('scroll', mark, { passive: true })
  mark()
}
document.querySelector('.contents [aria-current]')?.scrollIntoView({ block: 'nearest' })

// The search: one file has the text of all pages. It comes when somebody searches for the first time.
const dialog = document.querySelector('.find')
const input = dialog.querySelector('input')
const list = dialog.querySelector('ol')
let index

async function open() {
  if (!dialog.open) dialog.showModal()
  input.select()
  show()
}

// load gives the text of all pages; null when it does not come, and then the next search asks again.
async function load() {
  index ??= fetch(new URL('search.json', document.querySelector('script[src$="site.js"]').src)).then((answer) => answer.json())
  try {
    return await index
  } catch {
    index = undefined
    return null
  }
}

const words = (text) => text.toLowerCase().split(/\s+/).filter(Boolean)

// Every word must be there; in a title it counts most, at the beginning of a word more than within.
function score(part, wanted) {
  let sum = 0
  for (const word of wanted) {
    const at = (text, weight) => {
      const i = text.toLowerCase().indexOf(word)
      if (i < 0) return 0
      return weight * (i === 0 || /[^\p{L}\p{N}]/u.test(text[i - 1]) ? 2 : 1)
    }
    const best = Math.max(at(part.h ?? '', part.h?.toLowerCase() === word ? 12 : 8), at(part.p, part.h ? 3 : 10), at(part.t, 1))
    if (!best) return 0
    sum += best
  }
  return sum
}

async function show() {
  const wanted = words(input.value)
  const parts = await load()
  const hits = wanted.length && parts ? parts.map((part) => ({ part, sum: score(part, wanted) })).filter((hit) => hit.sum).sort((a, b) => b.sum - a.sum).slice(0, 20) : []
  list.replaceChildren(...hits.map((hit, i) => line(hit.part, wanted, i)))
  if (wanted.length && !hits.length) {
    const none = document.createElement('li')
    none.className = 'none'
    none.textContent = parts ? 'Nothing has all these words. Try fewer.' : 'The server did not answer. Type on to ask it again.'
    list.append(none)
  }
  choose(0)
}

function line(part, wanted, i) {
  const item = document.createElement('li')
  const a = document.createElement('a')
  a.href = part.a
  a.id = `found-${i}`
  a.setAttribute('role', 'option')
  const head = document.createElement('b')
  head.append(...marked(part.h ?? part.p, wanted))
  a.append(head)
  if (part.h) {
    const page = document.createElement('small')
    page.textContent = part.p
    a.append(page)
  }
  const text = document.createElement('p')
  text.append(...marked(excerpt(part.t, wanted), wanted))
  a.append(text)
  a.addEventListener('click', () => dialog.close())
  item.append(a)
  return item
}

function excerpt(text, wanted) {
  const first = Math.min(...wanted.map((word) => text.toLowerCase().indexOf(word)).filter((i) => i >= 0), text.length)
  const from = first === text.length || first < 60 ? 0 : text.indexOf(' ', first - 50) + 1
  const to = from + 170 < text.length ? text.lastIndexOf(' ', from + 170) : text.length
  return (from ? '… ' : '') + text.slice(from, to) + (to < text.length ? ' …' : '')
}

function marked(text, wanted) {
  const pattern = new RegExp(`(${wanted.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})`, 'gi')
  return text.split(pattern).map((piece, i) => {
    if (i % 2 === 0) return piece
    const mark = document.createElement('mark')
    mark.textContent = piece
    return mark
  })
}

function choose(i) {
  const all = [...list.querySelectorAll('a')]
  all.forEach((a, n) => a.setAttribute('aria-selected', String(n === i)))
  all[i]?.scrollIntoView({ block: 'nearest' })
  input.setAttribute('aria-activedescendant', all[i]?.id ?? '')
}

input.addEventListener('input', show)
dialog.addEventListener('keydown', (event) => {
  const all = [...list.querySelectorAll('a')]
  const now = all.findIndex((a) => a.getAttribute('aria-selected') === 'true')
  if (event.key === 'ArrowDown') choose(Math.min(now + 1, all.length - 1))
  else if (event.key === 'ArrowUp') choose(Math.max(now - 1, 0))
  else if (event.key === 'Enter') all[now]?.click()
  else return
  event.preventDefault()
})
dialog.addEventListener('click', (event) => event.target === dialog && dialog.close())
document.querySelector('[data-search]').addEventListener('click', open)
addEventListener('keydown', (event) => {
  const typing = event.target.closest?.('input, textarea, select')
  if ((event.key === '/' && !typing && !event.ctrlKey && !event.metaKey && !event.altKey) || (event.key === 'k' && (event.ctrlKey || event.metaKey))) {
    event.preventDefault()
    open()
  }
})

// A model can be tried with one click: all files of the page are deployed, an instance is started, and the console shows it.
for (const model of document.querySelectorAll('.model[data-start]')) {
  const button = document.createElement('button')
  button.type = 'button'
  button.textContent = 'Run it here'
  const says = document.createElement('output')
  button.addEventListener('click', async () => {
    button.disabled = true
    says.textContent = ''
    try {
      location.href = `/instances/${await run(model)}`
    } catch (failure) {
      says.textContent = failure.message
      button.disabled = false
    }
  })
  model.querySelector('.foot').append(button, says)
}

async function run(model) {
  const files = new FormData()
  for (const link of document.querySelectorAll('.model a, article a[href$=".dmn"], article a[href$=".form"]')) {
    files.append('resources', await (await fetch(link.href)).blob(), link.href.split('/').pop())
  }
  const id = model.querySelector('a').href.split('/').pop().replace('.bpmn', '') // the files here are named after their processes
  await ask('/v2/deployments', files)
  const started = await ask('/v2/process-instances', JSON.stringify({ processDefinitionId: id, variables: JSON.parse(model.dataset.start) }), { 'Content-Type': 'application/json' })
  return started.processInstanceKey
}

async function ask(address, body, headers = {}) {
  const answer = await fetch(address, { method: 'POST', body, headers: { ...headers, 'X-Requested-With': 'docs' } }) // or browsers ask for a password
  if (answer.ok) return answer.json()
  if (answer.status === 401) throw new Error('This server wants to know who you are: log in at the console, then try again.')
  const problem = await answer.json().catch(() => ({}))
  throw new Error(problem.detail ?? `The server refused it with status ${answer.status}.`)
}
